"""Late speech in the transcript, storage, committee's copy, exports and destruction."""

import asyncio
import json
import zipfile
from datetime import datetime
from pathlib import Path

import httpx
import numpy as np
import pytest

from recording.audio import RATE, decoded
from recording.encryption import encryptor
from recording.manifest import Chain, Record, digest
from server.archive.fixity import SessionFixityCheck
from server.base.times import epoch_ms
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused
from server.ops.backup import backup
from server.recordings.films.sources import load_footage
from server.recordings.keys.session_keys import recipient_for
from server.recordings.queries import status
from server.recordings.recogniser.interface import normalise_gain, rms_level, samples_of
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.service import TranscriptionService
from server.recordings.storage.upload import SegmentUploader
from server.verify.command import verify
from server.verify.findings import Findings
from tests.server.recordings.retention import destruction
from tests.server.recordings.supplement.turn import SPEAKER, Turn, counting, encoded, pitch
from tests.server.recordings.transcription.speaking import SAID, clip, silence
from tests.support.handover import OFFICER, handed_over, standing
from tests.support.installations import SESSION, Installation, introduce, ok
from tests.support.reported import get_verdict, sentences
from tests.support.retention import LEADER, checked_export, holding, sentences_at_level
from tests.support.waiting import until
from voting.signing import canonical_bytes

UNHEARD = "Lúc đó hội nghị không nghe được."
OVERLAP, NEWER_KEY = "trùng lúc máy ghi đã thu", "đăng ký sau lúc nói"


async def finished(turn: Turn) -> None:
    """Records a 12-second turn with seconds 3 to 9 lost, then closes the session."""
    sitting, services = turn.sitting, turn.sitting.site.services
    turn.live(0, counting(0, 12), lost=(3, 9), end="muted")
    await turn.over(12)
    await sitting.close()
    end = {"head": sitting.disk.head}
    await services.database.write(status.finish, SESSION, end, services.clock())


async def reported(turn: Turn, committee: Installation) -> None:
    cell = turn.sitting.site
    await introduce(cell, committee)
    await finished(turn)

    async def done() -> bool:
        return (await standing(cell)).state == "done" and bool(await cell.events("report-received"))

    async with cell.worker():
        await until(done, 120)


def leader(turn: Turn) -> httpx.AsyncClient:
    turn.sitting.http.headers.update(turn.sitting.headers("p01"))
    return turn.sitting.http


async def heard(turn: Turn, client: httpx.AsyncClient, base: str) -> list[tuple[int, bool]]:
    """Returns each audible second of the playback and whether it is marked as late."""
    recording, seconds = ok(await client.get(f"{base}/recording")), []
    assert epoch_ms(datetime.fromisoformat(recording["started_at"])) == turn.start_ms
    marks = [
        mark for mark in recording["marks"] if (mark["kind"], mark["detail"]) == ("late", UNHEARD)
    ]
    for track in recording["tracks"]:
        assert track["segments"] == sorted(track["segments"], key=lambda part: part["start_ms"])
        for segment in track["segments"]:
            file = (await client.get(segment["url"])).content
            rest = await client.get(segment["url"], headers={"range": "bytes=10-"})
            assert rest.content == file[10:]
            sound = samples_of(decoded(file))
            for n in range(round(len(sound) / RATE)):
                part, second = sound[n * RATE : (n + 1) * RATE], segment["start_ms"] // 1000 + n
                if np.median(abs(part)) > 1000:
                    assert abs(np.fft.rfft(part, RATE)).argmax() == pitch(second)
                    late = any(mark["at_ms"] <= 1000 * second < mark["end_ms"] for mark in marks)
                    seconds.append((second, late))
    return sorted(seconds)


def rewritten(data: bytes, statement: Record, **fields: object) -> bytes:
    """Returns a one-line supplement manifest with forged fields and a valid hash chain."""
    line = json.loads(data) | fields
    return Chain().line(line | {"statement": line["statement"] | statement})[0]


