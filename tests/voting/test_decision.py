"""What each mode of session, and the secret ballot on devices, may decide."""

import pytest

from voting.decision import DecisionKind, bars_in, device_bars


@pytest.mark.parametrize(
    ("mode", "kind", "bars"),
    [
        ("online", "elect_committee", ("election", "secret_ballot")),
        ("hybrid", "elect_committee", ()),
        ("hybrid", "expulsion", ("discipline",)),
        ("in_room", "expulsion", ()),
    ],
)
def test_hybrid_session_may_elect_but_only_one_room_may_discipline(rules, mode, kind, bars):
    assert bars_in(mode, DecisionKind(kind), (), rules) == bars


@pytest.mark.parametrize(
    ("kind", "bars"),
    [("ordinary", ()), ("classify_member", ("secret_ballot",)), ("expulsion", ("discipline",))],
)
def test_allowing_secret_ballots_on_devices_lifts_no_other_bar(rules, kind, bars):
    allowed = rules.adjusted({"online.secret_ballot_allowed": True}, "cấp ủy")
    assert device_bars(DecisionKind(kind), (), allowed) == bars
