"""From the close of a session to the upper committee's signed receipt, over real HTTP."""

import asyncio
import io
import json
import time
import zipfile
from dataclasses import replace
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import httpx
import pytest

from server.base.errors import Unavailable
from server.base.texts import say
from server.base.times import to_text
from server.documents.reports.bundle import unpack_report
from server.federation.cell import report_delivery
from server.federation.cell.countersigning import SEND_INTERVAL
from server.federation.cell.report_delivery import is_receipt_for
from server.federation.committee.inbox import store_schedule
from server.federation.protocol import statements
from server.federation.protocol.models import ReportReceipt, ScheduleBody
from server.oversight.desk.indexing import Indexer
from server.session.law.leaderless import leaderless_timeout_events
from server.session.log.events import SYSTEM, UPPER, ReportReviewed, ReportSealed
from server.store.federation import outbox
from server.store.federation import peers as store
from tests.support.delivery import closed, deliver, package_of
from tests.support.installations import (
    SESSION,
    Installation,
    Pair,
    introduce,
    meeting_of,
    ok,
    review,
    signed_post,
)
from tests.support.meeting import START, Meeting, convened
from tests.support.waiting import until
from voting.signing import PrivateKey, PublicKey, canonical_bytes, from_base64url, to_base64url


@pytest.mark.core
async def test_closed_session_report_gets_signed_receipt_automatically(pair: Pair):
    """The target from close to receipt is five seconds on an idle machine."""
    cell_side, _ = pair
    async with cell_side.worker():
        began = time.monotonic()
        await cell_side.hold(closed(cell_side))
        received = await until(lambda: cell_side.events("report-received"))
        took = time.monotonic() - began
    print(f"close to receipt in the log: {took:.2f} s")
    event = received[0].event
    assert (event.number, event.committee) == ("BN 0001", "Đảng ủy xã Thử")
    assert (await cell_side.events("report-sealed"))[0].event.sha256 == event.sha256
    statement = {
        "purpose": "report-receipt",
        "session": SESSION,
        "sha256": event.sha256,
        "number": "BN 0001",
        "committee": "Đảng ủy xã Thử",
        "received_at": event.received_at,
    }
    (peer,) = await cell_side.services.database.read(store.committees)
    assert PublicKey.from_spki(from_base64url(peer.spki)).verify(statement, event.signature)


async def test_report_is_retried_until_committee_is_reachable(pair: Pair):
    cell_side, committee = pair
    await committee.stop()
    async with cell_side.worker():
        await cell_side.hold(closed(cell_side))

        async def failed_twice():
            message = await cell_side.services.database.read(store.report_message, SESSION)
            return message if message and message.attempts >= 2 else None

        message = await until(failed_twice)
        assert message.state == "waiting"
        assert "chưa trả lời" in message.error
        await committee.start()
        assert await until(lambda: cell_side.events("report-received"))


async def test_retries_after_full_disk_and_timeout_yield_one_receipt(pair: Pair, monkeypatch):
    cell_side, committee = pair
    put, room, woken = committee.services.blobs.put, asyncio.Event(), asyncio.Event()

    async def troubled(name: str, data: bytes) -> None:
        if not room.is_set():
            raise Unavailable("disk_full")
        await woken.wait()
        await put(name, data)

    async def error_says(words: str) -> bool:
        message = await cell_side.services.database.read(store.report_message, SESSION)
        return bool(message) and words in message.error

    monkeypatch.setattr(committee.services.blobs, "put", troubled)
    async with cell_side.worker():
        await cell_side.hold(closed(cell_side))
        await until(lambda: error_says("hết chỗ"))
        with monkeypatch.context() as impatient:
            impatient.setattr("server.federation.protocol.client.TIMEOUT.read", 1)
            room.set()
            await until(lambda: error_says("chưa trả lời"))
        woken.set()  # it signs for a report whose sender has hung up
        (received,) = await until(lambda: cell_side.events("report-received"))
    assert received.event.number == "BN 0001"
    assert await committee.services.database.read(store.next_number) == 2


