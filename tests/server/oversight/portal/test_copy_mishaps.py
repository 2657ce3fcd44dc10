"""A late or damaged copy of a recording at the committee is not blamed on the cell."""

import shutil
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest
from pyrage import x25519
from sqlalchemy import Connection

from recording.encryption import encryptor
from server.documents.reports.bundle import LOG
from server.federation.committee.inbox import load_received_package
from server.recordings.committee import decryption_check, evidence
from server.recordings.committee.assessment import check_recording_evidence
from server.store.federation import peers
from server.store.federation.restores import Restore
from server.store.tables.oversight import followed
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.source import lines_of
from tests.support.handover import (
    OFFICER,
    SILENT,
    reported,
    reported_and_handed_over,
    segments,
    stored,
    worker_of,
)
from tests.support.installations import SESSION, Pair, ok
from tests.support.reported import get_verdict, rechecked_verdict, sentences
from tests.support.snapshots import from_snapshot

DAMAGED = "1/5 tệp hình, tiếng bị hỏng trong kho của máy này"


def damage(pair: Pair) -> tuple[Path, bytes]:
    path = min((pair[1].config.data_dir / "blobs/recording" / SESSION).iterdir())
    true = path.read_bytes()
    path.write_bytes(true[:-1])
    return path, true


async def test_verdict_notes_committees_damaged_recording_copy_and_cell_resends_it(pair: Pair):
    await from_snapshot(pair, reported_and_handed_over)
    damage(pair)
    async with await pair[1].officer() as officer:
        verdict = ok(await officer.post(f"{OFFICER}/verdict"))
    assert verdict["intact"]
    assert DAMAGED in sentences(verdict, "note")
    assert "4/5 tệp" in sentences(verdict, "ok")
    for later in (100, 101):
        await worker_of(pair[0], later=later).send_due()
    assert stored(pair[1]) == segments(pair[0])
    assert "bị hỏng" not in sentences(await get_verdict(pair[1]), "note")


async def test_verdict_notes_damage_to_only_recording_copy_until_file_is_restored(pair: Pair):
    await from_snapshot(pair, reported_and_handed_over)
    shutil.rmtree(pair[0].config.recording_dir / SESSION)
    path, true = damage(pair)
    for _ in range(2):
        verdict = await rechecked_verdict(pair[1])
        assert sentences(verdict, "broken") == ""
        assert DAMAGED in sentences(verdict, "note")
        assert "bản sao lưu" in sentences(verdict, "note")
    path.write_bytes(true)
    assert "5 tệp hình, tiếng nguyên vẹn" in sentences(await rechecked_verdict(pair[1]), "ok")


async def test_recording_upload_delayed_by_other_session_is_excused_temporarily(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    def another_session(conn: Connection) -> None:
        row = conn.execute(followed.select()).one()._asdict()
        other = {"session_id": "other", "stage": "items", "heard_at": pair[1].services.clock()}
        conn.execute(followed.insert().values(row | other | {"cell_id": "another"}))

    await reported(pair, seal=encryptor(str(x25519.Identity.generate().to_public())))
    monkeypatch.setattr(decryption_check, "RECORDING_FINISH_DELAY", timedelta(0))
    await pair[1].services.database.write(another_session)
    verdict = await rechecked_verdict(pair[1])
    assert verdict["intact"]
    assert "đang có buổi họp khác" in sentences(verdict, "note")
    monkeypatch.setattr(evidence, "LONGEST_WAIT", timedelta(0))
    assert "chưa giao tệp nào" in sentences(await rechecked_verdict(pair[1]), "unchecked")


async def test_recording_files_lost_in_restore_are_not_treated_as_tampering(pair: Pair):
    await from_snapshot(pair, reported_and_handed_over, SILENT)
    shutil.rmtree(pair[0].config.recording_dir / SESSION)
    services = pair[1].services
    row = await services.database.read(peers.received, SESSION)
    package = await load_received_package(services, row.blob)
    log = read_log(lines_of(package.files[LOG]), Findings())
    known = await evidence.load_recording_evidence(services, row, "gone")
    assert "broken" in {row.level for row in check_recording_evidence(log, known, {})}
    restore = Restore(log[0].time - timedelta(days=1), services.clock() + timedelta(days=9))
    findings = list(check_recording_evidence(log, replace(known, restores=[restore]), {}))
    assert "broken" not in {row.level for row in findings}
    [note] = (
        row.sentence for row in findings if row.level == "note" and "khôi phục" in row.sentence
    )
    assert "1 tệp" in note
