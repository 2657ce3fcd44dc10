"""A full disk or database outage during a session.

Clients are told at once, only durable commands are acknowledged, and the session resumes
afterwards.
"""

import asyncio
import contextlib
import json
import secrets
from collections.abc import AsyncIterator, Callable, Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
from sqlalchemy import Engine, event

from server.app import build_services
from server.base.times import to_text
from server.config import Config
from server.meeting.live.context import recently_witnessed
from server.session.log import events as log_events
from server.session.log.chain import Entry
from server.store import database
from server.store.meeting import events
from tests.support import disks
from tests.support.live_session import SESSION, Person, heard, inhabited, recorder
from tests.support.meeting import meeting
from tests.support.postgres import Cluster
from tests.support.settings import settings

PATIENCE = 40.0  # seconds; a guard, not a claim
Town = dict[str, Person]
MB = 1024 * 1024


@contextlib.asynccontextmanager
async def a_town(folder: Path, url: str = "") -> AsyncIterator[tuple[Town, Config]]:
    config = Config.load(settings(folder, url))
    async with inhabited(config) as (people, services):
        with recorder(services):  # which is not what is tested after this
            chair = people["p01"]
            async with chair.live() as socket:
                await heard(socket, "snapshot")
                await chair.give("open")
        yield people, config


async def patched(socket: Any, name: str, good: Callable[[Any], bool]) -> Any:
    """Waits for an update in which the view's field `name` satisfies `good`; returns it."""
    async with asyncio.timeout(PATIENCE):
        while True:
            patch = (await heard(socket, "update", PATIENCE))["patch"]
            if name in patch and good(patch[name]):
                return patch[name]


async def log_of(config: Config) -> list[Entry]:
    """Returns the session's log, read through a separate database connection."""
    services = build_services(config)
    lines = await services.database.read(events.entries_after, SESSION, 0)
    services.database.close()
    return lines


async def survives(
    town: Town, config: Config, fail: Callable[[], None], recover: Callable[[], None], code: str
) -> None:
    chair = town["p01"]
    async with chair.live() as socket:
        assert (await heard(socket, "snapshot"))["view"]["trouble"] == ""
        fail()
        try:
            answer, act = await first_refusal(chair)
            assert (answer.status_code, answer.json()["code"]) == (503, code)
            assert await patched(socket, "trouble", bool) == answer.json()["message"]
            for _ in range(3):  # asked again, as the page does: still not taken
                assert (await chair.post("commands/allow-chat", act)).status_code == 503
        finally:
            recover()
        await patched(socket, "trouble", lambda text: text == "")
        ack = await taken_in_the_end(chair, act)
        again = await chair.post("commands/allow-chat", act)
        assert again.json()["seq"] == ack["seq"]
        assert (await chair.view())["chat_allowed"] is act["allowed"]
    log = await log_of(config)
    assert [line.seq for line in log] == list(range(1, len(log) + 1))
    command_ids = [json.loads(line.body)["command"] for line in log]
    assert command_ids.count(act["command_id"]) == 1
    assert command_ids.index(act["command_id"]) + 1 == ack["seq"]
    assert set(ACKNOWLEDGED) <= set(command_ids)


ACKNOWLEDGED: list[str] = []


async def first_refusal(chair: Person) -> tuple[httpx.Response, dict[str, Any]]:
    """Sends commands until one is refused; returns the response and that command.

    Files still have some free space of their own when the disk is full.
    """
    ACKNOWLEDGED.clear()
    for n in range(300):
        act = {"command_id": secrets.token_hex(8), "allowed": n % 2 == 0}
        answer = await chair.post("commands/allow-chat", act)
        if answer.status_code != 200:
            return answer, act
        ACKNOWLEDGED.append(act["command_id"])
    raise AssertionError("nothing was refused")


async def taken_in_the_end(chair: Person, act: dict[str, Any]) -> dict[str, Any]:
    """Resends a command until it is acknowledged, and returns the acknowledgement."""
    async with asyncio.timeout(PATIENCE):
        while True:
            answer = await chair.post("commands/allow-chat", act)
            if answer.status_code == 200:
                taken: dict[str, Any] = answer.json()
                return taken
            await asyncio.sleep(0.2)


@pytest.fixture
def own_cluster() -> Iterator[Cluster]:
    """A private PostgreSQL cluster that the test may stop."""
    cluster = Cluster()
    cluster.start()
    yield cluster
    cluster.stop()
    cluster.remove()


@pytest.mark.postgres
async def test_session_resumes_after_database_outage(tmp_path: Path, own_cluster: Cluster) -> None:
    async with a_town(tmp_path, own_cluster.create("town")) as (town, config):
        await survives(town, config, own_cluster.stop, own_cluster.start, "database_away")


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    with disks.small_disk(tmp_path / "disk", 24) as folder:
        yield folder


async def test_session_resumes_after_full_disk_is_cleared(small_disk: Path) -> None:
    filler = small_disk / "filler"

    def fill() -> None:
        with filler.open("wb", buffering=0) as file, contextlib.suppress(OSError):
            for size in (MB, 4096, 1):
                with contextlib.suppress(OSError):
                    while file.write(bytes(size)) == size:
                        pass

    async with a_town(small_disk / "data") as (town, config):
        await survives(town, config, fill, filler.unlink, "disk_full")


async def test_session_resumes_after_database_quota_is_raised(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Simulates the quota with SQLite's max_page_count."""
    quota = {"pages": 0}
    make = database.sqlite_engine

    def engine(url: str) -> Engine:
        limited = make(url)

        @event.listens_for(limited, "begin")
        def limit(conn: Any) -> None:
            # 0 would only query the limit; a low value is raised to the current size.
            conn.exec_driver_sql(f"PRAGMA max_page_count={quota['pages'] or 2**30}")

        return limited

    monkeypatch.setattr(database, "sqlite_engine", engine)
    async with a_town(tmp_path) as (town, config):
        await survives(
            town,
            config,
            lambda: quota.update(pages=1),
            lambda: quota.update(pages=0),
            "disk_full",
        )


def test_view_shows_recorder_stopped_even_if_log_is_unwritable() -> None:
    m = meeting().gather().open()
    assert m.view("p01").recorder.state == "recording"
    m.recorder_on = False
    m.hear_recorder("waiting")  # its status arrives, but nothing can be logged
    shown = m.view("p01").recorder
    assert (shown.state, bool(shown.reason)) == ("stopped", True)
    m.hear_recorder()
    assert m.view("p01").recorder.state == "recording"
    m.wait(30)  # not a word from it
    assert m.view("p01").recorder.state == "stopped"


def test_recently_countersigned_status_expires_and_returns_with_next_signature() -> None:
    """The session continues meanwhile; the chair's screen shows that nobody countersigns."""
    m = meeting().gather().open()

    def witnessed() -> None:
        event = log_events.HeadWitnessed(
            m.state.seq, m.state.head, to_text(m.now), "key", "signature"
        )
        m.append([event], log_events.UPPER)

    assert not recently_witnessed(m.state, m.now)
    witnessed()
    assert recently_witnessed(m.state, m.now)
    m.wait(80)
    assert not recently_witnessed(m.state, m.now)
    m.give("p01", "start-roll-call")
    witnessed()
    assert recently_witnessed(m.state, m.now)
