"""Several recorders of one installation: each session is recorded by exactly one of them."""

from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path

import pytest
from sqlalchemy import select, update

from recording.config import RecorderConfig
from server.base.errors import BadInput
from server.ops.supervisor import Program, Supervisor
from server.recordings import api as recordings_api
from server.recordings.api import assign_sessions, fair_share
from server.store.database import Connection, Database
from server.store.tables.ops import job_lease
from tests.support.desk import Desk

ONE, TWO = "a.recorder/11111111", "b.recorder/22222222"
ALL = frozenset(f"s{n}" for n in range(4))


@pytest.fixture
def database(desk: Desk) -> Database:
    return desk.services.database


def pass_by(conn: Connection, seconds: int) -> None:
    """Moves the expiry of every lease earlier by `seconds`, to simulate elapsed time."""
    for name, until in conn.execute(select(job_lease.c.name, job_lease.c.expires_at)).all():
        earlier = until - timedelta(seconds=seconds)
        conn.execute(update(job_lease).where(job_lease.c.name == name).values(expires_at=earlier))


def ends(conn: Connection) -> set[datetime]:
    return set(conn.execute(select(job_lease.c.expires_at)).scalars())


async def test_second_recorder_takes_only_new_sessions(database: Database):
    assert await assign_sessions(database, ALL, ONE) == ALL
    assert await assign_sessions(database, ALL, TWO) == set(), (
        "none changes hands while its recorder lives"
    )
    more = ALL | {"s5", "s6"}
    assert await assign_sessions(database, more, TWO) == {"s5", "s6"}
    assert await assign_sessions(database, more, ONE) == ALL


async def test_recorders_starting_together_split_sessions_evenly(database: Database) -> None:
    await assign_sessions(database, frozenset(), ONE)
    await assign_sessions(database, frozenset(), TWO)
    assert len(await assign_sessions(database, ALL, ONE)) == 2
    assert await assign_sessions(database, ALL, TWO) == ALL - await assign_sessions(
        database, ALL, ONE
    )


@pytest.mark.parametrize("running", [["s1"], ["s1", "s2", "s3"]])
def test_odd_number_of_sessions_are_all_assigned_to_recorders(running: list[str]) -> None:
    first = fair_share(running, {}, [ONE, TWO], ONE)
    second = fair_share(running, dict.fromkeys(first, ONE), [ONE, TWO], TWO)
    assert sorted(first + second) == running


@pytest.fixture
def still_clock(monkeypatch: pytest.MonkeyPatch) -> None:
    """Only `pass_by` lets time pass."""
    times = (datetime(2026, 3, 3, tzinfo=UTC) + timedelta(milliseconds=n) for n in count())
    monkeypatch.setattr("server.store.leases.database_now", lambda _: next(times))


@pytest.mark.usefixtures("still_clock")
@pytest.mark.parametrize(("outage", "wait"), [(0, 10), (21, 5)])
async def test_dead_recorders_sessions_fail_over_to_another(database: Database, outage, wait):
    await assign_sessions(database, ALL, ONE)
    await assign_sessions(database, ALL, TWO)
    await database.write(pass_by, outage)
    for _ in range(wait):
        assert await assign_sessions(database, ALL, TWO) == set()
        await database.write(pass_by, 1)
    assert await assign_sessions(database, ALL, TWO) == ALL
    assert await assign_sessions(database, ALL, ONE) == set(), "it comes back, and stops"


@pytest.mark.usefixtures("still_clock")
@pytest.mark.parametrize("outage", [4, 7, 21, 3600])
async def test_database_outage_moves_no_recording(database: Database, outage: int) -> None:
    await assign_sessions(database, ALL, ONE)
    await database.write(pass_by, 4)  # the second recorder's own lease outlasts a short outage
    await assign_sessions(database, ALL, TWO)
    await database.write(pass_by, outage)
    for _ in range(4):
        assert await assign_sessions(database, ALL, TWO) == set()
        await database.write(pass_by, 1)
    assert await assign_sessions(database, ALL, ONE) == ALL


async def test_recorder_of_a_restarted_server_takes_expired_leases_at_once(database: Database):
    await assign_sessions(database, ALL, ONE)
    await database.write(pass_by, 60)
    assert await assign_sessions(database, ALL, TWO) == ALL


async def test_restarted_recorder_resumes_its_sessions_immediately(database: Database) -> None:
    await assign_sessions(database, ALL, ONE)
    successor = "a.recorder/33333333"
    assert await assign_sessions(database, ALL, successor) == ALL
    assert fair_share(["new"], {}, [ONE, successor], successor) == ["new"], "the dead has no part"


async def test_recorder_leases_are_not_renewed_on_every_poll(database: Database) -> None:
    await assign_sessions(database, ALL, ONE)
    before = await database.read(ends)
    await assign_sessions(database, ALL, ONE)
    assert await database.read(ends) == before
    await database.write(pass_by, recordings_api.RENEW_MARGIN + 1)
    await assign_sessions(database, ALL, ONE)
    assert min(await database.read(ends)) >= min(before)


def test_supervised_recorder_gets_valid_name(tmp_path: Path) -> None:
    seat = Supervisor([]).slot_id(Program("cell/recorder", ("recorder",), {}, bool))
    env = {
        "CHIBO_APP_URL": "http://localhost",
        "CHIBO_SERVICE_KEY": "key",
        "CHIBO_RECORDER_KEY_FILE": str(tmp_path / "key"),
        "CHIBO_RECORDING_DIR": str(tmp_path),
        "CHIBO_SEAT": seat,
    }
    assert recordings_api.NAME.fullmatch(RecorderConfig.from_env(env).name)


async def test_invalid_recorder_name_is_refused(desk: Desk) -> None:
    desk.query = b"recorder=a%20b/11111111"
    with pytest.raises(BadInput, match="recorder_name"):
        await desk("GET", "/api/recorder/jobs")
