"""Session commands for tasks, petitions, an agenda item's steps and corrections of notes."""

from datetime import date, datetime, timedelta

from pydantic import Field

from server.base.revisions import Edit, require_revision, revision_of
from server.base.times import vietnam_day
from server.base.user_text import Paragraphs
from server.session.law.agenda import end_turn
from server.session.law.context import (
    CommandContext,
    Events,
    item_of,
    member_of,
    motion_of,
    require_no_pending_vote,
)
from server.session.law.opening import require_may_attend
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command, ItemCommand, PersonCommand
from server.session.log import events
from server.session.log.state import Note, State

MAX_ENTERED = 100  # tasks, and petitions, of one session
MAX_DEADLINE_AHEAD = timedelta(days=5 * 366)  # a committee's term; a later deadline is a typo


class GiveTask(PersonCommand):
    text: Paragraphs = Field(max_length=1000)
    due: date
    motion: str | None = None


class TaskCommand(Command):
    task: str


class ReviewTask(TaskCommand, Edit):
    outcome: events.TaskOutcome
    result: Paragraphs = Field(default="", max_length=1000)
    due: date | None = None


class MakePetition(Command):
    text: Paragraphs = Field(max_length=2000)
    person: str | None = None


class PetitionCommand(Command):
    petition: str


class BeginStep(ItemCommand):
    step: events.Step


class CorrectNote(Command, Edit):
    """An empty text strikes the note."""

    note: str
    text: Paragraphs = Field(max_length=4000)


def give_task(context: CommandContext[GiveTask]) -> Events:
    body = context.body
    state = context.state
    work = context.state.work
    require_may_attend(member_of(state, body.person))
    text = _words(body.text, work.tasks_given)
    due = _deadline(context, body.due)
    if body.motion is not None:
        motion = motion_of(state, body.motion)
        if motion.result is None or not motion.result.passed:
            raise Unlawful("task_without_decision")
        if motion.draft is not None:
            raise Unlawful("task_not_in_draft")
        if (item := state.items[motion.item]).line.secret:
            raise Unlawful("secret_words", number=item.label)
    if any((t.person, t.text, t.due) == (body.person, text, due) for t in work.tasks.values()):
        return []  # chair and secretary both entered it
    return [
        events.TaskGiven(
            id=f"t{work.tasks_given + 1}",
            person=body.person,
            text=text,
            due=due,
            motion=body.motion,
        )
    ]


def _words(text: str, entered: int) -> str:
    if entered >= MAX_ENTERED:
        raise Unlawful("too_many_entered", most=MAX_ENTERED)
    if not text.strip():
        raise Unlawful("text_missing")
    return text.strip()


def deadline_fits(due: date, now: datetime) -> bool:
    return deadline_fits_day(due, vietnam_day(now))


def deadline_fits_day(due: date, today: date) -> bool:
    return today <= due <= today + MAX_DEADLINE_AHEAD


def _deadline(context: CommandContext, due: date) -> str:
    if not deadline_fits(due, context.now):
        raise Unlawful("deadline_unfit", day=f"{due:%d/%m/%Y}")
    return due.isoformat()


def withdraw_task(context: CommandContext[TaskCommand]) -> Events:
    body = context.body
    if body.task not in context.state.work.tasks:
        raise Unlawful("entry_unknown")
    motion = context.state.work.tasks[body.task].motion
    if motion is not None and context.state.motions[motion].draft is not None:
        raise Unlawful("task_of_adopted_draft")
    return [events.TaskWithdrawn(body.task)]


def review_revision(state: State, task: str) -> str:
    review = state.work.reviews.get(task)
    return revision_of(review and (review.outcome, review.result, review.due))


def may_show_task(context: CommandContext) -> bool:
    # Law 4 added the command that shows a task.
    return context.state.convened.under_law(4) and bool(context.state.convened.tasks)


def show_task(context: CommandContext[TaskCommand]) -> Events:
    body = context.body
    if not may_show_task(context) or all(
        line.id != body.task for line in context.state.convened.tasks
    ):
        raise Unlawful("entry_unknown")
    shown = events.TaskShown(body.task)
    return [] if context.state.history.steps[-1].event == shown else [shown]


def review_task(context: CommandContext[ReviewTask]) -> Events:
    body = context.body
    if all(line.id != body.task for line in context.state.convened.tasks):
        raise Unlawful("entry_unknown")
    if body.outcome == "dropped" and not body.result.strip():
        raise Unlawful("reason_missing")
    due = _deadline(context, body.due) if body.due and body.outcome == "ongoing" else None
    review = events.TaskReviewed(body.task, body.outcome, body.result.strip(), due)
    if context.state.work.reviews.get(body.task) == review:
        return []
    require_revision(body.revision, review_revision(context.state, body.task))
    return [review]


def make_petition(context: CommandContext[MakePetition]) -> Events:
    body = context.body
    work = context.state.work
    if body.person is not None:
        member_of(context.state, body.person)
    text = _words(body.text, work.petitions_made)
    if any((old.person, old.text) == (body.person, text) for old in work.petitions.values()):
        return []
    return [events.PetitionMade(f"k{work.petitions_made + 1}", body.person, text)]


def withdraw_petition(context: CommandContext[PetitionCommand]) -> Events:
    body = context.body
    if body.petition not in context.state.work.petitions:
        raise Unlawful("entry_unknown")
    return [events.PetitionWithdrawn(body.petition)]


def begin_step(context: CommandContext[BeginStep]) -> Events:
    body = context.body
    state = context.state
    if state.current != body.item:
        raise Unlawful("item_not_current", number=item_of(state, body.item).label)
    require_no_pending_vote(state)
    if state.work.step_of(body.item) == body.step:
        return []
    return [*end_turn(state), events.StepBegun(body.item, body.step)]


def note_revision(note: Note) -> str:
    return revision_of(note.text)


def correct_note(context: CommandContext[CorrectNote]) -> Events:
    body = context.body
    state = context.state
    text = body.text.strip()
    note = next((note for note in state.notes if note.id == body.note), None)
    if note is None:
        raise Unlawful("entry_unknown")
    if note.own:
        raise Unlawful("opinion_is_the_members", name=state.name(note.person))
    if text == note.text:
        return []
    require_revision(body.revision, note_revision(note))
    return [events.NoteCorrected(note.id, text)]
