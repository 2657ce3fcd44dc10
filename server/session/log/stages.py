"""The session's state machine: its stages and the legal transitions between them.

A session that is not yet convened has no log and therefore no stage here.
"""

from enum import StrEnum

from server.verify.malformed import Malformed


class Stage(StrEnum):
    CONVENED = "convened"
    WAITING = "waiting"  # people gather; nothing is discussed
    OPEN = "open"  # opened, purpose and guests; the session secretary is named
    ROLL_CALL = "roll_call"
    AGENDA = "agenda"  # quorum announced, agenda to be approved
    ITEMS = "items"
    CONCLUDING = "concluding"
    MINUTES = "minutes"  # read out and agreed
    RECESS = "recess"  # nothing is discussed or voted
    CLOSED = "closed"
    ADJOURNED = "adjourned"  # to another day, by a new convening
    ABANDONED = "abandoned"  # ended without a resolution


BROKEN_OFF = frozenset({Stage.ADJOURNED, Stage.ABANDONED})

TRANSITIONS: dict[Stage, frozenset[Stage]] = {
    Stage.CONVENED: frozenset({Stage.WAITING}) | BROKEN_OFF,
    Stage.WAITING: frozenset({Stage.OPEN}) | BROKEN_OFF,
    Stage.OPEN: frozenset({Stage.ROLL_CALL}) | BROKEN_OFF,
    Stage.ROLL_CALL: frozenset({Stage.AGENDA}) | BROKEN_OFF,
    Stage.AGENDA: frozenset({Stage.ITEMS, Stage.RECESS}) | BROKEN_OFF,
    Stage.ITEMS: frozenset({Stage.CONCLUDING, Stage.RECESS}) | BROKEN_OFF,
    Stage.CONCLUDING: frozenset({Stage.ITEMS, Stage.MINUTES, Stage.RECESS}) | BROKEN_OFF,
    Stage.MINUTES: frozenset({Stage.ITEMS, Stage.CLOSED, Stage.RECESS}) | BROKEN_OFF,
    Stage.RECESS: frozenset({Stage.AGENDA, Stage.ITEMS, Stage.CONCLUDING, Stage.MINUTES})
    | {Stage.CLOSED}  # left open after the minutes were approved
    | BROKEN_OFF,
    Stage.CLOSED: frozenset(),
    Stage.ADJOURNED: frozenset(),
    Stage.ABANDONED: frozenset(),
}

ENDED = frozenset({Stage.CLOSED, *BROKEN_OFF})
GATHERING = frozenset({Stage.CONVENED, Stage.WAITING})
RUNNING = frozenset(Stage) - ENDED - GATHERING  # opened and not ended: must be recorded
WORKING = RUNNING - {Stage.RECESS}
SPEAKING = WORKING - {Stage.OPEN}
COUNTED = RUNNING - {Stage.OPEN}  # roll call begun: attendance is kept
CALLED = COUNTED - {Stage.ROLL_CALL}  # the roll was called: who has not answered is not here


class IllegalTransition(Malformed):
    """Raised for a stage change that TRANSITIONS lacks; a fault, never a user's mistake."""


def checked_transition(old: Stage, new: Stage) -> Stage:
    """Returns `new` if that stage may follow `old`. Raises IllegalTransition."""
    if new not in TRANSITIONS[old]:
        raise IllegalTransition(f"{old} → {new}")
    return new
