"""A new operator takes every default, loses the data disk, and restores on a bare machine."""

import asyncio
import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from server.config import Config
from server.ops.launch import prepare_database, with_secrets
from server.ops.settings_file import read
from server.store.tables.people import member
from tests.server.ops.setup.administrator import Administrator
from tests.support.installations import Installation
from tests.support.passphrases import cheap_passphrases
from tests.support.postgres import COMPOSE_CLIENT, Cluster
from tests.support.retention import LEADER, SAID, Taping
from tests.support.shipped import COMPOSE_FILES, PACKAGING, compose_services
from tests.support.site import Site

__all__ = ["cheap_passphrases"]
NAME, PHONE = "Lò Văn Chung", "0900000101"
POSTGRES_OF_DEBIAN = {"trixie": "17"}


@pytest.fixture(params=["sqlite", pytest.param("postgres", marks=pytest.mark.postgres)])
def databases(request: pytest.FixtureRequest, quiet_machine: None) -> Iterator[list[str]]:
    """The settings of the old and of the new machine's database, as the Compose files have it."""
    if request.param == "sqlite":
        yield ["", ""]
        return
    cluster: Cluster = request.getfixturevalue("postgres_cluster")
    os.environ["PATH"] = f"{COMPOSE_CLIENT}:{os.environ['PATH']}"
    names = ("lost_disk", "bare_machine")
    yield [cluster.create(name) for name in names]
    for name in names:
        cluster.drop(name)


def major_version(command: Path | str) -> str:
    return re.findall(r"\d+", subprocess.check_output([command, "--version"], text=True))[0]


@pytest.mark.postgres
def test_client_has_the_version_of_the_image_and_is_newer_than_the_compose_server() -> None:
    debian = re.findall(r"BASE=\S+-(\w+)", (PACKAGING / "Dockerfile").read_text())[0]
    assert major_version(COMPOSE_CLIENT / "pg_restore") == POSTGRES_OF_DEBIAN[debian]
    images = {compose_services(file)["postgres"]["image"] for file in COMPOSE_FILES}
    assert images == {"postgres:15-bookworm"}


def new_machine(
    folder: Path, capsys: pytest.CaptureFixture[str], database_url: str
) -> tuple[Administrator, str]:
    """Runs `chibo setup`; returns its operator, and the passphrase that it showed."""
    folder.mkdir()
    admin = Administrator(folder, capsys)
    database = [f"CHIBO_DATABASE_URL={database_url}"] if database_url else []
    status, output = admin.sets_up(*database)
    assert status == 0, output
    return admin, re.findall(r"Mật khẩu sao lưu: (\S+)", output)[0]


def types(admin: Administrator, *words: object) -> str:
    status, output = admin.types(*map(str, words))
    assert status == 0, output
    return output


async def hold_recorded_session(admin: Administrator) -> dict[str, str]:
    """Returns the secrets in the secretary's authenticator app."""
    port = admin.ports["CHIBO_PORT"]
    env = with_secrets(read(admin.file) | {"CHIBO_PUBLIC_URL": f"http://127.0.0.1:{port}"})
    prepare_database(config := Config.load(env))
    cell = Installation(config, port)
    await cell.start()
    taping = await Taping.begun(cell)
    await taping.end()
    await cell.stop()
    cell_id = taping.meeting.state.convened.cell_id
    async with Site(admin.data, config.database_url).running() as site:
        account = await site.person(PHONE, NAME, "secretary", cell_id=cell_id)
        person = {"id": account, "account_id": account, "name": NAME, "phone": PHONE}
        seat = {"cell_id": cell_id, "kind": "official", "created_at": site.clock() - timedelta(1)}
        insert = member.insert().values(**person, **seat)
        await site.services.database.write(lambda conn: conn.execute(insert))
    return site.secrets


async def sign_in_and_play(
    admin: Administrator, database_url: str, secrets: dict[str, str]
) -> bytes:
    async with Site(admin.data, database_url).running() as site:
        site.secrets = secrets
        secretary = await site.signed_in(PHONE)
        return (await secretary("GET", f"{LEADER}/recording/TR_mic1-0.webm")).content


@pytest.mark.usefixtures("cheap_passphrases")
def test_backup_folder_and_passphrase_bring_back_sign_in_and_recording(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], databases: list[str]
) -> None:
    old, passphrase = new_machine(tmp_path / "old", capsys, databases[0])
    secrets = asyncio.run(hold_recorded_session(old))
    types(old, "backup", "--scheduled")
    saved = Path(shutil.move(read(old.file)["CHIBO_BACKUP_DIR"], tmp_path / "saved"))
    stored = b"".join(path.read_bytes() for path in saved.rglob("*") if path.is_file())
    for text in (NAME, PHONE, passphrase, "SQLite format", "PGDMP", "start_utc_ms", "PRIVATE KEY"):
        assert text.encode() not in stored
    shutil.rmtree(tmp_path / "old")

    new, _ = new_machine(tmp_path / "new", capsys, databases[1])
    (typed := tmp_path / "typed").write_text(passphrase)
    types(new, "restore", *saved.glob("*.tar"), "--with-keys", typed)
    types(new, "take-over")
    assert asyncio.run(sign_in_and_play(new, databases[1], secrets)) == SAID + b"TR_mic1-0"


@pytest.mark.postgres
def test_check_names_postgres_programs_that_could_not_restore(
    admin: Administrator, postgres_url: str, tmp_path: Path
) -> None:
    """A later pg_restore may begin with another setting that the server does not know."""
    admin.writes(f"CHIBO_DATABASE_URL={postgres_url}")
    os.environ["PATH"] = f"{tmp_path}:{COMPOSE_CLIENT}:{os.environ['PATH']}"
    assert "✓ pg_dump, pg_restore và psql" in admin.types("check")[1]
    later = tmp_path / "pg_restore"
    later.write_text(f'#!/bin/sh\necho "SET later = 0;"\nexec {COMPOSE_CLIENT}/pg_restore "$@"\n')
    later.chmod(0o755)
    assert re.search('✗ Các chương trình PostgreSQL.*"later"', admin.types("check")[1])
    admin.types("pair", "fingerprint")
    status, output = admin.types("backup", str(tmp_path / "by-hand.tar"))
    assert (status, '"later"' in output) == (1, True)
