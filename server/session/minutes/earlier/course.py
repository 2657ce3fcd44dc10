"""Passages of minutes and report on the session's kind, tasks, petitions and score."""

from collections.abc import Iterable
from datetime import date

from server.base.texts import say, wording_before
from server.session.minutes.course_facts import ReviewFacts, ScoreFacts
from server.session.minutes.document import Block, Paragraph, Table, paragraph, sentence, time_vi
from server.session.minutes.facts import SessionFacts
from server.session.minutes.origins import cite
from voting.score import FRAME, ScoreLine


def text(key: str, /, **params: object) -> str:
    return cite(f"course.minutes.{key}", **params)


def kind_paragraphs(facts: SessionFacts) -> Iterable[Paragraph]:
    """Yields paragraphs on the session's kind, if not monthly, and on its secret items."""
    course = facts.course
    if course.kind != "monthly":
        wording = text(f"kind.{course.kind}", summoned=facts.members, members=course.cell_members)
        yield paragraph(
            f"{wording} {text('quorum', share=course.quorum)}" if course.quorum else wording
        )
    if course.secretary_unelected:
        yield paragraph("", text("secretary_unelected"))
    if course.secret_items:
        yield paragraph(text("secret", numbers=", ".join(map(str, course.secret_items))))


def step_paragraphs(facts: SessionFacts, item: int) -> Iterable[Paragraph]:
    for step in facts.course.steps:
        if step.item == item:
            wording = text(f"step.{step.step}", time=time_vi(step.at))
            names = "; ".join(say("reports.comrade", name=name) for name in step.speakers)
            spoke = say("reports.minutes.spoke", names=names)
            yield paragraph(f"{wording} {spoke}" if names else wording)


def carried_over_paragraphs(facts: SessionFacts) -> Iterable[Paragraph]:
    """Yields the minutes' paragraphs on earlier tasks reviewed and petitions answered."""
    if facts.course.reviewed:
        yield paragraph("", text("reviewed"))
    for number, review in enumerate(facts.course.reviewed, 1):
        task = {"text": review.text.rstrip(". "), "name": review.name, "due": _day(review.due)}
        yield paragraph(text("review", number=number, **task, outcome=_outcome(review)))
    for answer in facts.course.answers:
        yield paragraph(text("answer", text=answer.text.rstrip(". "), answer=answer.answer))


def follow_up_paragraphs(facts: SessionFacts) -> Iterable[Paragraph]:
    """Yields the minutes' paragraphs on this session's new tasks, petitions and score."""
    if facts.course.tasks:
        yield paragraph("", text("tasks"))
    for number, task in enumerate(facts.course.tasks, 1):
        wording = text("task", number=number, name=task.name, text=task.text, due=_day(task.due))
        # From wording 2 on, a task that was given after the vote is marked as such.
        ground = "decided" if wording_before(2) or task.text.voted else "after_vote"
        yield paragraph(f"{wording} {text(ground, item=task.item)}" if task.item else wording)
    yield from petition_paragraphs(facts)
    if score := facts.course.score:
        groups = "; ".join(
            f"{text(f'group.{group}')} {points}/{most}" for group, points, most in _groups(score)
        )
        yield paragraph(f"{groups}. {_sum(score)}", text("score"))


def petition_paragraphs(facts: SessionFacts) -> Iterable[Paragraph]:
    if facts.course.petitions:
        yield paragraph("", text("petitions"))
    yield from petitions_listed(facts)


def petitions_listed(facts: SessionFacts) -> Iterable[Paragraph]:
    for number, petition in enumerate(facts.course.petitions, 1):
        key = "petition_of" if petition.name else "petition"
        yield paragraph(text(key, number=number, name=petition.name, text=petition.text))


def review_table(facts: SessionFacts) -> Iterable[Block]:
    rows = tuple((r.text, r.name, _day(r.due), _outcome(r)) for r in facts.course.reviewed)
    if rows:
        yield Table((6, 4, 3, 6), _head("earlier", "who", "due", "outcome"), rows)


def task_table(facts: SessionFacts) -> Iterable[Block]:
    """Yields a table of the adopted resolution's tasks, then one of the other tasks."""
    # Only wording 2 heads the other tasks as not voted on.
    other = "unvoted_task" if wording_before(3) and not wording_before(2) else "task"
    for column, adopted in (("adopted_task", True), (other, False)):
        tasks = (task for task in facts.course.tasks if task.text.voted == adopted)
        if rows := tuple((task.text.cited(), task.name, _day(task.due)) for task in tasks):
            yield Table((11, 5, 3), _head(column, "who", "due"), rows)


def score_blocks(facts: SessionFacts) -> Iterable[Block]:
    if score := facts.course.score:
        rows = tuple((row.label, _ground(row), f"{row.points}/{row.most}") for row in score.lines)
        yield paragraph(_sum(score), text("score"))
        yield Table((10, 6, 2), _head("criterion", "ground", "points"), rows)


def _head(*columns: str) -> tuple[str, ...]:
    return tuple(text(f"column.{name}") for name in columns)


def _day(iso: str) -> str:
    return f"{date.fromisoformat(iso):%d/%m/%Y}"


def _outcome(task: ReviewFacts) -> str:
    later = text("new_due", due=_day(task.new_due)) if task.new_due else ""
    pieces = (text(f"outcome.{task.outcome or 'none'}"), sentence(task.result).cited(), later)
    return " ".join(filter(None, pieces))


def _groups(score: ScoreFacts) -> Iterable[tuple[str, int, int]]:
    for group in FRAME:
        lines = [line for line in score.lines if line.group == group]
        yield group, sum(line.points for line in lines), sum(line.most for line in lines)


def _sum(score: ScoreFacts) -> str:
    terms = " + ".join(str(points) for _, points, _ in _groups(score))
    wording = text("sum", terms=terms, total=score.total, grade=text(f"grade.{score.grade}"))
    return f"{wording} {text('agreed' if score.agreed else 'not_agreed')}"


def _ground(line: ScoreLine) -> str:
    if not line.whole:
        return text("judged")
    key = "unexcused" if line.forfeited else line.key
    return text(f"measured.{key}", part=line.part, whole=line.whole)
