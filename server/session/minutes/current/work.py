"""The passages on notes, tasks, petitions and the score."""

from collections.abc import Iterator

from server.base.texts import say
from server.session.log.state import Note, State
from server.session.minutes.course_facts import PetitionFacts, ReviewFacts, ScoreFacts, TaskFacts
from server.session.minutes.current.quotations import quotation
from server.session.minutes.current.sentences import capital, day_text, head, joined, text
from server.session.minutes.current.unapproved import marked
from server.session.minutes.document import Block, Paragraph, Table, paragraph, plain, sentence
from server.session.minutes.facts import SessionFacts, note_text
from server.session.minutes.origins import Origin
from server.session.record.sittings import WholeSession, has_only_late_summons
from server.session.record.unseen_hall import is_hall_unseen
from voting.score import FRAME, Measure, ScoreLine


def note_paragraph(state: State, note: Note, *stated: Origin) -> Paragraph:
    """Words a note. `stated` are the origins that the document explains once for all notes."""
    key = f"note.{note.kind}" if note.person else f"unnamed_note.{note.kind}"
    words = sentence(note_text(state, note)).unlabelled(*stated)
    name = state.name(note.person)
    member = state.member(note.person or "")
    if member and not member.attended:
        name = text("not_attending", name=name)
    return quotation(f"reports.record.{key}", words, name=name)


def marked_note_sentence(state: State, note: Note) -> str:
    words = plain(note_paragraph(state, note))
    return marked(words, state, lambda then: note in then.notes)


def petition_paragraph(petition: PetitionFacts) -> Paragraph:
    key = "petition_of" if petition.name else "petition"
    return quotation(f"reports.record.{key}", sentence(petition.text), name=petition.name)


def petition_sentences(facts: SessionFacts) -> Iterator[str]:
    return (_marked_petition(facts.record.state, petition) for petition in facts.course.petitions)


def _marked_petition(state: State, petition: PetitionFacts) -> str:
    words = plain(petition_paragraph(petition))
    return marked(words, state, lambda then: then.work.petitions.get(petition.id))


def review_outcome(task: ReviewFacts) -> str:
    later = say("course.minutes.new_due", due=day_text(task.new_due)) if task.new_due else ""
    outcome = say(f"course.minutes.outcome.{task.outcome or 'none'}")
    return joined(outcome, later, sentence(task.result).brief().cited())


def review_table(facts: SessionFacts) -> Iterator[Block]:
    def outcome(task: ReviewFacts) -> str:
        words = review_outcome(task)
        return marked(words, facts.record.state, lambda then: then.work.reviews.get(task.id))

    tasks = facts.course.reviewed
    if rows := tuple((t.text, t.name, day_text(t.due), outcome(t)) for t in tasks):
        yield Table((6, 4, 3, 6), head("earlier_task", "who", "due", "outcome"), rows)


def task_blocks(facts: SessionFacts, with_adopted: bool = True) -> Iterator[Block]:
    state = facts.record.state

    def words(task: TaskFacts) -> str:
        return marked(task.text.brief().cited(), state, lambda then: then.work.tasks.get(task.id))

    for column, adopted in (("adopted_task", True), ("unvoted_task", False)):
        tasks = (task for task in facts.course.tasks if task.text.voted == adopted)
        rows = tuple((words(task), task.name, day_text(task.due)) for task in tasks)
        if rows and (with_adopted or not adopted):
            yield Table((11, 5, 3), head(column, "who", "due"), rows)
    yield from (paragraph(marked_note_sentence(state, n)) for n in state.notes if n.kind == "task")


def score_sentence(score: ScoreFacts) -> str:
    grade = say(f"course.minutes.grade.{score.grade}")
    return text("score" if score.agreed else "score_proposed", total=score.total, grade=grade)


def marked_score_sentence(state: State, score: ScoreFacts) -> str:
    words = score_sentence(score)
    return marked(words, state, lambda then: (then.work.score, then.work.score_agreed))


def score_blocks(facts: SessionFacts) -> Iterator[Block]:
    if (score := facts.course.score) is None:
        return
    rows = []
    for group in FRAME:
        lines = [line for line in score.lines if line.group == group]
        measured = [_ground(facts, line) for line in lines if line.whole]
        judged = text("ground.rest_judged" if measured else "ground.judged")
        grounds = "; ".join(measured if len(measured) == len(lines) else [*measured, judged])
        points = f"{sum(line.points for line in lines)}/{sum(line.most for line in lines)}"
        rows.append((capital(say(f"course.minutes.group.{group}")), capital(grounds), points))
    total_sentence = marked_score_sentence(facts.record.state, score)
    rows.append((text("total"), total_sentence, f"{score.total}/100"))
    yield Table((6, 11, 2), head("criterion", "ground", "points"), tuple(rows))


def _ground(facts: SessionFacts, line: ScoreLine) -> str:
    if line.key == "papers" and has_only_late_summons(facts.record.state):
        return text("ground.late_summons")
    clauses = [text(f"ground.{line.key}", part=line.part, whole=line.whole)]
    session = WholeSession(facts.record)
    if line.key == "length" and (claim := facts.record.state.work.score):
        earlier_minutes = sum(sitting.minutes_without_quorum for sitting in session.earlier)
        if uncounted_minutes := earlier_minutes + (claim.minutes_without_quorum or 0):
            clauses.append(text("ground.without_quorum", n=uncounted_minutes))
        if line.part < line.whole and session.outage_minutes:
            clauses.append(text("ground.outage"))
    if line.forfeited:
        clauses.append(text("ground.unexcused"))
    if line.forfeited and is_hall_unseen(facts.record):
        clauses.append(text("doubt.hall_briefly"))
    # Last, because only this clause speaks of the session's end.
    same_people = line.key == "present" and line.part == len(session.attendees)
    if same_people and (partly := session.partly_present):
        clauses.append(text("partly_in_all", count=len(partly)))
    return ", ".join(clauses)


def outdated_score_sentences(facts: SessionFacts) -> Iterator[str]:
    """Yields where the score rests on other attendance or speakers than the documents state."""
    session = WholeSession(facts.record)
    for line in facts.course.score.lines if facts.course.score else ():
        if measure := _changed_measure(session, line):
            then = _measure_words(line.key, Measure(line.part, line.whole, line.forfeited))
            yield text("score_outdated", then=then, now=_measure_words(line.key, measure))


def _changed_measure(session: WholeSession, line: ScoreLine) -> Measure | None:
    """Returns what a line on taking part measures now, if that changed since the scoring."""
    measure = session.participation.get(line.key)
    if measure is None or not line.whole:
        return None
    if line.key == "speakers":  # their whole is the attendance, which has its own sentence
        return measure if measure.part != line.part else None
    return measure if measure != Measure(line.part, line.whole, line.forfeited) else None


def _measure_words(key: str, measure: Measure) -> str:
    if key != "present":
        return text(f"ground.{key}", part=measure.part, whole=measure.whole)
    attended = text("ground.attended", part=measure.part, whole=measure.whole)
    unexcused = text("ground.unexcused" if measure.forfeited else "ground.none_unexcused")
    return f"{attended}, {unexcused}"
