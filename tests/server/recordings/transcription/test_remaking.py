"""Transcripts that FFmpeg's decoder made from a thin line's packets are made again."""

import asyncio
from typing import Any

import pytest

from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.service import TranscriptionService
from server.recordings.tables import transcript
from server.recordings.transcription import storage
from server.recordings.transcription.models import HandedTranscript
from server.recordings.transcription.transcript import transcript_digest
from tests.server.recordings.transcription.sitting import Sitting
from tests.server.recordings.transcription.speaking import SAID, clip, speak
from tests.support.installations import SESSION, ok


def as_after_the_upgrade(conn: Any) -> None:
    conn.execute(transcript.update().values(remake_due=True))


def work_until_idle(service: TranscriptionService) -> None:
    service.poll_jobs()
    for _ in range(50):
        if not service.jobs:
            return
        service.transcribe()
    pytest.fail("the job does not end")


async def test_thin_lines_are_heard_again_and_corrections_and_the_hash_stay(
    sitting: Sitting, ears: ModelLoader
) -> None:
    services = sitting.site.services
    for person, thin in (("p02", True), ("p04", True), ("p05", False)):
        speak(sitting.disk, person, clip()[: 5 * 16_000], sitting.now_ms, thin)
        await sitting.says(person, "tiếng ồn")
    correction = {"before": "tiếng ồn", "text": "Lời thư ký chép."}
    ok(await sitting.ask("p03", "heard/lines/1", correction, "PUT"))
    await sitting.close()
    await asyncio.to_thread(sitting.scribe.finish, SESSION)
    _, first = await storage.load_transcript(services, SESSION)
    assert "remaking" not in first.model_dump_json()

    await services.database.write(as_after_the_upgrade)
    folder = sitting.site.config.recording_dir
    service = TranscriptionService(folder, sitting.scribe, ears, lambda: False)
    await asyncio.to_thread(work_until_idle, service)

    said = {"p02": "", "p04": "", "p05": ""}
    for line in await sitting.lines():
        said[line["person"]] += line["text"].lower()
    assert said["p02"] == "lời thư ký chép."
    assert SAID in said["p04"]
    assert "ồn" not in said["p04"]
    assert said["p05"] == "tiếng ồn"
    row, remade = await storage.load_transcript(services, SESSION)
    assert not row.remake_due
    handed = HandedTranscript.model_validate(remade.model_dump(exclude={"names", "advice"}))
    assert transcript_digest(handed) == transcript_digest(first)


async def test_transcript_without_its_recording_is_left_alone(sitting: Sitting) -> None:
    await sitting.says("p04", "tiếng ồn")
    await sitting.close()
    await asyncio.to_thread(sitting.scribe.finish, SESSION)
    await sitting.site.services.database.write(as_after_the_upgrade)
    (sitting.disk.directory / "manifest.jsonl").unlink()
    assert await asyncio.to_thread(sitting.scribe.jobs) == []
    assert len(await sitting.lines()) == 1
