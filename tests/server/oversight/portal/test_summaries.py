"""Cached verdict summaries, computed in the background for the board and spreadsheets."""

import csv
from dataclasses import replace
from datetime import timedelta
from typing import Any

import httpx
import pytest

from server.oversight.verdict import stored as stored_verdicts
from server.oversight.verdict.stored import VerdictChecker
from server.recordings.queries import received
from server.store.federation import peers, verdicts
from server.store.tables.oversight import inbox
from tests.support.correspondence import CELL, DOSSIER, reported
from tests.support.installations import SESSION, Pair, ok
from tests.support.meeting import Meeting

__all__ = ["reported"]
KEY = "installation1", SESSION


async def task_of(officer: httpx.AsyncClient) -> Any:
    (task,) = ok(await officer.get("/api/officer/board"))["waiting"]
    return task


async def test_board_and_csv_show_same_verdict_as_dossier(pair: Pair, reported: Meeting):
    services = pair[1].services
    async with await pair[1].officer() as officer:
        assert (await task_of(officer))["verdict"] is None
        assert (await officer.get(f"{CELL}/figures.csv")).text.count("Chưa kiểm tra") == 3
        await VerdictChecker(services).run()
        stored = (await task_of(officer))["verdict"]["answers"]
        (listed,) = ok(await officer.get(f"{CELL}/figures"))["sessions"]
        assert (listed["review"], listed["verdict"]["answers"]) == ("received", stored)
        text = (await officer.get(f"{CELL}/figures.csv")).content.decode("utf-8-sig")
        (row,) = csv.DictReader(text.splitlines())
        answers = ok(await officer.get(f"{DOSSIER}/verdict"))["answers"]
    three = [answers[question] for question in ("lawful", "intact", "witnesses")]
    assert stored == [{key: part[key] for key in ("tone", "headline", "pending")} for part in three]
    assert [row["Đúng thủ tục?"], row["Còn nguyên vẹn?"], row["Ai xác nhận?"]] == [
        f"{part['headline']}. {part['sentence']}" for part in three
    ]
    for_cell = await services.database.read(verdicts.cell_answers, *KEY)
    assert (for_cell.lawful.sentence, for_cell.intact.sentence) == (
        three[0]["sentence"],
        three[1]["sentence"],
    )


async def test_cached_verdict_is_refreshed_on_new_evidence_or_age(
    pair: Pair, reported: Meeting, monkeypatch: pytest.MonkeyPatch
):
    now = (await pair[1].services.database.read(peers.received, SESSION)).received_at
    services = replace(pair[1].services, clock=lambda: now)
    read, write, job = services.database.read, services.database.write, VerdictChecker(services)
    verify = stored_verdicts.verify_received_report

    async def with_a_change_meanwhile(*args: Any) -> Any:
        verdict = await verify(*args)
        await write(verdicts.mark_stale, *KEY)
        return verdict

    with monkeypatch.context() as patch:
        patch.setattr(stored_verdicts, "verify_received_report", with_a_change_meanwhile)
        await job.run()
    assert await read(verdicts.next_to_check, now), "a change during the check was lost"
    assert await read(verdicts.marks_of, [SESSION]), "a monthly summary would lose this verdict"
    await job.run()
    assert await job.run() == now + stored_verdicts.LEAST_INTERVAL
    await write(received.put_file, *KEY, "a.webm", "0" * 64, now, expected=True)
    assert await job.run() == now + verdicts.FILES_DELAY

    await services.blobs.delete((await read(peers.received, SESSION)).blob)
    now += timedelta(minutes=1)
    await job.run()
    async with await pair[1].officer() as officer:
        assert (await task_of(officer))["verdict"]["answers"][1]["tone"] != "good"
    stored = await read(verdicts.cell_answers, *KEY)
    assert stored.checked_at == now
    assert not [
        row for row in stored.intact.grounds if "niêm phong" in row.sentence and row.tone == "good"
    ]


async def test_opened_dossier_is_checked_before_reports_that_waited_longer(
    pair: Pair, reported: Meeting
):
    services = pair[1].services
    read = services.database.read
    await VerdictChecker(services).run()
    opened = await read(peers.received, SESSION)
    waiting = {column.name: getattr(opened, column.name) for column in inbox.c}
    waiting |= {"session_id": "s2", "number": opened.number + 1}
    await services.database.write(peers.put_received, waiting)
    await services.database.write(verdicts.recheck_by, *KEY, services.clock())
    assert (await read(verdicts.next_to_check, services.clock())).session_id == "s2"
    async with await pair[1].officer() as officer:
        ok(await officer.get(f"{DOSSIER}/verdict"))
    assert (await read(verdicts.next_to_check, services.clock())).session_id == SESSION


async def test_one_stored_verdict_serves_both_languages(pair: Pair, reported: Meeting) -> None:
    await VerdictChecker(pair[1].services).run()
    async with await pair[1].officer() as officer:
        vietnamese = ok(await officer.get(f"{DOSSIER}/verdict"))
        officer.cookies.set("chibo_language", "en")
        english = ok(await officer.get(f"{DOSSIER}/verdict"))
        assert ok(await officer.get(f"{DOSSIER}/verdict?language=vi")) == vietnamese
        (task,) = ok(await officer.get("/api/officer/board"))["waiting"]
        officer.cookies.set("chibo_language", "vi")
        assert ok(await officer.get(f"{DOSSIER}/verdict")) == vietnamese
    assert english["checked_at"] == vietnamese["checked_at"]
    questions = "lawful", "intact", "witnesses"
    for question, mark in zip(questions, task["verdict"]["answers"], strict=True):
        answer, original = english["answers"][question], vietnamese["answers"][question]
        assert answer["headline"].isascii()
        assert mark["headline"] == answer["headline"] != original["headline"]
        shown = [ground["sentence"] for ground in answer["grounds"]]
        assert shown == [ground["english"] for ground in original["grounds"]]
