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
from voting.rules import (
    Confidence,
    RuleSet,
    RuleValue,
    Ruling,
    rules_at,
    rules_for,
    rules_of_log,
)
from voting.rules_data import ENTRIES
from voting.rules_open import OPEN
from voting.rules_renewed import RENEWALS
from voting.threshold import Threshold


def test_the_numbers_of_a_session_are_those_of_the_documents(rules: RuleSet) -> None:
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


def test_every_rule_tells_its_source_and_a_person_what_it_means() -> None:
    assert all(entry.source and entry.note_vi.endswith((".", "?")) for entry in ENTRIES)


def test_no_key_has_two_values_on_one_day() -> None:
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
    "69-QĐ/TW": (date(2022, 7, 6), None),
    "190-QĐ/TW": (date(2024, 10, 10), None),
    "294-QĐ/TW": (date(2025, 5, 26), date(2026, 7, 25)),
    "06-HD/TW": (date(2025, 6, 9), date(2026, 5, 18)),
    "50-CT/TW": (date(2025, 7, 23), None),
    "42-HD/BTCTW": (date(2025, 10, 28), None),
    "117/2025/QH15": (date(2026, 3, 1), None),
    "01-HD/TW": (date(2026, 5, 19), None),
    "208-QĐ/TW": (date(2026, 7, 26), None),
}
CITED = re.compile(r"\d+(?:-[A-Z]+Đ?/[A-Z]+|/\d{4}/QH\d+)")


def test_a_rule_of_today_rests_on_a_document_that_is_in_force(rules: RuleSet) -> None:
    """The first that its source names; others may tell where the words were read."""
    wrong = []
    for rule in rules.entries:
        if cited := CITED.search(rule.source):
            begins, ends = DOCUMENTS[cited[0]]
            if ends is not None or rule.effective_from < begins:
                wrong.append((rule.key, rule.source))
    assert wrong == []


def test_a_renewed_rule_has_the_same_value_and_no_gap() -> None:
    for renewal in RENEWALS:
        last, first = (
            rules_at(renewal.since - timedelta(days=n)).rule(renewal.key) for n in (1, 0)
        )
        assert last.value == first.value
        assert last.source != first.source or last.effective_from < first.effective_from


def test_a_rule_is_absent_before_its_first_day() -> None:
    before = date(2025, 10, 27)
    with pytest.raises(RuleMissing):
        rules_at(before).number("report.deadline_days")
    assert rules_at(before + timedelta(days=1)).number("report.deadline_days") == 2


def test_a_rule_holds_on_its_last_day_and_not_the_day_after(rules: RuleSet) -> None:
    ending = replace(rules.rule("materials.lead_days"), effective_to=date(2026, 12, 31))
    assert ending.in_force(date(2026, 12, 31))
    assert not ending.in_force(date(2027, 1, 1))


def test_the_version_changes_with_a_value_and_not_with_a_note(rules: RuleSet) -> None:
    first, *rest = rules.entries
    renoted = RuleSet.of(rules.label, [replace(first, note_vi="Khác."), *rest])
    revalued = RuleSet.of(rules.label, [replace(first, value="x"), *rest])
    assert renoted.version == rules.version
    assert revalued.version != rules.version


def test_ending_a_rule_later_leaves_past_versions_alone(rules: RuleSet) -> None:
    first, *rest = rules.entries
    ended = RuleSet.of(rules.label, [replace(first, effective_to=date(2027, 1, 1)), *rest])
    assert ended.version == rules.version


def test_a_rule_set_survives_json(rules: RuleSet) -> None:
    assert RuleSet.from_data(json.loads(json.dumps(rules.to_data()))) == rules


def test_an_altered_exported_rule_set_gets_another_version(rules: RuleSet) -> None:
    data = json.loads(json.dumps(rules.to_data()))
    next(r for r in data["rules"] if r["key"] == "cell.min_official_members")["value"] = 2
    assert RuleSet.from_data(data).version != data["version"]


def test_a_log_older_than_an_entry_means_what_held_before(rules: RuleSet) -> None:
    older = [rule for rule in rules.entries if rule.key != "floor.seconds"]
    recorded = RuleSet.of(rules.label, older)
    read = rules_of_log(recorded.to_data())
    assert read.number("floor.seconds") == 300
    assert read.version == recorded.version


def test_what_was_done_before_a_question_was_asked_holds_in_an_older_log(rules: RuleSet) -> None:
    asked = {rule.key for rule in OPEN}
    assert all(rules.rule(key).to_be_confirmed and rules.rule(key).adjustable for key in asked)
    older = RuleSet.of(rules.label, (rule for rule in rules.entries if rule.key not in asked))
    read = rules_of_log(older.to_data())
    assert read.version == older.version
    assert read.flag("cell.min_counts_barred") is True
    assert rules.flag("cell.min_counts_barred") is False


def test_what_a_log_says_itself_is_not_completed(rules: RuleSet) -> None:
    local = rules.adjusted({"floor.seconds": 600}, "cấp ủy")
    assert rules_of_log(local.to_data()) == local


def test_an_administrator_sets_a_floor_and_the_version_shows_it(rules: RuleSet) -> None:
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
def test_an_administrator_sets_neither_the_documents_rules_nor_unfit_values(
    rules: RuleSet, key: str, value: str | int | None
) -> None:
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({key: value}, "ai đó")


@pytest.mark.parametrize("value", ["hai phần ba", "3/2", "0", "-1/2", "1/0", "", "1e-9", "٢/٣"])
def test_a_floor_that_is_no_share_of_the_base_is_refused(rules: RuleSet, value: str) -> None:
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({"quorum.attendance_floor": value}, "ai đó")


