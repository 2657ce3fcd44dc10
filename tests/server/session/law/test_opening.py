"""The opening, the roll call, check-ins and leaving."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.session.law.context import CommandContext
from server.session.law.opening import abbreviate_names, ready_to_open
from server.session.log import events
from tests.server.session.law.scripted import (
    Scripted,
    after,
    clock,
    outcome,
    result_of,
    roster_with,
    summons,
)
from tests.support.hall import hall


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("waiting, at 19:14:59, open", "too_early"),
        ("waiting, at 19:15, open", "opened"),
        ("convened, open", "waiting-opened opened"),
    ],
)
def test_session_opens_from_a_quarter_of_an_hour_before_its_time(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"), [("waiting", "authorisation_revoked"), ("one-room: waiting", "nothing")]
)
def test_revoked_permit_stops_only_a_session_with_remote_members(script, expected):
    m = after(script)
    context = CommandContext(m.state, None, "p01", m.now, replace(m.facts(), permit_revoked=True))
    assert result_of(ready_to_open, context) == expected


def test_session_in_one_room_opens_unrecorded_after_the_permit_expired():
    m = after("one-room: waiting")
    m.now += timedelta(days=60)
    m.state = replace(m.state, starts_at=m.now)
    assert m.logged("open") == [events.Opened("", 0, "", summons().rule_version)]


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("opened, name-secretary p03", "nothing"),
        ("opened, name-secretary p05", "secretary_not_here"),
        ("one-room: opened, name-secretary p05", "secretary-named"),
        ("one-room: opened, suspend p05, name-secretary p05", "may_not_attend"),
    ],
)
def test_minute_taker_must_be_there_and_is_named_once(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, attend p04", "nothing"),
        ("agenda, p04 leave, attend p04", "checked-in"),
        ("agenda, p04 check-in-by-code, attend p04", "checked-in"),
        ("agenda, certify p05, join p05, attend p05", "checked-in"),
        ("agenda, p04 check-in-by-code, p04 leave, p04 check-in-by-code", "checked-in"),
        ("opened, certify p04, start-roll-call, attend p04", "checked-in"),
    ],
)
def test_check_in_is_logged_only_if_it_changes_how_the_member_attends(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "change", "code"),
    [
        ("roll", {"device": "unknown"}, "device_not_certified"),
        ("roll", {"counter": 0}, "check_in_repeated"),
        ("agenda, p04 leave", {"counter": 1}, "check_in_repeated"),
    ],
)
def test_check_in_needs_a_known_key_and_a_new_counter(script, change, code):
    m = after(script)
    assert m.refused("p04", "check-in", **m.check_in_of("p04", **change)).code == code


def test_check_in_changed_after_signing_is_refused():
    m = after("roll")
    body = m.check_in_of("p04")
    body["statement"]["counter"] = 7
    assert m.refused("p04", "check-in", **body).code == "signature_invalid"


@pytest.mark.parametrize(
    ("script", "proven", "expected"),
    [
        ("roll", "18:30", "checked-in"),
        ("roll", "18:29:59", "factor_stale"),
        ("roll, vouch p04, p03 vouch p04", "08:00", "checked-in"),
    ],
)
def test_second_factor_lasts_an_hour_and_two_vouches_replace_it(script, proven, expected):
    m = after(script)
    m.factor_at = clock(proven)
    assert m.outcome("p04 check-in-by-code") == expected


@pytest.mark.parametrize(
    ("law", "factor", "named"), [("law1", "local", False), ("law2", "provider", True)]
)
def test_single_sign_on_is_named_in_the_check_in_from_law_2(law, factor, named):
    m = after(f"{law}: roll")
    m.sso = events.SingleSignOn("https://sso.example", factor)
    (entry,) = m.logged("p04 check-in-by-code")
    assert entry.sso == (m.sso if named else None)


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, mark-in-room p05, mark-in-room p05", "nothing"),
        ("agenda, remove p05, mark-in-room p05", "person_removed"),
        ("agenda, mark-in-room p05 all_along=yes", "checked-in"),
        ("agenda, p04 leave, mark-in-room p04 all_along=yes", "not_marked_absent"),
        ("roll, mark-absent p05, mark-in-room p05 all_along=yes", "not_marked_absent"),
    ],
)
def test_member_is_entered_in_the_room_once_and_backdated_only_over_an_absence(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, mark-absent p01", "chair_not_absent"),
        ("agenda, mark-absent p04", "is_present"),
        ("agenda, drop p04, mark-absent p04", "left"),
        ("agenda, mark-in-room p05, mark-absent p05", "left"),
        ("agenda, p04 leave, mark-absent p04", "nothing"),
        ("agenda, mark-absent p05 with_reason=yes reason=Ốm", "marked-absent"),
        ("agenda, p05 leave", "nothing"),
    ],
)
def test_member_who_has_attended_is_noted_as_having_left_and_not_as_absent(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("roll, mark-in-room p05, strike-check-in p05", "check-in-struck"),
        ("agenda, mark-in-room p05, strike-check-in p05", "check-in-struck"),
        ("agenda, mark-in-room p05, p05 leave, strike-check-in p05", "not_entered_in_room"),
        ("roll, mark-in-room p01, p03 strike-check-in p01", "chair_not_absent"),
    ],
)
def test_only_a_standing_entry_of_a_member_other_than_the_chair_is_struck(script, expected):
    assert outcome(script) == expected


BARE_QUORUM = "roll, drop p04, attend p01 p02 p03"


@pytest.mark.parametrize(
    ("law", "steps", "person", "expected"),
    [
        ("", "mark-in-room p05, finish-roll-call", "p05", "check-in-struck marked-absent"),
        ("", "mark-in-room p06, finish-roll-call", "p06", "check-in-struck marked-absent"),
        ("", "finish-roll-call, later 1, mark-in-room p05", "p05", "check-in-struck"),
        ("law2", "finish-roll-call, later 1, mark-in-room p05", "p05", "quorum_rests_on_entry"),
    ],
)
def test_entry_is_struck_if_the_quorum_did_not_rest_on_it(law, steps, person, expected):
    assert outcome(f"{law}: {BARE_QUORUM}, {steps}, strike-check-in {person}") == expected


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ("strike-check-in p04", "quorum_rests_on_entry"),
        ("strike-check-in p04, mark-in-room p04", "quorum_rests_on_entry"),
        ("strike-check-in p04, mark-in-room p04 all_along=yes", "check-in-struck marked-absent"),
        ("strike-check-in p06", "check-in-struck marked-absent"),
        ("mark-in-room p02, strike-check-in p02", "check-in-struck marked-absent"),
    ],
)
def test_entries_struck_earlier_no_longer_hold_the_quorum(steps, expected):
    entered = "mark-in-room p04, mark-in-room p05, mark-in-room p06"
    four_of_five = f"roll, attend p01 p03, drop p02 p04, {entered}, finish-roll-call, later 5"
    assert outcome(f"{four_of_five}, {steps}, strike-check-in p05") == expected


def test_refusal_to_strike_says_how_many_would_have_been_present():
    m = after("roll, drop p04, attend p01 p02, mark-in-room p03, finish-roll-call")
    refusal = m.refused("p01", "strike-check-in", person="p03")
    assert refusal.params == {"name": "Đảng viên 03", "here": 2, "base": 5}


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("vote, drop p04, mark-in-room p04, enter-hand m1 p04", "entered_and_voted"),
        ("vote, drop p04, mark-in-room p04, enter-hand m1 p04, void-vote m1", "check-in-struck"),
        ("vote, drop p04, mark-in-room p04", "check-in-struck"),
        ("vote, cast p04 approve, drop p04, mark-in-room p04", "check-in-struck"),
        ("report, drop p04, mark-in-room p04, give-floor p04", "entered_and_spoke"),
        ("report, give-floor p04, later 1, drop p04, mark-in-room p04", "check-in-struck"),
    ],
)
def test_only_a_valid_vote_or_a_turn_since_the_entry_keeps_it(script, expected):
    assert after(script).outcome("strike-check-in p04") == expected


def test_entry_of_a_member_who_was_given_a_paper_ballot_stays():
    m = hall("classify_member", 5, absent=("p05",)).propose("classify", "p01").board("p03", "p04")
    m.give("p03", "mark-in-room", person="p05").press()
    assert m.refused("p01", "strike-check-in", person="p05").code == "entered_and_voted"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("roll, vouch p01", "vouch_for_oneself"),
        ("roll, vouch p04, vouch p04", "nothing"),
        ("agenda, vouch p04", "nothing"),
        ("agenda, join p05, hang_up p05, connect p05, vouch p05", "vouched"),
    ],
)
def test_each_leader_vouches_once_for_another_member_who_needs_it(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("names", "text"), [("ABCD", "A, B, C, D"), ("ABCDE", "A, B, C và 2 đồng chí khác")]
)
def test_more_than_four_names_are_shortened(names, text):
    assert abbreviate_names(list(names)) == text


@pytest.mark.parametrize(("kind", "missing", "needed"), [("", 1, 3), ("congress", 2, 4)])
def test_agenda_is_not_approved_once_the_quorum_is_lost(kind, missing, needed):
    refusal = after(f"{kind}: agenda, drop p02 p04").refused("p01", "approve-agenda")
    assert refusal.params == {"missing": missing, "present": 2, "base": 5, "needed": needed}


def test_roll_call_excuses_an_exempt_member_unasked():
    m = Scripted(replace(summons(), roster=roster_with(p05={"exempt": True})))
    assert m.logged("agenda")[-3:] == [
        events.MarkedAbsent("p05", True, "được miễn công tác và sinh hoạt"),
        events.MarkedAbsent("p06", False, ""),
        events.RollCallFinished(4, 4),
    ]


def test_roll_call_waits_for_a_connected_member_who_has_not_answered():
    assert outcome("roll, attend p01 p02 p03, finish-roll-call") == "not_all_checked_in"
