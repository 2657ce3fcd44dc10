"""Session commands for agenda items, speaking turns, notes and chat."""

import hashlib

from server.base.user_text import paragraphs
from server.session.law.context import (
    ROOM,
    CommandContext,
    Events,
    item_of,
    member_of,
    present_member,
    require_no_pending_vote,
)
from server.session.law.guests import has_voice
from server.session.law.kinds import require_competent
from server.session.law.refusal import Unlawful
from server.session.law.requests import (
    AddNote,
    AllowChat,
    EndFloor,
    FinishItem,
    ItemCommand,
    MutePerson,
    PersonCommand,
    PostponeItem,
    RemovePerson,
    ReserveOpinion,
    Say,
)
from server.session.law.showing import opening_paper
from server.session.log import events
from server.session.log.decided import is_item_decided, pending_election_round
from server.session.log.state import Item, ItemStage, MotionStage, State
from voting.matter import ON_PAPER


def next_item(state: State) -> Item | None:
    """The first item of the agenda that is still waiting."""
    return next((i for i in state.items.values() if i.stage is ItemStage.WAITING), None)


def ready_to_start_item(context: CommandContext) -> None:
    require_no_pending_vote(context.state)
    if context.state.current is not None:
        raise Unlawful(
            "item_still_current", number=context.state.items[context.state.current].label
        )


def start_item(context: CommandContext[ItemCommand]) -> Events:
    body = context.body
    state = context.state
    item = item_of(state, body.item)
    number = item.label
    if item.stage is ItemStage.DONE:
        raise Unlawful("item_done", number=number)
    first = next_item(state)
    if item.stage is ItemStage.WAITING and first is not None and first.line.id != body.item:
        raise Unlawful("item_out_of_order", number=number, first=first.label)
    started: Events = [events.ItemStarted(body.item), *opening_paper(state, item.line)]
    first_time = not (state.motions_on(body.item) or state.draft_of(body.item))
    if item.line.motion and item.line.decision not in ON_PAPER and first_time:
        started.append(proposal(state, body.item, item.line.motion, item.line.decision))
    return started


def next_motion_id(state: State) -> str:
    return f"m{len(state.motions) + 1}"


def proposal(
    state: State, item: str, text: str, decision: str, attempt: int = 1, repeats: str | None = None
) -> events.MotionProposed:
    """Builds a MotionProposed event with the next id and the text hash that ballots sign."""
    require_competent(state, decision)
    return events.MotionProposed(
        motion=next_motion_id(state),
        item=item,
        text=text,
        hash=hashlib.sha256(text.encode()).hexdigest(),
        decision=decision,
        attempt=attempt,
        repeats=repeats,
    )


def finish_item(context: CommandContext[FinishItem]) -> Events:
    body = context.body
    state = context.state
    item = _current(state, body.item)
    require_no_pending_vote(state)
    if item.line.kind == "vote" and not is_item_decided(state, body.item):
        raise Unlawful("item_not_voted", number=item.label)
    if owed := pending_election_round(state, body.item):
        raise Unlawful("round_owed", text=owed.text)
    # A reopened item keeps its conclusion unless the command has one.
    conclusion = body.conclusion if "conclusion" in body.model_fields_set else item.conclusion
    return [*end_turn(state), events.ItemFinished(body.item, conclusion.strip())]


def _current(state: State, item: str) -> Item:
    agenda_item = item_of(state, item)
    if state.current != item:
        raise Unlawful("item_not_current", number=agenda_item.label)
    return agenda_item


def postpone_item(context: CommandContext[PostponeItem]) -> Events:
    body = context.body
    state = context.state
    item = item_of(state, body.item)
    number = item.label
    if item.stage in (ItemStage.DONE, ItemStage.POSTPONED):
        raise Unlawful("item_not_waiting", number=number)
    if not body.reason.strip():
        raise Unlawful("reason_missing")
    # From law 4 on, an item that has been adopted cannot be postponed.
    if state.convened.under_law(4) and _is_adopted(state, item):
        raise Unlawful("item_adopted", number=number)
    if state.current == body.item:
        require_no_pending_vote(state)
        return [*end_turn(state), events.ItemPostponed(body.item, body.reason.strip())]
    return [events.ItemPostponed(body.item, body.reason.strip())]


def _is_adopted(state: State, item: Item) -> bool:
    """Whether an item was finished with a motion passed, and nothing was proposed since."""
    name = item.line.id
    motions = state.motions_on(name)
    steps = state.history.steps
    finished = any(isinstance(s.event, events.ItemFinished) and s.event.item == name for s in steps)
    return finished and bool(motions and motions[-1].result and motions[-1].result.passed)


def end_turn(state: State) -> Events:
    """Returns the event that ends the current speaker's turn, if anybody has the floor."""
    return [] if state.floor is None else [events.FloorEnded(state.floor.person)]


def ask_floor(context: CommandContext) -> Events:
    state = context.state
    present_member(state, context.actor)
    holds = state.floor is not None and state.floor.person == context.actor
    if holds or context.actor in state.queue:
        return []
    return [events.FloorAsked(context.actor)]


