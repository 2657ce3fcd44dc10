"""Tests that the verifier reports rules that differ from the built-in defaults."""

from dataclasses import replace
from datetime import date, timedelta

from server.session.law.replay import replay_findings as replayed
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.rules import note_rule_differences
from server.verify.log.session import read_session
from tests.server.verify.answering import answers
from tests.support import drafting
from tests.support.evidence import lines
from tests.support.meeting import AGENDA, START, Meeting, at_vote, convened
from voting.rules import RuleSet, rules_at, rules_of_log
from voting.rules_data import LABEL
from voting.rules_open import OPEN
from voting.rules_renewed import RENEWALS

DAY = date(2027, 1, 5)


def notes_on(rules: RuleSet) -> list[str]:
    findings = Findings()
    note_rule_differences(rules, DAY, findings)
    assert findings.intact
    return [finding.sentence for finding in findings.found]


def test_rule_adjusted_by_committee_verifies_with_note() -> None:
    m = at_vote(rules={"floor.seconds": 600})
    findings = Findings()
    assert read_session(read_log(lines(m.entries).split(b"\n")[:-1], findings), findings)
    assert findings.intact
    notes = " ".join(finding.sentence for finding in findings.found if finding.level == "note")
    assert "1 quy định được đặt hoặc xác nhận theo văn bản cấp ủy." in notes
    assert "Trong nhật ký: 600; mức có sẵn: 300." in notes


def test_default_rules_produce_no_note() -> None:
    assert notes_on(rules_at(DAY)) == []


def as_released_before(day: date) -> RuleSet:
    """Returns the rule set of an earlier release: older citations, and no later-added rules."""
    first = {renewal.key: renewal.since for renewal in reversed(RENEWALS)}
    added = {rule.key for rule in OPEN}
    return RuleSet.of(
        LABEL,
        [
            rules_at(first[rule.key] - timedelta(days=1)).rule(rule.key)
            if rule.key in first
            else rule
            for rule in rules_at(day).entries
            if rule.key not in added
        ],
    )


def test_log_with_outdated_rule_citations_produces_no_note() -> None:
    before = as_released_before(DAY)
    assert before.version != rules_at(DAY).version
    assert notes_on(rules_of_log(before.to_data())) == []
    rules = as_released_before(START.date())
    first = replace(convened(), rules=rules.to_data(), rule_version=rules.version, law=0)
    m = Meeting(first).gather().open().roll_call().to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    findings = Findings()
    read_session(read_log(lines(m.entries).split(b"\n")[:-1], findings), findings)
    assert {finding.level for finding in (*findings.found, *replayed(lines(m.entries)))} == {"ok"}


def test_rule_confirmed_at_default_value_gets_note_citing_decision_only() -> None:
    rules = rules_at(DAY).adjusted({"eligibility.counts_probationary": True}, "12-QĐ/ĐU")
    assert notes_on(rules) == ["1 quy định được đặt hoặc xác nhận theo văn bản 12-QĐ/ĐU."]


def test_verifier_warns_of_lowered_fixed_threshold_despite_cited_decision() -> None:
    rules = rules_at(DAY)
    decided = rules.adjusted({"floor.seconds": 300}, "12-QĐ/ĐU").rule("floor.seconds").confidence
    lowered = [
        replace(rule, value="more_than_half", confidence=decided)
        if rule.key == "decision.admit_member.threshold"
        else rule
        for rule in rules.entries
    ]
    [_, note] = notes_on(RuleSet.of(rules.label, lowered))
    assert note.startswith("Nhật ký ghi khác với văn bản")
    assert "Đề nghị kết nạp" in note


def test_verifier_note_names_rule_missing_from_logged_rule_set() -> None:
    rules = rules_at(DAY)
    kept = [rule for rule in rules.entries if rule.key != "decision.admit_member.threshold"]
    [note] = notes_on(RuleSet.of(rules.label, kept))
    assert note.startswith("Nhật ký không ghi những quy định")
    assert "Đề nghị kết nạp" in note


def test_verifier_adds_no_note_when_log_lacks_rule_from_later_release() -> None:
    rules = rules_at(DAY)
    kept = [rule for rule in rules.entries if rule.key != "floor.seconds"]
    assert notes_on(RuleSet.of(rules.label, kept)) == []


def test_verifier_warns_when_admission_is_voted_as_ordinary_resolution() -> None:
    """Three of five pass a resolution, but an admission needs two thirds."""
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2").item("i3")
    m.give("p01", "propose-motion", item="i3", text="Đề nghị kết nạp A", decision="resolution")
    m.open_vote("m3")
    for person in ("p01", "p02", "p03"):
        m.cast(person, "approve", on="m3")
    m.give("p01", "close-vote", motion="m3").give("p01", "announce", motion="m3")
    findings = Findings()
    read_session(read_log(lines(m.entries).split(b"\n")[:-1], findings), findings)
    [note] = [finding.sentence for finding in findings.found if "Mục 3" in finding.sentence]
    assert "ít nhất hai phần ba" in note
    assert "Nghị quyết: hơn một nửa" in note


def test_draft_under_an_ordinary_item_is_not_voted_by_another_majority() -> None:
    items = (AGENDA[0], replace(AGENDA[1], decision="ordinary"))
    m = drafting.adopt(drafting.at_draft(items=items))
    assert "cần hỏi lại" not in " ".join(ground.sentence for ground in answers(m).lawful.grounds)


def test_vote_on_an_amendment_alone_leaves_the_draft_undecided() -> None:
    m = drafting.amend(drafting.at_draft()).give("p01", "put-amendment", amendment="a1")
    drafting.decide(m, passes=True).give("p01", "abandon", reason="Mất điện")
    sentences = " ".join(ground.sentence for ground in answers(m).lawful.grounds)
    assert "cần hỏi lại" not in sentences
    assert "Ở mục 2 mới biểu quyết về đề nghị sửa" in sentences
    assert "dự thảo chưa được quyết định" in sentences
