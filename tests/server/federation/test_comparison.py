"""Comparing the data held by a cell and its committee, and repairing differences."""

import json
import shutil
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import event

from recording.disk import SessionDisk
from server.archive.fixity import SessionFixityCheck
from server.federation.cell.comparison import ARCHIVE_INTERVAL, POLL_INTERVAL
from server.federation.protocol.client import PeerAddress, PeerRefused
from server.federation.protocol.comparison import PATH
from server.notebook.notices.models import NoticeReader, keep_readings
from server.store import comparisons
from server.store.columns import whole_schema
from server.store.database import Connection
from server.store.federation import outbox
from server.store.tables.oversight import inbox
from tests.server.federation import replicated
from tests.server.federation.replicated import OURS, THEIRS, sound
from tests.support import retention
from tests.support.installations import (
    SESSION,
    Pair,
    introduce,
    ok,
    outbox_of,
    review,
    send_once,
    signed_post,
)
from tests.support.recorded_report import anew
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored
from tests.support.snapshots import from_snapshot


def copy_session(conn: Connection, numbers: range) -> None:
    """Duplicates the existing session's and dispatch's rows once for each number."""
    for name in (
        "session", "outbox", "recording", "handover", "kept_recording", "followed", "inbox",
        "handed_file", "issued_document", "dispatch",
    ):  # fmt: skip
        table = whole_schema().tables[name]
        key = "id" if name in ("session", "dispatch") else "session_id"
        for row in (
            conn.execute(table.select().where(~table.c[key].startswith("x"))).mappings().all()
        ):
            ids = {column: row[column] for column in {key, "id"} & row.keys()}
            copies = [{**row, **{c: f"x{n}{old}" for c, old in ids.items()}} for n in numbers]
            if name == "inbox":
                copies = [
                    copy | {"number": 10 + n} for n, copy in zip(numbers, copies, strict=True)
                ]
            conn.execute(table.insert(), copies)


async def test_sync_database_work_does_not_grow_with_number_of_past_sessions(pair: Pair):
    """Measures cost in SQLite virtual machine steps, which machine load does not affect."""
    await from_snapshot(pair, retention.reported)
    async with await pair[1].officer() as officer:
        body = {"kind": "reminder", "title": "Nộp báo cáo", "cells": replicated.CELLS}
        ok(await officer.post("/api/officer/dispatches", json=body))
    await settle(pair[0])
    steps, costs, now = [], [], datetime.now(UTC)
    for side in pair:
        count = lambda conn, *_: conn.set_progress_handler(lambda: steps.append(1), 10)  # noqa: E731
        event.listen(side.services.database.engine, "checkout", count)
    async with outbox_of(replace(pair[0].services, clock=lambda: now)) as every_kind:
        every_kind.kinds = [kind for kind in every_kind.kinds if kind.name != "health"]
        await every_kind.send_due()
        for numbers in (range(600), range(600, 6000)):
            for side in pair:
                await side.services.database.write(copy_session, numbers)
            for interval in (ARCHIVE_INTERVAL, POLL_INTERVAL):
                now += interval
                steps.clear()
                for side in pair:
                    await side.services.database.write(comparisons.mark_session, SESSION)
                await every_kind.send_due()
                costs.append(len(steps))
    assert await pair[0].services.database.read(outbox.failing) == []
    assert costs[2] < 1.5 * costs[0]  # pages differ in their mix of sessions and dispatches
    assert costs[3] < 1.2 * costs[1]


async def test_worker_resends_report_after_committee_snapshot_rollback(pair: Pair, tmp_path):
    cell, committee = pair
    now = datetime.now(UTC)
    async with outbox_of(
        replace(cell.services, clock=lambda: now), "comparison", "lost_report"
    ) as worker:
        await worker.send_due()
        await committee.stop()
        shutil.copytree(committee.config.data_dir, tmp_path / "snapshot")
        await committee.start()
        await replicated.report(pair)
        await committee.stop()
        shutil.rmtree(committee.config.data_dir)
        (tmp_path / "snapshot").rename(committee.config.data_dir)
        await committee.start()
        now += POLL_INTERVAL
        await worker.send_due()
    async with await committee.officer() as officer:
        assert (await officer.get(THEIRS)).status_code == 200


async def test_worker_syncs_changes_in_both_directions_at_next_poll(pair: Pair):
    cell, committee = pair
    await replicated.transcript(pair)
    await settle(cell)
    now = datetime.now(UTC)
    async with outbox_of(replace(cell.services, clock=lambda: now)) as worker:
        await worker.send_due()
        await replicated.correct_transcript(cell, "Sửa mương bản")
        await worker.send_due()
        assert await replicated.transcribed(committee) == ["Sửa mương bản"]
        async with await committee.officer() as officer:
            ok(await review(officer, True))
        now += POLL_INTERVAL
        await worker.send_due()
    assert await replicated.logged_decisions(cell) == [("accepted", "")]


async def test_review_decision_reaches_cell_years_after_report(pair: Pair):
    await replicated.decision(pair)
    years_later = replace(pair[0].services, clock=lambda: datetime.now(UTC) + timedelta(days=900))
    await send_once(years_later, "review")
    assert await replicated.logged_decisions(pair[0]) == [("returned", "Thiếu phần giao việc")]


async def test_cell_restored_from_backup_leaves_committees_newer_transcript_intact(pair: Pair):
    await replicated.transcript(pair)
    backup = await backed_up(pair[0])
    await replicated.correct_transcript(pair[0], "Sửa mương bản")
    await settle(pair[0])
    await restored(pair[0], backup)
    await settle(pair[0])
    assert await replicated.transcribed(pair[1]) == ["Sửa mương bản"]


