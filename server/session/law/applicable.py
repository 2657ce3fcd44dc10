"""Predicates that let the UI offer a permitted command only if it has anything to act on."""

from server.session.law.case import CommandContext
from server.session.law.leaderless import entitled_to_chair
from server.session.law.secrets import secret_item_of
from server.session.log.state import ItemStage, Motion, MotionStage, Place


def is_checked_in(case: CommandContext) -> bool:
    return case.state.members[case.actor].checked_in


def not_remote(case: CommandContext) -> bool:
    return _elsewhere(case, Place.REMOTE) or case.state.members[case.actor].checked_in_by_telephone


def not_in_room(case: CommandContext) -> bool:
    return _elsewhere(case, Place.IN_ROOM)


def _elsewhere(case: CommandContext, place: Place) -> bool:
    """Whether the actor is not checked in at this place (in the room or remote)."""
    return not is_checked_in(case) or case.state.members[case.actor].place is not place


def may_leave(case: CommandContext) -> bool:
    return is_checked_in(case) and case.actor != case.state.chair


def has_device(case: CommandContext) -> bool:
    return any(c.revoked_at is None for c in case.state.members[case.actor].certificates)


def may_chat(case: CommandContext) -> bool:
    state = case.state
    return is_checked_in(case) and state.chat_allowed and not secret_item_of(state, None)


def items_to_start(case: CommandContext) -> bool:
    stages = (ItemStage.WAITING, ItemStage.POSTPONED)
    return any(item.stage in stages for item in case.state.items.values())


def at_item(case: CommandContext) -> bool:
    return case.state.current is not None and case.state.pending is None


def may_ask_floor(case: CommandContext) -> bool:
    return is_checked_in(case) and not has_floor(case) and not in_queue(case)


def in_queue(case: CommandContext) -> bool:
    return case.actor in case.state.queue


def hand_to_lower(case: CommandContext) -> bool:
    state = case.state
    any_hand = case.state.convened.under_law(3)
    return any(any_hand or not state.members[person].present for person in state.queue)


def has_floor(case: CommandContext) -> bool:
    return case.state.floor is not None and case.state.floor.person == case.actor


def motion_proposed(case: CommandContext) -> bool:
    return at_item(case) and _on_current(case, MotionStage.PROPOSED)


def vote_to_repeat(case: CommandContext) -> bool:
    return at_item(case) and _on_current(case, MotionStage.VOID)


def _on_current(case: CommandContext, stage: MotionStage) -> bool:
    motions = case.state.motions_on(case.state.current or "")
    return any(m.stage is stage and m.repeated_by is None for m in motions)


def vote_open(case: CommandContext) -> bool:
    return _open_motion(case) is not None


def _open_motion(case: CommandContext) -> Motion | None:
    """The motion that is open for votes."""
    motion = case.state.pending
    return motion if motion is not None and motion.stage is MotionStage.OPEN else None


def may_cast(case: CommandContext) -> bool:
    motion = _open_motion(case)
    counted = motion is not None and motion.base is not None and case.actor in motion.base
    return is_checked_in(case) and counted and _by_name(case)


def hands_to_enter(case: CommandContext) -> bool:
    return case.state.convened.has_room and _by_name(case)


def _by_name(case: CommandContext) -> bool:
    motion = _open_motion(case)
    return motion is not None and motion.slip is None


def vote_pending(case: CommandContext) -> bool:
    return case.state.pending is not None


def may_object(case: CommandContext) -> bool:
    return is_checked_in(case) and vote_pending(case)


def to_announce(case: CommandContext) -> bool:
    return vote_pending(case) and not vote_open(case)


def may_ask_chair(case: CommandContext) -> bool:
    """Whether the actor can ask "are you there?": a possible chair is online and not yet asked."""
    state = case.state
    others = set(entitled_to_chair(state)) - {case.actor}
    return state.question is None and any(state.members[p].connected for p in others)


def chair_asked(case: CommandContext) -> bool:
    return case.state.question is not None


def minutes_to_agree(case: CommandContext) -> bool:
    return not case.state.minutes_agreed