async def test_late_uploaded_audio_reaches_committee_and_is_destroyed_with_recording(
    turn: Turn, committee: Installation, tmp_path: Path
) -> None:
    cell = turn.sitting.site
    pair = cell, committee
    object.__setattr__(cell.config, "recording_url", (tmp_path / "store").as_uri())
    await reported(turn, committee)  # without waiting for late speech
    for missing, piece in ((6, turn.piece(6, 9, "wav")), (3, turn.piece(3, 6))):
        assert f"thiếu {missing} giây tiếng" in sentences(await get_verdict(committee), "note")
        ok(await turn.send(piece))
        await SegmentUploader(cell.services).step()
        await handed_over(pair)
    assert not list(turn.sitting.disk.directory.glob("segments/*"))
    assert (tmp_path / "store" / SESSION / "supplement.jsonl").exists()
    verdict = await get_verdict(committee)
    assert "2 tệp lời gửi sau đúng" in sentences(verdict, "ok")
    assert "giây tiếng của người phát biểu" not in sentences(verdict, "note")

    async with await committee.officer() as officer:
        sides = (cell, leader(turn), LEADER), (committee, officer, OFFICER)
        for side, who, base in sides:
            assert await heard(turn, who, base) == [(n, 3 <= n < 9) for n in range(12)]
            assert holding(side, b"OggS") == []
            findings = await checked_export(who, base, tmp_path)
            assert sentences_at_level(findings, "broken") == ""
            assert "4 tệp bản ghi nguyên vẹn" in sentences_at_level(findings, "ok")
            notes = sentences_at_level(findings, "note")
            assert "gửi sau, không do máy ghi thu: đồng chí Đảng viên 04" in notes
            assert "bị bỏ đi hay không" in notes
            assert not [note for note in (OVERLAP, NEWER_KEY) if note in notes]
            await (fixity := SessionFixityCheck(side.services, SESSION)).run()
            assert fixity.faults == []
            film = await load_footage(side.services, SESSION)
            assert [voice.file for voice in film.script.part(0).voices] == [
                "TR_0-0.webm",
                "TR_0-1.webm",
            ]

        await destruction.accepted(pair)
        for side in pair:
            await destruction.without_term(side)
        for side, who, base in sides:
            assert await destruction.do(who, base, "ask") == "asked"
            await destruction.seconded(side)
            await destruction.worked(side, who, base)
            assert holding(side, destruction.SEALED) == []
            assert sentences_at_level(await checked_export(who, base, tmp_path), "broken") == ""
    assert not list((tmp_path / "store").rglob("late-*"))


async def test_committee_detects_late_uploaded_audio_forged_by_cell_server(
    turn: Turn, committee: Installation
) -> None:
    cell, folder = turn.sitting.site, turn.sitting.disk.directory
    await reported(turn, committee)
    ok(await turn.send(turn.piece(3, 6)))
    genuine = (folder / "supplement.jsonl").read_bytes()

    async def refusal(data: bytes) -> str:
        to = PeerAddress(committee.services.keys.installation_id, committee.url)
        async with PeerClient(cell.services.keys, cell.services.clock) as client:
            with pytest.raises(PeerRefused) as refused:
                await client.push(to, f"/api/peer/supplements/{SESSION}", data)
        return refused.value.code

    for change in ({"person": "p01"}, {"to_ms": turn.ms(7)}, {"from_ms": "early"}):
        assert await refusal(rewritten(genuine, change)) == "supplement_unusable"
    other = encryptor(await recipient_for(cell.services, SESSION))(encoded(counting(20, 23)))
    (folder / "segments/late-00000.ogg.age").write_bytes(other)
    forged = rewritten(genuine, {}, sha256=digest(other), bytes=len(other))
    (folder / "supplement.jsonl").write_bytes(forged)
    await handed_over((cell, committee))
    assert "1 tệp lời gửi sau khác" in sentences(await get_verdict(committee), "broken")
    async with await committee.officer() as officer:
        played = await officer.get(f"{OFFICER}/recording/late-p04-0.webm")
    assert played.json()["code"] == "late_unplayable"
    assert await refusal(genuine) == "supplement_changed"
    await committee.services.blobs.delete(f"manifest/{SESSION}-supplement.jsonl")
    assert await refusal(genuine) == "supplement_changed"


