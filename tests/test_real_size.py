"""The generator of real-size sessions, at its smallest."""

import asyncio
from pathlib import Path

import pytest

from tests.real_size.generator import generate, installations
from tests.real_size.script import Fault, Size
from tests.real_size.servers import serving, signed_in
from tests.support.installations import SESSION, ok
from tests.support.reported import sentences
from tests.support.retention import leader
from tests.support.waiting import until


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


@pytest.mark.slow(slice=1)
@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    ("fault", "words"),
    [
        (Fault.SILENT_VOTE, "không được xác nhận là có tiếng khi nêu"),
        (Fault.UNSPOKEN_OPINION, "không thấy lời nói tương ứng"),
        (Fault.SITE_CUT_OFF, "Điểm trường"),
    ],
    ids=["vote", "opinion", "site"],
)
async def test_planted_fault_is_a_point_on_the_officers_overview(tmp_path: Path, fault, words):
    site_members = 2 if fault is Fault.SITE_CUT_OFF else 0
    size = Size(minutes=5, members=9, cameras=1, votes=1, site_members=site_members)
    await generate(tmp_path, size, fault=fault)
    async with serving(tmp_path) as servers:
        with signed_in(tmp_path / "committee", servers.committee.url) as officer:

            async def is_stated() -> bool:
                await asyncio.sleep(2)
                verdict = officer.get(f"/api/officer/sessions/{SESSION}/verdict").json()
                points = (verdict.get("answers") or {}).get("points", ())
                print([point["sentence"] for point in points])
                return any(words in point["sentence"] for point in points)

            await until(is_stated, 120, f"no point says “{words}”")
