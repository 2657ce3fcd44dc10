"""Tests building the native forwarding library and falling back to Python without it."""

from pathlib import Path

import pytest

from signaling import native
from signaling.native import build
from signaling.sfu import media_path
from signaling.sfu.fanout import PythonFanout


def test_native_build_without_compiler_succeeds_with_notice(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("CC", "no-such-compiler")
    monkeypatch.setattr(build, "library", lambda: tmp_path / "none.so")
    assert build.main() == 0
    (line,) = capsys.readouterr().out.splitlines()
    assert "GCC" in line
    assert not list(tmp_path.iterdir())


def test_failed_native_compilation_exits_zero_with_warning_and_no_library(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    if build.missing():
        pytest.skip(f"needs {build.missing()}")
    monkeypatch.setattr(build, "library", lambda: tmp_path / "none.so")
    monkeypatch.setattr(build, "FLAGS", (*build.FLAGS, "-Dmedia_flush=}"))
    assert build.main() == 0
    assert len(capsys.readouterr().err.splitlines()) == 1
    assert not list(tmp_path.iterdir())


def test_native_library_from_stale_sources_is_not_loaded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The library's file name contains a digest of its sources."""
    copy = tmp_path / "native"
    copy.mkdir()
    for path in [*native.SOURCES.glob("*.c"), *native.SOURCES.glob("*.h")]:
        (copy / path.name).write_bytes(path.read_bytes())
    before = native.library().name
    monkeypatch.setattr(native, "SOURCES", copy)
    assert native.library().name == before
    (copy / "media.h").write_text((copy / "media.h").read_text() + "\n")
    assert native.library().name != before
    assert native.load(native.library()) is None


def test_loading_invalid_native_library_returns_none(tmp_path: Path) -> None:
    """A wheel may have been built with a newer C library or for another processor."""
    (tmp_path / "other.so").write_bytes(b"\x7fELF of something else")
    assert native.load(tmp_path / "other.so") is None


def test_setting_can_disable_native_forwarding(
    native_library: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(media_path.SETTING, "0")
    assert media_path.media() is None
    assert isinstance(media_path.fanout("opus", 48000, 128), PythonFanout)
    monkeypatch.delenv(media_path.SETTING)
    assert media_path.media() is not None
    assert not isinstance(media_path.fanout("opus", 48000, 128), PythonFanout)