def withdraw_floor(context: CommandContext) -> Events:
    if context.actor not in context.state.queue:
        return []
    return [events.FloorWithdrawn(context.actor)]


def lower_hand(context: CommandContext[PersonCommand]) -> Events:
    """Removes a member from the speakers' queue. The minutes say so if the member is present."""
    body = context.body
    member = (
        None if has_voice(context.state, body.person) else member_of(context.state, body.person)
    )
    if body.person not in context.state.queue:
        return []
    # Before law 3, only the hand of a member who is not present could be lowered.
    if member and member.present and not context.state.convened.under_law(3):
        raise Unlawful("hand_of_present_member", name=member.line.name)
    return [events.HandLowered(body.person)]


def ready_to_give_floor(context: CommandContext) -> None:
    motion = context.state.pending
    # Before law 3, the floor could not be given during a vote.
    if motion and motion.stage is MotionStage.OPEN and not context.state.convened.under_law(3):
        raise Unlawful("vote_still_open", number=context.state.items[motion.item].label)


def give_floor(context: CommandContext[PersonCommand]) -> Events:
    body = context.body
    state = context.state
    if has_voice(state, body.person):
        if not state.can_speak(body.person):
            raise Unlawful("guest_gone")
    elif not (member := present_member(state, body.person)).present:
        code = "call_not_counted" if member.call else "person_dropped"
        raise Unlawful(code, name=member.line.name)
    if state.floor is not None and state.floor.person == body.person:
        return []
    return [*end_turn(state), events.FloorGiven(body.person)]


def ready_to_end_floor(context: CommandContext) -> None:
    if context.state.floor is None:
        raise Unlawful("floor_free")


def end_floor(context: CommandContext[EndFloor]) -> Events:
    floor = context.state.floor
    if floor is not None and context.body.person not in (None, floor.person):
        return []
    return end_turn(context.state)


def leave_floor(context: CommandContext) -> Events:
    floor = context.state.floor
    return end_turn(context.state) if floor is not None and floor.person == context.actor else []


def mute(context: CommandContext[MutePerson]) -> Events:
    """Mutes a member or the hall device, even if disconnected: a frozen picture may remain."""
    body = context.body
    if body.person != ROOM and not has_voice(context.state, body.person):
        member_of(context.state, body.person)
    return [events.Muted(body.person, body.source)]


def mute_all(context: CommandContext) -> Events:
    """Mutes all except the chair, the speaker, and the hall device if either is in the room."""
    state = context.state
    spared = {state.chair, state.floor.person} if state.floor else {state.chair}
    if any(map(state.sits_in_room, spared)):
        spared.add(ROOM)
    return [events.AllMuted(tuple(sorted(spared)))]


def remove(context: CommandContext[RemovePerson]) -> Events:
    body = context.body
    member = member_of(context.state, body.person)
    if body.person == context.state.chair:
        raise Unlawful("chair_not_removable")
    if member.is_excluded:
        return []
    if not body.reason.strip():
        raise Unlawful("reason_missing")
    return [events.Removed(body.person, body.reason.strip())]


def add_note(context: CommandContext[AddNote]) -> Events:
    body = context.body
    state = context.state
    if not body.text.strip():
        raise Unlawful("text_missing")
    # Law 2 added notes of the kind "information".
    if body.kind == "information" and not state.convened.under_law(2):
        raise Unlawful("note_kind_too_new")
    if body.item is not None:
        item_of(state, body.item)
    if body.person is not None and has_voice(state, body.person):
        if body.kind in ("reserved", "self_criticism", "task"):
            raise Unlawful("guest_note_kind")
    elif body.person is not None:
        member_of(state, body.person)
    # Before law 5, a note that named no item was logged without one.
    item = body.item or (state.current if state.convened.under_law(5) else None)
    return [_note(state, item, body.person, body.text, body.kind)]


def _note(
    state: State, item: str | None, person: str | None, text: str, kind: events.NoteKind
) -> events.NoteAdded:
    number = len(state.notes) + state.work.notes_struck + 1
    return events.NoteAdded(id=f"n{number}", item=item, person=person, text=text.strip(), kind=kind)


def reserve_opinion(context: CommandContext[ReserveOpinion]) -> Events:
    body = context.body
    present_member(context.state, context.actor)
    if not body.text.strip():
        raise Unlawful("text_missing")
    if body.item and (item := item_of(context.state, body.item)).started_at is None:
        raise Unlawful("item_not_current", number=item.label)
    return [
        _note(
            context.state, body.item or context.state.current, context.actor, body.text, "reserved"
        )
    ]


def allow_chat(context: CommandContext[AllowChat]) -> Events:
    body = context.body
    return [] if body.allowed == context.state.chat_allowed else [events.ChatAllowed(body.allowed)]


def say_message(context: CommandContext[Say]) -> Events:
    body = context.body
    if not context.state.chat_allowed:
        raise Unlawful("chat_not_allowed")
    present_member(context.state, context.actor)
    # From law 2 on, a message keeps the invisible characters that join emoji or letters.
    text = body.text if context.state.convened.under_law(2) else paragraphs(body.text)
    if not text.strip():
        raise Unlawful("text_missing")
    return [events.MessageSaid(context.actor, text.strip())]