def test_notice_read_receipt_is_not_duplicated_among_namesakes():
    read, unread = (NoticeReader(name="An", read_at=at) for at in (datetime.now(UTC), None))
    assert keep_readings([unread, read], [unread, unread]) == [read, unread]
    assert keep_readings([unread, read], [unread, read]) == [unread, read]


async def test_sync_does_not_expose_other_installations_session(pair: Pair):
    await from_snapshot(pair, retention.reported)
    await replicated.restore_below(pair)
    await settle(pair[0])

    async def is_listed() -> bool:
        request = json.dumps({"sequence": 0, "subjects": [SESSION], "compared": {}}).encode()
        return any(
            SESSION in held for held in ok(await signed_post(*pair, PATH, request))["held"].values()
        )

    def give_away(conn: Connection) -> None:
        peer = whole_schema().tables["peer"]
        conn.execute(peer.insert(), {**conn.execute(peer.select()).mappings().one(), "id": "other"})
        for table in (inbox, whole_schema().tables["followed"]):
            conn.execute(table.update().values(peer_id="other"))

    assert await is_listed()
    await pair[1].services.database.write(give_away)
    assert not await is_listed()
    async with retention.peer_client(pair[0]) as client:
        committee = PeerAddress(pair[1].services.keys.installation_id, pair[1].url)
        with pytest.raises(PeerRefused, match="404"):
            await client.fetch(committee, f"/api/peer/lost-recordings/{SESSION}")


async def test_recording_and_log_survive_restore_of_each_side(pair: Pair):
    cell, committee = pair
    backups = [await backed_up(side) for side in pair]
    await retention.reported(pair)
    audio = await sound(cell)
    for side, backup in zip(pair, backups, strict=True):
        await restored(side, backup)
        await settle(cell)
        async with await committee.officer() as officer:
            verdict = ok(await officer.get(f"{THEIRS}/verdict"))
        assert [check for check in verdict["checks"] if check["level"] == "broken"] == []
    assert "received_again" in [
        ground["code"] for ground in verdict["answers"]["intact"]["grounds"]
    ]
    async with await retention.leader(cell) as secretary:
        own = ok(await secretary.get(f"{OURS}/verdict"))["checks"]
    (unchecked,) = [check["sentence"] for check in own if check["level"] in ("broken", "unchecked")]
    assert unchecked.startswith("1 tệp của bản ghi đã mất khi khôi phục")
    await (fixity := SessionFixityCheck(cell.services, SESSION)).run()
    assert not fixity.faults
    for side, other in (pair, reversed(pair)):
        await other.stop()
        assert await sound(side) == audio != []
        await other.start()


async def test_restored_partial_recording_does_not_replace_logged_recording_end(
    pair: Pair, tmp_path
):
    cell = pair[0]
    taping = await retention.Taping.begun(cell)
    backup = await backed_up(cell)
    await retention.reported(pair, taping)
    (true_end,) = await cell.events("recording-finished")
    await restored(cell, backup)
    convened = whole_schema().tables["session"].update().values(convened_at=true_end.time)
    await cell.services.database.write(lambda conn: conn.execute(convened))
    resumed = SessionDisk(cell.config.recording_dir, SESSION, SESSION)
    resumed.open()
    other_end = resumed.end(False)

    assert (await taping.report_end(other_end)).status_code == 503  # the recorder retries
    await send_once(cell.services, "restore")
    for _ in ("before the recording is back", "after"):
        ok(await taping.report_end(other_end))
        await settle(cell)
    assert [row.event for row in await cell.events("recording-finished")] == [true_end.event]
    async with await retention.leader(cell) as secretary:
        findings = await retention.checked_export(secretary, OURS, tmp_path)
    assert retention.sentences_at_level(findings, "broken") == ""


async def test_cell_refuses_to_recover_recording_with_forged_manifest(pair: Pair):
    cell, committee = pair
    backup, folder = await backed_up(cell), cell.config.recording_dir / SESSION
    await retention.reported(pair)
    anew(folder, lambda records: [record for record in records if record.get("track") != "TR_mic1"])
    for copy in (committee.config.data_dir / "blobs/manifest").iterdir():
        shutil.copy(folder / "manifest.jsonl", copy)
    await restored(cell, backup)
    with pytest.raises(AssertionError):
        await settle(cell)
    (waiting,) = await cell.services.database.read(outbox.failing)
    assert (waiting.kind, "không khớp" in waiting.error) == ("lost_recording", True)
    assert not folder.exists()


async def notify(pair: Pair) -> None:
    async with await pair[1].officer() as officer:
        body = {"title": "Sửa mương", "cells": replicated.CELLS}
        ok(await officer.post("/api/officer/notices", json=body))


@pytest.mark.parametrize("side", [0, 1], ids=["cell", "committee"])
async def test_sync_works_with_postgresql_on_either_side(
    cell_side, committee, postgres_url: str, side: int
):
    pair = cell_side, committee
    await pair[side].stop()
    (pair[side].config.data_dir / "chibo.db").unlink()
    (pair[side].config.keys_dir / "used.id").unlink()
    pair[side].config = replace(pair[side].config, database_url=postgres_url)
    await pair[side].start()
    await introduce(*pair)
    await retention.reported(pair)
    await notify(pair)
    await pair[side].services.database.write(comparisons.forget_progress)
    await settle(cell_side)
    assert len(await sound(committee)) == 2
    assert await replicated.CASES["notice_readers"].above(committee)
