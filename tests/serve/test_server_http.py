"""The rules of HTTP, and the description of the API."""

from pathlib import Path

import numpy as np
import pytest
from serving import (
    JobQueue,
    Start,
    TestClient,
    create_app,
    submit,
    wait,
)
from stand_ins import workers
from stand_ins.servers import break_job_store

from isomer.media.images.files import encode_image
from isomer.options import VideoOptions
from isomer.options.option_group import get_options
from isomer.serve.options import Limits


def test_head_is_answered_wherever_get_is(client: TestClient, clip: Path) -> None:
    job = wait(client, submit(client, clip))
    for path in ("/", "/health", "/metrics", "/openapi.json", f"/v1/jobs/{job['id']}", f"/v1/jobs/{job['id']}/times"):
        response = client.head(path)
        assert (path, response.status_code, response.content) == (path, 200, b"")


@pytest.mark.parametrize(
    ("method", "path"),
    [("GET", "/v1/jobs"), ("PUT", "/v1/jobs/some"), ("POST", "/health"), ("DELETE", "/v1/jobs/some/times")],
)
def test_a_wrong_method_gives_405_and_a_wrong_path_404(client: TestClient, method: str, path: str) -> None:
    response = client.request(method, path)
    assert response.status_code == 405
    assert method not in response.headers["allow"].split(", ")
    assert client.request(method, "/v2/nothing").status_code in (404, 405)
    assert client.get("/v2/nothing").status_code == 404


def test_a_misspelled_parameter_is_named(start: Start, clip: Path) -> None:
    response = start(workers.segment_bright).post("/v1/jobs?qualty=fast", files={"video": clip.read_bytes()})
    assert response.status_code == 422
    assert response.json()["detail"].startswith("qualty: no such parameter (did you mean quality?)")


@pytest.mark.parametrize("query", ["threshold=0", "threshold=1", "threshold=x", "threshold=nan", "objects=some"])
def test_a_bad_parameter_gets_one_line(query: str, client: TestClient, clip: Path) -> None:
    job = wait(client, submit(client, clip))
    response = client.get(f"/v1/jobs/{job['id']}/results/masks?{query}")
    assert response.status_code == 422
    assert response.json()["detail"].startswith(f"{query}: must be")


def test_the_api_is_described(start: Start) -> None:
    api = start(workers.quick).get("/openapi.json").json()
    assert {"/v1/jobs", "/v1/jobs/{job_id}", "/v1/jobs/{job_id}/results/{kind}"} <= api["paths"].keys()
    for path in api["paths"].values():
        for operation in path.values():
            assert operation["description"]
    assert "429" in api["paths"]["/v1/jobs"]["post"]["responses"]


@pytest.mark.heavy
def test_the_description_suffices_to_call_every_route(start: Start, clip: Path, tmp_path: Path) -> None:
    """Calls each route as a generated client does, and checks status and content of the answer."""
    jsonschema = pytest.importorskip("jsonschema")
    client = start(workers.segment_bright, session=workers.Eraser)
    workers.release(tmp_path / "jobs")
    api = client.get("/openapi.json").json()
    parameters = {"job_id": wait(client, submit(client, clip))["id"], "kind": "masks", "frame": 1, "title": "Hi"}
    bodies = {
        "multipart/form-data": {"files": {"video": clip.read_bytes()}},
        "application/json": {"json": {"frame": 1, "add": [[0.5, 0.5]]}},
        "application/octet-stream": {"content": encode_image(np.zeros((8, 8, 3), np.uint8))},
    }
    routes = [(method, path) for path, operations in api["paths"].items() for method in operations]
    # POST routes come first, but redo follows undo; then the correction is deleted, and at last the job.
    corrections = "/v1/jobs/{job_id}/corrections"
    last = [("delete", f"{corrections}/last"), ("post", f"{corrections}/redo"), ("delete", f"{corrections}/{{number}}")]
    last.append(("delete", "/v1/jobs/{job_id}"))
    for method, path in sorted((route for route in routes if route not in last), key=lambda r: r[0] != "post") + last:
        operation = api["paths"][path][method]
        (content_type,) = operation.get("requestBody", {}).get("content", {None: None})
        required = [one["name"] for one in operation.get("parameters", []) if one["in"] == "query" and one["required"]]
        query = {name: parameters[name] for name in required}
        body = {"json": {"end": 5}} if method == "patch" and "{number}" in path else bodies.get(content_type, {})
        response = client.request(method, path.format(**parameters, number=1), params=query, **body)
        assert response.is_success, (method, path, response.text)
        content = operation["responses"][str(response.status_code)].get("content", {})
        if content:
            assert response.headers["content-type"].partition(";")[0] in content
        if "application/json" in content:
            schema = content["application/json"]["schema"]
            jsonschema.validate(response.json(), {**schema, "components": api["components"]})
        if path.endswith("/backgrounds"):
            parameters["name"] = response.json()["background"].removeprefix("upload:")


def test_errors_have_only_a_detail_as_the_api_describes(tmp_path: Path) -> None:
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions())
    with TestClient(create_app(queue), base_url="http://localhost", raise_server_exceptions=False) as client:
        api = client.get("/openapi.json").json()
        break_job_store()
        assert client.get("/v1/jobs/x").status_code == 500
        for method, path in (
            ("GET", "/v1/jobs/x"),
            ("GET", "/v1/jobs/x/results/nothing"),
            ("GET", "/v1/jobs/x/results/masks?threshold=2"),
            ("PUT", "/v1/jobs"),
            ("POST", "/v1/jobs"),
            ("GET", "/nothing"),
        ):
            response = client.request(method, path)
            assert response.status_code >= 400
            detail = response.json().pop("detail")
            assert (isinstance(detail, str), response.json().keys()) == (True, {"detail"})
    assert "HTTPValidationError" not in api["components"]["schemas"]
    del api["paths"]["/health"]  # returns a status, not a detail, also on errors
    for operations in api["paths"].values():
        for operation in operations.values():
            refusals = {code: refusal for code, refusal in operation["responses"].items() if not code.startswith("2")}
            assert "default" in refusals
            for refusal in refusals.values():
                assert refusal["content"]["application/json"]["schema"] == {"$ref": "#/components/schemas/Refusal"}


def test_parameters_of_results_are_the_options(tmp_path: Path) -> None:
    queue = JobQueue(tmp_path / "jobs", Limits(), VideoOptions(threshold=0.3, objects=True))
    with TestClient(create_app(queue), base_url="http://localhost") as client:
        path = client.get("/openapi.json").json()["paths"]["/v1/jobs/{job_id}/results/{kind}"]
    options = get_options(VideoOptions)
    parameters = {parameter["name"]: parameter for parameter in path["get"]["parameters"]}
    threshold = parameters["threshold"]["schema"]
    assert (threshold["exclusiveMinimum"], threshold["exclusiveMaximum"]) == (0, 1)
    assert threshold["default"] == 0.3
    assert parameters["objects"]["schema"]["default"] is True
    for name in ("threshold", "objects"):
        assert parameters[name]["description"] == options[name].description
