"""A cell is restored from an old backup, gets its sessions back and continues."""

import json
import shutil
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from server.archive.fixity import SessionFixityCheck
from server.base.errors import Conflict
from server.base.times import to_text
from server.demo.history import simulate_sessions, store_sessions
from server.documents.issuing.queries import register
from server.documents.reports.bundle import build_signed_report, pack_report
from server.federation.cell.app_client import AppClient
from server.federation.cell.reports import ReportPreparer
from server.federation.protocol.recovery_models import Restores, SignedRestore
from server.ops.backup.restored_copy import take_over
from server.session.log import events as log_events
from server.store.federation import outbox, peers
from server.store.meeting import events
from tests.server.documents.issuing.office import ISSUED, people_of, tended
from tests.server.federation.corrections import corrected
from tests.support.countersigning import say, told
from tests.support.delivery import closed
from tests.support.handover import SILENT, handed_over, reported
from tests.support.installations import (
    SESSION,
    Installation,
    Pair,
    meeting_of,
    ok,
    review,
    send_once,
    signed_post,
)
from tests.support.reported import get_verdict, rechecked_verdict, sentences
from tests.support.restoring import backed_up, restored, signed_in_again
from tests.support.snapshots import from_snapshot
from voting.signing import PrivateKey

YEARS = range(2000, 3000)


async def prepare(cell: Installation) -> None:
    """Prepares and sends the reports of ended sessions at once, as the worker would."""
    client = AppClient(cell.config, cell.services.keys)
    preparer = ReportPreparer(cell.services, client)
    await preparer.advance_all()
    await send_once(cell.services, "report")
    await preparer.advance_all()
    await client.close()


async def next_number(cell: Installation, kind: str = "minutes") -> int:
    return await cell.services.database.write(register.take, "next", "cell1", YEARS, kind)


def intact_grounds(verdict: dict) -> dict[str, dict]:
    return {ground["code"]: ground for ground in verdict["answers"]["intact"]["grounds"]}


async def declare(pair: Pair, backup: datetime, at: datetime, key: PrivateKey | None = None):
    restore = SignedRestore(backup=to_text(backup), restored=to_text(at), signature="")
    signature = (key or pair[0].services.keys.seal).sign(restore.statement("installation1"))
    body = Restores(restores=[restore.model_copy(update={"signature": signature})])
    return await signed_post(*pair, "/api/peer/restores", body.model_dump_json().encode())


async def test_video_lost_in_declared_restore_gets_note_and_passes_verification(pair: Pair):
    cell, committee = pair
    backup = await backed_up(cell)
    await reported(pair, SILENT)
    await handed_over(pair)
    assert (await get_verdict(committee))["intact"]
    await restored(cell, backup)
    await send_once(cell.services, "restore")
    verdict = await get_verdict(committee)
    assert sentences(verdict, "broken") + sentences(verdict, "unchecked") == ""
    assert "mất 1 tệp chưa chuyển lên: hình của" in sentences(verdict, "note")
    assert "Đảng viên 05. Phần tiếng không mất." in sentences(verdict, "note")
    assert intact_grounds(verdict)["restored"]["tone"] == "info"
    assert verdict["answers"]["intact"]["tone"] == "good"


async def test_altered_or_pre_backup_missing_files_fail_verdict_despite_restore(pair: Pair):
    cell, committee = pair
    await from_snapshot(pair, reported, SILENT)
    folder, now = cell.config.recording_dir / SESSION, datetime.now(UTC)
    (folder / "segments/TR_mic1-00000.webm").write_bytes(b"other words")
    (folder / "segments/TR_cam5-00000.webm").unlink()
    ok(await declare(pair, now - timedelta(minutes=5), now))
    assert "Thiếu 1 tệp" in sentences(await get_verdict(committee), "broken")

    long_ago = now - timedelta(days=1)
    refused = await declare(pair, long_ago, now + timedelta(seconds=1), PrivateKey.generate())
    assert refused.json()["code"] == "restore_unusable"
    ok(await declare(pair, long_ago, now + timedelta(days=9)))
    ok(await declare(pair, long_ago, now + timedelta(days=10)))
    verdict = await get_verdict(committee)
    assert "Thiếu 1 tệp" not in sentences(verdict, "broken")
    assert "Đảng viên 01" in sentences(verdict, "broken")
    again = intact_grounds(verdict)["restored_again"]
    assert (again["tone"], "3 lần" in again["sentence"]) == ("doubt", True)


async def test_recording_deleted_after_declared_restore_fails_verification(pair: Pair):
    cell, committee = pair
    await from_snapshot(pair, reported, SILENT)
    now = datetime.now(UTC)
    ok(await declare(pair, now - timedelta(days=1), now + timedelta(days=9)))
    assert sentences(await rechecked_verdict(committee), "broken") == ""
    shutil.rmtree(cell.config.recording_dir / SESSION)
    assert "không còn bản ghi" in sentences(await rechecked_verdict(committee), "broken")


