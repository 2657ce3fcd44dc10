"""Whose cameras the recorder is told to keep at full size."""

from dataclasses import replace

from server.oversight.register.ruling_grounds import ruling_grounds
from server.recordings.cameras import large_cameras
from tests.support.meeting import meeting
from voting.rules import RuleSet, rules_of_log

RULE = "recording.listeners_small"


def test_everybody_is_large_without_a_ruling_and_in_a_log_older_than_the_rule() -> None:
    state = meeting().gather().open().state
    assert large_cameras(state) is None
    older = RuleSet.of("older", (rule for rule in state.rules.entries if rule.key != RULE))
    assert large_cameras(replace(state, rules=rules_of_log(older.to_data()))) is None


def test_the_chair_the_room_and_the_holder_of_the_floor_are_large() -> None:
    m = meeting(rules={RULE: True}).gather().open().roll_call().to_items()
    assert large_cameras(m.state) == ["p01", "room"]
    m.give("p01", "give-floor", person="p04")
    assert large_cameras(m.state) == ["p01", "p04", "room"]


def test_everybody_is_large_until_the_result_of_a_vote_is_announced() -> None:
    m = meeting(rules={RULE: True}).gather().open().roll_call().to_items()
    m.to_vote()
    m.open_vote()
    assert large_cameras(m.state) is None
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    assert large_cameras(m.state) is None
    m.give("p01", "announce", motion="m1")
    assert large_cameras(m.state) == ["p01", "room"]


def test_a_cell_that_records_more_than_its_committee_asks_gets_no_remark() -> None:
    rules = meeting().state.rules
    assert list(ruling_grounds(rules, rules.adjusted({RULE: True}, "12-QĐ/ĐU"))) == []
