"""The stored summary of a verdict: on the board and in the sheets, without anybody opening it."""

import csv
from dataclasses import replace
from datetime import timedelta
from typing import Any

import httpx
import pytest

from server.oversight.verdict import summaries
from server.oversight.verdict.summaries import VerdictChecker
from server.store.federation import peers
from server.store.oversight import verdicts
from server.store.recordings import received
from tests.support.correspondence import CELL, DOSSIER, reported
from tests.support.installations import SESSION, Pair, ok
from tests.support.meeting import Meeting

__all__ = ["reported"]
KEY = "installation1", SESSION


async def task_of(officer: httpx.AsyncClient) -> Any:
    (task,) = ok(await officer.get("/api/officer/board"))["waiting"]
    return task


async def test_board_and_sheet_say_what_the_dossier_says(pair: Pair, reported: Meeting):
    services = pair[1].services
    async with await pair[1].officer() as officer:
        assert (await task_of(officer))["verdict"] is None
        assert (await officer.get(f"{CELL}/figures.csv")).text.count("Chưa kiểm tra") == 3
        await VerdictChecker(services).run()
        stored = (await task_of(officer))["verdict"]["answers"]
        text = (await officer.get(f"{CELL}/figures.csv")).content.decode("utf-8-sig")
        (row,) = csv.DictReader(text.splitlines())
        answers = ok(await officer.get(f"{DOSSIER}/verdict"))["answers"]
    three = [answers[question] for question in ("lawful", "intact", "witnesses")]
    assert stored == [{"tone": one["tone"], "headline": one["headline"]} for one in three]
    assert [row["Đúng thủ tục?"], row["Còn nguyên vẹn?"], row["Ai xác nhận?"]] == [
        f"{one['headline']}. {one['sentence']}" for one in three
    ]
    for_cell = await services.database.read(verdicts.cell_answers, *KEY)
    assert (for_cell.lawful.sentence, for_cell.intact.sentence) == (
        three[0]["sentence"],
        three[1]["sentence"],
    )


async def test_it_is_checked_again_when_evidence_changes_or_time_passes(
    pair: Pair, reported: Meeting, monkeypatch: pytest.MonkeyPatch
):
    now = pair[1].services.clock()
    services = replace(pair[1].services, clock=lambda: now)
    read, write, job = services.database.read, services.database.write, VerdictChecker(services)
    verify = summaries.verify_received_report

    async def with_a_change_meanwhile(*given: Any) -> Any:
        verdict = await verify(*given)
        await write(verdicts.mark_stale, *KEY)
        return verdict

    with monkeypatch.context() as patch:
        patch.setattr(summaries, "verify_received_report", with_a_change_meanwhile)
        await job.run()
    assert await read(verdicts.next_to_check, now), "a change during the check was lost"
    await job.run()
    assert await job.run() == now + summaries.LEAST_INTERVAL
    await write(received.put_file, *KEY, "a.webm", "0" * 64, now)
    assert await job.run() == now + verdicts.FILES_DELAY

    await services.blobs.delete((await read(peers.received, SESSION)).blob)
    now += timedelta(minutes=1)
    await job.run()
    async with await pair[1].officer() as officer:
        assert (await task_of(officer))["verdict"]["answers"][1]["tone"] != "good"
    stored = await read(verdicts.cell_answers, *KEY)
    assert stored.checked_at == now
    assert not [
        one for one in stored.intact.grounds if "niêm phong" in one.sentence and one.tone == "good"
    ]
