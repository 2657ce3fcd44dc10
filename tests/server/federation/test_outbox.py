"""The outbox: retries, backoff per message and per peer, and what the administrator sees."""

import hashlib
import time
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx
import pytest

from server.archive.jobs import HOLDS_PATH
from server.base.texts import catalogue
from server.federation.cell.app_client import AppClient
from server.federation.cell.countersigning import LogHeadSender
from server.federation.outbox import (
    FIRST_DELAY,
    LONGEST_DELAY,
    Kind,
    Message,
    Outbox,
    Peer,
    RetryLater,
    address,
    backoff_delay,
    poll,
)
from server.federation.protocol.bandwidth import current_rate
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import Holdings
from server.ops.queries import counts
from server.outbox_kinds import lanes
from server.store.database import Connection
from server.store.federation import outbox as store
from server.store.tables.federation import PeerBackoffRow
from server.store.tables.meeting import session
from tests.support.delivery import closed
from tests.support.installations import SESSION, Installation, Pair, meeting_of, ok
from tests.support.waiting import until


class Rig:
    """An outbox under test, with a manual clock, that sends real requests to the committee."""

    def __init__(self, cell: Installation, client: PeerClient) -> None:
        self.cell, self.client, self.now = cell, client, datetime.now(UTC)
        self.pending: list[str] = []
        self.errors: dict[str, Exception] = {}
        self.tried: list[str] = []
        self.kind = Kind("document", self._pending, self._send)

    def _pending(self, _conn: Connection, _to: Peer) -> list[Message[str]]:
        return [Message(name, name) for name in self.pending]

    async def _send(self, to: Peer, name: str) -> None:
        self.tried.append(name)
        if name in self.errors:
            raise self.errors[name]
        await self.client.get(address(to), HOLDS_PATH, Holdings)
        self.pending.remove(name)

    def outbox(self, *kinds: Kind[Any]) -> Outbox:
        services = replace(self.cell.services, clock=lambda: self.now)
        return Outbox(services, self.client, lambda: 0.5, kinds or [self.kind])

    async def run(self, after: float = 0) -> float | None:
        """Advances the clock, runs a fresh outbox once, and returns the seconds until it is due."""
        self.now += timedelta(seconds=after)
        due = await self.outbox().send_due()
        return due and (due - self.now).total_seconds()


@pytest.fixture
async def rig(pair: Pair) -> AsyncIterator[Rig]:
    async with PeerClient(pair[0].services.keys, pair[0].services.clock) as client:
        yield Rig(pair[0], client)


async def shown(cell: Installation) -> dict[str, Any]:
    async with await cell.officer("administrator") as administrator:
        (peer,) = ok(await administrator.get("/api/admin/peers"))["peers"]
        alarms = ok(await administrator.get("/api/admin/alarms"))["alarms"]
    return peer | {"alarms": [alarm["code"] for alarm in alarms]}


def test_retry_delay_doubles_from_one_second_to_five_minutes():
    assert [backoff_delay(n, 0.5) for n in range(4)] == [FIRST_DELAY, 2, 4, 8]
    assert backoff_delay(50, 0.5) == LONGEST_DELAY
    assert backoff_delay(0, 0.0) < backoff_delay(0, 1.0)


async def test_report_with_missing_file_does_not_block_later_reports(pair: Pair):
    cell, committee = pair
    await cell.hold(closed(cell))
    now, digest = cell.services.clock(), hashlib.sha256(b"lost").hexdigest()

    def earlier_report(conn: Connection) -> None:
        row = conn.execute(session.select()).mappings().one()
        lost = {"id": "s0", "title": "Sinh hoạt tháng trước", "opened_at": None, "closed_at": None}
        conn.execute(session.insert().values({**row, **lost}))
        about = "lost", committee.services.keys.installation_id, "report", "s0"
        store.queue(conn, *about, now - timedelta(days=1), sha256=digest, blob="report/s0.zip")

    await cell.services.database.write(earlier_report)
    async with cell.worker():
        await until(lambda: cell.events("report-received"))
    peer = await shown(cell)
    (waiting,) = peer["outbox"]
    assert (waiting["name"], waiting["session"]) == ("Báo cáo", "Sinh hoạt tháng trước")
    assert "khôi phục tệp từ bản sao lưu" in waiting["why"]
    assert "outbox_fault" in peer["alarms"]
    assert peer["unreachable_since"] is None


