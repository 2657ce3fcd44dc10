"""Fixtures for interop tests: a media engine per test file, and the browser test page."""

from collections.abc import Iterator

import pytest

from tests.interop.engine_rig import EngineProcess, page_server, running_engine


@pytest.fixture(scope="module")
def engine() -> Iterator[EngineProcess]:
    """A running media engine process with default settings."""
    with running_engine() as process:
        yield process


@pytest.fixture(scope="module")
def page_url() -> Iterator[str]:
    """The page on which a browser runs the unmodified livekit-client."""
    with page_server() as url:
        yield url