async def test_new_worker_resumes_interrupted_report_delivery(pair: Pair):
    cell_side, _ = pair
    await cell_side.hold(closed(cell_side))
    async with cell_side.worker() as worker:
        await worker.reports.advance(SESSION)
    assert len(await cell_side.events("report-sealed")) == 1
    async with cell_side.worker():
        await until(lambda: cell_side.events("report-received"))
    assert len(await cell_side.events("report-sealed")) == 1


@pytest.mark.core
async def test_duplicate_report_gets_same_receipt(pair: Pair):
    cell_side, committee = pair
    data = package_of(cell_side, closed(cell_side))
    first = ok(await deliver(cell_side, committee, data))
    assert ok(await deliver(cell_side, committee, data)) == first


async def test_second_report_is_accepted_only_after_first_is_returned(pair: Pair):
    cell_side, committee = pair
    meeting = closed(cell_side)
    first = package_of(cell_side, meeting)
    ok(await deliver(cell_side, committee, first))
    digest, note = unpack_report(first).sha256, "Thiếu phần giao việc"
    meeting.append([ReportSealed(digest, (), "", "")], SYSTEM)
    meeting.append([ReportReviewed(digest, "returned", note, to_text(START), "", "")], UPPER)
    second = package_of(cell_side, meeting.give("p03", "correct-report", text="Đã giao việc"))
    refused = await deliver(cell_side, committee, second)
    assert (refused.status_code, refused.json()["code"]) == (409, "report_differs")
    async with await committee.officer() as officer:
        short = await review(officer, accept=False)
        assert short.json()["code"] == "return_without_note"
        ok(await review(officer, accept=False, note=note))
        receipt = ok(await deliver(cell_side, committee, second))
        assert receipt["number"] == "BN 0002"
        assert ok(await officer.get(f"/api/officer/sessions/{SESSION}"))["state"] == "received"


def altered(data: bytes, name: str, change: bytes) -> bytes:
    """Returns a copy of the report package with one file replaced or added."""
    source, target = zipfile.ZipFile(io.BytesIO(data)), io.BytesIO()
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        for path in source.namelist():
            archive.writestr(path, change if path == name else source.read(path))
        if name not in source.namelist():
            archive.writestr(name, change)
    return target.getvalue()


@pytest.mark.core
@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("minutes.pdf", "file:minutes.pdf"),
        ("log.jsonl", "file:log.jsonl"),
        ("manifest.json", "seal"),
        ("../etc/passwd", "names"),
    ],
)
async def test_altered_report_is_refused_naming_altered_file(pair: Pair, name: str, reason: str):
    cell_side, committee = pair
    data = altered(package_of(cell_side, closed(cell_side)), name, b"{}")
    refused = await deliver(cell_side, committee, data)
    assert refused.status_code == 400
    assert refused.json()["params"]["reason"] == reason


@pytest.mark.core
async def test_report_signed_by_wrong_key_is_refused(pair: Pair):
    cell_side, committee = pair
    forged = package_of(cell_side, closed(cell_side), PrivateKey.generate())
    assert (await deliver(cell_side, committee, forged)).json()["params"]["reason"] == "seal"
    assert (await deliver(cell_side, committee, b"no zip")).json()["params"]["reason"] == "not_zip"


