"""Ended sessions as an officer sees them: their verdicts and attendance charts."""

from functools import cache

from server.oversight.portal.attendance import AttendanceChart, attendance_chart
from server.oversight.verdict.verdict import build_verdict
from server.session.law.replay import replay_findings
from server.session.record.record import SessionRecord
from server.store.federation.verdict_models import Verdict
from server.verify.answers import Outside, Statement
from server.verify.chain import read_log
from server.verify.findings import Finding, Findings, finding
from server.verify.log.session import read_session
from server.verify.verdict.answering import answer
from tests.scenes import course, moments
from tests.scenes.cell import CHAIR, MEMBER, Cell
from tests.server.verify.answering import confirmed, manifest
from tests.support.evidence import lines
from tests.support.hall import people

CONFIRMED = confirmed(*people(1, 8))
DISPUTED = Outside(statements={MEMBER: Statement("disputed", "device")})
# Only the committee's checks of stored files find these.
ALTERED_FILES = (
    finding("committee_recording.file_altered", count=3, track="tiếng", time="20:12"),
    finding("enclosed.attachment_altered", name="Báo cáo tháng 11"),
)
AWAITED_FILES = finding("committee_recording.files_left", left=14, total=99)


@moments.played_once
def vote_after_removal() -> Cell:
    """The chair has removed p21 at 20:01. The open vote lacks one approval."""
    m = moments.discussion("hybrid").at("20:01")
    m.give(CHAIR, "remove", person="p21", reason="Có người ngoài")
    course.begin_admission(m)
    course.begin_resolution(m)
    return course.open_vote(m)


def finish(m: Cell) -> Cell:
    course.announce(m)
    course.claim_score(m)
    course.read_minutes(m)
    course.agree_minutes(m)
    return m.at("21:12").give(CHAIR, "close")


def with_turned_ballot() -> Cell:
    """A key that was made during the vote has changed p09's ballot, and so the result."""
    m = course.vote(vote_after_removal(), "disapprove", "p09")
    course.vote(m.certify("p09"), "approve", "p09")
    return finish(m)


def hundred_members() -> Cell:
    """One member is excused. Another is away from 19:50 to 20:45, and misses the vote."""
    m = Cell(mode="online", official=98)
    m.excuses = {"p20": "Trực tại đơn vị"}
    coming = [person for person in m.state.members if person not in m.excuses]
    course.begin_roll_call(m.gather(*coming))
    course.arrive(m, *(person for person in coming if not m.state.members[person].checked_in))
    m.at("19:34").give(CHAIR, "finish-roll-call").to_items().item("i1")
    course.begin_item(m, 2, "19:42")
    course.begin_item(m, 3, "19:48")
    m.at("19:50").give("p05", "leave")
    explanation = {"since": m.now, "cause": "permitted", "reason": "Có ca cấp cứu"}
    m.drop("p05").give(CHAIR, "explain-absence", person="p05", **explanation)
    m.give(CHAIR, "propose-motion", item="i3", text="Ưu tiên kinh phí cho đường ống nước")
    m.at("20:21").press()
    course.vote(m, "approve", *people(21, 75))
    course.announce(m)
    course.arrive(m.at("20:45"), "p05")
    return m.at("21:00").give(CHAIR, "abandon", reason="Mất điện")


class Dossier:
    """An ended session whose log has been checked."""

    def __init__(self, m: Cell) -> None:
        data = lines(m.entries)
        findings = Findings()
        self.session = m
        self.log = read_log(data.splitlines(), findings)
        read_session(self.log, findings)
        self.checks = [*findings.found, *replay_findings(data)]

    def verdict(self, outside: Outside, *more: Finding) -> Verdict:
        checks = [*self.checks, *more]
        everybody = self.session.state.members
        answers = answer(self.log, checks, outside, manifest(everybody, everybody))
        return build_verdict(checks, answers, self.session.now)


@cache
def usual() -> Dossier:
    return Dossier(finish(course.vote(vote_after_removal(), "approve", CHAIR)))


@cache
def verdicts() -> dict[str, Verdict]:
    """By the session's id in a page's address. Any other id gets the usual one."""
    return {
        "usual": usual().verdict(CONFIRMED),
        "bao-sai": usual().verdict(CONFIRMED | DISPUTED),
        "chua-kiem-het": usual().verdict(CONFIRMED, AWAITED_FILES),
        "khong-toan-ven": Dossier(with_turned_ballot()).verdict(CONFIRMED, *ALTERED_FILES),
    }


def charts() -> dict[str, AttendanceChart]:
    sessions = {"usual": usual().session, "tram-nguoi": hundred_members()}
    return {name: attendance_chart(SessionRecord(m.state)) for name, m in sessions.items()}
