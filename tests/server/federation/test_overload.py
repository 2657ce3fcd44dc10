"""An overloaded committee slows its senders down, and loses nothing."""

import asyncio
import threading
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from server.federation.cell.app_client import AppClient
from server.federation.cell.countersigning import LogHeadSender
from server.federation.cell.reports import ReportPreparer
from server.federation.outbox import Outbox
from server.federation.protocol.client import PeerClient
from server.http.peer_signatures import forget_old_nonces
from server.http.rate_limits import MAX_BACKLOG, MAX_BACKLOG_IF_URGENT, RETRY_SECONDS
from server.outbox_kinds import lanes
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.peer_keys import remember_nonce
from tests.support.delivery import closed
from tests.support.installations import (
    SESSION,
    Installation,
    Pair,
    meeting_of,
    ok,
    report_delivered,
    review,
    signed_post,
)


@asynccontextmanager
async def queue_of(committee: Installation, length: int) -> AsyncIterator[None]:
    """Keeps `length` write transactions queued in the committee's database until exit."""
    done, write = threading.Event(), committee.services.database.write
    waiting = [asyncio.create_task(write(lambda _conn: done.wait(30))) for _ in range(length)]
    await asyncio.sleep(0)
    try:
        yield
    finally:
        done.set()
        await asyncio.gather(*waiting)


class Sender:
    """A cell worker's clients and services, with a manual clock and a log of requests."""

    def __init__(self, cell: Installation) -> None:
        self.now, self.asked = datetime.now(UTC), []
        self.services = replace(cell.services, clock=lambda: self.now)
        self.app = AppClient(cell.config, cell.services.keys)
        self.client = PeerClient(cell.services.keys, cell.services.clock)
        self.client.http.event_hooks["request"].append(self._note)

    async def _note(self, request) -> None:
        self.asked.append(request.url.path.removeprefix("/api/peer/"))

    async def __aenter__(self) -> Sender:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.client.close()
        await self.app.close()


async def test_report_to_overloaded_committee_honours_retry_after(pair: Pair) -> None:
    cell, committee = pair
    await cell.hold(closed(cell))
    async with Sender(cell) as sender:
        await ReportPreparer(sender.services, sender.app).advance_all()
        kinds = lanes(sender.services, sender.client, sender.app)["reports"]
        outbox = Outbox(sender.services, sender.client, lambda: 0.0, kinds)
        async with queue_of(committee, MAX_BACKLOG):
            due = await outbox.send_due()
        assert due == sender.now + timedelta(seconds=RETRY_SECONDS)
        await outbox.send_due()
        assert sender.asked == ["formats"]
        waiting = await cell.services.database.read(peers.report_message, SESSION)
        assert "đang nhận nhiều việc" in waiting.error
        sender.now = due
        await outbox.send_due()
    assert sender.asked[:3] == ["formats", "formats", "reports"]
    assert await committee.services.database.read(peers.received, SESSION)


async def test_overloaded_committee_refuses_other_requests_before_live_session_ones(pair: Pair):
    cell, committee = pair
    meeting = meeting_of(cell).gather().open().roll_call()
    await cell.hold(meeting)
    async with queue_of(committee, MAX_BACKLOG):
        stranger = {"X-Key-Id": "unknown"}  # let in, and then refused without a write
        assert (await signed_post(*pair, "/api/peer/running", b"", **stranger)).status_code == 401
        assert (await signed_post(*pair, "/api/peer/schedule", b"", **stranger)).status_code == 429
    async with Sender(cell) as sender:
        head_sender = LogHeadSender(sender.services, sender.app, sender.client)
        async with queue_of(committee, MAX_BACKLOG_IF_URGENT):
            due = await head_sender.send_due()
        assert due >= sender.now + timedelta(seconds=RETRY_SECONDS)
        sender.now = due
        await head_sender.send_due()
    assert (await cell.events("head-witnessed"))[0].event.seq >= meeting.state.seq


async def test_cell_fetches_report_status_only_if_sync_shows_new_review_decision(pair: Pair):
    cell, committee = pair
    await cell.hold(closed(cell))
    await report_delivered(cell)
    async with Sender(cell) as sender, await committee.officer() as officer:
        polls = lanes(sender.services, sender.client, sender.app)["polls"]
        kinds = [kind for kind in polls if kind.name in ("comparison", "review")]
        outbox = Outbox(sender.services, sender.client, lambda: 0.0, kinds)

        async def next_poll() -> list[str]:
            sender.now += timedelta(minutes=1)
            sender.asked.clear()
            await outbox.send_due()
            return sender.asked

        await next_poll()
        assert await next_poll() == ["comparisons"]
        ok(await review(officer, accept=False, note="Thiếu phần giao việc"))
        assert await next_poll() == ["comparisons", f"reports/{SESSION}"]
        assert await next_poll() == ["comparisons"]
    assert [row.event.state for row in await cell.events("report-reviewed")] == ["returned"]


async def test_nonce_cleanup_keeps_recent_nonces_and_deletes_expired_ones(committee: Installation):
    def remember(conn: Connection) -> list[bool]:
        ages = {"recent": timedelta(minutes=11), "old": timedelta(minutes=16)}
        return [remember_nonce(conn, "p", n, datetime.now(UTC) - age) for n, age in ages.items()]

    await committee.services.database.write(remember)
    await forget_old_nonces(committee.services)
    assert await committee.services.database.write(remember) == [False, True]
