"""Predicates that let the UI offer a permitted command only if it has anything to act on."""

from server.session.law.context import CommandContext
from server.session.law.leaderless import entitled_to_chair
from server.session.law.secrets import secret_item_of
from server.session.log.state import ItemStage, Motion, MotionStage, Place


def is_checked_in(context: CommandContext) -> bool:
    return context.state.members[context.actor].checked_in


def not_remote(context: CommandContext) -> bool:
    return (
        _elsewhere(context, Place.REMOTE)
        or context.state.members[context.actor].checked_in_by_telephone
    )


def not_in_room(context: CommandContext) -> bool:
    return _elsewhere(context, Place.IN_ROOM)


def _elsewhere(context: CommandContext, place: Place) -> bool:
    """Whether the actor is not checked in at this place (in the room or remote)."""
    return not is_checked_in(context) or context.state.members[context.actor].place is not place


def may_leave(context: CommandContext) -> bool:
    return is_checked_in(context) and context.actor != context.state.chair


def has_device(context: CommandContext) -> bool:
    return any(c.revoked_at is None for c in context.state.members[context.actor].certificates)


def may_chat(context: CommandContext) -> bool:
    state = context.state
    return is_checked_in(context) and state.chat_allowed and not secret_item_of(state, None)


def items_to_start(context: CommandContext) -> bool:
    stages = (ItemStage.WAITING, ItemStage.POSTPONED)
    return any(item.stage in stages for item in context.state.items.values())


def at_item(context: CommandContext) -> bool:
    return context.state.current is not None and context.state.pending is None


def may_ask_floor(context: CommandContext) -> bool:
    return is_checked_in(context) and not has_floor(context) and not in_queue(context)


def in_queue(context: CommandContext) -> bool:
    return context.actor in context.state.queue


def hand_to_lower(context: CommandContext) -> bool:
    state = context.state
    any_hand = context.state.convened.under_law(3)
    return any(any_hand or not state.members[person].present for person in state.queue)


def has_floor(context: CommandContext) -> bool:
    return context.state.floor is not None and context.state.floor.person == context.actor


def motion_proposed(context: CommandContext) -> bool:
    return at_item(context) and _on_current(context, MotionStage.PROPOSED)


def vote_to_repeat(context: CommandContext) -> bool:
    return at_item(context) and _on_current(context, MotionStage.VOID)


def _on_current(context: CommandContext, stage: MotionStage) -> bool:
    motions = context.state.motions_on(context.state.current or "")
    return any(m.stage is stage and m.repeated_by is None for m in motions)


def vote_open(context: CommandContext) -> bool:
    return _open_motion(context) is not None


def _open_motion(context: CommandContext) -> Motion | None:
    """The motion that is open for votes."""
    motion = context.state.pending
    return motion if motion is not None and motion.stage is MotionStage.OPEN else None


def may_cast(context: CommandContext) -> bool:
    motion = _open_motion(context)
    counted = motion is not None and motion.base is not None and context.actor in motion.base
    return is_checked_in(context) and counted and _by_name(context)


def hands_to_enter(context: CommandContext) -> bool:
    return context.state.convened.has_room and _by_name(context)


def _by_name(context: CommandContext) -> bool:
    motion = _open_motion(context)
    return motion is not None and motion.slip is None


def vote_pending(context: CommandContext) -> bool:
    return context.state.pending is not None


def may_object(context: CommandContext) -> bool:
    return is_checked_in(context) and vote_pending(context)


def to_announce(context: CommandContext) -> bool:
    return vote_pending(context) and not vote_open(context)


def may_ask_chair(context: CommandContext) -> bool:
    """Whether the actor can ask "are you there?": a possible chair is online and not yet asked."""
    state = context.state
    others = set(entitled_to_chair(state)) - {context.actor}
    return state.question is None and any(state.members[p].connected for p in others)


def chair_asked(context: CommandContext) -> bool:
    return context.state.question is not None


def minutes_to_agree(context: CommandContext) -> bool:
    return not context.state.minutes_agreed