async def test_forged_stale_or_replayed_peer_request_is_refused(pair: Pair):
    cell_side, committee = pair
    path = "/api/peer/schedule"
    body = canonical_bytes(
        {
            "session_id": SESSION,
            "cell_id": "cell1",
            "cell_name": "Chi bộ bản Thử",
            "title": "Sinh hoạt",
            "starts_at": "2026-12-03T12:30:00Z",
            "stage": "convened",
        }
    )
    forged = PrivateKey.generate().sign({"purpose": "peer-request"})
    for change in (
        {"X-Signature": forged},
        {"X-Time": "2026-01-01T00:00:00+00:00"},
        {"X-Peer": "somebody"},
        {"X-Nonce": "0" * 16},
    ):
        refused = await signed_post(cell_side, committee, path, body, **change)
        assert refused.status_code == 401, change
    keep = {"X-Nonce": "", "X-Time": "", "X-Signature": ""}
    first = await signed_post(cell_side, committee, path, body)
    assert first.is_success
    keep = {name: first.request.headers[name] for name in keep}
    again = await signed_post(cell_side, committee, path, body, **keep)
    assert (again.status_code, again.json()["code"]) == (401, "peer_replayed")


async def test_report_replayed_to_other_committee_is_refused(pair: Pair, tmp_path: Path):
    cell_side, committee = pair
    other = Installation.prepare(tmp_path / "other", "committee", "Đảng ủy xã Khác")
    await other.start()
    try:
        await introduce(cell_side, other)
        data = package_of(cell_side, closed(cell_side))
        captured = (await deliver(cell_side, committee, data)).request
        names = ("X-Peer", "X-Receiver", "X-Key-Id", "X-Time", "X-Nonce", "X-Signature")
        headers = {name: captured.headers[name] for name in names}
        receiver = other.services.keys.installation_id
        async with httpx.AsyncClient() as http:
            for change, code in (
                ({}, "peer_receiver"),
                ({"X-Receiver": receiver}, "peer_signature"),
            ):
                url = other.url + "/api/peer/reports"
                refused = await http.post(url, content=data, headers=headers | change)
                assert (refused.status_code, refused.json()["code"]) == (401, code)
        assert await other.services.database.read(store.received, SESSION) is None
    finally:
        await other.stop()


@pytest.mark.core
async def test_receipt_with_wrong_signer_or_hash_is_invalid(pair: Pair):
    cell_side, committee = pair
    data = package_of(cell_side, closed(cell_side))
    receipt = ReportReceipt(**ok(await deliver(cell_side, committee, data)))
    key = committee.services.keys.seal
    spki = to_base64url(key.public.spki)
    assert is_receipt_for(receipt, SESSION, receipt.sha256, spki)
    statement = statements.receipt(SESSION, receipt.sha256, "BN 0001", "Đảng ủy xã Thử", START)
    for wrong in (
        receipt.model_copy(update={"number": "BN 0002"}),
        receipt.model_copy(update={"signature": PrivateKey.generate().sign(statement)}),
        receipt.model_copy(update={"sha256": "0" * 64}),
    ):
        assert not is_receipt_for(wrong, SESSION, receipt.sha256, spki)
    assert not is_receipt_for(receipt, SESSION, "0" * 64, spki)


