"""`chibo setup` and `chibo check` validate the backup folder, passphrase and report folder."""

import shutil
import threading
from pathlib import Path

import pytest

from server.base import machine
from server.config import Config
from server.ops.setup import checks
from tests.server.ops.setup.administrator import Administrator, needs_thread_timeout


def faults(admin: Administrator, setting: str) -> str:
    """Returns the errors that setup prints for a setting."""
    status, output = admin.sets_up(setting)
    errors = "".join(line for line in output.splitlines() if line.startswith("✗"))
    assert status == bool(errors)
    return errors


def test_setup_shows_a_new_passphrase_once_and_never_replaces_it(admin: Administrator) -> None:
    output = admin.sets_up()[1]
    file = admin.file.with_name("passphrase")
    passphrase = file.read_text().strip()
    assert f"Mật khẩu sao lưu: {passphrase}\n" in output
    assert "nằm cùng ổ với dữ liệu" in output
    assert file.stat().st_mode & 0o077 == 0
    assert passphrase not in admin.file.read_text()
    admin.writes("CHIBO_BACKUP_PASSPHRASE_FILE=")
    assert passphrase not in admin.sets_up()[1] + admin.types("check")[1]
    assert file.read_text().strip() == passphrase


def test_setup_reports_unwritable_backup_folder(admin: Administrator, root_folder: Path) -> None:
    folder = root_folder / "sao luu"
    setting = f"CHIBO_BACKUP_DIR={folder}"
    assert f"install -d -m 700 -o nobody '{folder}'" in faults(admin, setting)
    folder.mkdir(mode=0o700)
    assert f"chown nobody: '{folder}'" in faults(admin, setting)
    assert f"không vào được thư mục {folder}" in faults(admin, f"{setting}/below")
    shutil.chown(folder, "nobody")
    assert not faults(admin, f"{setting}/below")
    assert not list(folder.iterdir())
    (folder / "file").touch()
    assert "là một tệp" in faults(admin, f"{setting}/file/below")
    assert "là một tệp" in admin.types("check")[1]


def test_setup_warns_of_backup_folder_blocked_by_systemd(
    admin: Administrator, root_folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(machine, "has_service", lambda: True)
    monkeypatch.setattr(machine, "SERVICE", "nobody")
    assert (
        "! Dịch vụ chibo không được" in admin.sets_up(f"CHIBO_BACKUP_DIR={root_folder}/data/b")[1]
    )


def test_setup_reports_missing_short_or_undecodable_passphrase(
    admin: Administrator, tmp_path: Path
) -> None:
    file = tmp_path / "passphrase"
    setting = f"CHIBO_BACKUP_PASSPHRASE_FILE={file}"
    assert "không có tệp" in faults(admin, setting)
    file.write_text("mười một ký \n", "utf-16")
    assert "ngắn hơn 12" in faults(admin, setting)
    file.write_bytes(b"\xe0" * 20)
    assert "UTF-8" in faults(admin, setting)
    assert "UTF-8" in admin.types("check")[1]
    file.write_text("mười hai chữ\n", "utf-8")
    assert not faults(admin, setting)


def test_setup_reports_passphrase_file_unreadable_by_server_user(
    admin: Administrator, root_folder: Path
) -> None:
    (root_folder / "passphrase").touch(mode=0o600)
    setting = f"CHIBO_BACKUP_PASSPHRASE_FILE={root_folder}/passphrase"
    assert "nobody không đọc được" in faults(admin, setting)


@needs_thread_timeout
def test_setup_check_times_out_on_hung_backup_disk(
    admin: Administrator, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    back = threading.Event()
    monkeypatch.setattr(checks, "STORAGE_TIMEOUT", 0.05)
    monkeypatch.setattr(checks.os, "statvfs", lambda _: back.wait(30))
    monkeypatch.setattr(machine, "free_bytes", lambda _: 1 << 40)
    assert "không trả lời" in faults(admin, f"CHIBO_BACKUP_DIR={tmp_path}")
    back.set()


def test_setup_checks_the_report_folder(
    admin: Administrator, root_folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = root_folder / "bao cao"
    settings = {"CHIBO_KIND": "committee", "CHIBO_DATA": str(admin.data)}
    config = Config.load(settings | {"CHIBO_REPORT_DIR": str(folder)})
    monkeypatch.setattr(machine, "service_user", lambda _: "nobody")

    def result() -> str:
        return str(*checks.check_report_folder(config))

    assert f"install -d -m 2770 -o nobody -g GROUP '{folder}'" in result()
    folder.mkdir(mode=0o700)
    assert f"chown nobody '{folder}'" in result()
    shutil.chown(folder, "nobody")
    assert "ghi được báo cáo" in result()
    monkeypatch.setattr(machine, "has_service", lambda: True)
    assert "không được systemd cho giữ tệp" in result()