async def test_export_with_altered_late_uploaded_audio_fails_verification(
    turn: Turn, tmp_path: Path
) -> None:
    await finished(turn)
    ok(await turn.send(turn.piece(3, 6)))
    assert sentences_at_level(await checked_export(leader(turn), LEADER, tmp_path), "broken") == ""
    with zipfile.ZipFile(tmp_path / "export.zip") as export:
        files = {name: export.read(name) for name in export.namelist()}
    lines, audio = "recording/supplement.jsonl", "recording/segments/late-00000.ogg"
    moved = rewritten(files[lines], {"from_ms": turn.ms(4)})

    def checked(changes: dict[str, bytes | None]) -> Findings:
        with zipfile.ZipFile(tmp_path / "forged.zip", "w") as forged:
            for path, content in (files | changes).items():
                if content is not None:
                    forged.writestr(path, content)
        return verify(tmp_path / "forged.zip")

    for name, data, fault in (
        (audio, b"other words", "late-00000.ogg bị sửa"),
        (audio, None, "Thiếu 1 tệp"),
        (lines, None, "không có trong bản kê"),
        (lines, files[lines][:-9], "bị sửa tại dòng 1"),
        (lines, moved, "không có chữ ký đúng"),
    ):
        assert fault in sentences_at_level(checked({name: data}), "broken")

    log = [json.loads(line) for line in files["log.jsonl"].splitlines()]
    next(entry for entry in log if entry["type"] == "floor-given").update(body="", salt="")
    erased = {"log.jsonl": b"".join(canonical_bytes(entry) + b"\n" for entry in log)}
    assert "lời gửi sau" in sentences_at_level(checked(erased), "erased")
    findings = checked(erased | {lines: moved})
    assert "không có chữ ký đúng" in sentences_at_level(findings, "broken"), (
        "an erasure excuses no forgery"
    )
    assert "2 tệp bản ghi nguyên vẹn" in sentences_at_level(findings, "ok")


async def test_backup_during_late_audio_upload_has_every_file_its_manifest_lists(turn: Turn):
    await finished(turn)
    ok(await turn.send(turn.piece(3, 6)))
    copied = {}
    for _, path in backup.files(turn.sitting.site.config):
        copied[path.name] = path.read_bytes()
        if path.name.startswith("late-"):  # the next piece arrives during the backup
            ok(await turn.send(turn.piece(6, 9)))
    listed = {json.loads(line)["sha256"] for line in copied["supplement.jsonl"].splitlines()}
    assert set() < listed <= {digest(data) for data in copied.values()}


async def test_overlapping_live_and_late_audio_is_played_once(turn: Turn, tmp_path: Path) -> None:
    turn.live(0, counting(0, 1), end="stalled")
    await turn.over(4)
    ok(await turn.send(turn.piece(1, 4)))
    turn.live(3, counting(3, 4), end="muted")
    assert await heard(turn, leader(turn), LEADER) == [(n, 1 <= n < 3) for n in range(4)]
    assert OVERLAP in sentences_at_level(
        await checked_export(leader(turn), LEADER, tmp_path), "note"
    )


async def test_verifier_notes_late_audio_signed_by_key_certified_after_the_speech(
    turn: Turn, tmp_path: Path
) -> None:
    turn.live(0, counting(0, 1), end="stalled")
    turn.sitting.meeting.wait(5).certify(SPEAKER)
    await turn.over(4)
    ok(await turn.send(turn.piece(1, 4)))
    assert NEWER_KEY in sentences_at_level(
        await checked_export(leader(turn), LEADER, tmp_path), "note"
    )


async def test_transcript_waits_for_late_uploaded_audio_and_labels_its_lines(
    turn: Turn, ears: ModelLoader
) -> None:
    sitting = turn.sitting
    turn.live(0, silence(1), end="stalled")
    await turn.over(9)
    await sitting.close()
    scribe = TranscriptionService(sitting.site.config.recording_dir, sitting.scribe, ears, bool)

    async def stage() -> str:
        await asyncio.to_thread(scribe.poll_jobs)
        for _ in range(4):
            await asyncio.to_thread(scribe.transcribe)
        return ok(await sitting.ask("p01", "words"))["stage"]

    sound = np.concatenate([silence(1), normalise_gain(clip(), rms_level(clip())), silence(8)])
    for begin, end in ((1, 3), (3, 9)):  # cut in the middle of the sentence
        assert await stage() == "open"
        audio = encoded(sound[begin * RATE : end * RATE])
        ok(await turn.send(turn.piece(begin, end, audio=audio)))
    assert await stage() == "made"
    (line,) = await sitting.lines()
    assert SAID in line["text"]
    assert (line["name"], line["late"]) == ("Đảng viên 04", f"Gửi sau. {UNHEARD}")
    assert turn.ms(1) <= line["from_ms"] < turn.ms(3) < line["to_ms"]
    (session,) = ok(await sitting.ask("p01", "/api/search/speech", {"text": SAID}))["sessions"]
    assert UNHEARD in session["hits"][0]["name"]