async def test_receipt_for_other_version_leaves_report_unacknowledged(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    cell_side, committee = pair
    other = package_of(cell_side, closed(cell_side, "Sửa cầu"))
    receipt = ReportReceipt(**ok(await deliver(cell_side, committee, other)))
    monkeypatch.setattr(report_delivery, "upload_resumable", AsyncMock(return_value=receipt))

    async def answered():
        message = await cell_side.services.database.read(store.report_message, SESSION)
        return message if message and (message.attempts or message.state != "waiting") else None

    async with cell_side.worker():
        await cell_side.hold(closed(cell_side))
        message = await until(answered)
    assert (message.state, message.error) == ("waiting", say("submission.error.receipt"))


def test_countersigning_interval_is_ten_seconds():
    assert SEND_INTERVAL.total_seconds() == 10


async def test_convened_session_shows_as_due_on_officer_board(pair: Pair):
    cell_side, committee = pair
    await cell_side.hold(meeting_of(cell_side))
    now = cell_side.services.clock()
    body = {
        "session_id": SESSION,
        "cell_id": "cell1",
        "cell_name": "Chi bộ bản Thử",
        "title": "Sinh hoạt thường kỳ tháng 12",
        "starts_at": (now + timedelta(days=3)).isoformat(),
        "stage": "convened",
    }
    about = "message1", committee.services.keys.installation_id, "schedule", SESSION, now
    await cell_side.services.database.write(partial(outbox.queue, body=json.dumps(body)), *about)
    async with cell_side.worker(), await committee.officer() as officer:

        async def due() -> bool:
            tiles = ok(await officer.get("/api/officer/board"))["tiles"]
            return [tile["state"] for tile in tiles] == ["due"]

        assert await until(due)


async def test_schedule_message_with_highest_sequence_wins(pair: Pair):
    """Schedule messages may arrive in any order, and never override a running session."""
    cell_side, committee = pair
    now = committee.services.clock()
    peer_id = cell_side.services.keys.installation_id
    body = ScheduleBody(
        session_id=SESSION,
        cell_id="cell1",
        cell_name="Chi bộ bản Thử",
        title="Sinh hoạt",
        starts_at=now + timedelta(days=3),
        stage="convened",
    )

    async def receive(**more: Any) -> tuple[Any, str]:
        await store_schedule(committee.services, peer_id, body.model_copy(update=more), now)
        row = await committee.services.database.read(store.followed_row, peer_id, SESSION)
        assert row is not None
        return row.starts_at, row.stage

    later = now + timedelta(days=9)
    assert await receive() == (body.starts_at, "convened")
    assert await receive(seq=4, starts_at=later) == (later, "convened")
    assert await receive(seq=2, starts_at=now) == (later, "convened")
    assert await receive(seq=5, stage="abandoned", starts_at=later) == (later, "abandoned")
    opened = {"peer_id": peer_id, "session_id": SESSION, "status": {"opened": True}}
    await committee.services.database.write(store.put_followed, {**opened, "stage": "items"})
    assert await receive(seq=9, starts_at=now) == (later, "items")


@pytest.mark.parametrize("month", ["2025-12", None])
async def test_schedule_counts_for_its_named_month_or_that_of_its_start(
    pair: Pair, month: str | None
):
    cell, committee = (side.services for side in pair)
    names = dict.fromkeys(("session_id", "cell_id", "cell_name", "title"), SESSION)
    when = {"starts_at": "2026-01-02T12:30Z", "month": month, "stage": "convened"}
    body = ScheduleBody.model_validate(names | when)
    await store_schedule(committee, cell.keys.installation_id, body, body.starts_at)
    row = await committee.database.read(store.followed_row, cell.keys.installation_id, SESSION)
    assert row is not None
    assert row.month == (month or "2026-01")


async def test_session_left_open_reaches_the_officer_as_a_month_that_was_met(pair: Pair):
    cell_side, committee = pair
    own = meeting_of(cell_side).state.convened
    keys = {name: getattr(own, name) for name in ("installation", "seal_key", "seal_spki")}
    m = Meeting(replace(convened(), **keys, month="2026-11"))
    m.gather().open().roll_call().to_items().wait(90 * 60).to_vote()
    m.voted(p01="approve", p02="approve", p03="approve").to_agreement().alive().wait(7201)
    m.append(leaderless_timeout_events(m.state, START, m.now), SYSTEM)
    ok(await deliver(cell_side, committee, package_of(cell_side, m)))
    await Indexer(committee.services).index()
    peer_id = cell_side.services.keys.installation_id
    row = await committee.services.database.read(store.followed_row, peer_id, SESSION)
    assert row is not None
    assert (row.stage, row.month) == ("closed", "2026-11")
    officer = await committee.officer()
    (session,) = ok(await officer.get("/api/officer/periods/2026-11/figures"))["sessions"]
    assert (session["opened_at"][:10], session["figures"]["minutes"]) == ("2026-12-03", 90)
    assert ok(await officer.get("/api/officer/periods/2026-12/figures"))["sessions"] == []
