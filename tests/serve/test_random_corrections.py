"""Whatever way leads to a list of corrections, on the server or with the command, the masks are those of the list.

A correction is read once. So a click keeps what it has meant when an earlier correction goes, while the same click in
a new list may mean something else. That is why a change before a click is taken back again here.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from serving import Start, encode_images, masks, submit, two_squares, unzip, wait
from stand_ins import workers

from isomer.cli.main import main
from isomer.media.images.files import read_gray, write_image
from isomer.objects.corrections import Correction
from isomer.pipeline import add_corrections

COUNT, CHANGES = 5, 12
CENTERS = (40 / 192, 60 / 128), (152 / 192, 44 / 128)  # on both squares in every frame
PROJECT = Path("two.isomer.json")

type Entry = dict[str, Any]

pytestmark = [pytest.mark.usefixtures("color_sam"), pytest.mark.filterwarnings("ignore:.*(changes|has) nothing")]


def draw_range(random: np.random.Generator, frame: int) -> Entry:
    return {"start": int(random.integers(frame + 1)), "end": int(random.integers(frame, COUNT))}


def draw_correction(random: np.random.Generator) -> Entry:
    """Return a correction on one of two places, so that their order matters."""
    frame, kind = (
        int(random.integers(COUNT)),
        random.choice(["remove", "remove", "add", "add", "brush", "brush", "mask"]),
    )
    point = (CENTERS[random.integers(2)] + random.uniform(-0.02, 0.02, 2)).round(4).tolist()
    if kind == "brush":
        brush = {"points": [point], "radius": 0.1} | ({"erase": True} if random.random() < 0.5 else {})
        return {"frame": frame, "brush": brush, "start": frame, "end": frame}
    if kind == "mask":
        return {"frame": frame, "mask": {"size": [1, 1], "counts": "1"}} | draw_range(random, frame)
    return {"frame": frame, str(kind): [point]} | (draw_range(random, frame) if random.random() < 0.5 else {})


def draw_changes(random: np.random.Generator, listed: list[Entry]) -> Iterator[tuple[Any, ...]]:
    """Yield changes as the name of a method with its arguments, and make them in a plain list."""
    for _ in range(CHANGES):
        kind = random.choice(["add", "add", "add", "undo", "redo", "delete", "limit", "restart"])
        if kind == "add" or len(listed) < 2:
            if (correction := draw_correction(random)).get("mask") and any("mask" in each for each in listed):
                continue  # the command stores equal marks only once
            listed.append(correction)
            yield "add", correction
            continue
        number = int(random.integers(len(listed))) + 1
        correction = listed[number - 1]
        has_later_click = any("add" in later or "remove" in later for later in listed[number:])
        if kind == "undo":
            listed.pop()
            yield ("undo",)
        elif kind == "redo":
            yield "undo_and_redo", listed[-1]
        elif kind == "delete" and has_later_click:
            yield "delete_and_restore", number, correction
        elif kind == "delete":
            del listed[number - 1]
            yield "delete", number
        elif kind == "limit" and "brush" not in correction:
            limits = draw_range(random, correction["frame"])
            yield "limit", number, limits
            if has_later_click:
                yield "limit", number, {key: correction.get(key) for key in limits}
            else:
                listed[number - 1] = correction | limits
        else:
            yield ("restart",)


class Server:
    """Makes each change at once, without waiting for the ones before to spread."""

    def __init__(self, start: Start) -> None:
        self._start, self.client = start, start(workers.segment_bright)
        self.job = wait(self.client, submit(self.client, encode_images(Path("two.mp4"), two_squares(COUNT))))

    def send(self, method: str, path: str, body: object = None) -> Any:
        response = self.client.request(method, f"/v1/jobs/{self.job['id']}{path}", json=body)
        assert response.is_success, response.text
        return response

    def add(self, correction: Entry) -> None:
        self.send("POST", "/corrections", correction)

    def undo(self) -> None:
        self.send("DELETE", "/corrections/last")

    def undo_and_redo(self, _: Entry) -> None:
        self.undo()
        self.send("POST", "/corrections/redo")

    def delete(self, number: int) -> None:
        self.send("DELETE", f"/corrections/{number}")

    def delete_and_restore(self, number: int, correction: Entry) -> None:
        self.delete(number)
        self.restart()
        self.send("POST", f"/corrections/{number}/restore", correction)

    def limit(self, number: int, limits: Entry) -> None:
        self.send("PATCH", f"/corrections/{number}", limits)

    def restart(self) -> None:
        self.client.__exit__(None, None, None)
        self.client = self._start(workers.segment_bright)


class Command:
    """Makes the changes in a project; with Python where the command has no option."""

    def run(self, *arguments: object) -> None:
        assert main(["correct", str(PROJECT), "-q", *map(str, arguments)]) == 0

    def add(self, correction: Entry) -> None:
        limits = [word for key in ("start", "end") if key in correction for word in (f"--{key}", correction[key])]
        if "brush" in correction:
            add_corrections(PROJECT, [Correction.from_dict(correction)])
        elif "mask" in correction:
            write_image(Path("black.png"), np.zeros((1, 1), np.uint8))
            self.run("--mask", f"black.png@{correction['frame']}", *limits)
        else:
            [(kind, [(x, y)])] = ((key, correction[key]) for key in ("add", "remove") if key in correction)
            self.run(f"--{kind}", f"{x},{y}@{correction['frame']}", *limits)

    def undo(self) -> None:
        self.run("--undo")

    def undo_and_redo(self, correction: Entry) -> None:
        self.undo()
        self.add(correction)

    def delete(self, number: int) -> None:
        self.run("--delete", number)

    def delete_and_restore(self, number: int, correction: Entry) -> None:
        """The command deletes for good."""

    def limit(self, number: int, limits: Entry) -> None:
        add_corrections(PROJECT, limit={number: (limits["start"], limits["end"])})

    def restart(self) -> None:
        """Each command is one."""


def write_masks(project: Path) -> np.ndarray:
    out = Path(f"{project.stem}-masks")
    assert main(["segment", str(project), "--format", "masks", "--edges", "map", "-o", str(out), "-q"]) == 0
    return np.stack([read_gray(path) for path in sorted(out.glob("*.png"))])


@pytest.mark.filterwarnings("ignore:.*no object")
@pytest.mark.parametrize("seed", [5, *(pytest.param(seed, marks=pytest.mark.heavy) for seed in (1, 2, 4, 7))])
def test_the_masks_are_those_of_the_same_list_made_in_one_go(
    seed: int, start: Start, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    server, command, listed = Server(start), Command(), list[Entry]()
    for name, content in unzip(server.send("GET", "/project").content).items():
        for path in Path(name), Path(f"at-once-{name}"):
            path.write_bytes(content)
    automatic = masks(server.client, server.job, edges="map")

    changes = list(draw_changes(np.random.default_rng(seed), listed))
    for way in server, command:
        for name, *arguments in changes:
            getattr(way, name)(*arguments)
    add_corrections(f"at-once-{PROJECT}", [Correction.from_dict(correction) for correction in listed])

    expected = write_masks(Path(f"at-once-{PROJECT}"))
    assert (expected != automatic).any()
    assert server.send("GET", "").json()["corrections"] == listed
    np.testing.assert_array_equal(masks(server.client, server.job, edges="map"), expected, str(changes))
    np.testing.assert_array_equal(write_masks(PROJECT), expected, str(changes))
