"""How each kind and mode of session changes the rules."""

import pytest

from voting.kinds import held_under, least_minutes, may_decide

UNRECORDED = {"recording.required": False, "online.authorisation_required": False}


@pytest.mark.parametrize(
    ("kind", "mode", "changes"),
    [
        ("monthly", "hybrid", {}),
        ("monthly", "in_room", UNRECORDED),
        ("congress", "hybrid", {"base.clause_e_ordinary": True, "quorum.of_summoned": "2/3"}),
        ("committee", "online", {"cell.min_official_members": 2, "quorum.of_summoned": "2/3"}),
        ("group", "in_room", {"cell.min_official_members": 2, **UNRECORDED}),
    ],
)
def test_session_changes_only_its_own_rules_and_keeps_the_version(rules, kind, mode, changes):
    held = held_under(rules, kind, mode)
    assert {rule.key: rule.value for rule in set(held.entries) - set(rules.entries)} == changes
    assert held.version == rules.version


def test_one_member_can_rehearse_without_a_recording(rules):
    held = held_under(rules, "rehearsal", "online")
    assert (held.number("cell.min_official_members"), held.flag("recording.required")) == (1, False)


@pytest.mark.parametrize(
    ("kind", "resolves", "minutes"),
    [
        ("monthly", True, 90),
        ("monthly_thematic", True, 120),
        ("thematic", True, 0),
        ("group", False, 90),
        ("committee", False, 0),
    ],
)
def test_kind_sets_the_powers_and_the_least_length(rules, kind, resolves, minutes):
    assert may_decide(kind, "ordinary", rules)
    assert may_decide(kind, "resolution", rules) is resolves
    assert least_minutes(kind, rules) == minutes
