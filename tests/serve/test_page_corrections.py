"""Corrections on the page: what a click takes, their bars, the small cutouts, and their history."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from browsing import (
    JOB,
    NOTICE,
    SCREENS,
    choose,
    choose_video,
    click_picture,
    download,
    errors,
    find_rectangle,
    go_to_frame,
    open_video,
    point_at,
    press,
    read_job,
    read_pixel,
    set_control,
    until,
    until_patch,
    until_pixel,
    until_segmented,
    until_state,
    webdriver,
)
from restarting import Server
from serving import encode_images, gray, two_squares, unzip
from stand_ins import workers

KEYS = webdriver.Keys
ORANGE, BLUE, EMPTY = (46 / 192, 60 / 128), (152 / 192, 50 / 128), (0.52, 0.5)  # in frames 0 to 9
WHITE, BLACK = [255, 255, 255], [0, 0, 0]
BARS = "[...document.querySelectorAll('.bar')].map(({ dataset }) => `${dataset.start}-${dataset.end}`).join()"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with Server(tmp_path_factory.mktemp("server") / "jobs", session=workers.Splitter) as server:
        yield server.address


@pytest.fixture
def player(browser: Any, address: str, tmp_path: Path) -> Any:
    """The mask of two squares in frame 4 of 10."""
    open_video(browser, address, encode_images(tmp_path / "two.mp4", two_squares(10)))
    choose(browser, "view", "mask")
    go_to_frame(browser, 4)
    return browser


def correct(browser: Any, tool: str, point: tuple[float, float], count: int = 1) -> None:
    """Click with a tool, and wait until the job has so many corrections."""
    choose(browser, "tool", tool)
    click_picture(browser, *point)
    until_state(browser, f"{count} correction{'s' * (count > 1)}")


def until_range(browser: Any, start: int | None, end: int | None) -> None:
    """Wait until the server has these limits for the only correction, and the page shows its masks."""
    limits = f"{start or ''}-{end or ''}"
    until(browser, f"{JOB}.then(({{ corrections: [c] }}) => `${{c.start ?? ''}}-${{c.end ?? ''}}` === '{limits}')")
    until_state(browser, "1 correction")


def test_the_tool_says_whether_a_click_adds_or_removes(player: Any) -> None:
    click_picture(player, *EMPTY)
    until(player, f"{NOTICE}.startsWith('There is no whole object here')")
    choose(player, "tool", "add")
    click_picture(player, *ORANGE)
    until(player, f"{NOTICE}.includes('in the mask already')")
    correct(player, "remove", EMPTY)  # where a leftover may be too faint for the mask
    assert [sorted(correction) for correction in read_job(player)["corrections"]] == [["frame", "remove"]]
    assert read_pixel(player, *EMPTY) == BLACK


def test_a_click_takes_the_patch_that_is_shown_and_a_key_gives_another(player: Any) -> None:
    beside = EMPTY[0], EMPTY[1] + 0.13  # only the larger meaning has it
    press(player, "a")
    point_at(player, EMPTY)
    until_patch(player, 0.16)
    press(player, "c")
    until_patch(player, 0.32)
    assert "2 of 2" in player.find_element("id", "tool-help").text
    click_picture(player, EMPTY[0] + 0.004, EMPTY[1])  # hands tremble
    until_state(player, "1 correction")
    until_pixel(player, beside, WHITE)
    [request] = until(player, "performance.getEntries().map(({ name }) => name).filter((n) => n.includes('meanings'))")
    [[x, y]] = read_job(player)["corrections"][0]["add"]
    assert f"x={x}&y={y}&" in request

    player.find_element("id", "other-shape").click()  # for fingers, which do not rest before they tap
    until_pixel(player, beside, BLACK)
    until_state(player, "1 correction")
    until_pixel(player, EMPTY, WHITE)
    assert not errors(player)


def test_a_slow_server_is_asked_only_about_where_the_pointer_is_by_then(player: Any) -> None:
    script = """
        const [send, released] = [fetch, new Promise((resolve) => (window.release = resolve))];
        window.asked = [];
        window.fetch = async (path, options) => {
          if (path.includes("meanings")) await (asked.push(Number(/x=([^&]*)/.exec(path)[1])) && released);
          return send(path, options);
        };"""
    player.execute_script(script)
    choose(player, "tool", "remove")
    for x in 0.2, 0.4, 0.6, 0.8:
        point_at(player, (x, 0.5))
        until(player, "new Promise((resolve) => setTimeout(() => resolve(asked.length), 250))")
    player.execute_script("release()")
    until_patch(player, 0.16)
    assert player.execute_script("return asked") == pytest.approx([0.2, 0.8], abs=0.01)


def test_a_double_click_is_one_click(player: Any) -> None:
    choose(player, "tool", "add")
    point_at(player, EMPTY)
    webdriver.ActionChains(player, duration=0).double_click().perform()
    until_state(player, "1 correction")
    assert "meaning" not in read_job(player)["corrections"][0]


@pytest.mark.parametrize("browser", SCREENS, indirect=True)
def test_the_ends_of_a_bar_are_dragged_or_moved_with_keys(player: Any, tmp_path: Path) -> None:
    picture = find_rectangle(player, "picture")
    correct(player, "remove", BLUE)
    assert until(player, BARS) == "0-9"
    assert find_rectangle(player, "picture") == picture
    frame_width = find_rectangle(player, "timeline")["width"] / 10
    start, end = (player.find_element("css selector", f".bar .{side}") for side in ("start", "end"))
    webdriver.ActionChains(player, duration=0).drag_and_drop_by_offset(start, round(2 * frame_width), 0).perform()
    until_range(player, 2, None)
    assert player.find_element("id", "position").text == "2 / 9"
    end.send_keys(KEYS.HOME, KEYS.ARROW_LEFT, KEYS.ARROW_RIGHT)  # it stops at the corrected frame
    until_range(player, 2, 5)
    assert until(player, BARS) == "2-5"
    masks = sorted(unzip(download(player, tmp_path / "downloads", "masks").read_bytes()).items())
    assert [index for index, (_, mask) in enumerate(masks) if not gray(mask)[50, 152]] == [2, 3, 4, 5]

    set_control(player, "correction-end", 99)
    until_range(player, 2, 9)
    for limits in (2, 5), (2, None), (None, None):
        player.execute_script("document.getElementById('undo').click()")
        until_range(player, *limits)
    assert not errors(player)


def test_any_correction_is_deleted_alone_and_undo_restores_it(player: Any) -> None:
    for count, (tool, point) in enumerate([("remove", BLUE), ("remove", ORANGE), ("add", EMPTY)], start=1):
        correct(player, tool, point, count)
    player.find_element("css selector", ".bar[data-number='1'] button").click()
    webdriver.ActionChains(player, duration=0).double_click(player.find_element("id", "delete-correction")).perform()
    press(player, KEYS.DELETE)
    until_state(player, "2 corrections")
    until_pixel(player, BLUE, WHITE)
    assert [read_pixel(player, *point) for point in (ORANGE, EMPTY)] == [BLACK, WHITE]
    player.refresh()
    until_state(player, "2 corrections")
    go_to_frame(player, 4)
    player.find_element("id", "undo").click()
    until_state(player, "3 corrections")
    until_pixel(player, BLUE, BLACK)
    assert [entry.get("remove", [[0]])[0][0] > 0.5 for entry in read_job(player)["corrections"]] == [True, False, False]
    player.find_element("id", "undo").click()
    until_pixel(player, EMPTY, BLACK)
    assert read_pixel(player, *BLUE) == BLACK


def test_only_a_correction_that_is_made_while_hiding_is_one_for_the_cover(player: Any) -> None:
    correct(player, "remove", BLUE)
    choose(player, "purpose", "hide")
    correct(player, "remove", ORANGE, 2)
    assert [entry.get("for_cover") for entry in read_job(player)["corrections"]] == [None, True]
    names = player.execute_script("return [...document.querySelectorAll('.bar')].map((bar) => bar.textContent)")
    assert ["Remove" in names[0], "Uncover" in names[1]] == [True, True]


@pytest.mark.parametrize("way", ["undo", "undo elsewhere", "undo without history", "delete"])
def test_the_others_return_with_the_correction_that_kept_only_one(
    browser: Any, address: str, tmp_path: Path, way: str
) -> None:
    images = two_squares(3)
    for image in images:
        image[46:52, 50:140] = 230  # so the squares have one ID
    open_video(browser, address, encode_images(tmp_path / "joined.mp4", images))
    choose(browser, "view", "mask")
    correct(browser, "only", BLUE)
    until_pixel(browser, ORANGE, BLACK)
    until(browser, f"{JOB}.then(({{ settings }}) => settings.dropped)")
    if way in ("undo elsewhere", "undo without history"):
        browser.execute_script("localStorage.clear()")
    if way == "undo without history":  # as an earlier version has stored the job
        script = f"""return {JOB}.then(({{ id, settings: {{ history, ...others }} }}) =>
            fetch(`v1/jobs/${{id}}/settings`, {{ method: "POST", body: JSON.stringify(others) }})).then(() => 0)"""
        browser.execute_script(script)
    browser.refresh()
    until_state(browser, "1 correction")
    if way == "delete":
        browser.find_element("css selector", ".bar button").click()
    browser.find_element("id", "delete-correction" if way == "delete" else "undo").click()
    until_state(browser)
    for point in ORANGE, BLUE:
        until_pixel(browser, point, WHITE)
    browser.find_element("id", "undo" if way == "delete" else "redo").click()
    until_state(browser, "1 correction")
    until_pixel(browser, ORANGE, BLACK)
    until_pixel(browser, BLUE, WHITE)


@pytest.mark.parametrize("is_running", [False, True])
def test_a_correction_that_changes_nothing_leaves_only_its_reason(
    browser: Any, tmp_path: Path, is_running: bool
) -> None:
    with Server(tmp_path / "jobs", workers.held, workers.open_color_session) as server:
        browser.get(server.address)
        choose_video(browser, encode_images(tmp_path / "two.mp4", two_squares(6)))
        until_segmented(browser, 5)
        if not is_running:
            workers.release(tmp_path / "jobs")
            until_state(browser)
        go_to_frame(browser, 2)
        choose(browser, "tool", "remove" if is_running else "eraser")
        click_picture(browser, 0.5, 0.9)
        if is_running:
            until(browser, BARS)
            workers.release(tmp_path / "jobs")
        assert re.match("Frame 2: the .* changes nothing, because", until(browser, NOTICE))
        until_state(browser)
        assert (read_job(browser)["corrections"], browser.execute_script(f"return {BARS}")) == ([], "")
        assert [browser.find_element("id", name).is_enabled() for name in ("undo", "redo")] == [False, False]


@pytest.mark.parametrize("point", [BLUE, (0.92, 0.4)], ids=["on", "beside"])
def test_a_brush_adds_on_and_beside_a_dropped_object(browser: Any, tmp_path: Path, point: tuple[float, float]) -> None:
    with Server(tmp_path / "jobs", session=workers.open_color_session) as server:
        open_video(browser, server.address, encode_images(tmp_path / "two.mp4", two_squares(3)))
        choose(browser, "view", "mask")
        click_picture(browser, *BLUE)
        until_pixel(browser, BLUE, BLACK)
        correct(browser, "brush", point)
        until_pixel(browser, point, WHITE)
        assert read_pixel(browser, 140 / 192, 28 / 128) == BLACK  # the rest of the dropped one


def test_no_correction_is_chosen_after_a_reload(player: Any) -> None:
    correct(player, "remove", BLUE)
    assert player.find_element("id", "delete-correction").is_displayed()
    player.refresh()
    until_state(player, "1 correction")
    assert not player.find_element("id", "delete-correction").is_displayed()
    press(player, KEYS.BACKSPACE, "g")
    assert player.find_element("id", "all-frames").get_attribute("aria-pressed") == "true"
    press(player, KEYS.ESCAPE)
    assert player.find_element("id", "picture").is_displayed()
    assert len(read_job(player)["corrections"]) == 1


def test_many_bars_get_a_scroll_bar_and_stay_as_wide_as_the_timeline(player: Any) -> None:
    player.execute_script(f"return (async () => {{ {correct_elsewhere(player, BLUE) * 5} }})()")
    until_state(player, "5 corrections")
    bars, bar = (player.find_element("css selector", selector) for selector in ("#bars", ".bar"))
    assert bars.get_property("offsetWidth") - bars.get_property("clientWidth") >= 6
    timeline = find_rectangle(player, "timeline")
    assert (bar.rect["x"], bar.rect["width"]) == pytest.approx((timeline["x"], timeline["width"]), abs=1)


def correct_elsewhere(browser: Any, point: tuple[float, float]) -> str:
    """Return a script that removes an object behind the back of the page."""
    body = f"JSON.stringify({{ frame: 4, remove: [{list(point)}] }})"
    return f"await fetch('v1/jobs/{read_job(browser)['id']}/corrections', {{ method: 'POST', body: {body} }});"


def test_a_tab_follows_the_corrections_of_another(player: Any) -> None:
    first_tab, url = player.current_window_handle, player.current_url
    player.switch_to.new_window("tab")
    try:
        player.get(url)
        until_state(player)
        go_to_frame(player, 4)
        correct(player, "remove", BLUE)
    finally:
        player.close()
        player.switch_to.window(first_tab)
    until_pixel(player, BLUE, BLACK)
    until_state(player, "1 correction")


@pytest.mark.parametrize("is_during", [False, True])
def test_masks_that_were_not_shown_are_not_downloaded(player: Any, tmp_path: Path, is_during: bool) -> None:
    change = correct_elsewhere(player, BLUE)
    delay = f"""const send = fetch;
        window.fetch = async (path, options) => {{
          if (path.includes("/results/mask")) {{ window.fetch = send; {change} }}
          return send(path, options);
        }};"""
    click = "document.getElementById('download-likely').click();"
    player.execute_script(f"return (async () => {{ {delay if is_during else change} {click} }})()")
    until(player, f"{NOTICE}.includes('changed in another window')")
    until_pixel(player, BLUE, BLACK)
    until_state(player, "1 correction")
    assert not list((tmp_path / "downloads").glob("*"))
    assert download(player, tmp_path / "downloads").exists()


def read_cutouts(browser: Any) -> dict[int, list[int]]:
    """Wait for the cutouts in sight, and return the mean RGB of each one's opaque pixels by its frame."""
    until(browser, "document.querySelector('#tiles div') && !document.querySelector('#tiles .outdated')")
    script = """return [...document.querySelectorAll("#tiles canvas")].map((canvas) => {
        const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
        const sums = [0, 0, 0, 0];
        for (let n = 0; n < data.length; n++) if (data[n | 3] === 255) sums[n % 4] += data[n];
        return [Number(canvas.parentElement.dataset.frame), sums.slice(0, 3).map((sum) => (255 * sum) / sums[3])];
    })"""
    return dict(browser.execute_script(script))


