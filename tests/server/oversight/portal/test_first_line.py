"""Checking the cell's claims in a log's first entry against the committee's own records."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

import pytest

from server.documents.reports.bundle import log_as_jsonl
from server.oversight.verdict import other_sessions, permits
from server.session.log.events import TaskLine
from server.store.federation.dispatch_models import Dispatch
from server.verify.chain import VerifiedEntry, read_log
from server.verify.findings import Findings
from tests.support.installations import Pair, meeting_of
from tests.support.meeting import AGENDA, START, Meeting, convened
from tests.support.reported import delivered, get_verdict, sentences
from tests.support.working import BROUGHT, TASK, worked

GIVEN = replace(BROUGHT[0], id="s1:t2", member_id="member5", text=TASK["text"], due=TASK["due"])
OPEN = (replace(BROUGHT[1], due="2026-12-20"), BROUGHT[2], GIVEN)


def log_of(m: Meeting) -> Sequence[VerifiedEntry]:
    return read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())


def test_carried_over_tasks_differing_from_previous_session_give_findings() -> None:
    earlier = [log_of(worked())]

    def findings(*tasks: TaskLine, days: int = 31, **more: Any) -> str:
        first = convened(starts_at=START + timedelta(days=days), tasks=tasks, **more)
        return " ".join(
            row.sentence
            for row in other_sessions.check_carried_tasks(log_of(Meeting(first)), earlier)
        )

    assert findings(*OPEN) == findings(kind="thematic") == findings(kind="committee") == ""
    assert findings(*OPEN[:2], kind="group", official=4, probationary=0) == ""
    assert findings(*BROUGHT, days=0) == ""  # convened before that one ended
    dropped, reworded = findings(*OPEN[:2]), findings(*OPEN[:2], replace(GIVEN, text="Việc khác"))
    assert (
        f"không được đưa ra kiểm điểm (hạn {date.fromisoformat(TASK['due']):%d/%m/%Y})" in dropped
    )
    assert "“Việc khác”" in reworded
    assert TASK["text"] not in dropped + reworded  # the reader may have this session alone
    assert "thời hạn khác" in findings(*OPEN[:2], replace(GIVEN, due="2030-01-01"))
    assert "2 việc đưa ra" in findings(*OPEN, BROUGHT[0], replace(GIVEN, id="s9:t1"))


def test_cited_online_permit_is_ok_if_issued_and_unchecked_if_expired() -> None:
    def levels(mode: str = "online", **other: Any) -> list[str]:
        fields = {"cell_id": "cell1", "number": "12-CV/ĐU", "until": date(2030, 1, 1)} | other
        sent = Dispatch.model_construct(at=START - timedelta(days=9), **fields)
        return [
            row.level for row in permits.check_permit(log_of(Meeting(convened(mode=mode))), [sent])
        ]

    assert levels() == ["ok"]
    assert levels(until=date(2026, 11, 30)) == ["unchecked"]
    assert levels(number="3-CV/ĐU") == levels(cell_id="cell2") == []
    assert levels("in_room", number="3-CV/ĐU") == []


@pytest.mark.parametrize("kind", ["congress", "committee", "group"])
async def test_in_person_session_verifies_with_note_if_only_part_of_cell_met(pair: Pair, kind: str):
    items = (AGENDA[0], replace(AGENDA[1], decision="ordinary"), *AGENDA[2:])
    m = meeting_of(pair[0], mode="in_room", kind=kind, items=items, cell_members=50)
    m.gather().open().roll_call().to_items().to_vote()
    await delivered(pair, m.voted(p01="approve", p02="approve", p03="approve").to_close())
    verdict = await get_verdict(pair[1])
    assert verdict["intact"], sentences(verdict)
    notes = sentences(verdict, "note")
    assert "không ghi âm, ghi hình" in notes
    assert ("không phải của cả chi bộ" in notes) == (kind in ("committee", "group"))
