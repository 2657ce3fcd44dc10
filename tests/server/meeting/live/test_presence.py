"""Presence leases of devices, also across instances."""

import asyncio
import time
from datetime import UTC, datetime, timedelta

import pytest

from server.app import build_services
from server.config import Config
from server.meeting.live.hub import LEASES_EVERY_TICKS, DeviceHeartbeat
from server.session.log import events
from server.store import downtime
from server.store.database import Database
from server.store.meeting import presence
from server.store.meeting.presence import Lease
from tests.support.live_session import SESSION


def lease(person: str, device: str, age: float) -> Lease:
    return Lease(SESSION, person, device, "good", True, False, timedelta(seconds=age))


@pytest.mark.usefixtures("database_url")
async def test_presence_lease_expires_after_fifteen_seconds(config: Config) -> None:
    database = Database(config.database_url)
    # This leaves five seconds until the read below.
    fresh, stale = lease("p01", "one", 10), lease("p02", "two", 15.1)
    await database.write(presence.renew, "instance", [fresh, stale])
    alive = await database.read(presence.devices, [SESSION])
    assert [(d.person, d.microphone) for d in alive] == [("p01", True)]
    both = [fresh, lease("p02", "two", 0)]  # a tick and a heartbeat may renew at once
    await asyncio.gather(*(database.write(presence.renew, "other", both[::n]) for n in (1, -1) * 8))
    assert len(await database.read(presence.devices, [SESSION])) == 2
    await database.write(presence.drop_person, SESSION, "p01")
    assert [d.person for d in await database.read(presence.devices, [SESSION])] == ["p02"]
    database.close()


@pytest.mark.usefixtures("database_url")
async def test_member_is_logged_disconnected_once_when_last_device_lease_expires(config: Config):
    dead, other = build_services(config), build_services(config)
    await dead.session.hub.record_heartbeat(
        SESSION, "p02", "device1", DeviceHeartbeat(time.monotonic())
    )
    await dead.session.hub.record_heartbeat(
        SESSION, "p02", "device2", DeviceHeartbeat(time.monotonic())
    )
    state = await other.session.state(SESSION)
    assert state.members["p02"].connected
    joined = state.seq
    await dead.database.write(presence.renew, "dead", [lease("p02", "device1", 20)])
    await other.session.hub.reconcile_presence(SESSION)
    assert (await other.session.state(SESSION)).members["p02"].connected  # the second device
    await dead.database.write(presence.renew, "dead", [lease("p02", "device2", 20)])
    await other.session.hub.reconcile_presence(SESSION)
    await dead.session.hub.reconcile_presence(SESSION)
    state = await dead.session.state(SESSION)
    assert not state.members["p02"].connected
    assert state.seq == joined + 1
    for services in (dead, other):
        services.database.close()


@pytest.mark.parametrize(
    ("starts", "outage"),  # in seconds after the last heartbeat
    [([10, 10], None), ([40, 40], 40), ([10, 20, 30, 40], 40), ([20, 620], 620)],
)
async def test_starts_log_a_long_outage_once_and_bridge_a_short_one(
    config, monkeypatch, starts, outage
):
    now = datetime.now(UTC).replace(microsecond=0)
    monkeypatch.setattr(presence, "database_now", lambda conn: now)
    services = build_services(config, clock=lambda: now)
    hub, log = services.session.hub, services.session.log
    await services.database.write(presence.renew, "dead", [lease("p02", "one", 0)])
    await hub.reconcile_presence(SESSION)
    await log.append(
        SESSION, "p01", None, now, lambda s, _: [events.Opened("", 0, "", s.rules.version)]
    )
    now = heard_at = now + timedelta(minutes=5)
    leases = [lease("p02", "one", 4), lease("p03", "two", 0)]
    await services.database.write(presence.renew, "dead", leases)
    for seconds in starts:
        now = heard_at + timedelta(seconds=seconds)
        await hub.record_outages()
        await hub._turn(LEASES_EVERY_TICKS)
    now += timedelta(seconds=14)
    await hub.reconcile_presence(SESSION)
    state = await log.state(SESSION)
    assert state.members["p02"].connected == (outage is None)
    expected = [(heard_at, heard_at + timedelta(seconds=outage))] if outage else []
    assert list(state.history.outages) == expected
    services.database.close()


@pytest.mark.usefixtures("database_url")
async def test_start_logs_downtime_of_a_session_to_which_nobody_had_connected(config):
    earlier = build_services(config)
    starts_at = (await earlier.session.state(SESSION)).starts_at
    stopped_at = starts_at - timedelta(minutes=5)
    await earlier.database.write(downtime.note_start, stopped_at)
    earlier.database.close()
    back_at = starts_at + timedelta(minutes=20)
    for now in (back_at, back_at + timedelta(seconds=30)):  # the second start follows no downtime
        services = build_services(config, clock=lambda now=now: now)
        await services.database.write(downtime.note_start, now)
        await services.session.hub.record_outages()
        state = await services.session.state(SESSION)
        services.database.close()
        assert state.history.outages == ((stopped_at, back_at),)


async def test_instance_notifies_subscribers_of_other_instances_writes(config: Config) -> None:
    first, other = build_services(config), build_services(config)
    await first.session.state(SESSION)
    with first.session.subscribe(SESSION) as watch:
        watch.dirty.clear()
        await other.session.hub.record_heartbeat(
            SESSION, "p03", "device1", DeviceHeartbeat(time.monotonic())
        )
        await first.session.log.refresh_stale([SESSION])
        assert watch.dirty.is_set()
    seen = first.session.log.cached(SESSION)
    assert seen is not None
    assert seen.members["p03"].connected
    for services in (first, other):
        services.database.close()


async def test_presence_lease_is_renewed_even_while_main_session_loop_hangs(
    config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    services = build_services(config)
    hub, heard = services.session.hub, DeviceHeartbeat(time.monotonic() - 20)
    monkeypatch.setattr(hub, "_turn", lambda turn: asyncio.sleep(600))
    await hub.record_heartbeat(SESSION, "p02", "device1", heard)
    assert not await services.database.read(presence.devices, [SESSION])
    heard.at = time.monotonic()
    hub.start()
    async with asyncio.timeout(10):
        while not await services.database.read(presence.devices, [SESSION]):  # noqa: ASYNC110
            await asyncio.sleep(0.1)
    await hub.stop()
    services.database.close()