def test_the_cutouts_follow_corrections_and_keep_their_color(player: Any) -> None:
    def list_orange_frames() -> list[int]:
        return sorted(frame for frame, (_, _, blue) in read_cutouts(player).items() if blue < 90)

    press(player, "g")
    until(player, "document.querySelectorAll('#tiles div').length === 10")
    assert list_orange_frames() == []
    player.find_element("css selector", "[data-frame='3']").click()
    until(player, "document.getElementById('position').textContent === '3 / 9'")
    correct(player, "remove", BLUE)
    set_control(player, "correction-end", 4)
    until_range(player, None, 4)
    assert list_orange_frames() == [0, 1, 2, 3, 4]
    set_control(player, "cutout-color", "#ff00ff")
    player.refresh()
    color = "((tile) => tile && getComputedStyle(tile).backgroundColor)(document.querySelector('#tiles div'))"
    assert until(player, color) == "rgb(255, 0, 255)"


def test_a_long_video_has_only_the_cutouts_in_sight(browser: Any, address: str, tmp_path: Path) -> None:
    images = np.zeros((300, 32, 32, 3), np.uint8)
    for index, image in enumerate(images):
        image[8:24, 8:24] = 230, 40 * (index % 5), 40  # its green tells it from its neighbors
    open_video(browser, address, encode_images(tmp_path / "long.mp4", list(images)))
    for frame in 299, 150:
        go_to_frame(browser, frame)
        until(browser, f"document.querySelector('#tiles .current')?.dataset.frame === '{frame}'")
        cutouts = read_cutouts(browser)
        assert 5 < len(cutouts) < 20
        assert [round(green / 40) for _, green, _ in cutouts.values()] == [index % 5 for index in cutouts]


def test_a_box_is_drawn_with_the_keyboard(player: Any) -> None:
    choose(player, "tool", "box")
    player.execute_script("document.getElementById('picture').focus()")
    press(player, KEYS.ENTER, KEYS.ENTER, *[KEYS.ARROW_RIGHT] * 5, *[KEYS.ARROW_UP] * 10, KEYS.ENTER)
    until_state(player, "1 correction")
    assert read_job(player)["corrections"][0]["box"] == pytest.approx([0.5, 0.3, 0.1, 0.2], abs=0.005)


def test_a_correction_of_this_frame_only_changes_no_other(player: Any) -> None:
    choose(player, "tool", "remove")
    press(player, "1")
    correct(player, "remove", ORANGE)
    correct(player, "brush", EMPTY, 2)
    press(player, "1")
    correct(player, "remove", BLUE, 3)
    until(player, f"{BARS} === '4-4,4-4,0-9'")
    assert not errors(player)