@pytest.mark.parametrize(
    "error",
    [
        PeerRefused(409, "issued_differs", {}),
        PeerUnavailable("status 503", "disk_full"),
        PeerUnavailable("WriteTimeout"),  # too large for the connection, while the peer is up
        KeyError("a bug"),
    ],
    ids=repr,
)
async def test_failing_message_backs_off_without_delaying_others(rig: Rig, error: Exception):
    rig.pending, rig.errors = ["bad", "good"], {"bad": error}
    await rig.run()
    assert rig.pending == ["bad"]
    assert [await rig.run(after) for after in (0.5, 0.5, 2, 4)] == [0.5, 2, 4, 8]
    rig.pending.append("later")
    await rig.run()
    assert rig.tried == ["bad", "good", "bad", "bad", "bad", "later"]
    peer = await shown(rig.cell)
    assert [row["attempts"] for row in peer["outbox"]] == [4]
    assert ("outbox_fault" in peer["alarms"]) == isinstance(error, KeyError)
    rig.errors.clear()
    await rig.run(8)
    peer = await shown(rig.cell)
    assert (rig.pending, peer["outbox"]) == ([], [])
    assert "outbox_fault" not in peer["alarms"]


async def test_messages_to_unreachable_peer_share_one_persisted_backoff(rig: Rig, pair: Pair):
    await pair[1].stop()
    rig.pending = ["a", "b", "c"]
    assert [await rig.run(after) for after in (0, 1, 2, 3, 1)] == [1, 2, 4, 1, 8]
    assert rig.tried == ["a"]  # after that, only the probe was sent
    peer = await shown(rig.cell)
    assert peer["unreachable_since"]
    assert ["chưa trả lời" in row["why"] for row in peer["outbox"]] == [True] * 3
    await pair[1].start()
    await rig.run(7)
    assert rig.pending == ["a", "b", "c"]
    await rig.run(1)
    peer = await shown(rig.cell)
    assert (rig.pending, peer["outbox"], peer["unreachable_since"]) == ([], [], None)


async def test_new_report_skips_backoff_after_long_outage(rig: Rig, pair: Pair):
    cell, committee = pair
    await committee.stop()
    rig.pending, wait = ["a"], 0.0
    while wait < LONGEST_DELAY:
        wait = await rig.run(wait)
    await committee.start()
    await cell.hold(closed(cell))
    async with cell.worker():
        await until(lambda: cell.events("report-received"))
    assert (await shown(cell))["unreachable_since"] is None


async def test_new_report_ends_peer_backoff_but_new_document_does_not(rig: Rig, pair: Pair):
    peer_id, retry_at = pair[1].services.keys.installation_id, rig.now + timedelta(seconds=200)
    backoff = PeerBackoffRow(peer_id, 9, rig.now, retry_at)
    await rig.cell.services.database.write(store.set_backoff, backoff)
    rig.pending = ["document"]
    assert (await rig.run(), rig.tried) == (200, [])
    rig.pending, rig.kind = ["report"], replace(rig.kind, name="report")
    await rig.run()
    assert (rig.tried, rig.pending) == (["report"], [])


async def test_message_can_set_own_retry_delay_and_reason(rig: Rig):
    rig.pending, rig.errors = ["a"], {"a": RetryLater("Chờ nâng cấp.", timedelta(hours=1))}
    rig.kind = replace(rig.kind, longest_delay=timedelta(hours=1))
    assert (await rig.run(), await rig.run(600), rig.tried) == (3600, 3000, ["a"])
    assert [row["why"] for row in (await shown(rig.cell))["outbox"]] == ["Chờ nâng cấp."]
    rig.pending.clear()  # it was withdrawn, or destroyed
    assert await rig.run() is None
    assert (await shown(rig.cell))["outbox"] == []


async def test_poll_repeats_at_interval_which_also_caps_backoff(rig: Rig):
    polls: list[float] = []
    start = rig.now

    async def ask(_to: Peer) -> None:
        polls.append((rig.now - start).total_seconds())
        if len(polls) > 2:
            raise PeerRefused(401, "peer_unknown", {})

    outbox = rig.outbox(poll("holdings", ask, timedelta(seconds=3)))
    for _ in range(16):
        await outbox.send_due()
        rig.now += timedelta(seconds=1)
    assert polls == [0, 3, 6, 7, 9, 12, 15]
    counted = await rig.cell.services.database.read(counts.all_counts, rig.now)
    assert counted["outbox_waiting"] == 0  # a failing poll is no undelivered report or schedule


