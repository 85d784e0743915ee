"""Metrics for Prometheus."""

from collections.abc import Callable
from functools import partial

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest

_METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")
_SECONDS = (1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600)


class Metrics:
    """Counters of one server."""

    def __init__(
        self, queued: Callable[[], float], running: Callable[[], float], stored: Callable[[], float], storage_limit: int
    ) -> None:
        self._registry = registry = CollectorRegistry()
        for name, description, function in (
            ("isomer_jobs_queued", "Waiting jobs", queued),
            ("isomer_jobs_running", "Running jobs", running),
            ("isomer_stored_bytes", "Size of the files of all jobs", stored),
            ("isomer_storage_limit_bytes", "Maximum size of the files of all jobs", lambda: storage_limit),
        ):
            Gauge(name, description, registry=registry).set_function(function)
        counter = partial(Counter, registry=registry)
        histogram = partial(Histogram, buckets=_SECONDS, registry=registry)
        states = "Jobs by final state, and removed ones that were cancelled or expired"
        self.jobs = counter("isomer_jobs", states, ["state"])
        self.frames = counter("isomer_frames", "Segmented frames")
        self.results = counter("isomer_results", "Results written, by kind", ["kind"])
        self.corrections = counter("isomer_corrections", "Corrections made")
        self.upload_bytes = counter("isomer_upload_bytes", "Bytes of accepted uploads")
        self._requests = counter("isomer_http_requests", "Answers, by route and status", ["method", "route", "status"])
        self.waiting = histogram("isomer_job_waiting_seconds", "From upload to start")
        self.running = histogram("isomer_job_running_seconds", "From start to end")

    def count_answer(self, method: str, route: str, status: int) -> None:
        """Count an answer. Unknown methods share one label, because clients can invent any number."""
        self._requests.labels(method if method in _METHODS else "other", route, status).inc()

    def text(self) -> bytes:
        """Return all metrics in the text format of Prometheus."""
        return generate_latest(self._registry)
