import json
import re
from collections import Counter
from dataclasses import replace
from datetime import date, timedelta
from fractions import Fraction

import pytest

from voting.decision import (
    BallotForm,
    BaseKind,
    Content,
    DecisionKind,
    OnlineBar,
    decision_rule,
    motion_bars,
    online_bars,
)
from voting.errors import RuleMissing, RuleNotAdjustable
from voting.rules import Confidence, RuleSet, RuleValue, Ruling, rules_at, rules_for, rules_of_log
from voting.rules_data import ENTRIES
from voting.rules_open import OPEN
from voting.rules_renewed import RENEWALS
from voting.threshold import Threshold


def test_default_session_rules_have_documented_values(rules: RuleSet) -> None:
    assert rules.number("cell.min_official_members") == 3
    assert rules.number("materials.lead_days") == 1
    assert rules.number("report.deadline_days") == 2
    assert rules.number("session.min_minutes") == 90
    assert rules.number("session.min_minutes_with_theme") == 120
    assert rules.number("factor.fresh_minutes") == 60
    assert rules.number("factor.step_up_minutes") == 10
    assert rules.number("chair.takeover_seconds") == 60
    assert rules.number("waiting.opens_minutes") == 120
    assert rules.number("floor.seconds") == 300
    assert rules.number("recording.confirm_seconds") == 5
    assert rules.share("quorum.attendance_floor") is None
    assert rules.flag("base.clause_e_ordinary") is False


def test_every_rule_has_source_and_explanation() -> None:
    assert all(entry.source and entry.note_vi.endswith((".", "?")) for entry in ENTRIES)


def test_no_rule_has_two_values_on_one_day() -> None:
    for day in {entry.effective_from for entry in ENTRIES}:  # any overlap begins on such a day
        keys = Counter(entry.key for entry in ENTRIES if entry.in_force(day))
        assert [key for key, count in keys.items() if count > 1] == [], day
        assert {rule.key for rule in rules_at(day).entries} == set(keys)
    with pytest.raises(ValueError, match="each key once"):
        RuleSet.of("twice", [ENTRIES[0], replace(ENTRIES[0], value=99)])


# From which day each document is in force, and until which; None: it still is.
DOCUMENTS = {
    "03-HD/TW": (date(2022, 12, 27), None),
    "02-HD/BTCTW": (date(2021, 4, 12), None),
    "24-QĐ/TW": (date(2021, 7, 30), date(2025, 1, 19)),
    "69-QĐ/TW": (date(2022, 7, 6), date(2026, 8, 16)),
    "190-QĐ/TW": (date(2024, 10, 10), None),
    "294-QĐ/TW": (date(2025, 5, 26), date(2026, 7, 25)),
    "06-HD/TW": (date(2025, 6, 9), date(2026, 5, 18)),
    "50-CT/TW": (date(2025, 7, 23), None),
    "42-HD/BTCTW": (date(2025, 10, 28), None),
    "117/2025/QH15": (date(2026, 3, 1), None),
    "01-HD/TW": (date(2026, 5, 19), date(2026, 8, 6)),
    "06-HD/VPTW": (date(2026, 5, 29), None),
    "208-QĐ/TW": (date(2026, 7, 26), None),
    "02-HD/TW": (date(2026, 8, 7), None),
    "212-QĐ/TW": (date(2026, 8, 17), None),
    "24-HD/VPTW": (date(2026, 10, 3), None),
}
CITED = re.compile(r"\d+(?:-[A-Z]+Đ?/[A-Z]+|/\d{4}/QH\d+)")


def test_current_rules_cite_documents_in_force(rules: RuleSet) -> None:
    """Checks the first document cited; later ones may only say where the text was read."""
    wrong = []
    for rule in rules.entries:
        if cited := CITED.search(rule.source):
            begins, ends = DOCUMENTS[cited[0]]
            if ends is not None or rule.effective_from < begins:
                wrong.append((rule.key, rule.source))
    assert wrong == []


@pytest.mark.parametrize("document", ["212-QĐ/TW", "02-HD/TW", "24-HD/VPTW", "06-HD/VPTW"])
def test_rules_of_documents_without_a_trusted_text_are_unconfirmed(rules: RuleSet, document: str):
    assert {rule.to_be_confirmed for rule in rules.entries if document in rule.source} == {True}


def test_rule_reissued_by_newer_document_keeps_its_value_without_gap() -> None:
    for renewal in RENEWALS:
        last, first = (
            rules_at(renewal.since - timedelta(days=n)).rule(renewal.key) for n in (1, 0)
        )
        assert last.value == first.value
        assert last.source != first.source or last.effective_from < first.effective_from


def test_rule_is_missing_before_its_effective_date() -> None:
    before = date(2025, 10, 27)
    with pytest.raises(RuleMissing):
        rules_at(before).number("report.deadline_days")
    assert rules_at(before + timedelta(days=1)).number("report.deadline_days") == 2


