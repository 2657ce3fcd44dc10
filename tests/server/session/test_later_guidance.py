"""A session under a later guidance: the law, the verifier, the committee and the documents."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from server.base.times import to_text
from server.documents.render.html import render_html
from server.oversight.register.grounds import ruling_grounds
from server.session.law.convened import reschedule
from server.session.law.refusal import Unlawful
from server.session.law.replay import replay_findings
from server.session.log.events import Convened, Rescheduled
from server.session.minutes.facts import fold_ended_log
from server.session.minutes.minutes import minutes_document, report_document
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.session import read_session
from tests.support.evidence import lines
from tests.support.meeting import START, Meeting, convened
from voting.rules import RuleSet, Ruling, rules_at, rules_for


def later(share: str) -> RuleSet:
    ruling = Ruling("eligibility.threshold", share, date(2026, 11, 1), "999-QĐ/TW", binding=True)
    return rules_for(START.date(), (ruling,))


def two_of_six_away(share: str, needed: int) -> Convened:
    first, rules = convened(mode="online"), later(share)
    near = (replace(line, circumstance="none") for line in first.roster[2:])
    return replace(
        first,
        roster=(*first.roster[:2], *near),
        eligibility=replace(first.eligibility, cannot_meet=2, needed=needed),
        rules=rules.to_data(),
        rule_version=rules.version,
    )


def held(first: Convened) -> Meeting:
    m = Meeting(first).gather().open().roll_call().to_items().to_vote()
    return m.voted(p01="approve", p02="approve", p03="approve").to_close()


def verifier_text(m: Meeting) -> str:
    findings = Findings()
    read_session(read_log(lines(m.entries).split(b"\n")[:-1], findings), findings)
    assert findings.intact
    return " ".join(finding.sentence for finding in findings.found)


@pytest.mark.parametrize(
    ("share", "needed", "words"), [("1/3", 2, "cần ít nhất 2/6"), ("0", 0, "không đòi hỏi tỷ lệ")]
)
def test_session_verifies_and_cites_the_later_document(share: str, needed: int, words: str) -> None:
    m = held(two_of_six_away(share, needed))
    assert {finding.level for finding in replay_findings(lines(m.entries))} == {"ok"}
    said = verifier_text(m)
    assert "999-QĐ/TW" in said
    assert "cần hỏi lại" not in said
    assert "đúng một nửa" not in said
    facts = fold_ended_log("s1", [entry.logged() for entry in m.entries]).ended
    for document in (minutes_document(facts), report_document(facts)):
        assert f"xét theo 999-QĐ/TW: {words}" in render_html(document).decode()
    assert b"03-HD" not in lines(m.entries)


def test_replay_finds_a_count_below_the_later_share() -> None:
    m = held(two_of_six_away(">1/3", 2))
    assert {finding.level for finding in replay_findings(lines(m.entries))} != {"ok"}


def test_earlier_law_knows_no_later_guidance() -> None:
    assert "cần hỏi lại" in verifier_text(held(replace(two_of_six_away("1/3", 2), law=3)))
    first, rules = convened(), later("1/3")
    to = Rescheduled(to_text(START + timedelta(days=1)), "Bản", "Mưa", first.authorisation)
    to = replace(to, rules=rules.to_data(), rule_version=rules.version)
    assert reschedule(Meeting(first).state, "p01", to, START) == [to]
    with pytest.raises(Unlawful) as refused:
        reschedule(Meeting(replace(first, law=3)).state, "p01", to, START)
    assert refused.value.code == "guidance_changed"


def test_committee_accepts_only_the_share_that_it_has_on_record() -> None:
    default, third = rules_at(START.date()), later("1/3")
    for cited, own, code in (
        (third, third, "ruling_ours"),
        (third, default, "ruling_unknown"),
        (later("0"), third, "ruling_differs"),
        (default, third, "ruling_not_applied"),
    ):
        assert [ground.code for ground in ruling_grounds(cited, own)] == [code]
