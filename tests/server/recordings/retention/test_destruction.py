"""Destroying a recording: two approvers, the committee's consent and a certificate."""

import json
import shutil
import zipfile
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from server.base.errors import Conflict
from server.recordings.keys import session_keys
from server.recordings.retention import destruction
from server.recordings.retention.destruction import sign_with_key_history
from server.recordings.storage import derived
from server.recordings.storage import segments as storage_segments
from server.store.archive import remains
from server.verify.command import verify
from server.verify.recording.destruction import consent_statement
from server.verify.recording.manifest import DESTRUCTION
from tests.server.recordings.retention.destruction import (
    SEALED,
    accepted,
    do,
    seconded,
    without_term,
    worked,
)
from tests.support.handover import OFFICER, handed_over, segments
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.reported import get_verdict, sentences
from tests.support.retention import (
    LEADER,
    SAID,
    checked_export,
    holding,
    leader,
    reported,
    sentences_at_level,
)
from tests.support.snapshots import from_snapshot


async def test_approved_destruction_erases_recording_at_cell_and_committee_verifiably(
    pair: Pair, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    cell, committee = pair
    await from_snapshot(pair, reported)
    for side in pair:
        await derived.put(side.services, SESSION, "film", SAID)
    media = segments(cell)
    async with await leader(cell) as secretary, await committee.officer() as officer:
        assert await do(secretary, LEADER, "ask") == "recording_not_due"
        await without_term(cell)
        assert await do(secretary, LEADER, "ask") == "recording_not_accepted"
        await accepted(pair)
        assert await do(secretary, LEADER, "ask") == "asked"
        assert await do(secretary, LEADER, "approve") == "destruction_by_two"
        await seconded(cell)
        assert "đã duyệt hủy bản ghi" in (await secretary.get("/api/me/notices")).text
        assert "theo quy định của cấp trên" in await worked(cell, secretary, LEADER)
        await without_term(committee)
        assert await do(officer, OFFICER, "hold") == "held"
        assert "cấp trên đang giữ lại" in await worked(cell, secretary, LEADER)
        assert await do(officer, OFFICER, "release") == "due"
        assert await do(secretary, LEADER, "ask") == "asked"  # the hold cancelled the first request
        await seconded(cell)
        assert "cần đối chiếu trước" in await worked(cell, secretary, LEADER)
        await handed_over(pair)
        assert segments(cell) == media

        def cut_off(_folder: Path) -> None:
            raise OSError

        with monkeypatch.context() as fault:
            fault.setattr(destruction, "_empty", cut_off)
            assert "chưa xóa xong" in await worked(cell, secretary, LEADER)
        assert await session_keys.read_key_file(cell.services, SESSION) == b""
        assert "4 tệp" in await worked(cell, secretary, LEADER)
        verdict = await get_verdict(committee)  # which has all of it
        assert verdict["intact"], sentences(verdict)
        assert "ở máy của chi bộ đã hủy theo quy định" in sentences(verdict, "note")
        assert (await officer.get(f"{OFFICER}/recording/TR_mic1-0.webm")).content.startswith(SAID)

        assert await do(officer, OFFICER, "ask") == "asked"
        async with await committee.officer() as second:
            assert await do(second, OFFICER, "approve") == "approved"
        assert "ở máy của cấp trên đã hủy" in await worked(committee, officer, OFFICER)
        for side, who, base in ((committee, officer, OFFICER), (cell, secretary, LEADER)):
            for path in ("recording", "recording/TR_mic1-0.webm", "recording/thumbnail.jpg"):
                assert (await who.get(f"{base}/{path}")).json()["code"] == "recording_destroyed"
            with pytest.raises(Conflict):
                await derived.put(side.services, SESSION, "late", SAID)
            verdict = ok(await who.get(f"{base}/verdict"))
            assert (verdict["erased"], verdict["unchecked"]) == (True, 0), sentences(verdict)
            findings = await checked_export(who, base, tmp_path)
            assert (
                sentences_at_level(findings, "broken")
                == sentences_at_level(findings, "unchecked")
                == ""
            )
            assert "đã hủy theo quy định" in sentences_at_level(findings, "erased")
            assert holding(side, SEALED) == []
    no_forgery_counts(cell, tmp_path)


def no_forgery_counts(cell: Installation, folder: Path) -> None:
    """Asserts that forged destruction certificates fail, even with the cell's seal."""
    with zipfile.ZipFile(folder / "export.zip") as file:
        file.extractall(folder / "forged")
        [genuine] = json.loads(file.read(DESTRUCTION))

    def resealed(**changed: Any) -> dict[str, Any]:
        statement = genuine["statement"] | changed
        return genuine | {
            "statement": statement,
            "seal": sign_with_key_history(cell.services.keys, statement),
        }

    own = genuine["consent"] | sign_with_key_history(cell.services.keys, consent_statement(genuine))
    forgeries = [
        genuine | {"consent": other} for other in (None, own, genuine["consent"] | {"lost": [1]})
    ]
    forgeries += [resealed(files=9), resealed(side="committee"), resealed(time="soon"), {}]
    forgeries.append(resealed(remains=genuine["statement"]["remains"] | {"backups_until": "soon"}))
    for forged in forgeries:
        (folder / "forged" / DESTRUCTION).write_text(json.dumps([forged]))
        findings = verify(folder / "forged")
        assert not sentences_at_level(findings, "erased"), forged
        assert "Chứng nhận hủy" in sentences_at_level(findings, "broken") + sentences_at_level(
            findings, "unchecked"
        )


async def test_certificate_says_which_copies_remain_and_until_when(pair: Pair, tmp_path: Path):
    cell = pair[0]
    await from_snapshot(pair, reported)
    await accepted(pair)
    for side in pair:
        await without_term(side)
    now = cell.services.clock()
    evening = datetime(2099, 3, 30, 18, tzinfo=UTC)  # the next day in Vietnam
    copy = remains.DatabaseCopy("before-upgrade/chibo.db", now - timedelta(days=1), evening)
    await cell.services.database.write(remains.note_database_copy, copy, now)
    await cell.services.database.write(remains.note_backup_days, 372, now)
    async with await leader(cell) as secretary:
        await do(secretary, LEADER, "ask")
        await seconded(cell)
        await worked(cell, secretary, LEADER)
        await handed_over(pair)
        await worked(cell, secretary, LEADER)
        await cell.services.database.write(remains.forget_database_copy, copy)
        said = sentences_at_level(await checked_export(secretary, LEADER, tmp_path), "erased")
    with zipfile.ZipFile(tmp_path / "export.zip") as file:
        [certificate] = json.loads(file.read(DESTRUCTION))
    signed_at = datetime.fromisoformat(certificate["statement"]["time"]).astimezone(UTC)
    last_backup_day = (signed_at + timedelta(days=372, hours=7)).date()
    assert certificate["statement"]["remains"] == {
        "bucket_versions": False,
        "database_copies": [{"name": "before-upgrade/chibo.db", "until": "2099-03-31"}],
        "backups_until": last_backup_day.isoformat(),
    }
    assert "before-upgrade/chibo.db" in said
    assert "31/03/2099" in said
    assert f"chậm nhất ngày {last_backup_day:%d/%m/%Y}" in said

    # Up to release 0.6.0, a certificate had no such field.
    del certificate["statement"]["remains"]
    certificate["seal"] = sign_with_key_history(cell.services.keys, certificate["statement"])
    consent = consent_statement(certificate)
    certificate["consent"] |= sign_with_key_history(pair[1].services.keys, consent)
    shutil.unpack_archive(tmp_path / "export.zip", tmp_path / "earlier")
    (tmp_path / "earlier" / DESTRUCTION).write_text(json.dumps([certificate]))
    said = sentences_at_level(verify(tmp_path / "earlier"), "erased")
    assert "đã hủy theo quy định" in said
    assert "sao lưu" not in said


@pytest.mark.parametrize("owned_to", [True, False])
async def test_files_lost_before_destruction_are_certified_as_lost(
    pair: Pair, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, owned_to: bool
):
    cell, committee = pair
    await from_snapshot(pair, reported)
    await accepted(pair)
    for side in pair:
        await without_term(side)
    shutil.rmtree(cell.config.recording_dir / SESSION / "segments")

    async def all_there(_services: Any, _session: str, records: Any) -> dict[str, str]:
        return {record["file"]: record["sha256"] for record in records}

    if not owned_to:
        monkeypatch.setattr(storage_segments, "hash_stored_segments", all_there)
    async with await leader(cell) as secretary:
        assert "Thiếu 4 tệp" in sentences(ok(await secretary.get(f"{LEADER}/verdict")), "broken")
        await do(secretary, LEADER, "ask")
        await seconded(cell)
        await worked(cell, secretary, LEADER)
        await handed_over(pair)
        # The committee has three of them itself, and asked in vain for the fourth.
        lost = f"{4 if owned_to else 1} tệp ở máy của chi bộ đã thiếu hoặc hỏng từ trước khi hủy"
        assert lost in await worked(cell, secretary, LEADER)
        assert lost in sentences_at_level(
            await checked_export(secretary, LEADER, tmp_path), "broken"
        )
    assert lost in sentences(await get_verdict(committee), "broken")
