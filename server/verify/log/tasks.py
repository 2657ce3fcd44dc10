"""The verifier's independent check of tasks, petitions, corrected notes and the score."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import asdict
from datetime import date, datetime, timedelta
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VIETNAM, VerifiedEntry
from server.verify.log.item_texts import TextChecker
from server.verify.log.laws import under_law
from server.verify.log.people import AttendanceChecker
from server.verify.log.sittings import EarlierSittings
from server.verify.log.vacancy import ChairVacancyChecker
from server.verify.log.waits import BRIEF
from server.verify.log.working_time import WorkingTime, minutes_without_quorum
from server.verify.values import parse_log_time
from voting.electorate import not_expected
from voting.kinds import least_minutes
from voting.score import Measure, grade, score_lines

WORK_ENTRY_TYPES = frozenset(
    """task-given task-withdrawn task-reviewed petition-made petition-withdrawn score-claimed
    score-agreed step-begun note-corrected""".split()  # noqa: SIM905
)
# The letter with which the id of a task or a petition begins.
_LETTERS = {"task-given": "t", "petition-made": "k"}
Data = Mapping[str, Any]


class WorkChecker:
    """Checks tasks, petitions, note corrections and the score while following the log."""

    def __init__(self, first: Data, roll: AttendanceChecker, vacancy: ChairVacancyChecker) -> None:
        self.roll = roll
        self.vacancy = vacancy
        self.kind = first.get("kind", "monthly")
        self.summons = first
        # A strict score leaves out idle time and members who were not expected, and no paper
        # counts as sent before the summons.
        self.is_strict = under_law(first, 4)
        self.brought = {row["id"]: row["due"] for row in first.get("tasks", ())}
        self.papers = {row["id"]: row for row in first["documents"]}
        self.texts = TextChecker(first)  # they count as papers
        self.earlier = EarlierSittings(first)
        self.outcomes: dict[str, str] = {}
        self.entered = Counter[str]()
        self.standing: set[str] = set()  # tasks, petitions and notes that may be taken back
        self.passed: set[str] = set()
        self.drafted: set[str] = set()  # motions about a draft, whose tasks drafts.py checks
        self.speakers: dict[str, str] = {}  # keyed by note or petition id, or else by person
        self.time = WorkingTime(counts_idle=not self.is_strict)
        self.summoned_at: datetime | None = None  # only set for a strict score
        self.total: int | None = None
        self.is_concluded = False
        self.worked_until: datetime | None = None  # the conclusion, or else the last entry

    def contradiction(self, entry: VerifiedEntry, data: Data, current: str | None) -> str:
        """Returns how an entry on a task, petition, note or score contradicts the log, or ""."""
        letter = _LETTERS.get(entry.type)
        if letter and data["id"] != f"{letter}{self.entered[entry.type] + 1}":
            return phrase("drafts.number")
        match entry.type:
            case "task-given" if data["motion"] not in (None, *self.passed):
                return phrase("course.task_not_passed")
            case "task-given" if data["motion"] in self.drafted:
                return ""  # a deadline may pass between the opening of the vote and its result
            case "task-given" | "task-reviewed" if _is_past(data["due"], entry):
                return phrase("course.due_in_past")
            case "task-shown" | "task-reviewed" if data["task"] not in self.brought:
                return phrase("course.task_unknown")
            case "task-withdrawn" | "petition-withdrawn" | "note-corrected":
                return (
                    ""
                    if _target_id(entry, data) in self.standing
                    else phrase("course.not_correctable")
                )
            case "step-begun" if data["item"] != current:
                return phrase("course.step_elsewhere")
            case "score-claimed" if not self._is_score_correct(entry, data):
                return phrase("course.wrong_score")
            case "score-agreed" if data["total"] != self.total:
                return phrase("course.other_score")
            case _:
                return ""

    def _is_score_correct(self, entry: VerifiedEntry, data: Data) -> bool:
        rules = self.vacancy.rules
        claimed_points = {row["key"]: row["points"] for row in data["lines"]}
        lines = list(score_lines(rules, self._measures(entry), claimed_points))
        total = sum(row.points for row in lines)
        # Labels are not compared, because another release may word them differently.
        expected_lines = [{**asdict(row), "label": ""} for row in lines]
        return (
            expected_lines == [{**row, "label": ""} for row in data["lines"]]
            and all(0 <= row.points <= row.most for row in lines)
            and (data["total"], data["grade"]) == (total, grade(total, rules))
        )

    def _measures(self, entry: VerifiedEntry) -> dict[str, Measure]:
        """Measures the session so far, with its earlier sittings."""
        minutes = (self.earlier.worked + self.time.until(entry.time)) // timedelta(minutes=1)
        minutes -= minutes_without_quorum(entry)
        least = least_minutes(self.kind, self.vacancy.rules)
        credit = 0
        # From law 5 on, the time of an outage costs no points.
        if under_law(self.summons, 5):
            credit = self.earlier.outage_minutes + self.time.outage_minutes(entry.time)
        return {
            "length": Measure(max(0, minutes), least, credit=credit),
            **self._participation(),
            "papers": self._timely_papers(),
            "tasks": self._done_tasks(),
        }

    def _participation(self) -> dict[str, Measure]:
        rules = self.vacancy.rules
        earlier = self.earlier
        member_ids = self.roll.member_ids
        people = {member_ids[key]: person for key, person in self.roll.people.items()}
        if self.is_strict:
            people = {key: p for key, p in people.items() if p.as_attendee(rules).expected}
        expected = {
            key: p for key, p in people.items() if self.is_strict or not not_expected(p.standing)
        }
        expected_ids = expected.keys() | earlier.expected
        attendees = {key for key, person in people.items() if person.attended} | earlier.attended
        kept_out = self.roll.attempts.members | self.roll.unreached | self.roll.unreached_in_votes
        unexcused = {
            key
            for key, p in expected.items()
            if not (p.excused or p.removed or p.standing.member in kept_out)
        }
        earlier_unexcused = earlier.unexcused
        if self.roll.attempts.are_unknown and not self._is_ahead_of_summons():
            earlier_unexcused = earlier_unexcused - unexcused
        if self._is_ahead_of_summons() or self.roll.attempts.are_unknown:
            unexcused.clear()
        kept_out_ids = {member_ids[key] for key in kept_out if key in member_ids} | earlier.kept_out
        excused = {key for key, p in expected.items() if p.excused} | earlier.excused
        has_unexcused = bool((unexcused | earlier_unexcused) - attendees - kept_out_ids - excused)
        quoted = {member_ids.get(person) for person in self.speakers.values()}
        speakers = {key for key, p in people.items() if p.attended and key in quoted}
        return {
            "present": Measure(len(expected_ids & attendees), len(expected_ids), has_unexcused),
            "speakers": Measure(len(speakers | earlier.speakers), len(attendees)),
        }

    def _timely_papers(self) -> Measure:
        earlier_leads = self.earlier.paper_leads
        leads = list(earlier_leads.values())
        for paper in self.papers.values():
            if paper["sha256"] not in earlier_leads:
                uploaded_at = parse_log_time(paper["uploaded_at"])
                sent_at = max(uploaded_at, self.summoned_at or uploaded_at)
                leads.append(self.vacancy.starts_at - sent_at)
        for text in self.texts.prepared.values():
            if text.hash not in earlier_leads:
                leads.append(self.vacancy.starts_at - text.sent_at)
        least_lead = timedelta(days=self.vacancy.rules.number("materials.lead_days"))
        # A late summons without attachments counts as one late paper.
        if not leads and self.summoned_at and under_law(self.summons, 5):
            notice = self.vacancy.starts_at - self.summoned_at
            if self.earlier.rows:
                notice = self.earlier.first_lead("summoned_at")
            return Measure(0, int(notice < least_lead))
        return Measure(sum(lead >= least_lead for lead in leads), len(leads))

    def _done_tasks(self) -> Measure:
        day = self.vacancy.starts_at.astimezone(VIETNAM).date().isoformat()
        is_done = {task: self.outcomes.get(task) == "done" for task in self.brought}
        measured = self.earlier.measured_tasks | {
            task: is_done[task] for task, due in self.brought.items() if due <= day or is_done[task]
        }
        return Measure(sum(measured.values()), len(measured))

    def follow(self, entry: VerifiedEntry, data: Data) -> None:
        self.time.follow(entry, self.roll.people)
        self.texts.follow(entry, data)
        self._follow_conclusion(entry)
        if under_law(self.summons, 5):  # whoever the minutes quote counts as a speaker
            self._follow_quotation(entry, data)
        match entry.type:
            case "convened" if self.is_strict:
                self.summoned_at = entry.time
            case "document-added":
                self.papers[data["document"]["id"]] = data["document"]
            case "document-withdrawn":
                self.papers.pop(data["document"]["id"], None)
            case "motion-proposed" if data.get("draft"):
                self.drafted.add(data["motion"])
            case "floor-given":
                self.speakers[data["person"]] = data["person"]
            case "vote-announced" | "count-announced" if data["passed"]:
                self.passed.add(data["motion"])
            case "note-added":
                if data["kind"] not in ("task", "conclusion"):
                    self.speakers[data["id"]] = data["person"]
                if (data["kind"], data["person"]) != ("reserved", entry.actor):
                    self.standing.add(data["id"])
            case "task-given" | "petition-made":
                self.entered[entry.type] += 1
                self.standing.add(data["id"])
            case "task-withdrawn" | "petition-withdrawn" | "note-corrected" if not data.get("text"):
                self.standing.discard(_target_id(entry, data))
                self.speakers.pop(_target_id(entry, data), None)
            case "task-reviewed":
                self.outcomes[data["task"]] = data["outcome"]
            case "score-claimed":
                self.total = data["total"]
            case _:
                pass

    def _follow_conclusion(self, entry: VerifiedEntry) -> None:
        if entry.type in ("concluded", "item-reopened", "item-added"):
            self.is_concluded = entry.type == "concluded"
        if entry.type == "concluded" or not self.is_concluded:
            self.worked_until = entry.time

    def _is_ahead_of_summons(self) -> bool:
        late_from = self.vacancy.starts_at + BRIEF
        is_early = self.worked_until is not None and self.worked_until < late_from
        return is_early and under_law(self.summons, 5)

    def _follow_quotation(self, entry: VerifiedEntry, data: Data) -> None:
        match entry.type:
            case "amendment-proposed" | "objection-raised":
                self.speakers[data["person"]] = data["person"]
            case "draft-revised" if data.get("asked_by"):
                self.speakers[data["asked_by"]] = data["asked_by"]
            case "petition-made":
                self.speakers[data["id"]] = data["person"]
            case _:
                pass


def _target_id(entry: VerifiedEntry, data: Data) -> str:
    """Returns the id of the task, petition or note that a log entry withdraws or corrects."""
    return str(data[entry.type.partition("-")[0]])


def _is_past(due: str | None, entry: VerifiedEntry) -> bool:
    return due is not None and date.fromisoformat(due) < entry.time.astimezone(VIETNAM).date()
