"""Predicates that let the UI offer a permitted command only if it has anything to act on."""

from server.session.law.context import CommandContext
from server.session.law.latecomers import is_too_late
from server.session.law.leaderless import entitled_to_chair
from server.session.law.secrets import secret_item_of
from server.session.log.state import ItemStage, Motion, MotionStage, Place

# From this law version on, anybody's hand may be lowered. Earlier versions allow it only for a
# member who is not present.
_LOWER_ANY_HAND_LAW = 3


def is_checked_in(context: CommandContext) -> bool:
    return context.state.members[context.actor].checked_in


def may_check_in_remotely(context: CommandContext) -> bool:
    """Whether a check-in from the actor's own device would change their attendance.

    A member who checked in by telephone is remote already, but their browser does not count as
    attendance until they check in from it too.
    """
    if is_too_late(context.state, context.actor):
        return False
    member = context.state.members[context.actor]
    return not _is_checked_in_at(context, Place.REMOTE) or member.checked_in_by_telephone


def may_check_in_to_room(context: CommandContext) -> bool:
    if is_too_late(context.state, context.actor):
        return False
    return not _is_checked_in_at(context, Place.IN_ROOM)


def _is_checked_in_at(context: CommandContext, place: Place) -> bool:
    return is_checked_in(context) and context.state.members[context.actor].place is place


def may_leave(context: CommandContext) -> bool:
    return is_checked_in(context) and context.actor != context.state.chair


def has_device(context: CommandContext) -> bool:
    return any(c.revoked_at is None for c in context.state.members[context.actor].certificates)


def may_chat(context: CommandContext) -> bool:
    state = context.state
    return is_checked_in(context) and state.chat_allowed and not secret_item_of(state, None)


def has_item_to_start(context: CommandContext) -> bool:
    stages = (ItemStage.WAITING, ItemStage.POSTPONED)
    return any(item.stage in stages for item in context.state.items.values())


def is_at_item(context: CommandContext) -> bool:
    """Whether an agenda item is under way and no vote is pending."""
    return context.state.current is not None and context.state.pending is None


def may_ask_floor(context: CommandContext) -> bool:
    return is_checked_in(context) and not has_floor(context) and not is_in_queue(context)


def is_in_queue(context: CommandContext) -> bool:
    return context.actor in context.state.queue


def has_hand_to_lower(context: CommandContext) -> bool:
    """Whether the speakers' queue holds somebody whose hand may be lowered for them."""
    state = context.state
    if state.convened.under_law(_LOWER_ANY_HAND_LAW):
        return bool(state.queue)
    return any(not state.members[person].present for person in state.queue)


def has_floor(context: CommandContext) -> bool:
    return context.state.floor is not None and context.state.floor.person == context.actor


def has_proposed_motion(context: CommandContext) -> bool:
    return is_at_item(context) and _current_item_has_motion(context, MotionStage.PROPOSED)


def has_vote_to_repeat(context: CommandContext) -> bool:
    return is_at_item(context) and _current_item_has_motion(context, MotionStage.VOID)


def _current_item_has_motion(context: CommandContext, stage: MotionStage) -> bool:
    """Whether the current item has a motion at this stage that has not been repeated."""
    motions = context.state.motions_on(context.state.current or "")
    return any(m.stage is stage and m.repeated_by is None for m in motions)


def is_vote_open(context: CommandContext) -> bool:
    return _open_motion(context) is not None


def _open_motion(context: CommandContext) -> Motion | None:
    """The motion that is open for votes."""
    motion = context.state.pending
    return motion if motion is not None and motion.stage is MotionStage.OPEN else None


def may_cast(context: CommandContext) -> bool:
    motion = _open_motion(context)
    is_in_base = motion is not None and motion.base is not None and context.actor in motion.base
    return is_checked_in(context) and is_in_base and _is_vote_by_name_open(context)


def may_enter_hands(context: CommandContext) -> bool:
    return context.state.convened.has_room and _is_vote_by_name_open(context)


def _is_vote_by_name_open(context: CommandContext) -> bool:
    """Whether a vote is open and is not a secret ballot, which would have a ballot slip."""
    motion = _open_motion(context)
    return motion is not None and motion.slip is None


def is_vote_pending(context: CommandContext) -> bool:
    return context.state.pending is not None


def may_object(context: CommandContext) -> bool:
    return is_checked_in(context) and is_vote_pending(context)


def has_result_to_announce(context: CommandContext) -> bool:
    return is_vote_pending(context) and not is_vote_open(context)


def may_ask_chair(context: CommandContext) -> bool:
    """Whether the actor can ask "are you there?": a possible chair is online and not yet asked."""
    state = context.state
    others = set(entitled_to_chair(state)) - {context.actor}
    return state.question is None and any(state.members[p].connected for p in others)


def is_chair_asked(context: CommandContext) -> bool:
    return context.state.question is not None


def has_minutes_to_agree(context: CommandContext) -> bool:
    return not context.state.minutes_agreed