def ruled(key: str, value: RuleValue, since: date, source: str = "12-QĐ/ĐU") -> Ruling:
    return Ruling(key, value, since, source)


NEW_YEAR = date(2027, 1, 1)


def test_a_ruling_holds_from_its_day_until_the_next_one() -> None:
    rulings = (
        ruled("floor.seconds", 600, NEW_YEAR + timedelta(days=10), "13-QĐ/ĐU"),
        ruled("floor.seconds", 120, NEW_YEAR),
    )
    days = (NEW_YEAR + timedelta(days=n) for n in (-1, 0, 9, 10))
    held = [rules_for(day, rulings).rule("floor.seconds") for day in days]
    assert [rule.value for rule in held] == [300, 120, 120, 600]
    assert [rule.source for rule in held[2:]] == ["12-QĐ/ĐU", "13-QĐ/ĐU"]
    assert held[3].effective_from == NEW_YEAR + timedelta(days=10)


def test_of_two_rulings_from_one_day_the_later_entered_holds() -> None:
    rulings = (ruled("floor.seconds", 600, NEW_YEAR), ruled("floor.seconds", 200, NEW_YEAR))
    assert rules_for(NEW_YEAR, rulings).number("floor.seconds") == 200


def test_a_confirmed_rule_keeps_its_value_and_is_unsure_no_more() -> None:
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
def test_what_no_body_may_decide_changes_nothing_however_it_came_there(
    key: str, value: RuleValue
) -> None:
    assert rules_for(NEW_YEAR, (ruled(key, value, NEW_YEAR),)) == rules_at(NEW_YEAR)


def test_a_ruling_does_not_outlive_the_entry_it_was_about() -> None:
    """A document of 28/10/2025 set the time anew: what a body had ruled before is void."""
    entry = rules_at(NEW_YEAR).rule("session.min_minutes")
    before = ruled(entry.key, 60, entry.effective_from - timedelta(days=1))
    assert rules_for(NEW_YEAR, (before,)).number(entry.key) == 90
    since = ruled(entry.key, 60, entry.effective_from)
    assert rules_for(NEW_YEAR, (since,)).number(entry.key) == 60


def test_what_a_body_may_set_is_described_without_its_present_value() -> None:
    """Else the sentence would contradict the next ruling."""
    numbers = (rule for rule in ENTRIES if rule.adjustable and isinstance(rule.value, int))
    notes = [rule.note_vi for rule in numbers]
    assert len(notes) > 10
    assert not [note for note in notes if re.search(r"\d", note)]


def test_a_rule_that_is_yes_or_no_is_asked_as_a_question() -> None:
    """“Có” or “không” stands beside it: beside a statement, “không” would say its opposite."""
    asked = [rule for rule in ENTRIES if isinstance(rule.value, bool)]
    assert len(asked) > 5
    assert not [rule.note_vi for rule in asked if "không?" not in rule.note_vi]


@pytest.mark.parametrize("kind", DecisionKind)
def test_every_kind_of_decision_has_its_rule_today(kind: DecisionKind, rules: RuleSet) -> None:
    assert decision_rule(kind, rules).rule_version == rules.version


def test_membership_needs_two_thirds_and_a_resolution_more_than_half(rules: RuleSet) -> None:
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


def test_only_open_and_harmless_matters_are_voted_online_by_default(rules: RuleSet) -> None:
    online = {kind for kind in DecisionKind if not motion_bars(kind, (), rules)}
    assert online == {
        DecisionKind.ORDINARY,
        DecisionKind.RESOLUTION,
        DecisionKind.ADMIT_MEMBER,
        DecisionKind.RECOGNISE_OFFICIAL,
        DecisionKind.ELECT_PRESIDIUM,
    }


def test_discipline_is_barred_for_what_it_is_and_for_its_secret_ballot(rules: RuleSet) -> None:
    bars = motion_bars(DecisionKind.EXPULSION, (), rules)
    assert bars == (OnlineBar.DISCIPLINE, OnlineBar.SECRET_BALLOT)


@pytest.mark.parametrize("content", Content)
def test_every_barred_content_bars_even_an_ordinary_motion(
    content: Content, rules: RuleSet
) -> None:
    bars = motion_bars(DecisionKind.ORDINARY, (content,), rules)
    assert [bar.value for bar in bars] == [content.value]
    assert all(bar.text_vi for bar in bars)


def test_a_body_may_open_a_barred_content_but_secret_ballots_stay_out(rules: RuleSet) -> None:
    open_rules = rules.adjusted({"online.barred_contents": ("election",)}, "cấp ủy")
    assert online_bars([Content.PERSONNEL], open_rules) == ()
    assert motion_bars(DecisionKind.EXPULSION, (), open_rules) == (OnlineBar.SECRET_BALLOT,)


def test_no_body_may_open_state_secrets(rules: RuleSet) -> None:
    open_rules = rules.adjusted({"online.barred_contents": ()}, "cấp ủy")
    assert online_bars(list(Content), open_rules) == (OnlineBar.STATE_SECRET,)
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({"online.barred_by_law": ()}, "cấp ủy")


def test_elections_use_the_election_base_and_a_secret_ballot(rules: RuleSet) -> None:
    rule = decision_rule(DecisionKind.ELECT_COMMITTEE, rules)
    assert (rule.base, rule.ballot) == (BaseKind.ELECTION, BallotForm.SECRET)
