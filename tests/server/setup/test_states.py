"""The next step fits the state that the installation is in."""

from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from server.config import Config
from server.operations.backup_times import keep_outcome
from server.setup.checks import of_parts
from server.setup.file import read
from server.store.database import Database
from tests.server.setup.administrator import Administrator


def config_of(admin: Administrator) -> Config:
    return Config.load(read(admin.file), at_work=False)


def warned(admin: Administrator, code: str) -> str:
    (found,) = of_parts(config_of(admin), {"checks": {}, "warnings": [code]})
    return found.text


def test_a_folder_for_backups_is_asked_for_only_where_none_is_set(
    admin: Administrator, tmp_path: Path
) -> None:
    assert "Đặt CHIBO_BACKUP_DIR" in warned(admin, "backup_none")
    admin.writes(f"CHIBO_BACKUP_DIR={tmp_path}")
    assert "tự làm bản đầu tiên" in warned(admin, "backup_none")


def test_a_bad_backup_is_told_with_its_reason(admin: Administrator) -> None:
    assert "không dùng được" in warned(admin, "backup_bad")
    assert not admin.data.exists()
    admin.types("migrate")
    with closing(Database(config_of(admin).database_url)) as database:
        database.write_now(keep_outcome, "Ổ sao lưu không đủ chỗ.", datetime.now(UTC))
    assert "Ổ sao lưu không đủ chỗ. Sửa" in warned(admin, "backup_bad")
