"""Tasks of a batch. The outcome of a task completes its video or adds the next tasks."""

import logging
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from isomer.batch.inputs import Video
from isomer.batch.manifest import Manifest, VideoRecord, VideoState
from isomer.batch.shards import split
from isomer.batch.worker import Failure, NeedsSharding, Outcome, ShardResult, Task, VideoResult
from isomer.system.fingerprint import fingerprint

type ProgressCallback = Callable[[Video, VideoRecord, int], None]

_log = logging.getLogger(__name__)


@dataclass(eq=False)
class TaskQueue:
    """Tasks that wait for a worker. Their outcomes are recorded in the manifest."""

    videos: Sequence[Video]
    manifest: Manifest
    shard: int  # see `BatchOptions`
    retries: int  # see `Resources`
    shard_folder: Path
    progress: ProgressCallback
    overwrite: bool = False  # see `segment_batch`

    def __post_init__(self) -> None:
        self._tasks = deque(Task(video, "segment") for video in self.videos)
        self._remaining = len(self.videos)
        self._missing_shards: dict[Video, int] = {}
        self.started: set[Video] = set()  # videos of which a task was started

    def __len__(self) -> int:
        """Return the number of waiting tasks."""
        return len(self._tasks)

    def next(self) -> Task:
        """Remove and return the next task."""
        task = self._tasks.popleft()
        task.overwrite = self.overwrite
        self.started.add(task.video)
        return task

    def complete(self, task: Task, outcome: Outcome) -> None:
        """Record the outcome of a task, and add the tasks that follow from it."""
        video = task.video
        record = self.manifest[video]
        if record.state is VideoState.failed:  # another of its shards did
            return
        problems = (record.warning or "").splitlines()
        for problem in (outcome.warning or "").splitlines():
            if problem not in problems:  # the shards of a video have the same
                problems.append(problem)
                _log.warning("%s: %s", video.path, problem.removeprefix(f"{video.path.name}: "))
        seconds, warning = record.seconds + outcome.seconds, "\n".join(problems) or None
        record = self.manifest.update(video, seconds=seconds, warning=warning)
        match outcome.result:
            case Failure(error):
                self._tasks = deque(other for other in self._tasks if other.video != video)
                self._finish(video, state=VideoState.failed, error=error)
            case VideoResult(outputs, frames, is_damaged):
                self._finish(video, state=VideoState.done, outputs=list(outputs), frames=frames, is_damaged=is_damaged)
            case NeedsSharding(frames):
                shards = split(frames, self.shard)
                self._missing_shards[video] = len(shards)
                tasks = [Task(video, "segment_shard", (self._folder(video), shard)) for shard in shards]
                self._tasks.extendleft(reversed(tasks))
            case ShardResult():
                self._missing_shards[video] -= 1
                if not self._missing_shards[video]:
                    self._tasks.appendleft(Task(video, "merge_shards", (self._folder(video),)))

    def retry(self, task: Task) -> None:
        """Record that the worker of a task crashed, and add the task again unless that happened too often."""
        task.crashes += 1
        self.manifest.update(task.video, deaths=self.manifest[task.video].deaths + 1)
        if task.crashes <= self.retries:
            self._tasks.appendleft(task)
        else:
            problem = "crashes its worker (out of memory, or a codec); check the video, or use fewer workers"
            self.complete(task, Outcome(Failure(f"{task.video.path}: {problem}"), 0.0, None))

    def _finish(self, video: Video, **changes: object) -> None:
        self._remaining -= 1
        self.progress(video, self.manifest.update(video, **changes), self._remaining)

    def _folder(self, video: Video) -> Path:
        """Return the folder for the shards of a video. It is another one if the inputs or the split have changed."""
        return self.shard_folder / fingerprint(str(video.path), self.manifest[video].inputs, self.shard)[:16]
