"""Tests the chair's presenting of an attached document to everybody."""

from dataclasses import replace
from typing import Any

import pytest

from server.base.times import to_text
from server.recordings.clock import RecordingClock
from server.recordings.timeline import showings
from server.session.law import showing
from server.session.log.events import DocumentLine, PaperShown
from tests.server.session.replaying import judged
from tests.server.session.showing import REPORT
from tests.support.evidence import faults
from tests.support.meeting import AGENDA, START, Meeting, convened

PLACE = {"document": "d1", "page": 2, "block": 14, "mark": "0a1b"}


def at_items() -> Meeting:
    paper = replace(REPORT, uploaded_at=to_text(START), late_reason="Mới viết xong")
    return Meeting(replace(convened(), documents=(paper,))).gather().open().roll_call().to_items()


def test_agenda_items_document_is_shown_until_item_ends_and_timed_for_playback() -> None:
    m = at_items()
    clock = RecordingClock(began := int(m.now.timestamp() * 1000), began + 3_600_000)
    assert m.item("i1").view("p04").shown.page == 1
    m.wait(10).give("p01", "show-paper", **PLACE)
    seq, moved = m.state.seq, m.state.time
    assert m.give("p01", "show-paper", **PLACE).state.seq == seq
    m.give("p01", "recess").give("p01", "resume")
    assert m.view("p04").shown.model_dump() == PLACE
    assert m.wait(5).give("p01", "finish-item", item="i1").view("p04").shown is None
    first, second = showings(m.state, clock)
    assert (first.end_ms, second.place.block) == (second.at_ms, 14)
    assert (second.at_ms, second.end_ms) == (clock.at(moved), clock.at(m.state.time))
    assert 0 < first.at_ms < second.at_ms < second.end_ms
    assert faults(m.entries) == []
    assert [level for level, _ in judged(m)] == ["ok"]


@pytest.mark.parametrize(
    ("paper", "more"),
    [
        (replace(REPORT, item_id=None), {}),
        (replace(REPORT, contents=("personnel",)), {}),
        (REPORT, {"items": (replace(AGENDA[0], kind="vote", motion="Thông qua"),)}),
        (REPORT, {"law": 1}),
    ],
    ids=["of no item", "about people", "of a vote", "under the older law"],
)
def test_unrelated_or_sensitive_documents_are_not_presented_automatically(
    paper: DocumentLine, more: dict[str, Any]
) -> None:
    state = Meeting(replace(convened(), documents=(paper,), **more)).state
    assert showing.opening_paper(state, state.items["i1"].line) == []


def test_only_chair_presents_and_only_existing_pages(monkeypatch: pytest.MonkeyPatch) -> None:
    m = at_items()
    m.refused("p04", "show-paper", **PLACE)
    assert m.refused("p01", "show-paper", document="d9").code == "shown_paper_unknown"
    assert m.refused("p01", "show-paper", document="d1", page=4).code == "shown_page_unknown"
    monkeypatch.setattr(showing, "MAX_SHOWINGS", 1)
    m.give("p01", "show-paper", **PLACE)
    assert m.refused("p01", "show-paper", document="d1").code == "shown_too_often"
    assert m.give("p01", "put-paper-away").state.shown is None
    m.append([PaperShown("d1", 9)], "p01", "command-forged")
    assert [level for level, _ in judged(m)] == ["broken"]


def test_minutes_name_a_document_only_if_it_was_shown() -> None:
    plain, shown = at_items(), at_items()
    shown.give("p01", "show-paper", **PLACE)
    name = shown.state.document("d1").name
    assert f"Tài liệu đã chiếu: “{name}”." in shown.parts().minutes
    assert name not in plain.parts().minutes
