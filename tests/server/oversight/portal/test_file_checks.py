"""The verdict on a recording completes by itself, and says which files were checked."""

import asyncio
from datetime import timedelta

import pytest

from server.base.times import from_text
from server.documents.reports.bundle import log_as_jsonl
from server.jobs import scheduler
from server.oversight.verdict import stored as stored_verdicts
from server.oversight.verdict.jobs import jobs
from server.recordings.committee import file_checks, selection
from server.store.federation import peers, verdicts
from server.store.tables.oversight import verdict_summary
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.oversight.portal.large_recording import LISTENER, full_check, large, run_job
from tests.support.handover import (
    Line,
    handed_over,
    reported,
    reported_and_handed_over,
    segments,
    stored,
)
from tests.support.installations import SESSION, Pair
from tests.support.meeting import Meeting, convened
from tests.support.reported import get_verdict, sentences
from tests.support.snapshots import from_snapshot
from tests.support.waiting import until

__all__ = ["large"]


async def unreachable(pair: Pair) -> None:
    """Leaves the cell able to send, but gives the committee an address with no cell behind it."""
    services = pair[1].services
    await services.database.write(peers.set_peer_url, "installation1", "", services.clock())


async def test_verdict_completes_without_an_officer_or_a_reachable_cell(pair: Pair):
    await from_snapshot(pair, reported, *LISTENER)
    await unreachable(pair)
    line = Line()
    await handed_over(pair, line)
    await run_job(pair)
    board = await pair[1].services.database.read(verdicts.cell_answers, "installation1", SESSION)
    assert board.intact.tone == "good", board.intact
    assert [count for path, count in line.arrived.items() if "TR_cam5" in path] == [1, 1]
    assert stored(pair[1]) == segments(pair[0], "TR_cam5")

    verdict = await get_verdict(pair[1])
    assert from_text(verdict["checked_at"]) == board.checked_at, "opening checked it again"
    assert verdict["progress"] is None
    assert "7/11 tệp" in sentences(verdict, "ok")
    assert "Chưa kiểm 4 tệp" in sentences(verdict, "ok")
    assert "5 tệp có bản lưu ở máy này" in sentences(verdict, "ok")
    assert "2 tệp không lưu ở máy này, chỉ được kiểm lúc gửi qua" in sentences(verdict, "ok")


async def test_check_after_a_members_answer_asks_the_cell_for_no_file(pair: Pair, monkeypatch):
    asked = []

    async def withheld(client, row, record):
        asked.append(record)

    await from_snapshot(pair, reported, *LISTENER)
    monkeypatch.setattr(file_checks, "_hash_at_cell", withheld)
    monkeypatch.setattr(file_checks, "RECORDING_FINISH_DELAY", timedelta(0))
    await run_job(pair)
    assert asked
    asked.clear()
    await pair[1].services.database.write(verdicts.mark_answers_changed, "installation1", SESSION)
    await run_job(pair)
    assert not asked


async def test_full_check_shows_progress_and_finds_what_the_sample_missed(pair: Pair):
    await from_snapshot(pair, reported, *LISTENER)
    await unreachable(pair)
    line = Line()
    await handed_over(pair, line)
    sent = {path.rpartition("/")[2] for path in line.arrived}
    folder = pair[0].config.recording_dir / SESSION / "segments"
    altered, lost, *_ = (path for path in folder.iterdir() if path.name not in sent)
    altered.write_bytes(b"never seen")
    lost.unlink()

    assert (await full_check(pair))["progress"] == {"files": 11, "files_checked": 0}
    await run_job(pair)  # our own copies
    assert (await full_check(pair))["progress"] == {"files": 11, "files_checked": 5}
    await handed_over(pair)
    verdict = await get_verdict(pair[1])
    assert verdict["progress"] is None
    assert "đã bị sửa hoặc tráo" in sentences(verdict, "broken")
    assert "Thiếu 1 tệp ghi hình của đồng chí Đảng viên 05" in sentences(verdict, "broken")