def test_rule_end_date_is_inclusive(rules: RuleSet) -> None:
    ending = replace(rules.rule("materials.lead_days"), effective_to=date(2026, 12, 31))
    assert ending.in_force(date(2026, 12, 31))
    assert not ending.in_force(date(2027, 1, 1))


def test_rule_set_version_depends_on_values_not_notes(rules: RuleSet) -> None:
    first, *rest = rules.entries
    renoted = RuleSet.of(rules.label, [replace(first, note_vi="Khác."), *rest])
    revalued = RuleSet.of(rules.label, [replace(first, value="x"), *rest])
    assert renoted.version == rules.version
    assert revalued.version != rules.version


def test_adding_end_date_keeps_rule_set_version(rules: RuleSet) -> None:
    first, *rest = rules.entries
    ended = RuleSet.of(rules.label, [replace(first, effective_to=date(2027, 1, 1)), *rest])
    assert ended.version == rules.version


def test_rule_set_round_trips_through_json(rules: RuleSet) -> None:
    assert RuleSet.from_data(json.loads(json.dumps(rules.to_data()))) == rules


def test_altered_rule_set_export_gets_different_version(rules: RuleSet) -> None:
    data = json.loads(json.dumps(rules.to_data()))
    next(r for r in data["rules"] if r["key"] == "cell.min_official_members")["value"] = 2
    assert RuleSet.from_data(data).version != data["version"]


def test_rule_missing_from_old_log_gets_former_default(rules: RuleSet) -> None:
    older = [rule for rule in rules.entries if rule.key != "floor.seconds"]
    recorded = RuleSet.of(rules.label, older)
    read = rules_of_log(recorded.to_data())
    assert read.number("floor.seconds") == 300
    assert read.version == recorded.version


def test_old_log_keeps_former_behaviour_for_unconfirmed_rules(rules: RuleSet) -> None:
    open_keys = {rule.key for rule in OPEN}
    assert all(rules.rule(key).to_be_confirmed and rules.rule(key).adjustable for key in open_keys)
    older = RuleSet.of(rules.label, (rule for rule in rules.entries if rule.key not in open_keys))
    read = rules_of_log(older.to_data())
    assert read.version == older.version
    assert read.flag("cell.min_counts_barred") is True
    assert rules.flag("cell.min_counts_barred") is False


def test_rules_recorded_in_log_are_read_unchanged(rules: RuleSet) -> None:
    local = rules.adjusted({"floor.seconds": 600}, "cấp ủy")
    assert rules_of_log(local.to_data()) == local


def test_setting_minimum_attendance_changes_rule_set_version(rules: RuleSet) -> None:
    local = rules.adjusted({"quorum.attendance_floor": "2/3"}, "Đảng ủy phường Bạch Đằng")
    assert local.share("quorum.attendance_floor") == Fraction(2, 3)
    assert local.rule("quorum.attendance_floor").confidence is Confidence.DECIDED
    assert local.version != rules.version


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("decision.resolution.threshold", "at_least_two_thirds"),
        ("cell.min_official_members", 2),
        ("eligibility.threshold", "at_least_two_thirds"),
        ("session.min_minutes", "90"),
        ("session.min_minutes", None),
        ("factor.fresh_minutes", 0),
        ("factor.step_up_minutes", 7201),
        ("online.barred_contents", ("anything",)),
        ("base.clause_e_ordinary", 1),
    ],
)
def test_adjusting_fixed_rule_or_to_invalid_value_is_refused(
    rules: RuleSet, key: str, value: str | int | None
) -> None:
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({key: value}, "ai đó")


@pytest.mark.parametrize("value", ["hai phần ba", "3/2", "0", "-1/2", "1/0", "", "1e-9", "٢/٣"])
def test_minimum_attendance_must_be_valid_fraction(rules: RuleSet, value: str) -> None:
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({"quorum.attendance_floor": value}, "ai đó")


def ruled(key: str, value: RuleValue, since: date, source: str = "12-QĐ/ĐU") -> Ruling:
    return Ruling(key, value, since, source)


NEW_YEAR = date(2027, 1, 1)


def test_ruling_applies_from_its_date_until_next_ruling() -> None:
    rulings = (
        ruled("floor.seconds", 600, NEW_YEAR + timedelta(days=10), "13-QĐ/ĐU"),
        ruled("floor.seconds", 120, NEW_YEAR),
    )
    days = (NEW_YEAR + timedelta(days=n) for n in (-1, 0, 9, 10))
    in_force = [rules_for(day, rulings).rule("floor.seconds") for day in days]
    assert [rule.value for rule in in_force] == [300, 120, 120, 600]
    assert [rule.source for rule in in_force[2:]] == ["12-QĐ/ĐU", "13-QĐ/ĐU"]
    assert in_force[3].effective_from == NEW_YEAR + timedelta(days=10)


def test_later_of_two_same_day_rulings_wins() -> None:
    rulings = (ruled("floor.seconds", 600, NEW_YEAR), ruled("floor.seconds", 200, NEW_YEAR))
    assert rules_for(NEW_YEAR, rulings).number("floor.seconds") == 200


