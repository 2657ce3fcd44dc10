"""The committee's defences against a paired installation that lies, races or floods."""

import asyncio
import hashlib
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx
import pytest

from server.base.keys import Keyring
from server.base.times import to_text
from server.documents.reports.bundle import build_signed_report, pack_report
from server.federation.committee import dossiers
from server.http.peer_signatures import signed_headers
from server.http.rate_limits import MAX_LARGE_BODIES, REPORT_RATE
from server.session.log import events
from server.store.blobs import LocalBlobs
from server.store.database import Connection
from server.store.federation import peers as store
from server.store.federation.peer_keys import remember_nonce
from server.store.tables.oversight import inbox
from tests.support.countersigning import say, told
from tests.support.delivery import closed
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
from tests.support.meeting import Meeting
from tests.support.waiting import until
from voting.signing import PrivateKey

BOARD = "/api/officer/board"


def report(cell_side: Installation, m: Meeting, **change: str) -> bytes:
    """Returns a report package signed by the cell, with `change` applied to its manifest."""
    key = Keyring.open(cell_side.config.keys_dir).seal
    package = build_signed_report(SESSION, m.entries, key)
    manifest = package.manifest | change
    sealed = replace(package, manifest=manifest, signature=key.sign(manifest))
    return pack_report(sealed, key.public.spki)


def otherwise(cell_side: Installation) -> Meeting:
    """Returns a conflicting history of the same session, in which the vote failed."""
    m = meeting_of(cell_side).gather().open().roll_call().to_items().to_vote()
    return m.voted(p01="disapprove", p02="disapprove", p03="disapprove").to_close()


async def in_step(monkeypatch: pytest.MonkeyPatch, *posts: Any) -> list[Any]:
    """Runs requests concurrently, pausing each until all stored a blob; returns responses."""
    arrived, put = asyncio.Barrier(len(posts)), LocalBlobs.put

    async def together(self: LocalBlobs, name: str, data: bytes) -> None:
        await put(self, name, data)
        await arrived.wait()

    with monkeypatch.context() as patch:
        patch.setattr(LocalBlobs, "put", together)
        return list(await asyncio.gather(*posts))


async def kept(committee: Installation) -> tuple[list[Any], int]:
    """Returns the committee's inbox rows and the number of returned report versions."""

    def read(conn: Connection) -> list[Any]:
        return list(conn.execute(inbox.select()).mappings())

    assert committee.services
    rows = await committee.services.database.read(read)
    peer_id = rows[0]["peer_id"]
    former = await committee.services.database.read(store.returned_reports, peer_id, SESSION)
    return rows, len(former)


