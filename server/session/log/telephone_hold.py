"""When telephones are on hold. It follows from the state, so that no command can omit it."""

from dataclasses import replace
from typing import Literal

from server.session.log import events
from server.session.log.stages import Stage
from server.session.log.state import Motion, State
from voting.telephone import barred_from_telephone

Hold = Literal["", "chair", "matter"]
_WORK_ON_CURRENT_ITEM = (
    events.FloorGiven,
    events.VoteOpened,
    events.TaskGiven,
    events.TaskReviewed,
    events.PetitionMade,
)


def item_is_barred(state: State, item: str) -> bool:
    """Whether the item, an attachment of it or any motion on it is barred from the telephone."""
    line = state.items[item].line
    motions = state.motions_on(item)
    attached = (name for doc in state.documents if doc.item_id == item for name in doc.contents)
    decisions = {line.decision, *(motion.kind for motion in motions)}
    secret = any(motion.slip for motion in motions)
    return secret or barred_from_telephone(decisions, (*line.contents, *attached), state.rules)


def was_barred_at(state: State, motion: Motion) -> bool:
    """Whether the motion's item was barred from the telephone without the motions made later."""
    motion_ids = list(state.motions)
    earlier_ids = motion_ids[: motion_ids.index(motion.id) + 1]
    motions = {key: state.motions[key] for key in earlier_ids}
    return item_is_barred(replace(state, motions=motions), motion.item)


def paper_is_barred(state: State, document: str) -> bool:
    """Whether the attachment, or the item that it belongs to, is barred from the telephone."""
    paper = state.document(document)
    if paper and paper.item_id and paper.item_id in state.items:
        return item_is_barred(state, paper.item_id)
    return paper is not None and barred_from_telephone((), paper.contents, state.rules)


def items_on_record(state: State) -> set[str]:
    """Returns the items of which the minutes have more than the title that the summons gave."""
    items = {note.item for note in state.notes} | state.drafts.keys()
    for step in state.history.steps:
        match step.event:
            case events.NoteAdded(item=item):  # it may have been struck since
                items.add(item)
            case events.TextPresented(item):
                items.add(item)
            case events.ItemFinished(item, conclusion) if conclusion:
                items.add(item)
            case events.MotionProposed(item=item, text=text):
                if text != state.items[item].line.motion:
                    items.add(item)
            case _:
                if isinstance(step.event, _WORK_ON_CURRENT_ITEM):
                    items.add(step.item)
    return {item for item in items if item}


def is_kept_from_callers(state: State, item: str) -> bool:
    """Whether callers may hear the minutes although this barred item was begun.

    The minutes then leave out the motion that the summons gave it.
    """
    has_callers = any(step.kind == "identified" for step in state.call_steps)
    return has_callers and item_is_barred(state, item) and item not in items_on_record(state)


def hold_of(state: State) -> Hold:
    """Returns why telephones are on hold. The minutes, when read, repeat what was recorded."""
    if (state.resume_to or state.stage) in (Stage.CONCLUDING, Stage.MINUTES):
        heard = [key for key, item in state.items.items() if item.started_at]
        # Before law 5, an item counted even if it was left at once.
        if state.convened.under_law(5):
            heard = list(items_on_record(state).intersection(heard))
    else:
        heard = [state.current] if state.current else []
    if any(item_is_barred(state, item) for item in heard):
        return "matter"
    return "chair" if state.telephones_held else ""
