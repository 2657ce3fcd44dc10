"""The generator of real-size sessions, at its smallest."""

from pathlib import Path

from tests.real_size.generator import generate, installations
from tests.real_size.script import Size
from tests.support.installations import SESSION, ok
from tests.support.reported import sentences
from tests.support.retention import leader


async def test_generated_session_verifies_with_every_recording_file(tmp_path: Path) -> None:
    totals = await generate(tmp_path, Size(minutes=2, members=5, cameras=1, votes=1))
    cell, _ = installations(tmp_path)
    await cell.start()
    try:
        async with await leader(cell) as secretary:
            verdict = ok(await secretary.get(f"/api/sessions/{SESSION}/verdict"))
        assert await cell.events("head-witnessed")
    finally:
        await cell.stop()
    assert verdict["intact"], sentences(verdict)
    assert totals["segments"] > 20
    assert f"{totals['segments']} tệp bản ghi nguyên vẹn" in sentences(verdict, "ok")
