"""Tests asking a connected but inactive chair to respond, and taking over if they do not."""

from dataclasses import replace
from datetime import timedelta

from server.base.times import clock_vi
from server.session.law.chair import question_allowed_at
from server.session.law.leaderless import leaderless_since, leaderless_timeout_events
from server.session.log import events
from server.session.log.stages import Stage
from tests.support.evidence import faults
from tests.support.meeting import START, Meeting, at_vote, convened, meeting
from voting.rules import RuleSet


def idle(**settings: int) -> Meeting:
    """Returns a session at item 2 whose chair has been inactive for five minutes."""
    return at_vote(rules=dict(settings)).wait(300)


def test_deputy_replaces_unresponsive_chair():
    m = idle()
    assert m.refused("p02", "take-chair").code == "chair_is_here"
    m.give("p02", "ask-chair").wait(118)
    early = m.refused("p02", "take-chair")
    assert (early.code, early.arithmetic) == ("chair_was_asked", "Còn 1 giây.")
    assert "take-chair" not in m.view("p02").may
    m.wait(1)
    assert [act.code for act in m.view("p02").next.others] == ["take_chair"]
    m.give("p02", "take-chair")
    assert (m.state.chair, m.view("p02").chair_asked_until) == ("p02", None)
    assert faults(m.entries) == []


def test_any_command_by_chair_clears_presence_check_and_prevents_takeover():
    for command, body in (("answer", {}), ("allow-chat", {"allowed": True})):
        m = idle().give("p02", "ask-chair").wait(60)
        assert m.view("p01").chair_asked_until is not None
        assert "answer" in m.view("p01").may
        m.give("p01", command, **body).wait(600)
        assert m.view("p01").chair_asked_until is None
        assert m.refused("p02", "take-chair").code == "chair_is_here"


def test_chair_presence_check_is_refused_within_two_minutes_of_chairs_command():
    m = idle().give("p01", "allow-chat", allowed=True)
    at = m.now + timedelta(minutes=2)
    refusal = m.refused("p02", "ask-chair")
    assert refusal.code == "chair_asked_early"
    assert clock_vi(at) in refusal.remedy
    assert "ask-chair" not in m.view("p02").may
    m.wait(120)
    assert m.refused("p04", "ask-chair").code == "not_deputy_or_secretary"
    m.give("p03", "ask-chair")
    seq = m.state.seq
    assert m.give("p02", "ask-chair").state.seq == seq, "one question at a time"


def test_chair_presence_check_is_refused_before_start_time():
    m = meeting().gather()
    assert m.refused("p02", "ask-chair").remedy.startswith("Đến 19:30,")
    m.wait(600).give("p02", "ask-chair").wait(120).give("p02", "take-chair").give("p02", "open")


def test_chair_has_longer_to_respond_during_recess():
    m = at_vote().give("p01", "recess").wait(300).give("p02", "ask-chair").wait(1700)
    assert m.refused("p02", "take-chair").code == "chair_was_asked"
    m.wait(100).give("p02", "take-chair").give("p02", "resume")
    assert faults(m.entries) == []


def test_secretary_can_end_session_when_leaders_do_not_respond():
    m = idle()
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "leader_is_here"
    m.give("p03", "ask-chair").wait(100)
    assert m.view("p04").leaderless == "", "they may still answer"
    m.wait(20)
    assert "thư ký được kết thúc" in m.view("p04").leaderless
    m.wait(900).give("p03", "end-leaderless", reason="Không ai trả lời")
    assert m.state.stage is Stage.ABANDONED
    assert faults(m.entries) == []


def test_any_deputy_command_ends_leaderless_state():
    m = idle().give("p03", "ask-chair").wait(300)
    assert leaderless_since(m.state) is not None
    m.give("p02", "ask-floor")
    assert leaderless_since(m.state) is None


def test_session_without_chair_times_out_and_allows_no_presence_check():
    m = meeting().alive("p03").wait(13 * 3600)
    m.append(leaderless_timeout_events(m.state, START, m.now), events.SYSTEM)
    assert (m.state.stage, question_allowed_at(m.state)) == (Stage.ABANDONED, None)


def test_older_rule_set_refuses_chair_presence_check():
    first = convened()
    rules = RuleSet.from_data(first.rules)
    old = RuleSet.of("vn", (r for r in rules.entries if not r.key.startswith("chair.answer")))
    m = Meeting(replace(first, rules=old.to_data(), rule_version=old.version))
    m.gather().open().roll_call().to_items().wait(600)
    assert m.refused("p02", "ask-chair").code == "chair_is_here"
