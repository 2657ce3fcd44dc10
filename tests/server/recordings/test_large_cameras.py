"""Choosing which participants' cameras are recorded at full resolution."""

from dataclasses import replace

from server.oversight.register.grounds import ruling_grounds
from server.recordings.api import large_cameras
from tests.support.meeting import meeting
from voting.rules import RuleSet, rules_of_log

RULE = "recording.listeners_small"


def test_all_cameras_are_full_size_by_default_and_in_old_logs() -> None:
    state = meeting().gather().open().state
    assert large_cameras(state) is None
    older = RuleSet.of("older", (rule for rule in state.rules.entries if rule.key != RULE))
    assert large_cameras(replace(state, rules=rules_of_log(older.to_data()))) is None


def test_chair_room_and_speaker_are_recorded_full_size() -> None:
    m = meeting(rules={RULE: True}).gather().open().roll_call().to_items()
    assert large_cameras(m.state) == ["p01", "room"]
    m.give("p01", "give-floor", person="p04")
    assert large_cameras(m.state) == ["p01", "p04", "room"]


def test_all_cameras_are_recorded_full_size_from_vote_opening_to_announcement() -> None:
    m = meeting(rules={RULE: True}).gather().open().roll_call().to_items()
    m.to_vote()
    m.open_vote()
    assert large_cameras(m.state) is None
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    assert large_cameras(m.state) is None
    m.give("p01", "announce", motion="m1")
    assert large_cameras(m.state) == ["p01", "room"]


def test_recording_all_cameras_full_size_despite_ruling_gives_no_finding() -> None:
    rules = meeting().state.rules
    assert list(ruling_grounds(rules, rules.adjusted({RULE: True}, "12-QĐ/ĐU"))) == []
