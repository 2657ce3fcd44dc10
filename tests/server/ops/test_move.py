"""`chibo move-database`, and the databases that an installation refuses to start on."""

import datetime as dt
import os
import pwd
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import psycopg
import pytest
from sqlalchemy import Column, types

from server.base.keys import new_id
from server.config import Config
from server.documents.search.queries import _match_clause
from server.ops import settings_file
from server.ops.backup.backup import restore_backup
from server.ops.backup.copy_marker import StillACopy
from server.ops.backup.reader import BackupFailed
from server.ops.backup.restored_copy import take_over
from server.ops.launch import with_secrets
from server.ops.move.command import move_database
from server.ops.setup.stored_state import check_database
from server.store.columns import BoundedString, UtcDateTime, whole_schema
from server.store.database import Database, WrongDatabase
from server.store.transfer import Transfer, TransferFailed, locked_source, target_transaction
from tests.support.databases import with_schema
from tests.support.postgres import Cluster
from tests.support.site import Browser, Site

pytestmark = pytest.mark.postgres
RELEASED = Path(__file__).parent / "released-b18afb3.tar.xz"
HELD = "dxwsrc73jt6bjyonlpku"  # a session in it
PHONE = "0987000111"


def load(data: Path, url: str = "") -> Config:
    return Config.load({"CHIBO_DATA": str(data), "CHIBO_DATABASE_URL": url}, at_work=False)


def restore(data: Path, url: str = "") -> None:
    passphrase = data.with_name("passphrase")
    passphrase.write_text("chibo release check, everybody here is fictional")
    restore_backup(load(data, url), RELEASED, passphrase)


def in_sqlite(data: Path, statement: str) -> list[Any]:
    with closing(sqlite3.connect(data / "chibo.db")) as conn, conn:
        return conn.execute(statement).fetchall()


def in_postgres(url: str, statement: str) -> list[Any]:
    with psycopg.connect(url, autocommit=True) as conn:
        cursor = conn.execute(statement)
        return cursor.fetchall() if cursor.description else []


def move(data: Path, target: str | None, **env: str) -> str:
    file, lines = data.with_name("chibo.env"), list[str]()
    move_database(settings_file.read(file) | env, file, target, lines.append)
    return "\n".join(lines)


def configured(data: Path) -> str | None:
    return settings_file.read(data.with_name("chibo.env")).get("CHIBO_DATABASE_URL")


def starts(data: Path, url: str = "") -> bool:
    try:
        with_secrets({"CHIBO_DATA": str(data), "CHIBO_DATABASE_URL": url})
    except WrongDatabase:
        return False
    return True


@pytest.fixture(scope="module")
def released(tmp_path_factory: pytest.TempPathFactory) -> Path:
    data = tmp_path_factory.mktemp("released") / "data"
    restore(data)
    take_over(load(data), dt.datetime.now(dt.UTC))
    in_sqlite(data, "DELETE FROM job_lease")
    return data


@pytest.fixture
def data(released: Path, tmp_path: Path) -> Path:
    """The upgraded data folder of the first release, with a settings file beside it."""
    (tmp_path / "chibo.env").write_text(f"CHIBO_DATA={tmp_path}/data\n")
    return shutil.copytree(released, tmp_path / "data")


@pytest.fixture
def bare(postgres_cluster: Cluster) -> Iterator[str]:
    name = f"move_{new_id()}"
    yield postgres_cluster.create(name)
    postgres_cluster.drop(name)


async def fetch(browser: Browser, path: str) -> Any:
    answer = (await browser("GET", path)).raise_for_status()
    if not path.endswith("/view"):
        return answer.content
    view = answer.json()
    return view | {"head": view["head"]["hash"]}  # its signature is randomised


