"""Results of another shape, and single frames of results."""

import numpy as np
import pytest
from serving import encode, gray, masks, submit, unzip, wait


@pytest.fixture(scope="module")
def job(client, tmp_path_factory):
    return wait(client, submit(client, encode(tmp_path_factory.mktemp("shapes") / "square.mp4", count=14)))


def test_a_result_shows_the_viewports_of_the_timeline(client, job):
    viewports = client.get(f"/v1/jobs/{job['id']}/timeline?aspect=3:4").json()["viewports"]
    lefts = [round(96 * x) for x, *_ in viewports]
    expected = [whole[:, left : left + 48] for whole, left in zip(masks(client, job), lefts, strict=True)]
    assert lefts[-1] > lefts[0]
    assert np.array_equal(masks(client, job, aspect="3:4"), expected)
    assert np.array_equal(np.sum(expected, (1, 2)), masks(client, job).sum((1, 2)))


@pytest.mark.parametrize(("kind", "suffix"), [("png", ".png"), ("WebP", ".webp")])
def test_a_frame_is_that_of_the_result(client, job, kind, suffix):
    url, look = f"/v1/jobs/{job['id']}/results/composites", {"background": "blur", "aspect": "1:1", "title": "Hi"}
    response = client.get(url, params=look | {"frame": "0.3s", "frame_type": kind})
    assert response.headers["content-disposition"].endswith(f'square_composites{suffix}"')
    assert np.array_equal(gray(response.content), gray(unzip(client.get(url, params=look).content)["00007.png"]))


@pytest.mark.parametrize("query", ["aspect=wide", "aspect=1:1&sticker=true", "frame=99", "frame=1&frame_type=jpg"])
def test_a_bad_value_is_refused(client, job, query):
    response = client.get(f"/v1/jobs/{job['id']}/results/cutouts?{query}")
    assert response.status_code == 422
    assert query.partition("=")[0] in response.json()["detail"]
