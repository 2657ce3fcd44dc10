import json
from pathlib import Path

import pytest

from server.base.release import VERSION
from server.cli import main
from tests.support.databases import with_schema


@pytest.fixture
def data(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name in ("LIVEKIT_API_KEY", "LIVEKIT_API_SECRET", "CHIBO_SERVICE_KEY"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("CHIBO_DATA", str(tmp_path / "data"))
    return tmp_path / "data"


def test_migrate_creates_database_and_is_idempotent(data: Path, capsys: pytest.CaptureFixture[str]):
    assert main(["migrate"]) == 0
    assert "đã được nâng lên" in capsys.readouterr().out
    assert main(["migrate"]) == 0
    assert "đã ở" in capsys.readouterr().out
    assert (data / "chibo.db").stat().st_mode & 0o077 == 0


def test_backup_and_restore_need_no_media_settings(
    data: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    with_schema(f"sqlite:///{data}/chibo.db")
    archive = data.parent / "backup.tar"
    assert main(["backup", str(archive)]) == 0
    monkeypatch.setenv("CHIBO_DATA", str(data.parent / "new"))
    assert main(["restore", str(archive)]) == 0
    assert (data.parent / "new" / "chibo.db").exists()
    assert main(["restore", str(archive)]) == 1
    assert "không trống" in capsys.readouterr().err


def test_app_command_lists_every_missing_setting(data: Path, capsys: pytest.CaptureFixture[str]):
    assert main(["app"]) == 1
    errors = capsys.readouterr().err
    for name in ("LIVEKIT_API_KEY", "LIVEKIT_API_SECRET", "CHIBO_SERVICE_KEY"):
        assert name in errors


def test_media_command_reports_missing_api_key(data: Path, capsys: pytest.CaptureFixture[str]):
    assert main(["media"]) == 1
    assert "LIVEKIT_API_KEY is empty" in capsys.readouterr().err


def test_openapi_command_prints_only_json(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["openapi"]) == 0
    assert json.loads(capsys.readouterr().out)["openapi"] == "3.1.0"


def test_version_prints_the_release_number(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(["--version"])
    assert (ended.value.code, capsys.readouterr().out) == (0, f"chibo {VERSION}\n")
