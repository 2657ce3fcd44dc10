"""A barred item holds the telephones at the minutes only if something of it was recorded."""

from collections.abc import Callable

import pytest

from server.session.log import events
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.vote_history import read_history
from tests.support import callers
from tests.support.ballot_box import RULING
from tests.support.evidence import lines
from tests.support.hall import people
from tests.support.meeting import Meeting, meeting, refusal_code
from tests.support.sealed import sealed_texts

MOTION = "Giới thiệu đồng chí A"


def with_four_callers(motion: str = "") -> Meeting:
    """Returns a session of seven, whose only item is about personnel."""
    item = events.AgendaLine(
        id="i1",
        number=1,
        kind="vote" if motion else "discussion",
        title="Nhân sự",
        minutes=20,
        motion=motion,
        contents=("personnel",),
    )
    rules = RULING | callers.TELEPHONE_RULING
    m = meeting(official=7, probationary=0, mode="online", items=(item,), rules=rules)
    m.gather("p02", "p03").open().give("p01", "start-roll-call")
    for person in people(1, 3):
        m.check_in(person)
    for person in people(4, 7):
        callers.join(m, person)
    return m.give("p01", "finish-roll-call").to_items()


def concluded(m: Meeting) -> Meeting:
    m.give("p01", "postpone-item", item="i1", reason="Không đủ người")
    return m.give("p01", "conclude", text="Xong.")


def approve(m: Meeting) -> Meeting:
    m.give("p01", "read-minutes")
    return m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)


def present_for_the_verifier(m: Meeting) -> int:
    return len(read_history(read_log(lines(m.entries).splitlines(), Findings())).roll.present)


def note(m: Meeting) -> Meeting:
    return m.give("p03", "note", item="i1", person="p02", text="Nên để sau.")


def turn(m: Meeting) -> Meeting:
    return m.give("p01", "give-floor", person="p02")


def task(m: Meeting) -> Meeting:
    return m.give("p01", "give-task", person="p02", text="Làm hồ sơ", due="2026-12-20")


@pytest.mark.parametrize("motion", ["", MOTION])
def test_item_that_is_put_off_at_once_causes_no_later_hold(motion: str) -> None:
    m = approve(concluded(with_four_callers(motion).item("i1").wait(20)))
    assert present_for_the_verifier(m) == 7
    assert MOTION not in m.state.minutes_text


@pytest.mark.parametrize("record", [note, turn, task])
def test_item_with_a_record_holds_the_calls_again(record: Callable[[Meeting], Meeting]) -> None:
    m = concluded(record(with_four_callers().item("i1")))
    assert present_for_the_verifier(m) == 3
    assert refusal_code(approve, m) == "too_few_present"


def test_note_that_is_added_after_the_conclusion_holds_the_calls_at_once() -> None:
    m = note(concluded(with_four_callers().item("i1")))
    assert {call.stage for call in m.state.calls.values()} == {"held"}
    assert present_for_the_verifier(m) == 3


def test_chair_is_told_that_a_record_would_prevent_the_approval() -> None:
    warning = with_four_callers().refused("p01", "start-item", item="i1", warn=True).reason
    assert "sẽ không đủ người thông qua biên bản" in warning


def test_callers_who_are_held_together_share_one_title() -> None:
    m = approve(concluded(with_four_callers().item("i1"))).give("p01", "close")
    names = "Đảng viên 04, Đảng viên 05, Đảng viên 06, Đảng viên 07"
    body = sealed_texts(m)[0].partition("PHỤ LỤC")[0]
    assert f"Các đồng chí {names} bị tạm ngắt cuộc gọi" in body
    assert "tạm ngắt tiếng" not in body
