"""Fixtures that run media tests on both the Python and the native forwarding path."""

import pytest

from signaling import native
from signaling.native import build
from signaling.sfu.media_path import SETTING


@pytest.fixture(scope="session")
def native_library() -> None:
    """Builds the native forwarding library if it is missing, or skips if it cannot be built."""
    lacking = build.missing()
    if lacking:
        pytest.skip(f"the native path needs {lacking}")
    if not native.library().exists():
        build.build(native.library())
        native.load.cache_clear()


@pytest.fixture(params=["python", "native"])
def media_path(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> str:
    """Runs a test twice: with Python and with native packet forwarding."""
    if request.param == "native":
        request.getfixturevalue("native_library")
    monkeypatch.setenv(SETTING, "1" if request.param == "native" else "0")
    return str(request.param)


@pytest.fixture
def setting_kept(monkeypatch: pytest.MonkeyPatch) -> None:
    """Restores the native-forwarding setting after a test that changes it."""
    monkeypatch.setenv(SETTING, "1")
