"""A member whose voice arrives stays connected without heartbeats."""

from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from server.app import build_services
from server.config import Config
from server.http.services import Services
from server.meeting.live.media import device_id_of
from server.meeting.live.voices import voice_leases
from server.session.log import events
from server.session.view.context import PersonConnection
from server.store.meeting import presence
from server.store.tables.accounts import sign_in
from tests.support.live_session import SESSION, checkpoint
from tests.support.meeting import at_vote

DEVICE = device_id_of("signin2")
NOW_MS = 1_800_000_000_000


@pytest.fixture
async def services(config: Config) -> AsyncIterator[Services]:
    services = build_services(config)
    yield services
    services.database.close()


async def beat(services: Services, seconds_ago: float) -> None:
    age = timedelta(seconds=seconds_ago)
    lease = presence.Lease(SESSION, "p02", DEVICE, "good", False, True, age)
    await services.database.write(presence.renew, "other", [lease])


def voice_report(**changes: Any):
    """Returns the report of a microphone of p02 that was written a second ago."""
    track = {
        "track_sid": "TR_1",
        "participant": f"p02.{DEVICE}",
        "source": "microphone",
        "kind": "audio",
        "last_written_ms": NOW_MS - 1000,
        "bytes": 9000,
        "fresh": True,
        "muted": False,
    }
    return checkpoint(tracks=[track | changes], time_ms=NOW_MS)


async def record(services: Services, **changes: Any) -> None:
    report = voice_report(**changes)
    await services.session.record_checkpoint(SESSION, report, "key", datetime.now(UTC))


async def is_connected(services: Services) -> bool:
    await services.session.hub.reconcile_presence(SESSION)
    return (await services.session.state(SESSION)).members["p02"].connected


@pytest.mark.usefixtures("database_url")
async def test_member_stays_connected_while_only_their_voice_arrives(services: Services):
    await beat(services, 0)
    assert await is_connected(services)
    joined = (await services.session.state(SESSION)).seq
    await record(services)
    await beat(services, 30)  # the process with the stalled socket goes on renewing
    assert await is_connected(services)
    assert (await services.session.state(SESSION)).seq == joined


async def test_voice_lease_counts_from_the_last_sound(services: Services, monkeypatch):
    now = datetime.now(UTC)
    monkeypatch.setattr(presence, "database_now", lambda conn: now)
    await record(services, last_written_ms=NOW_MS - 6000, fresh=False)
    now += timedelta(seconds=8)
    assert await is_connected(services)
    now += timedelta(seconds=2)
    assert not await is_connected(services)


@pytest.mark.parametrize(
    "track",
    [
        {"last_written_ms": 0},
        {"last_written_ms": NOW_MS - 16_000},
        {"muted": True},
        {"source": "screen_share", "kind": "video"},
        {"participant": "p02.tel-0123"},
        {"participant": "room.device1"},
    ],
    ids=str,
)
async def test_other_tracks_give_no_lease(services: Services, track: dict[str, Any]):
    await record(services, **track)
    assert await services.database.read(presence.devices, [SESSION]) == []


def test_voice_gives_no_lease_while_a_vote_awaits_the_ballot():
    m = at_vote()
    assert voice_leases(m.state, voice_report())
    assert not voice_leases(m.open_vote().state, voice_report())
    assert voice_leases(m.cast("p02", "approve").state, voice_report())


@pytest.mark.usefixtures("database_url")
async def test_voice_of_a_signed_out_device_gives_no_lease(services: Services):
    signing_out = sign_in.update().filter_by(id="signin2").values(revoked_at=datetime.now(UTC))
    await services.database.write(lambda conn: conn.execute(signing_out).rowcount)
    await record(services)
    assert not await is_connected(services)


async def test_voice_of_a_removed_member_gives_no_lease(services: Services):
    removal = [events.Removed("p02", "Gây rối trật tự")]
    await services.session.log.append(SESSION, "p01", None, datetime.now(UTC), lambda *_: removal)
    await record(services)
    assert await services.database.read(presence.devices, [SESSION]) == []


async def test_device_is_shown_once_and_by_its_heartbeats_while_they_arrive(services: Services):
    await beat(services, 0)
    await record(services)
    shown = (await services.session.hub.view_context(SESSION)).people
    assert shown == {"p02": PersonConnection(1, "good", microphone=False, camera=True)}
    await beat(services, 30)
    shown = (await services.session.hub.view_context(SESSION)).people
    assert shown == {"p02": PersonConnection(1, "poor", microphone=True, camera=False)}
