"""Tests that the verifier has an effective rule for every type of log entry."""

import json
from dataclasses import replace
from typing import Any

import pytest

from server.base.times import to_text
from server.session.law.leaderless import leaderless_since
from server.session.log import events
from server.session.log.chain import Entry
from server.verify.log.authors import AUTHORS
from server.verify.log.session import UNCOUNTED
from tests.server.verify.every_entry import sessions
from tests.support.evidence import faults, forged
from tests.support.meeting import START, Meeting, at_vote, convened

pytestmark = pytest.mark.slow


def with_kind(kind: str) -> list[Entry]:
    return list(next(log for log in sessions() if any(line.type == kind for line in log)))


def test_verifier_knows_exactly_the_existing_event_types() -> None:
    assert set(AUTHORS) == set(events.BY_TYPE)
    assert set(events.BY_TYPE) > UNCOUNTED
    assert {line.type for log in sessions() for line in log} == set(events.BY_TYPE)


def test_lawful_sessions_pass_verification() -> None:
    assert [faults(list(log)) for log in sessions()] == [[]] * len(sessions())


def leaderless(by: str, minutes: float, voting: bool = True) -> list[Entry]:
    """Returns the log of a session that `by` ends after its leaders were offline `minutes`."""
    m, ending = at_vote(), list[events.Event]()
    if voting:
        m.open_vote()
        ending = [events.VoteVoided("m1", "Mất điện")]
    else:
        m.give("p04", "ask-floor").give("p01", "give-floor", person="p04")
        ending = [events.FloorEnded("p04")]
    m.drop("p01", "p02").wait(minutes * 60)
    since = leaderless_since(m.state)
    assert since is not None
    m.append([*ending, events.Abandoned("Mất điện", to_text(since))], by)
    return m.entries


@pytest.mark.parametrize("voting", [True, False])
@pytest.mark.parametrize(("by", "minutes"), [("p03", 15), ("system", 120)])
def test_verifier_accepts_ending_leaderless_session_only_after_timeout(
    by: str, minutes: float, voting: bool
) -> None:
    assert faults(leaderless(by, minutes, voting)) == []
    early = faults(leaderless(by, minutes - 1, voting))
    first_kind = "vote-voided" if voting else "floor-ended"
    for kind in (first_kind, "abandoned"):
        assert any(f"({kind}) không do người" in fault for fault in early), early
    assert any("không do người" in fault for fault in faults(leaderless("p05", minutes, voting)))


def test_verifier_flags_deputy_taking_over_while_chair_is_connected() -> None:
    entries = at_vote().drop("p01").wait(61).give("p02", "take-chair").entries
    assert faults(entries) == []
    stayed = forged(entries, lambda old, data: old.type != "disconnected")
    assert any("thay chủ trì khi chủ trì còn đó" in fault for fault in faults(stayed))


