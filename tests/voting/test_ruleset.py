"""The types of rules, and the values that a ruling may give them."""

import json
import re
from dataclasses import replace
from datetime import date

import pytest

from voting.errors import RuleMissing, RuleNotAdjustable
from voting.ruleset import RuleSet

DAYS_OFF = "session.added_days_off"


@pytest.mark.parametrize(
    ("key", "accepted", "refused"),
    [
        ("floor.seconds", 1, 0),
        ("floor.seconds", 7200, 7201),
        ("quorum.attendance_floor", "1", 1),
        ("telephone.allowed", True, 1),
        ("online.remote_vote_equal", True, 1),
        ("online.paper_only", ("classify_member",), ("ordinary",)),
        (DAYS_OFF, "29/02/2028", "29/02/2027"),
        (DAYS_OFF, "", None),
        pytest.param(DAYS_OFF, "03/02/2028;" * 60, "03/02/2028;" * 61, id="sixty days"),
    ],
)
def test_value_must_have_the_rules_type_and_range(rules, key, accepted, refused):
    assert rules.rule(key).accepts(accepted)
    assert not rules.rule(key).accepts(refused)


def test_documented_rule_cannot_even_be_confirmed_and_the_refusal_names_its_source(rules):
    assert not rules.rule("election.committee_from").accepts(9)
    with pytest.raises(RuleNotAdjustable, match="is set by Điều lệ"):
        rules.adjusted({"election.committee_from": 9}, "cấp ủy")


def test_days_are_read_day_first(rules):
    ruled = rules.adjusted({DAYS_OFF: "03/02/2028; 4/2/2028"}, "cấp ủy")
    assert ruled.days(DAYS_OFF) == {date(2028, 2, 3), date(2028, 2, 4)}


@pytest.mark.parametrize(
    ("read", "key"),
    [
        (RuleSet.number, "telephone.allowed"),
        (RuleSet.number, "kind.congress.quorum"),
        (RuleSet.flag, "floor.seconds"),
        (RuleSet.text, "floor.seconds"),
        (RuleSet.names, "kind.congress.quorum"),
        (RuleSet.days, "floor.seconds"),
    ],
)
def test_rule_is_not_read_as_another_type(rules, read, key):
    with pytest.raises(RuleMissing, match="is not"):
        read(rules, key)


def test_export_is_plain_json_with_the_last_day_and_a_version_of_twelve_digits(rules):
    rule = replace(rules.rule("online.paper_only"), effective_to=date(2027, 1, 31))
    data = RuleSet.of("test", [rule]).to_data()
    assert json.loads(json.dumps(data)) == data
    assert RuleSet.from_data(data).entries == (rule,)
    assert re.fullmatch("test-[0-9a-f]{12}", data["version"])