def test_confirming_rule_keeps_value_and_marks_it_decided() -> None:
    key = "eligibility.counts_probationary"
    assert rules_at(NEW_YEAR).rule(key).to_be_confirmed
    confirmed = rules_for(NEW_YEAR, (ruled(key, True, NEW_YEAR),)).rule(key)
    assert (confirmed.value, confirmed.confidence) == (True, Confidence.DECIDED)
    assert not confirmed.to_be_confirmed


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("eligibility.counts_probationary", False),  # may only be confirmed
        ("eligibility.threshold", "at_least_two_thirds"),
        ("there.is.none", 1),
    ],
)
def test_ruling_on_non_adjustable_rule_has_no_effect(key: str, value: RuleValue) -> None:
    assert rules_for(NEW_YEAR, (ruled(key, value, NEW_YEAR),)) == rules_at(NEW_YEAR)


def test_ruling_lapses_when_underlying_rule_is_replaced() -> None:
    """A document of 28/10/2025 reset the session length, which voids earlier rulings."""
    entry = rules_at(NEW_YEAR).rule("session.min_minutes")
    before = ruled(entry.key, 60, entry.effective_from - timedelta(days=1))
    assert rules_for(NEW_YEAR, (before,)).number(entry.key) == 90
    since = ruled(entry.key, 60, entry.effective_from)
    assert rules_for(NEW_YEAR, (since,)).number(entry.key) == 60


def test_notes_of_adjustable_rules_contain_no_numbers() -> None:
    """A number in the note would contradict the next ruling."""
    numbers = (rule for rule in ENTRIES if rule.adjustable and isinstance(rule.value, int))
    notes = [rule.note_vi for rule in numbers]
    assert len(notes) > 10
    assert not [note for note in notes if re.search(r"\d", note)]


def test_boolean_rule_is_worded_as_question() -> None:
    """The screen shows yes or no beside the note; "no" would contradict a statement."""
    flags = [rule for rule in ENTRIES if isinstance(rule.value, bool)]
    assert len(flags) > 5
    assert not [rule.note_vi for rule in flags if "không?" not in rule.note_vi]


@pytest.mark.parametrize("kind", DecisionKind)
def test_every_decision_kind_has_current_rule(kind: DecisionKind, rules: RuleSet) -> None:
    assert decision_rule(kind, rules).rule_version == rules.version


def test_only_membership_decisions_need_two_thirds(rules: RuleSet) -> None:
    two_thirds = {
        kind
        for kind in DecisionKind
        if decision_rule(kind, rules).threshold is Threshold.AT_LEAST_TWO_THIRDS
    }
    assert two_thirds == {
        DecisionKind.ADMIT_MEMBER,
        DecisionKind.RECOGNISE_OFFICIAL,
        DecisionKind.STRIKE_PROBATIONARY,
        DecisionKind.RECOGNISE_PROGRESS,
        DecisionKind.EXPULSION,
    }


def test_only_five_decision_kinds_are_allowed_online_by_default(rules: RuleSet) -> None:
    online = {kind for kind in DecisionKind if not motion_bars(kind, (), rules)}
    assert online == {
        DecisionKind.ORDINARY,
        DecisionKind.RESOLUTION,
        DecisionKind.ADMIT_MEMBER,
        DecisionKind.RECOGNISE_OFFICIAL,
        DecisionKind.ELECT_PRESIDIUM,
    }


def test_expulsion_is_barred_online_as_discipline_and_secret_ballot(rules: RuleSet) -> None:
    bars = motion_bars(DecisionKind.EXPULSION, (), rules)
    assert bars == (OnlineBar.DISCIPLINE, OnlineBar.SECRET_BALLOT)


@pytest.mark.parametrize("content", Content)
def test_barred_topic_blocks_even_ordinary_motion_online(content: Content, rules: RuleSet) -> None:
    bars = motion_bars(DecisionKind.ORDINARY, (content,), rules)
    assert [bar.value for bar in bars] == [content.value]
    assert all(bar.text_vi for bar in bars)


def test_allowing_topic_online_does_not_allow_secret_ballots(rules: RuleSet) -> None:
    open_rules = rules.adjusted({"online.barred_contents": ("election",)}, "cấp ủy")
    assert online_bars([Content.PERSONNEL], open_rules) == ()
    assert motion_bars(DecisionKind.EXPULSION, (), open_rules) == (OnlineBar.SECRET_BALLOT,)


def test_state_secrets_can_never_be_allowed_online(rules: RuleSet) -> None:
    open_rules = rules.adjusted({"online.barred_contents": ()}, "cấp ủy")
    assert online_bars(list(Content), open_rules) == (OnlineBar.STATE_SECRET,)
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({"online.barred_by_law": ()}, "cấp ủy")


def test_elections_use_the_election_base_and_a_secret_ballot(rules: RuleSet) -> None:
    rule = decision_rule(DecisionKind.ELECT_COMMITTEE, rules)
    assert (rule.base, rule.ballot) == (BaseKind.ELECTION, BallotForm.SECRET)