def test_leaderless_ending_with_extra_entry_or_false_time_is_detected() -> None:
    entries = leaderless("p03", 15)
    done = [*entries[:-1], replace(entries[-1], type="note-added")]
    problems = faults(forged(done, _as_note))
    assert any("chen vào giữa lúc kết thúc" in fault for fault in problems), problems

    def untrue(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "abandoned":
            data["leaderless_since"] = to_text(START)
        return True

    assert any("nêu sai việc không còn ai" in fault for fault in faults(forged(entries, untrue)))


def moved_to_other_rules() -> Meeting:
    """Returns a session rescheduled to a day with a lower quorum, voting with four of five."""
    m = Meeting(convened(rules={"quorum.attendance_floor": "1"}))
    of_the_day = convened()
    moved = events.Rescheduled(
        to_text(m.state.starts_at),
        "Nhà văn hóa",
        "Mưa",
        of_the_day.authorisation,
        of_the_day.eligibility,
        of_the_day.rule_version,
        of_the_day.rules,
    )
    m.append([moved], "p02")
    assert m.state.rules.version == of_the_day.rule_version
    m.gather("p01", "p02", "p03", "p04").open().roll_call().to_items().to_vote()
    return m.voted(p01="approve", p02="approve", p03="approve")


def test_rescheduled_session_is_verified_under_new_days_rules() -> None:
    entries = moved_to_other_rules().entries
    assert faults(entries) == []

    def kept(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "rescheduled":
            data.update(rules=None, rule_version="")
        return True

    assert any("chưa đủ người" in fault for fault in faults(forged(entries, kept)))

    def misnamed(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "rescheduled":
            data["rule_version"] = "vn-000000000000"
        return True

    assert any("không đúng phiên bản" in fault for fault in faults(forged(entries, misnamed)))


def _as_note(old: Entry, data: dict[str, Any]) -> bool:
    if old.type == "note-added":
        data.clear()
        data.update(id="n1", item=None, person=None, text="Thôi", kind="opinion")
    return True


@pytest.mark.parametrize("kind", sorted(events.BY_TYPE))
def test_entry_by_unauthorised_actor_is_detected(kind: str) -> None:
    entries = with_kind(kind)
    place = next(n for n, line in enumerate(entries) if line.type == kind)
    entries[place] = replace(entries[place], actor="p09")
    errors = faults(forged(entries, lambda *_: True))
    assert any(f"Dòng {place + 1} ({kind}) không do người" in fault for fault in errors), errors


# What else is read of a line, changed to something that the lines before it contradict.
UNTRUE: list[tuple[str, dict[str, Any]]] = [
    ("document-withdrawn", {"document": {"id": "d9"}}),
    ("rescheduled", {"starts_at": "2026-01-01T00:00:00.000Z"}),
    ("summons-amended", {"reason": " "}),
    ("summons-amended", {"deputy": "p09"}),
    ("summons-amended", {"eligibility": {"eligible": False}}),
    ("summons-amended", {"eligibility": {"cannot_meet": 9}}),
    ("adjourned", {"until": "2026-01-01T00:00:00.000Z"}),
    ("secretary-named", {"person": "p09"}),
    ("muted", {"person": "p09"}),
    ("chair-asked", {"person": "p02"}),
    ("chair-answered", {"person": "p02"}),
    ("chair-handed", {"person": "p06"}),
    ("standing-noted", {"person": "p01"}),
    ("standing-noted", {"since": None}),
    ("item-started", {"item": "i9"}),
    ("item-finished", {"item": "i3"}),
    ("item-postponed", {"item": "i1"}),
    ("paper-shown", {"document": "d1"}),
    ("floor-given", {"person": "p06"}),
    ("floor-ended", {"person": "p02"}),
    ("task-given", {"id": "t7"}),
    ("task-given", {"motion": "m9"}),
    ("task-given", {"due": "2026-01-01"}),
    ("draft-revised", {"version": 2}),
    ("draft-revised", {"title": "Nghị quyết khác"}),
    ("draft-revised", {"item": "i9"}),
    ("draft-revised", {"cause": "voted"}),
    ("draft-withdrawn", {"item": "i3"}),
    ("amendment-proposed", {"id": "a7"}),
    ("amendment-proposed", {"version": 2}),
    ("amendment-withdrawn", {"amendment": "a1"}),
    ("amendment-set-aside", {"amendment": "a9"}),
    ("comments-received", {"item": "i3"}),
    ("comment-answered", {"comment": "c9"}),
    ("amendment-proposed", {"comment": "c9"}),
    ("text-prepared", {"item": "i9"}),
    ("text-presented", {"item": "i3"}),
    ("text-presented", {"person": "p09"}),
    ("text-presented", {"parts": [{"id": "a", "kind": "paragraph", "text": "Khác", "label": ""}]}),
    ("presentation-struck", {"item": "i3"}),
    ("task-reviewed", {"task": "s0:t9"}),
    ("task-withdrawn", {"task": "t9"}),
    ("petition-withdrawn", {"petition": "k9"}),
    ("step-begun", {"item": "i2"}),
    ("score-claimed", {"grade": "good"}),
    ("score-agreed", {"total": 100}),
    ("note-corrected", {"note": "n9"}),
    ("note-added", {"id": "n5"}),
    ("note-added", {"item": "i9"}),
    ("vote-extended", {"closes_at": "2026-01-01T00:00:00.000Z"}),
    ("vote-extended", {"motion": "m9"}),
    ("objection-raised", {"motion": "m9"}),
    ("recording-gap", {"number": 0}),
    ("recording-gap", {"from_ms": 9}),
    ("documents-numbered", {"numbers": [["minutes", 1], ["minutes", 2]]}),
]


@pytest.mark.parametrize(("kind", "change"), UNTRUE, ids=lambda part: json.dumps(part))
def test_entry_contradicting_earlier_entries_is_detected(kind: str, change: dict[str, Any]) -> None:
    done: list[int] = []

    def untrue(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == kind and not done:
            done.append(old.seq)
            for name, value in change.items():
                data[name] = {**data[name], **value} if isinstance(value, dict) else value
        return True

    errors = faults(forged(with_kind(kind), untrue))
    assert any(fault.startswith(f"Dòng {done[0]} ({kind})") for fault in errors), errors


@pytest.mark.parametrize(
    "kind",
    [
        "waiting-opened",
        "opened",
        "roll-call-started",
        "roll-call-finished",
        "agenda-approved",
        "recess-begun",
        "concluded",
        "minutes-read",
        "chat-allowed",
        "floor-given",
        "item-started",
    ],
)
def test_omitted_session_step_is_detected(kind: str) -> None:
    kept = forged(with_kind(kind), lambda old, _: old.type != kind)
    assert any(") không" in fault or ") có" in fault or ") kết" in fault for fault in faults(kept))


def test_close_without_agreed_minutes_is_detected() -> None:
    kept = forged(with_kind("closed"), lambda old, _: old.type != "minutes-agreed")
    assert "Bế mạc khi biên bản đọc lần cuối chưa được thông qua." in faults(kept)


def test_verifier_accepts_auto_ending_chairless_session_only_after_twelve_hours() -> None:
    def ended_after(minutes: float) -> list[Entry]:
        m = Meeting(convened()).alive("p03")
        m.wait(610 + minutes * 60)  # gathered ten minutes before the hour
        since = leaderless_since(m.state)
        assert since == START
        m.append([events.Abandoned("Không có ai", to_text(since))], "system")
        return m.entries

    assert faults(ended_after(720)) == []
    assert any("(abandoned) không do người" in fault for fault in faults(ended_after(700)))
