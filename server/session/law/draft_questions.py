"""Preconditions and resulting events of a vote on a draft resolution."""

from dataclasses import replace
from datetime import datetime

from server.session.law import draft_text
from server.session.law.case import Events
from server.session.law.drafts import revision
from server.session.law.opening import abbreviate_names
from server.session.law.refusal import Unlawful
from server.session.log import events as e
from server.session.log.resolution import ResolutionText, without_part
from server.session.log.state import Motion, State


def require_askable(state: State, motion: Motion, now: datetime) -> None:
    """Raises Unlawful if a draft's motion is outdated, or amendments or tasks block its vote."""
    if motion.draft is None:
        return
    draft = state.drafts[motion.item]
    if not draft.may_be_asked(motion.draft):
        raise Unlawful("draft_motion_outdated")
    if not motion.draft.whole:
        return
    if waiting := draft.open_amendments:
        names = abbreviate_names(
            list(dict.fromkeys(state.name(change.person) for change in waiting))
        )
        raise Unlawful("amendments_open", count=len(waiting), names=names)
    draft_text.require_givable_tasks(state, draft.current.text, now)


def wording_warning(state: State, item: str, question: e.DraftQuestion) -> Unlawful | None:
    """Returns a warning if the draft text under vote needs a stricter kind of decision."""
    draft = state.drafts[item]
    text = draft.text_of(question.version)
    if not question.whole:
        amendment = draft.amendment(question.amendment)
        part = amendment.new if amendment else text.part(question.part)
        text = ResolutionText("", (part,) if part else ())
    return draft_text.wording_warning(state, text)


def result_events(state: State, motion: Motion, passed: bool) -> Events:
    """Returns the events that follow a vote on a draft: adopted tasks, or the revised text."""
    if (question := motion.draft) is None:
        return []
    if question.whole:
        tasks = draft_text.cell_tasks(state.drafts[motion.item].current.text) if passed else []
        numbered = enumerate(tasks, state.work.tasks_given + 1)
        return [e.TaskGiven(f"t{number}", *task, motion.id) for number, task in numbered]
    draft = state.drafts[motion.item]
    text, amendment = draft.current.text, draft.amendment(question.amendment)
    if amendment is None:
        text = text if passed else without_part(text, question.part or "")
    elif passed and not draft.contains(amendment):
        event = revision(state, draft.item, draft.amended(amendment), "voted")
        return [replace(event, asked_by=amendment.person, amendment=amendment.id)]
    elif not passed and draft.contains(amendment) and amendment.taken_in:
        text = draft.restored(amendment.part, amendment.taken_in - 1)
    return [] if text == draft.current.text else [revision(state, draft.item, text, "voted")]
