"""Whom the chair is told of before a vote, from the devices' gaps and the recorder's speech."""

import pytest

from recording.speech import RECENT_SECONDS
from server.session.view.context import ViewContext
from server.session.view.hearing import Hearing, MissedSound, missed_sound
from tests.support.callers import hang_up, join, with_callers
from tests.support.meeting import Meeting, at_vote, meeting

# Spans are in seconds ago.
Span = tuple[int, int]
ALL_THE_TIME = (300, 0)


def device(m: Meeting, *gaps: Span, since: int = 600) -> Hearing:
    now = int(m.now.timestamp())
    return Hearing(
        since=now - since,
        gaps=tuple((now - begin, now - end) for begin, end in gaps),
        ongoing=any(end == 0 for _, end in gaps),
    )


def found(
    m: Meeting, *devices: Hearing, speech: Span = ALL_THE_TIME, speaker: str = "p01"
) -> tuple[MissedSound, ...]:
    """Judges these devices of p04."""
    now = int(m.now.timestamp())
    spoken = {speaker: set(range(now - speech[0], now - speech[1]))}
    return missed_sound(m.state, spoken, {"p04": devices, "p05": [device(m)]}, now)


@pytest.fixture
def m() -> Meeting:
    return at_vote().wait(400)


@pytest.mark.parametrize(
    ("gaps", "speech", "is_named"),
    [
        ([(50, 30)], ALL_THE_TIME, True),
        ([(50, 40)], ALL_THE_TIME, True),
        ([(50, 41)], ALL_THE_TIME, False),
        ([(100, 94), (50, 46)], ALL_THE_TIME, True),
        ([(200, 169)], ALL_THE_TIME, True),
        ([(250, 175)], ALL_THE_TIME, False),  # most of it is over three minutes ago
        ([(100, 30)], (35, 0), False),  # most of it was silence
        ([(100, 30)], (0, 0), False),
        ([], ALL_THE_TIME, False),
    ],
)
def test_member_is_named_for_ten_seconds_of_speech_in_three_minutes(m, gaps, speech, is_named):
    expected = (MissedSound(person="p04", ongoing=False),) if is_named else ()
    assert found(m, device(m, *gaps), speech=speech) == expected


def test_member_who_has_heard_nothing_since_entering_is_named_as_still_without_sound(m):
    assert found(m, device(m, (40, 0), since=40)) == (MissedSound(person="p04", ongoing=True),)


def test_own_speech_is_not_missed(m):
    assert not found(m, device(m, (50, 30)), speaker="p04")


def test_second_device_counts_from_when_it_played(m):
    cut = device(m, (50, 0))
    assert not found(m, cut, device(m))
    assert found(m, cut, device(m, since=20)) == (MissedSound(person="p04", ongoing=False),)


def test_member_without_a_report_is_not_named(m):
    assert not found(m)


def test_member_who_has_left_is_not_named(m):
    m.give("p04", "leave")
    assert not found(m, device(m, (50, 0)))


def test_member_in_a_meeting_room_is_not_named_for_a_silent_phone():
    m = meeting(mode="hybrid").gather().open().give("p01", "start-roll-call")
    m.give("p01", "mark-in-room", person="p04").wait(400)
    assert m.state.members["p04"].present
    assert not found(m, device(m, (50, 0)))


def test_caller_is_named_only_for_the_time_after_the_call():
    m = join(with_callers(browsers="p01 p02 p03 p04"), "p04").wait(400)
    assert not found(m, device(m, (50, 0)))
    hang_up(m, "p04").wait(5)
    assert m.state.members["p04"].present
    assert not found(m, device(m, (50, 0)))
    assert found(m.wait(10), device(m, (50, 0)))


def test_talk_in_a_recess_is_not_missed(m):
    m.give("p01", "recess").wait(100).give("p01", "resume")
    assert not found(m, device(m, (100, 0)))


def test_talk_before_the_opening_is_not_missed():
    m = at_vote()
    opened = int((m.now - m.state.opened_at).total_seconds())
    assert not found(m, device(m, (opened + 60, opened)))


def test_only_the_chair_is_told_and_the_vote_may_open(m):
    context = ViewContext(missed_sound=found(m, device(m, (50, 30))))
    told = [person for person in m.state.members if m.view(person, context).missed_sound]
    assert told == ["p01"]
    assert m.view("p01", context).next == m.view("p01").next


def test_the_recorder_reports_speech_for_the_whole_period_of_the_rule(m):
    assert m.state.rules.number("hearing.recent_seconds") <= RECENT_SECONDS