async def test_clock_set_back_does_not_stall_polls_or_peer_backoff(rig: Rig, pair: Pair):
    polls: list[datetime] = []

    async def ask(to: Peer) -> None:
        await rig.client.get(address(to), HOLDS_PATH, Holdings)
        polls.append(rig.now)

    outbox = rig.outbox(poll("holdings", ask, timedelta(seconds=10)))
    await outbox.send_due()
    await pair[1].stop()
    rig.pending = ["a"]
    await rig.run()
    await pair[1].start()
    rig.now -= timedelta(hours=7)
    await outbox.send_due()
    await rig.run()
    assert (len(polls), rig.pending) == (2, [])


async def test_clock_set_back_does_not_stall_message_retry(rig: Rig):
    rig.pending, rig.errors = ["a"], {"a": PeerRefused(401, "peer_clock", {})}
    await rig.run()
    rig.errors.clear()
    await rig.run(-7 * 3600)
    assert rig.pending == []


async def test_delivery_resumes_after_outage_even_if_health_probe_gets_403(rig: Rig, pair: Pair):
    async def proxy(response: httpx.Response) -> None:
        if not response.request.url.path.startswith("/api/peer/"):
            response.status_code = 403

    rig.client.http.event_hooks["response"].append(proxy)
    await pair[1].stop()
    rig.pending = ["a"]
    await rig.run()
    await pair[1].start()
    await rig.run(1)
    assert rig.pending == []


async def test_successful_countersignature_ends_peer_backoff(rig: Rig, pair: Pair):
    cell, committee = pair
    await committee.stop()
    rig.pending, wait = ["a"], 0.0
    while wait < LONGEST_DELAY:
        wait = await rig.run(wait)
    await committee.start()
    await cell.hold(meeting_of(cell).gather().open())
    app = AppClient(cell.services.config, cell.services.keys)
    await LogHeadSender(cell.services, app, rig.client).send_due()
    await app.close()
    await rig.run()
    assert rig.pending == []


async def test_failing_query_of_one_message_kind_blocks_no_other(rig: Rig):
    def broken(_conn: Connection, _to: Peer) -> list[Message[str]]:
        raise KeyError("a bug")

    rig.pending = ["a"]
    with pytest.raises(KeyError):
        await rig.outbox(replace(rig.kind, name="review", pending=broken), rig.kind).send_due()
    assert rig.pending == []


async def test_bulk_upload_backlog_does_not_starve_other_messages(rig: Rig):
    files = ["x", "y", "z"]

    async def upload(_to: Peer, name: str) -> None:
        rig.now += timedelta(minutes=5)
        rig.tried.append(name)
        files.remove(name)
        if name == "x":
            rig.pending.append("signed meanwhile")

    bulk = Kind("attachment", lambda *_: [Message(file, file) for file in files], upload, bulk=True)
    outbox = rig.outbox(rig.kind, bulk)
    while (due := await outbox.send_due()) and due <= rig.now:
        pass
    assert rig.tried == ["x", "signed meanwhile", "y", "z"]


async def test_bulk_messages_get_limited_bandwidth_only_while_session_runs(rig: Rig):
    await rig.cell.hold(meeting_of(rig.cell).gather().open())
    services, data, seconds = rig.cell.services, bytes(60_000), []

    async def upload(to, _message) -> None:
        async with PeerClient(services.keys, services.clock) as client:
            began = time.monotonic()
            await client.push(address(to), f"/api/peer/parcels/{'1' * 64}/0", data)
        seconds.append((await current_rate(), time.monotonic() - began))

    bulk = Kind("attachment", lambda *_: [Message("a", None)], upload, bulk=True)
    await rig.outbox(bulk, replace(bulk, bulk=False)).send_due()
    ended = session.update().filter_by(id=SESSION).values(stage="closed")
    await services.database.write(lambda conn: conn.execute(ended))
    await rig.outbox(bulk).send_due()
    assert [rate for rate, _ in seconds] == [250_000, 0, 0]
    assert seconds[0][1] > 0.95 * len(data) / 250_000


async def test_every_outbox_message_kind_has_display_name(rig: Rig):
    services = rig.cell.services
    app = AppClient(services.config, services.keys)
    names = [kind.name for kinds in lanes(services, rig.client, app).values() for kind in kinds]
    await app.close()
    texts = [name for name in catalogue() if name.startswith("outbox.kind.")]
    assert sorted(f"outbox.kind.{name}" for name in names) == sorted(texts)