async def test_only_one_of_two_different_concurrent_reports_gets_receipt(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    """An unrequested second report must not replace one that has a receipt."""
    cell_side, committee = pair
    files = [report(cell_side, m) for m in (closed(cell_side), otherwise(cell_side))]
    posts = [signed_post(cell_side, committee, "/api/peer/reports", data) for data in files]
    answers = await in_step(monkeypatch, *posts)
    assert sorted(answer.status_code for answer in answers) == [200, 409]
    receipt = next(answer.json() for answer in answers if answer.status_code == 200)
    (row,), former = await kept(committee)
    assert (row["sha256"], row["state"], former) == (receipt["sha256"], "received", 0)


async def test_concurrent_duplicate_reports_get_one_receipt(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    cell_side, committee = pair
    data = report(cell_side, closed(cell_side))
    posts = [signed_post(cell_side, committee, "/api/peer/reports", data) for _ in range(2)]
    numbers = [ok(answer)["number"] for answer in await in_step(monkeypatch, *posts)]
    (row,), former = await kept(committee)
    assert (set(numbers), row["number"], former) == ({"BN 0001"}, 1, 0)


async def test_far_future_session_time_is_refused_and_board_still_loads(pair: Pair):
    cell_side, committee = pair
    body = told(meeting_of(cell_side).gather().open(), 0)
    far = datetime(9999, 12, 31, 23, 59, tzinfo=UTC)
    status = await say(cell_side, committee, body.model_copy(update={"starts_at": far}))
    data = report(cell_side, closed(cell_side), starts_at=to_text(far))
    reported = await signed_post(cell_side, committee, "/api/peer/reports", data)
    async with await committee.officer() as officer:
        assert (await officer.get(BOARD)).status_code == 200
    assert (status.status_code, status.json()["code"]) == (400, "peer_schedule")
    assert (reported.status_code, reported.json()["code"]) == (400, "report_unusable")


@pytest.fixture
async def second(pair: Pair, tmp_path: Path):
    """Another cell's installation, paired with the same committee."""
    site = Installation.prepare(tmp_path / "second", "cell", "Chi bộ Khác", "installation2")
    await site.start()
    await introduce(site, pair[1])
    yield site
    await site.stop()


async def test_peer_gets_no_countersignature_for_other_peers_session(
    pair: Pair, second: Installation
):
    """A countersignature names only the session, so the operator of two installations could
    otherwise get two histories of it countersigned.
    """
    cell_side, committee = pair
    ok(await say(cell_side, committee, told(meeting_of(cell_side).gather().open(), 0)))
    fork = told(otherwise(cell_side), 0)
    answer = await say(second, committee, fork)
    assert (answer.status_code, answer.json()["code"]) == (409, "session_of_another")


async def test_peer_cannot_submit_report_for_other_peers_session(pair: Pair, second: Installation):
    """Dossiers are looked up by session id, so a false first report would be shown."""
    cell_side, committee = pair
    ok(await say(cell_side, committee, told(meeting_of(cell_side).gather().open(), 0)))
    data = report(second, otherwise(second), installation="installation2")
    answer = await signed_post(second, committee, "/api/peer/reports", data)
    true = report(cell_side, closed(cell_side))
    receipt = ok(await signed_post(cell_side, committee, "/api/peer/reports", true))
    async with await committee.officer() as officer:
        shown = ok(await officer.get(f"/api/officer/sessions/{SESSION}"))
    assert shown["sha256"] == receipt["sha256"]
    assert (answer.status_code, answer.json()["code"]) == (409, "session_of_another")


async def test_accepting_superseded_report_version_is_refused(pair: Pair):
    """The cell sends a corrected report while another officer still views the first."""
    cell_side, committee = pair
    m = closed(cell_side)
    first = report(cell_side, m)
    seen = ok(await signed_post(cell_side, committee, "/api/peer/reports", first))["sha256"]
    async with await committee.officer() as officer, await committee.officer() as other:
        ok(await review(officer, accept=False, note="Thiếu phần giao việc"))
        m.append([events.ReportSealed(seen, (), "", "")], events.SYSTEM)
        reviewed = (seen, "returned", "Thiếu", "2026-12-04T01:00:00.000Z", "", "")
        m.append([events.ReportReviewed(*reviewed)], events.UPPER)
        m.give("p03", "correct-report", text="Đã giao việc")
        second = report(cell_side, m)
        ok(await signed_post(cell_side, committee, "/api/peer/reports", second))
        pressed = {"sha256": seen, "accept": True}
        answer = await other.post(f"/api/officer/sessions/{SESSION}/review", json=pressed)
    (row,), _ = await kept(committee)
    assert row["state"] == "received"
    assert (answer.status_code, answer.json()["code"]) == (409, "dossier_changed")


async def test_returning_report_gets_409_if_another_officer_just_accepted_it(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    """Acceptance is final: once the cell learns of it, it stops polling."""
    cell_side, committee = pair
    data = report(cell_side, closed(cell_side))
    ok(await signed_post(cell_side, committee, "/api/peer/reports", data))
    looking, accepted = asyncio.Event(), asyncio.Event()
    looked = dossiers.access_dossier

    async def late(call: Any) -> Any:
        row = await looked(call)
        if call.route.method == "POST" and not call.body.accept:
            looking.set()
            await accepted.wait()
        return row

    monkeypatch.setattr(dossiers, "access_dossier", late)
    async with await committee.officer() as officer, await committee.officer() as other:
        returns = asyncio.create_task(review(other, accept=False, note="Thiếu chữ ký"))
        await looking.wait()
        assert ok(await review(officer, accept=True))["state"] == "accepted"
        accepted.set()
        answer = await returns
    (row,), _ = await kept(committee)
    assert (answer.status_code, row["state"]) == (409, "accepted")


async def test_badly_signed_request_is_refused_before_reading_content(pair: Pair):
    """Otherwise anyone who knows a peer's id could exhaust memory with large uploads."""
    cell_side, committee = pair
    keys = Keyring.open(cell_side.config.keys_dir)
    to = Keyring.open(committee.config.keys_dir).installation_id
    path = "/api/peer/reports"
    claimed = signed_headers(keys, to, "POST", path, b"x" * 10, datetime.now(UTC))
    claimed["X-Signature"] = PrivateKey.generate().sign({"purpose": "peer-request"})
    claimed |= {"Host": "committee", "Content-Length": "30000000"}
    head = "".join(f"{name}: {value}\r\n" for name, value in claimed.items())
    reader, writer = await asyncio.open_connection("127.0.0.1", committee.port)
    writer.write(f"POST {path} HTTP/1.1\r\n{head}\r\n".encode())
    async with asyncio.timeout(10):
        answer = await reader.readline()  # though no request body was sent
    writer.close()
    assert answer.split()[1] == b"401"


async def test_request_body_differing_from_signature_is_refused(pair: Pair):
    cell_side, committee = pair
    keys = Keyring.open(cell_side.config.keys_dir)
    to = Keyring.open(committee.config.keys_dir).installation_id
    path = "/api/peer/schedule"
    headers = signed_headers(keys, to, "POST", path, b'{"a":1}', datetime.now(UTC))
    async with httpx.AsyncClient() as http:
        answer = await http.post(committee.url + path, content=b'{"a":2}', headers=headers)
    assert (answer.status_code, answer.json()["code"]) == (401, "peer_signature")


async def test_unpacking_large_report_does_not_block_event_loop(pair: Pair):
    cell_side, committee = pair
    key = Keyring.open(cell_side.config.keys_dir).seal
    package = build_signed_report(SESSION, closed(cell_side).entries, key)
    big = replace(package, files={**package.files, "log.jsonl": bytes(47 << 20)})
    data = pack_report(big, key.public.spki)
    answered = 0

    async def ask() -> None:
        nonlocal answered
        async with httpx.AsyncClient() as http:
            while True:
                await http.get(committee.url + "/healthz")
                answered += 1

    asking = asyncio.create_task(ask())
    answer = await signed_post(cell_side, committee, "/api/peer/reports", data)
    asking.cancel()
    assert (answer.status_code, answer.json()["params"]["reason"]) == (400, "file:log.jsonl")
    assert answered >= 10, "nobody else was answered meanwhile"


async def test_concurrent_report_uploads_are_limited_per_peer(pair: Pair):
    cell_side, committee = pair
    to = Keyring.open(committee.config.keys_dir).installation_id
    keys = Keyring.open(cell_side.config.keys_dir)
    path, sending, installation = "/api/peer/reports", asyncio.Event(), keys.installation_id

    async def slowly() -> AsyncIterator[bytes]:
        yield b"P"
        await sending.wait()
        yield b"K"

    async def send() -> httpx.Response:
        headers = signed_headers(keys, to, "POST", path, b"PK", datetime.now(UTC))
        async with httpx.AsyncClient() as http:
            return await http.post(committee.url + path, content=slowly(), headers=headers)

    posts = [asyncio.create_task(send()) for _ in range(MAX_LARGE_BODIES)]

    async def all_are_there() -> bool:
        assert committee.services
        return (
            committee.services.rate_limiter.large_bodies_in_flight(installation) == MAX_LARGE_BODIES
        )

    await until(all_are_there)
    one_more = await signed_post(cell_side, committee, path, b"PK")
    sending.set()
    assert (one_more.status_code, one_more.json()["code"]) == (429, "large_on_the_way")
    answers = await asyncio.gather(*posts)
    assert [answer.status_code for answer in answers] == [400] * MAX_LARGE_BODIES
    assert (await signed_post(cell_side, committee, path, b"PK")).status_code == 400


@pytest.mark.parametrize(
    ("names", "files"),
    [
        ({"version": "x"}, {}),
        ({"version": -1}, {}),
        ({}, {"report.json": b"[1]"}),
        ({}, {"report.json": b"{"}),
        ({}, {"report.json": b"[" * 100_000}),
        ({}, {"addendum.json": b'[{"version": 2}]'}),
        ({}, {"addendum.json": b"7"}),
        ({"pages": "x"}, {}),
        ({"pages": 10**12}, {}),
    ],
)
async def test_signed_but_malformed_report_is_refused(
    pair: Pair, names: dict[str, Any], files: dict[str, bytes]
):
    cell_side, committee = pair
    key = Keyring.open(cell_side.config.keys_dir).seal
    package = build_signed_report(SESSION, closed(cell_side).entries, key)
    contents = package.files | files
    listed = [
        {
            "name": name,
            "sha256": hashlib.sha256(data).hexdigest(),
            "size": len(data),
            "pages": names.get("pages", 1),
        }
        for name, data in sorted(contents.items())
    ]
    manifest = package.manifest | {k: v for k, v in names.items() if k != "pages"}
    manifest |= {"files": listed}
    sealed = replace(package, manifest=manifest, files=contents, signature=key.sign(manifest))
    data = pack_report(sealed, key.public.spki)
    answer = await signed_post(cell_side, committee, "/api/peer/reports", data)
    assert (answer.status_code, answer.json()["code"]) == (400, "report_unusable")
    async with await committee.officer() as officer:
        assert (await officer.get(f"/api/officer/sessions/{SESSION}")).status_code == 404


async def test_flooding_peer_is_rate_limited_before_database_write(pair: Pair):
    """Each admitted request stores its nonce, which occupies SQLite's single writer."""
    cell_side, committee = pair
    now = datetime.now(UTC)
    committee.clock = lambda: now
    written = 0
    write = committee.services.database.write

    async def counted(*args: Any, **kwargs: Any) -> Any:
        nonlocal written
        written += args[0] is remember_nonce
        return await write(*args, **kwargs)

    committee.services.database.write = counted  # type: ignore[method-assign]
    answers = [
        await signed_post(cell_side, committee, "/api/peer/reports", b"")
        for _ in range(REPORT_RATE.burst + 5)
    ]
    slowed = [answer for answer in answers if answer.status_code == 429]
    assert len(slowed) == 5
    assert int(slowed[0].headers["retry-after"]) >= 1
    assert written == len(answers) - len(slowed)
