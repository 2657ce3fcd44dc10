"""The advice of `chibo check` depends on the installation's state."""

import asyncio
import os
import signal
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from server.config import Config
from server.ops.backup.copy_marker import mark_copy
from server.ops.backup.schedule import record_outcome
from server.ops.launch import plan_from_environment, programs
from server.ops.settings_file import read
from server.ops.setup.checks import check_components
from server.ops.supervisor import Supervisor
from server.store.database import Database
from server.store.federation import peers
from tests.server.ops.setup.administrator import Administrator
from tests.support.authority import Authority
from tests.support.https_server import https_server
from tests.support.ports import free_port
from tests.support.waiting import until_blocking


def config_of(admin: Administrator) -> Config:
    return Config.load(read(admin.file), at_work=False)


def warned(admin: Administrator, code: str) -> str:
    (warning,) = check_components(config_of(admin), {"checks": {}, "warnings": [code]})
    return warning.text


def test_check_gives_the_alarms_remedy_once_and_setup_is_that_step(admin: Administrator) -> None:
    remedy = "Chạy sudo chibo setup, chép lại mật khẩu"
    assert admin.types("check")[1].count(remedy) == 1
    assert not list(
        check_components(config_of(admin), {"checks": {"app": ""}, "warnings": ["backup_none"]})
    )
    assert remedy not in admin.sets_up()[1]
    assert remedy not in admin.types("check")[1]
    assert "chỉ cần đợi" in warned(admin, "backup_none")


def test_check_reports_failed_backup_with_reason(admin: Administrator) -> None:
    assert "không dùng được" in warned(admin, "backup_bad")
    assert not admin.data.exists()
    admin.has_database()
    with closing(Database(config_of(admin).database_url)) as database:
        database.write_blocking(record_outcome, "Ổ sao lưu không đủ chỗ.", datetime.now(UTC))
    assert "Ổ sao lưu không đủ chỗ. Sửa" in warned(admin, "backup_bad")


async def test_check_does_not_report_starting_server_as_port_conflict(
    admin: Administrator, tmp_path: Path
) -> None:
    """The supervisor already holds the media port, but the application is not listening."""
    app, media, *_ = programs(plan_from_environment(read(admin.file)))
    supervisor = Supervisor([replace(app, port=media.port)])
    await supervisor.start()
    try:
        child = supervisor.children[0]
        await asyncio.to_thread(until_blocking, lambda: child.process is not None)
        process = child.process
        assert process is not None
        os.kill(process.pid, signal.SIGSTOP)
        status, out = admin.types("check")
        assert (status, "đang khởi động" in out, "chương trình khác" in out) == (1, True, False)
        assert admin.sets_up()[0] == 0
        admin.writes(f"CHIBO_DATA={tmp_path}/another")
        assert "chương trình khác" in admin.types("check")[1]
        process.kill()
    finally:
        await supervisor.stop()


def test_check_tells_restored_copy_to_run_take_over(admin: Administrator) -> None:
    admin.has_database()
    assert f"Khởi động bằng: chibo serve --settings {admin.file}" in admin.types("check")[1]
    with closing(Database(config_of(admin).database_url)) as database:
        database.write_blocking(mark_copy, datetime.now(UTC))
    status, output = admin.types("check")
    assert (status, f"chibo take-over --settings {admin.file} rồi" in output) == (1, True)
    assert "Khởi động bằng" not in output
    assert "chibo take-over" in admin.sets_up()[1]

    assert admin.types("take-over", "--reviewed")[0] == 1
    admin.types("take-over")
    assert "take-over --reviewed" in admin.types("check")[1]
    assert admin.types("take-over", "--reviewed")[0] == 0
    assert "take-over" not in admin.types("check")[1]


def test_check_flags_corrupt_or_unreachable_database_without_password_leak(admin: Administrator):
    admin.has_database()
    assert "✓ Vào được cơ sở dữ liệu" in admin.types("check")[1]
    (admin.data / "chibo.db").write_bytes(b"not a database" * 100)
    assert "✗ Không đọc được cơ sở dữ liệu" in admin.types("check")[1]
    admin.writes(f"CHIBO_DATABASE_URL=postgresql://chibo:bi-mat@127.0.0.1:{free_port()}/chibo")
    output = admin.types("check")[1]
    assert ("✗ Không vào được cơ sở dữ liệu" in output, "bi-mat" in output) == (True, False)


def test_check_shows_each_peer_as_reachable_untrusted_or_down(admin: Administrator, tmp_path: Path):
    os.environ.pop("SSL_CERT_FILE", None)  # the fixture restores the environment
    authority = Authority(tmp_path)
    admin.has_database()
    with https_server(*authority.issue("localhost")) as url:
        with closing(Database(config_of(admin).database_url)) as database:
            for name, kind, address in (
                ("Xã", "committee", url),
                ("Bản", "cell", f"https://localhost:{free_port()}"),
            ):
                row = {"id": kind, "name": name, "kind": kind, "url": address, "spki": kind}
                row |= {"key_id": kind, "enrolled_at": datetime.now(UTC)}
                row["confirmed_at"] = row["enrolled_at"]
                database.write_blocking(peers.put_peer, row)
        output = admin.types("check")[1]
        assert "✗ Xã: Máy này không nhận ra nơi cấp chứng thư" in output
        assert "! Bản: Không có máy chủ nào nhận kết nối" in output
        admin.writes(f"SSL_CERT_FILE={authority.root}")
        assert f"✓ Máy chủ của Xã có trả lời ở {url}" in admin.types("check")[1]