async def test_files_withheld_from_a_full_check_count_as_unchecked_after_a_day(pair: Pair):
    await from_snapshot(pair, reported_and_handed_over, *LISTENER)
    assert (await full_check(pair))["intact"]
    await run_job(pair, timedelta(hours=25))
    verdict = await get_verdict(pair[1])
    assert "Chưa kiểm được 4/11 tệp" in sentences(verdict, "unchecked")
    assert verdict["progress"] is None


async def test_job_downloads_the_files_of_a_cell_that_never_hands_over(pair: Pair):
    await from_snapshot(pair, reported, *LISTENER)
    await run_job(pair)
    assert (await get_verdict(pair[1]))["progress"] == {"files": 7, "files_checked": 0}
    await run_job(pair, timedelta(minutes=11))
    assert (await get_verdict(pair[1]))["intact"]


async def test_scheduled_check_finds_a_file_altered_later(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    await from_snapshot(pair, reported_and_handed_over, *LISTENER)
    await run_job(pair)
    (pair[0].config.recording_dir / SESSION / "segments/TR_cam5-00003.webm").write_bytes(b"other")
    monkeypatch.setattr(file_checks, "SMALL_BYTES", 10**6)
    await run_job(pair, timedelta(days=2))
    assert "đã bị sửa hoặc tráo" in sentences(await get_verdict(pair[1]), "broken")


async def test_stored_verdict_is_not_served_after_an_edit_of_it_or_of_the_report(pair: Pair):
    await from_snapshot(pair, reported)
    services = pair[1].services
    assert not (await get_verdict(pair[1]))["intact"]
    row = await services.database.read(peers.received, SESSION)
    text = (await services.database.read(verdicts.get, row)).verdict
    edit = verdict_summary.update().values(verdict=text.replace('"intact":false', '"intact":true'))
    await services.database.write(lambda conn: conn.execute(edit).rowcount)
    assert not (await get_verdict(pair[1]))["intact"]
    await services.blobs.put(row.blob, b"damaged")
    assert sentences(await get_verdict(pair[1]), "broken")


async def test_standby_workers_check_each_report_once(pair: Pair, monkeypatch: pytest.MonkeyPatch):
    await from_snapshot(pair, reported)
    services, checked, check = pair[1].services, [], stored_verdicts.check_and_store

    async def counted(*args):
        checked.append(await check(*args))

    monkeypatch.setattr(stored_verdicts, "check_and_store", counted)
    monkeypatch.setattr(scheduler, "STANDBY_POLL_INTERVAL", 0.5)
    await handed_over(pair)
    workers = [scheduler.Scheduler(services, jobs(services)) for _ in range(3)]
    tasks = [asyncio.create_task(worker.run_shared()) for worker in workers]
    try:
        await until(lambda: checked)
        await asyncio.sleep(0.5)
    finally:
        for task in tasks:
            task.cancel()
    assert [verdict.intact for verdict in checked] == [True]


def test_roll_call_and_votes_are_always_kept_and_the_key_draws_the_rest():
    meeting = Meeting(convened(6, 0)).gather().open().roll_call().to_items().to_vote()
    meeting.voted(**dict.fromkeys(meeting.state.members, "approve")).to_close()
    log = read_log(log_as_jsonl(meeting.entries).splitlines(), Findings())
    times = {entry.type: round(entry.time.timestamp() * 1000) for entry in log}
    key_moments = {"roll-call-started", "roll-call-finished", "vote-opened", "vote-announced"}
    starts = {name: times[name] - 5 for name in key_moments}
    starts |= {f"later{n}": max(times.values()) + 1000 + n for n in range(9)}
    camera = {"kind": "video", "source": "camera", "participant": "p05.a", "duration_ms": 10}
    files = [camera | {"file": name, "start_utc_ms": start} for name, start in starts.items()]
    first = selection.required_files(files, log, bytes.decode)
    second = selection.required_files(files, log, lambda data: str(9 - int(data[-1:])))
    assert first == key_moments | {"later0", "later1"}
    assert second == key_moments | {"later7", "later8"}
    counts = list(selection.roll_calls_and_votes(log))
    kept = selection.select_segments(files, [], counts, everything=False)
    assert {row["file"] for row in kept} == key_moments
