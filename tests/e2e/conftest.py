"""The installations that browser tests run on."""

import os
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from server.demo.run import per_installation_setting
from tests.bench.ballots import databases
from tests.e2e.screens import ARTEFACTS
from tests.interop.minio_rig import Minio
from tests.recording.recorder_rig import KEY, SECRET, livekit_server, redis_server, running
from tests.support.stack import Stack, started


@pytest.fixture(scope="session", autouse=True)
def artefacts_folder() -> None:
    ARTEFACTS.mkdir(parents=True, exist_ok=True)


@pytest.fixture
def stack(tmp_path: Path) -> Iterator[Stack]:
    """A separate running demo installation for one test."""
    with started(tmp_path) as demo:
        yield demo


@pytest.fixture(scope="module", params=os.environ.get("CHIBO_TEST_SITES", "scaled").split(","))
def site(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[dict[str, str]]:
    """The settings of an installation on PostgreSQL, S3 and a LiveKit cluster of two nodes, one for
    browsers and one for the server; `embedded` needs none, and is what all other tests run on."""
    if request.param == "embedded":
        yield {}
        return
    assert request.param == "scaled", f"CHIBO_TEST_SITES: no site {request.param}"
    with ExitStack() as stack:
        folder = tmp_path_factory.mktemp("livekit")
        redis = stack.enter_context(running(redis_server(folder))).url
        near, far = (
            stack.enter_context(running(livekit_server(tmp_path_factory.mktemp("node"), redis)))
            for _ in range(2)
        )
        bucket = Minio(tmp_path_factory.mktemp("minio"))
        stack.callback(bucket.stop)
        bucket.start()
        yield {
            "LIVEKIT_URL": near.url,
            "LIVEKIT_INTERNAL_URL": far.url.replace("ws:", "http:"),
            "LIVEKIT_API_KEY": KEY,
            "LIVEKIT_API_SECRET": SECRET,
            **bucket.env,
            **{
                per_installation_setting("CHIBO_BLOB_URL", k): f"s3://chibo/{k}"
                for k in ("cell", "committee")
            },
            **stack.enter_context(databases("PostgreSQL")),
        }