async def test_moved_release_gives_same_answers_and_old_file_is_retired(data: Path, bare: str):
    parts = ("view", "reports/minutes.pdf", "reports/report.pdf")
    paths = ["/api/sessions", "/api/cells", *(f"/api/sessions/{HELD}/{part}" for part in parts)]
    ((phone,),) = in_sqlite(data, "SELECT phone FROM account WHERE name = 'Lò Văn Chung'")
    in_sqlite(data, "DELETE FROM factor")
    async with Site(data).running() as old:
        await old.person(phone, "")
        browser = await old.signed_in(phone)
        before = [await fetch(browser, path) for path in paths]
    stored = (data / "chibo.db").read_bytes()
    address = bare.replace("chibo@", "chibo:bi-mat@")
    data.with_name("address").write_text(f"{address}\r\n")

    output = move(data, str(data.with_name("address")))

    assert "Đang chép: 100%" in output
    assert "Đang đối chiếu: 100%" in output
    assert "bi-mat" not in output + (data / "chibo.db-moved").read_text()
    assert configured(data) == address
    with psycopg.connect(bare) as moved:
        logged = moved.execute("SELECT 1 FROM audit WHERE subject LIKE 'chibo move-database (%'")
        assert logged.rowcount == 1
    new = Site(data, address)
    new.clock.now = old.clock.now
    async with new.running():
        same = new.browser()
        same.http.cookies = browser.http.cookies
        assert [await fetch(same, path) for path in paths] == before
        await new.person(PHONE, "Lò Thị Mai")
        await new.signed_in(PHONE)
    assert "từ trước" in move(data, None)
    assert not starts(data)
    with closing(Database(old.config.database_url)) as database, pytest.raises(WrongDatabase):
        database.write_blocking(lambda _conn: None)
    in_postgres(bare, "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    with pytest.raises(TransferFailed, match="có thể thiếu"):
        move(data, None)
    assert (data / "chibo.db").read_bytes() == stored


TEXT = "Đường 'bản' \\N \\. \t\r\n\"e\u0302\u0301\" 🌾 "
SAMPLES: dict[type, list[Any]] = {
    types.Boolean: [True, False, True],
    types.Integer: [-(2**31), 0, 2**31 - 2],
    types.BigInteger: [-(2**63), 0, 2**63 - 1],
    types.LargeBinary: [bytes(range(256)), b"", b"\\x00"],
    types.Date: [dt.date(1, 1, 1), dt.date(1930, 2, 3), dt.date(9999, 12, 31)],
    UtcDateTime: [dt.datetime(year, 2, 3, 23, 0, 0, 1, dt.UTC) for year in (1900, 2027, 9999)],
    types.JSON: [{"z": TEXT, "a": [2**70, 0.1, "\\u0000"]}, "text", None],
    types.Text: [TEXT, "", "duong vao ban"],
    BoundedString: ["Đ", "a", "Z"],
}


def sample(field: Column[Any], n: int) -> Any:
    return None if field.nullable and n == 1 else SAMPLES[type(field.type)][n]


def test_every_column_and_sequence_arrives_whatever_the_servers_zone(
    tmp_path: Path, postgres_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.store.transfer.BATCH_ROWS", 2)
    monkeypatch.setenv("PGTZ", "Asia/Ho_Chi_Minh")
    tables = whole_schema().sorted_tables
    with closing(Database(with_schema(f"sqlite:///{tmp_path}/chibo.db"))) as database:
        with database.engine.begin() as conn:
            for index, table in enumerate(tables):
                assert {key.column.table for key in table.foreign_keys} <= set(tables[:index])
                rows = [{field.name: sample(field, n) for field in table.c} for n in range(3)]
                conn.execute(table.insert(), rows)
        with locked_source(database) as source, target_transaction(postgres_url) as target:
            transfer = Transfer(source, target, print)
            transfer.copy()
            transfer.compare()
            passages = whole_schema().tables["passage"].select()
            assert target.execute(passages.where(_match_clause(target, [("vao", "ban")]))).one()
    with psycopg.connect(postgres_url) as moved:
        for table in tables:
            rows = moved.execute(table.select().compile(target.engine).string).fetchall()
            assert len(rows) == 3
            assert all(tuple(sample(field, n) for field in table.c) in rows for n in range(3))
        numbers = moved.execute("SELECT DISTINCT nextval(seqrelid) FROM pg_sequence").fetchall()
    assert numbers == [(2**31 - 1,)]


REFUSED = {
    "UPDATE cell SET name = 'riêng' || char(0)": "cell, cột name, rowid 1: có ký tự NUL",
    "UPDATE event SET type = printf('%-900s', 'riêng')": "cột type.*dài quá",
    "UPDATE document SET size = 2147483648": "cột size.*quá lớn",
    "UPDATE document SET size = 'riêng'": "cột size.*sai kiểu",
    "UPDATE cell SET name = x'41'": "cột name.*sai kiểu",
    "UPDATE cell SET created_at = 'null'": "cột created_at.*sai kiểu",
    "UPDATE upkeep SET value = '[NaN]'": "cột value.*sai kiểu",
    """UPDATE upkeep SET value = '["\\u0000"]'""": "cột value.*NUL",
    "UPDATE cell SET name = 'riêng' || CAST(x'ff' AS TEXT)": "bảng cell",
    "UPDATE session SET cell_id = 'riêng'": "session .ForeignKeyViolation",
    "ALTER TABLE cell ADD COLUMN extra": "cell.extra",
    "UPDATE event SET actor = 'x' WHERE seq = 5": f"{HELD}, line 5",
    "UPDATE event_payload SET body = '{}' WHERE seq = 5": f"{HELD}, payload 5",
    "UPDATE alembic_version SET version_num = '0069'": "chibo migrate",
    "INSERT INTO job_lease VALUES ('alive/app/1', '1', '9999-01-01')": "đang chạy",
    "INSERT INTO box_secret VALUES ('b', 'n', 's', x'00', '2027-01-01')": "bỏ phiếu kín",
}


@pytest.mark.slow(slice=11)
def test_unfit_source_is_named_and_changes_nothing(data: Path, postgres_url: str) -> None:
    stored = (data / "chibo.db").read_bytes()
    for statement, message in REFUSED.items():
        (data / "chibo.db").write_bytes(stored)
        in_sqlite(data, statement)
        with pytest.raises(TransferFailed, match=message) as refusal:
            move(data, postgres_url)
        assert "riêng" not in str(refusal.value)
        assert in_postgres(postgres_url, "SELECT * FROM account") == []
        assert (starts(data), configured(data)) == (True, None)


def test_unfit_target_is_refused(data: Path, postgres_url: str) -> None:
    name = f"ascii_{new_id()}"
    in_postgres(postgres_url, f"CREATE DATABASE {name} ENCODING SQL_ASCII TEMPLATE template0")
    in_postgres(postgres_url, "CREATE TABLE other AS SELECT 1")
    server = postgres_url.partition("?")[2]
    for target, message in (
        (None, "Cần địa chỉ"),
        ("mysql://chibo@/chibo", "Cần địa chỉ"),
        (f"{postgres_url}&password=x", "mật khẩu trong dòng lệnh"),
        (f"postgresql://chibo@/missing?{server}", "Không ghi được"),
        (f"postgresql://chibo@/{name}?{server}", "SQL_ASCII"),
        (postgres_url, "không ghi đè"),
    ):
        with pytest.raises(TransferFailed, match=message):
            move(data, target)
    assert (starts(data), configured(data)) == (True, None)


def test_comparison_finds_value_that_target_changed(data: Path, postgres_url: str) -> None:
    in_postgres(postgres_url, "ALTER TABLE audit ALTER at TYPE timestamptz(0)")
    with pytest.raises(TransferFailed, match="Bảng audit"):
        move(data, postgres_url)
    assert (starts(data), configured(data)) == (True, None)


KILLED = """
import os, sys
from server.cli import main
from server.ops.move import command

def kill(*_):
    os.kill(os.getpid(), 9)

write = command._write_marker
{}
main(sys.argv[1:])
"""


@pytest.mark.slow(slice=11)
def test_killed_move_never_leaves_two_live_databases_and_finishes(data: Path, bare: str) -> None:
    stored = (data / "chibo.db").read_bytes()
    arguments = ["move-database", bare, "--settings", str(data.with_name("chibo.env"))]
    for point, live in (
        ("command.Transfer._progress = lambda *_: kill", (True, False)),
        ("command._write_marker = lambda *a: kill(write(*a))", (False, False)),
        ("command._write_marker = lambda *a: kill() if a[2:] else write(*a)", (False, True)),
        ("command._switch_settings = kill", (False, True)),
    ):
        process = subprocess.run([sys.executable, "-c", KILLED.format(point), *arguments])
        assert process.returncode == -signal.SIGKILL
        assert (starts(data), starts(data, bare), configured(data)) == (*live, None)
    move(data, bare)
    assert configured(data) == bare
    hashes = "SELECT hash FROM event"
    assert sorted(in_postgres(bare, hashes)) == sorted(in_sqlite(data, hashes))
    assert (data / "chibo.db").read_bytes() == stored


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
def test_root_moves_as_servers_user_and_writes_settings(released: Path, postgres_url: str) -> None:
    user = pwd.getpwnam("postgres")  # may reach the cluster's socket
    with tempfile.TemporaryDirectory(dir="/tmp") as name, pytest.MonkeyPatch.context() as patch:
        # Migrations are read from the checkout, which that user may be unable to enter.
        patch.setattr("server.store.schema.migrate", lambda _conn: None)
        patch.setattr("server.base.machine.has_service", lambda: False)
        Path(name).chmod(0o755)
        data = shutil.copytree(released, Path(name, "data"))
        for path in (data, *data.rglob("*")):
            os.chown(path, user.pw_uid, user.pw_gid)
        data.with_name("chibo.env").write_text(f"CHIBO_DATA={data}\n")
        move(data, postgres_url)
        assert {path.owner() for path in data.rglob("*")} == {"postgres"}
        assert (configured(data), data.with_name("chibo.env").owner()) == (postgres_url, "root")


def test_address_from_environment_is_refused_until_the_move_and_left_to_operator(
    data: Path, postgres_url: str
) -> None:
    with pytest.raises(WrongDatabase, match=r"nằm trong.*chibo move-database"):
        Site(data, postgres_url)
    (finding,) = check_database(load(data, postgres_url))
    assert "chibo move-database" in str(finding)
    move(data, None, CHIBO_DATABASE_URL=postgres_url)
    assert starts(data, postgres_url)

    output = move(data, postgres_url, CHIBO_DATABASE_URL=load(data).database_url)
    assert "Chưa đổi được thiết đặt" in output
    assert configured(data) is None


async def test_second_host_starts_only_on_first_hosts_database(
    tmp_path: Path, postgres_url: str, bare: str
) -> None:
    assert starts(tmp_path / "one", bare)  # creates keys that no database has used
    async with Site(tmp_path / "one", postgres_url).running():
        shutil.copytree(tmp_path / "one/keys", tmp_path / "two/keys")
    assert [starts(tmp_path / "two", url) for url in (postgres_url, bare, "")] == [
        True,
        False,
        False,
    ]


async def test_sqlite_backup_of_first_release_restores_into_postgres(data: Path, bare: str) -> None:
    new = data.with_name("new")
    restore(new, bare)
    bodies = "SELECT session_id, seq, body FROM event_payload"
    assert sorted(in_postgres(bare, bodies)) == sorted(in_sqlite(data, bodies))
    assert not list(new.rglob("chibo.db*"))
    with pytest.raises(StillACopy):
        async with Site(new, bare).running():
            pass
    with pytest.raises(BackupFailed, match="không ghi đè"):
        restore_backup(load(data.with_name("again"), bare), RELEASED, None)
    assert not list(data.with_name("again").glob("*"))
