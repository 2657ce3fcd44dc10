"""An item's text is prepared until the item starts, and enters the record only as presented."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.documents.search.log_passages import passages_of
from server.session.law.replay import find_breaches
from server.session.log import events
from server.session.log.item_texts import parts_hash
from server.session.log.resolution import MAX_PART, Part
from server.session.record.sittings import paper_leads
from server.session.view.context import Viewer
from server.session.view.projection import for_audience
from server.session.view.view import view_of
from tests.support.evidence import faults
from tests.support.item_texts import REPORT, at_text, prepare
from tests.support.meeting import AGENDA, Meeting, convened, meeting, refusal_code
from tests.support.working import full_marks

OTHER = (Part("a", "paragraph", "Bản đã cày ải 20 ha ruộng.", label=""),)


def breaches(m: Meeting) -> list[str]:
    log = [entry.logged() for entry in m.entries]
    return [breach.type for breach in find_breaches(m.state.session, log)]


def test_text_is_final_once_its_item_has_started() -> None:
    m = prepare(at_text(), OTHER, "i2")
    assert refusal_code(prepare, m, OTHER) == "item_text_final"
    m.give("p01", "postpone-item", item="i1", reason="Thiếu số liệu")
    assert refusal_code(prepare, m, ()) == "item_text_final"
    assert m.state.texts["i1"].hash == parts_hash(REPORT)
    assert breaches(m) == []


def test_secret_item_older_law_and_overlong_paragraph_take_no_text() -> None:
    secret = (replace(AGENDA[0], contents=("state_secret",)),)
    assert refusal_code(prepare, meeting(items=secret, mode="in_room")) == "secret_words"
    assert refusal_code(prepare, Meeting(replace(convened(), law=5))) == "item_text_too_new"
    long = (Part("a", "paragraph", "a" * (MAX_PART + 1)),)
    assert refusal_code(prepare, meeting(), long) == "draft_row_too_long"


def test_only_the_press_enters_the_shown_text_and_it_can_be_struck() -> None:
    m = prepare(at_text(), OTHER, "i2")
    assert m.state.presentations == {}
    assert m.refused("p03", "present-text", item="i2", person="p04").code == "item_text_not_shown"
    assert (
        m.refused("p04", "present-text", item="i1", person="p04").code == "not_chair_or_secretary"
    )
    m.give("p03", "present-text", item="i1", person="p04")
    assert m.entries[-1].logged().event == events.TextPresented("i1", "p04", REPORT)
    found = {(passage.text, passage.name) for passage in passages_of(m.state, [])}
    assert ("Sửa mương đầu bản.", "Đảng viên 04") in found
    assert OTHER[0].text not in dict(found)
    m.give("p03", "strike-presentation", item="i1")
    assert m.state.presentations == {}
    assert breaches(m) == []


def test_member_who_never_came_presents_nothing() -> None:
    present = ("p01", "p02", "p03", "p04", "p05")
    m = prepare(meeting()).gather(*present).open().roll_call(*present).to_items().item("i1")
    assert m.refused("p03", "present-text", item="i1", person="p06").code == "not_checked_in"


def test_approved_minutes_take_no_presentation() -> None:
    m = prepare(meeting(items=AGENDA[:1])).gather().open().roll_call().to_items().item("i1")
    m.give("p01", "finish-item", item="i1").give("p01", "conclude", text="Nhất trí.")
    m.give("p01", "read-minutes").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    refusal = m.refused("p03", "present-text", item="i1", person="p04")
    assert refusal.code == "item_text_after_approval"


def test_replay_finds_a_text_that_was_changed_after_the_start() -> None:
    m = at_text()
    m.append([events.TextPrepared("i1", parts_hash(OTHER))], "p01")
    assert breaches(m) == ["text-prepared"]


def test_log_has_no_words_until_they_are_presented() -> None:
    m = prepare(prepare(meeting(), OTHER)).gather().open().roll_call().to_items().item("i1")
    assert not any("cày ải" in entry.body for entry in m.entries)
    m.give("p03", "present-text", item="i1", person="p04")
    assert "18 ha" in m.entries[-1].body
    assert not any("20 ha" in entry.body for entry in m.entries)


@pytest.mark.parametrize("stored", [OTHER, ()], ids=["changed", "lost"])
def test_only_the_words_with_the_logged_hash_are_entered(stored: tuple[Part, ...]) -> None:
    m = at_text()
    m.texts["i1"] = stored
    assert m.refused("p03", "present-text", item="i1", person="p04").code == "item_text_lost"


def test_replay_finds_other_words_than_were_shown() -> None:
    m = at_text()
    m.append([events.TextPresented("i1", "p04", OTHER)], "p03", "command-forged")
    assert breaches(m) == ["text-presented"]


@pytest.mark.parametrize(("last", "timely"), [(REPORT, 1), (OTHER, 0)], ids=["same", "replaced"])
def test_text_counts_as_a_paper_from_its_current_version(
    last: tuple[Part, ...], timely: int
) -> None:
    m = Meeting(convened(items=AGENDA[:1]), notice=timedelta(days=3))
    gathering_at = m.now
    m.now = m.state.convened_at
    prepare(m)
    m.now = gathering_at
    prepare(m, last).gather().open().roll_call().to_items().item("i1")
    m.give("p01", "finish-item", item="i1").give("p01", "conclude", text="Nhất trí.")
    m.give("p03", "claim-score", points=full_marks(m))
    (line,) = (line for line in m.state.work.score.lines if line.key == "papers")
    assert (line.part, line.whole) == (timely, 1)
    assert faults(m.entries) == []


def test_removed_text_is_no_paper() -> None:
    assert paper_leads(prepare(prepare(meeting()), ()).state) == []


def test_review_lists_a_shown_text_until_it_is_entered() -> None:
    planned = replace(AGENDA[0], presenter_id="member4")
    m = at_text(items=(planned,))
    assert m.view("p05").item_text.parts == list(REPORT)
    assert m.view("p03").items[0].text.presenter == "p04"
    assert m.view("p03").check.unpresented == ["i1"]
    m.give("p03", "present-text", item="i1", person="p04")
    check = m.view("p03").check
    assert (check.unpresented, check.without_notes) == ([], [])


def test_hall_is_shown_no_text_about_people() -> None:
    def is_projected(item: events.AgendaLine) -> bool:
        m = at_text(items=(item,))
        return for_audience(view_of(m.parts(), Viewer(None))).item_text is not None

    assert is_projected(AGENDA[0])
    assert not is_projected(replace(AGENDA[2], id="i1", number=1))


def test_verifier_accepts_a_score_that_counts_texts() -> None:
    m = prepare(meeting(items=AGENDA[:2])).gather().open().roll_call().to_items().item("i1")
    prepare(m, OTHER, "i2").give("p01", "finish-item", item="i1")
    m.give("p01", "postpone-item", item="i2", reason="Hết giờ")
    m.give("p01", "conclude", text="Nhất trí.")
    m.give("p03", "claim-score", points=full_marks(m))
    assert [line.whole for line in m.state.work.score.lines if line.key == "papers"] == [2]
    assert faults(m.entries) == []