async def test_restored_cell_holds_report_until_committee_returns_used_numbers(pair: Pair):
    cell, committee = pair
    lost, following = simulate_sessions(
        cell.services.keys, datetime.now(UTC), 2, cell.services.web_bundle
    )
    backup = await backed_up(cell)
    await cell.services.database.write(store_sessions, [lost])
    await prepare(cell)
    assert "chờ lấy số" in await restored(cell, backup)

    await committee.stop()
    await cell.services.database.write(store_sessions, [following])
    await send_once(cell.services, "restore")
    await prepare(cell)
    (waiting,) = await cell.services.database.read(outbox.failing)
    assert "chưa trả lời" in waiting.error
    assert "--skip-numbers" in waiting.error
    assert await cell.services.database.read(peers.report_message, following.id) is None

    await committee.start()
    await cell.services.database.write(outbox.end_backoff, waiting.peer_id, datetime.now(UTC))
    await send_once(cell.services, "restore")
    await prepare(cell)
    async with await committee.officer() as officer:
        path = f"/api/officer/sessions/{following.id}"
        numbers = {doc["number"] for doc in ok(await officer.get(path))["documents"]}
        verdict = ok(await officer.get(f"{path}/verdict"))
    assert {"Số 02-BB/CB", "Số 02-BC/CB"} <= numbers
    assert sentences(verdict, "broken") == ""
    message = await cell.services.database.read(peers.report_message, lost.id)
    assert (message.state, json.loads(message.receipt)["number"]) == ("acknowledged", "BN 0001")


async def test_session_running_at_backup_time_is_recovered_with_documents(pair: Pair):
    cell, committee = pair
    meeting = meeting_of(cell).gather().open().roll_call()
    chair, _, scribe, member = await people_of(cell, meeting)
    backup = await backed_up(cell)
    meeting.to_items().to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    await cell.hold(meeting)
    await prepare(cell)
    ok(await scribe.issue("notice"))
    ok(await chair.sign("notice"))
    await tended(cell.services)
    paths = [f"{ISSUED}/{name}" for name in ("notice/1.pdf", "notice/1.html", "minutes/1.pdf")]
    before = [(await chair("GET", path)).content for path in paths]
    meeting.entries = await cell.services.database.read(events.entries_after, SESSION, 0)
    ok(await say(cell, committee, told(meeting, 0)))  # also the entries after the sealed ones

    await restored(cell, backup)
    await signed_in_again(cell)
    assert "chờ lấy số" in await chair.notices()
    log = cell.services.session.log  # the restored server writes on, and keeps that in memory
    await log.append(
        SESSION,
        log_events.SYSTEM,
        None,
        datetime.now(UTC),
        lambda *_: [log_events.Disconnected("p04")],
    )
    with pytest.raises(Conflict, match="numbers_wait"):
        await next_number(cell)
    await send_once(cell.services, "restore")
    await prepare(cell)
    assert "Đã lấy lại từ cấp trên 1 buổi họp" in await chair.notices()
    assert "chờ lấy số" not in await chair.notices()
    assert [(await chair("GET", path)).content for path in paths] == before
    assert ok(await member("GET", f"/api/sessions/{SESSION}"))["stage"] == "closed"
    assert list(await member.documents()) == ["notice"]
    gone = (await chair("GET", f"/api/sessions/{SESSION}/recording")).json()
    assert (gone["code"], "đã mất" in gone["message"]) == ("no_recording", True)
    assert (await next_number(cell), await next_number(cell, "notice")) == (2, 2)
    check = SessionFixityCheck(cell.services, SESSION)
    await check.run()
    assert check.faults == []

    async with await committee.officer() as officer:
        ok(await review(officer, False, "Xem lại số người dự"))
    await send_once(cell.services, "review")
    await corrected(cell)
    await prepare(cell)
    verdict = await get_verdict(committee)
    assert "khác với mã" not in sentences(verdict, "broken")

    await restored(cell, backup)  # and once more, now with two versions
    await signed_in_again(cell)
    await send_once(cell.services, "restore")
    await prepare(cell)
    assert [entry.event.number for entry in await cell.events("report-received")] == [
        "BN 0001",
        "BN 0002",
    ]
    assert "2 lần" in intact_grounds(await get_verdict(committee))["restored_again"]["sentence"]


async def test_restored_cell_refuses_tampered_report_from_committee(pair: Pair):
    cell, committee = pair
    meeting = meeting_of(cell)
    chair, *_ = await people_of(cell, meeting)
    backup, meeting = await backed_up(cell), closed(cell)
    key = cell.services.keys.seal
    package = build_signed_report(SESSION, meeting.entries, key)
    ok(
        await signed_post(
            cell, committee, "/api/peer/reports", pack_report(package, key.public.spki)
        )
    )
    row = await committee.services.database.read(peers.received, SESSION)
    other = replace(package, files=package.files | {"minutes.html": b"other minutes"})
    await committee.services.blobs.put(row.blob, pack_report(other, key.public.spki))
    await restored(cell, backup)
    await signed_in_again(cell)
    await send_once(cell.services, "restore")
    assert "Chưa lấy lại được đầy đủ: Sinh hoạt thường kỳ" in await chair.notices()
    assert await cell.events("closed") == []


async def test_restore_without_the_committee_blocks_numbering_until_numbers_are_skipped(pair: Pair):
    cell, committee = pair
    meeting = meeting_of(cell)
    await people_of(cell, meeting)
    backup = await backed_up(cell)
    await committee.stop()
    await restored(cell, backup)
    await send_once(cell.services, "restore")
    with pytest.raises(Conflict):
        await next_number(cell)
    assert "Đã bỏ trống 10 số" in take_over(cell.config, datetime.now(UTC), 10)
    assert await next_number(cell) == 11
