"""Predicates for whether a lawful command has anything to act on now.

The UI offers only the commands that have.
"""

from server.session.law.case import Case
from server.session.law.leaderless import entitled
from server.session.log.state import ItemStage, Motion, MotionStage, Place


def here(case: Case) -> bool:
    return case.state.members[case.actor].checked_in


def not_remote(case: Case) -> bool:
    return _elsewhere(case, Place.REMOTE)


def not_in_room(case: Case) -> bool:
    return _elsewhere(case, Place.IN_ROOM)


def _elsewhere(case: Case, place: Place) -> bool:
    """Not counted as here, or as being at the other place."""
    return not here(case) or case.state.members[case.actor].place is not place


def may_go(case: Case) -> bool:
    return here(case) and case.actor != case.state.chair


def has_device(case: Case) -> bool:
    return any(c.revoked_at is None for c in case.state.members[case.actor].certificates)


def may_write(case: Case) -> bool:
    return here(case) and case.state.chat_allowed


def items_to_start(case: Case) -> bool:
    stages = (ItemStage.WAITING, ItemStage.POSTPONED)
    return any(item.stage in stages for item in case.state.items.values())


def at_item(case: Case) -> bool:
    return case.state.current is not None and case.state.pending is None


def may_ask(case: Case) -> bool:
    return here(case) and not has_floor(case) and not in_queue(case)


def in_queue(case: Case) -> bool:
    return case.actor in case.state.queue


def has_floor(case: Case) -> bool:
    return case.state.floor is not None and case.state.floor.person == case.actor


def motion_proposed(case: Case) -> bool:
    return at_item(case) and _on_current(case, MotionStage.PROPOSED)


def vote_to_repeat(case: Case) -> bool:
    return at_item(case) and _on_current(case, MotionStage.VOID)


def _on_current(case: Case, stage: MotionStage) -> bool:
    motions = case.state.motions_on(case.state.current or "")
    return any(m.stage is stage and m.repeated_by is None for m in motions)


def vote_open(case: Case) -> bool:
    return _put(case) is not None


def _put(case: Case) -> Motion | None:
    """The motion that is open for votes."""
    motion = case.state.pending
    return motion if motion is not None and motion.stage is MotionStage.OPEN else None


def may_cast(case: Case) -> bool:
    motion = _put(case)
    counted = motion is not None and motion.base is not None and case.actor in motion.base
    return here(case) and counted and _by_name(case)


def hands_to_enter(case: Case) -> bool:
    return case.state.convened.has_room and _by_name(case)


def _by_name(case: Case) -> bool:
    motion = _put(case)
    return motion is not None and motion.slip is None


def vote_pending(case: Case) -> bool:
    return case.state.pending is not None


def may_object(case: Case) -> bool:
    return here(case) and vote_pending(case)


def to_announce(case: Case) -> bool:
    return vote_pending(case) and not vote_open(case)


def may_ask_chair(case: Case) -> bool:
    """Somebody else who may preside is connected, and may have left the device alone."""
    state = case.state
    others = set(entitled(state)) - {case.actor}
    return state.question is None and any(state.members[p].connected for p in others)


def chair_asked(case: Case) -> bool:
    return case.state.question is not None


def minutes_to_agree(case: Case) -> bool:
    return not case.state.minutes_agreed
