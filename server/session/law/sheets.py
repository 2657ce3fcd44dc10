"""Bulk commands that enter the whole meeting room's attendance or show of hands at once.

Each person still gets a log entry of their own, judged as if it had been given alone. If one
is refused, nothing is written.
"""

from collections.abc import Sequence
from typing import Any

from pydantic import Field

from server.base.model import Model
from server.session.law import opening, votes
from server.session.law.context import CommandContext, Events, member_of, motion_of
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command, EnterHand, MarkInRoom, MotionCommand
from server.session.law.sites import require_may_enter_hand
from server.session.log.events import CheckedIn, Choice, Event, HandEntered, HandStruck
from server.session.log.state import MotionStage

MAX_NAMES = 1000


class MarkAllInRoom(Command):
    people: list[str] = Field(min_length=1, max_length=MAX_NAMES)


class HandLine(Model):
    person: str
    choice: Choice | None  # None: raised no hand, which strikes one entered before


class EnterHands(MotionCommand):
    hands: list[HandLine] = Field(min_length=1, max_length=MAX_NAMES)


def ready_for_sheet(context: CommandContext) -> None:
    """Refuses bulk entry if there is no meeting room or the procedure version is below 2."""
    opening.ready_with_room(context)
    if not context.state.convened.under_law(2):
        raise Unlawful("sheet_before_law")


def mark_all_in_room(context: CommandContext[MarkAllInRoom]) -> Events:
    """Checks in several members in the meeting room, skipping those already present."""
    body = context.body
    _require_distinct(context, body.people)
    events: Events = []
    for person in body.people:
        if not member_of(context.state, person).present:
            single = MarkInRoom(command_id=body.command_id, person=person)
            events += opening.mark_in_room(context.with_body(single))
    return events


def enter_hands(context: CommandContext[EnterHands]) -> Events:
    """Records a show of hands for several members, skipping those who voted on a device."""
    body = context.body
    motion = motion_of(context.state, body.motion)
    if motion.stage is not MotionStage.OPEN:
        raise Unlawful("hand_motion_closed")
    _require_distinct(context, [line.person for line in body.hands])
    events: Events = []
    for line in body.hands:
        if line.person in motion.ballots:
            continue
        if line.choice is not None:
            single = EnterHand(
                command_id=body.command_id, motion=motion.id, person=line.person, choice=line.choice
            )
            events += votes.enter_hand(context.with_body(single))
        elif line.person in motion.hands:
            require_may_enter_hand(context, line.person)
            events.append(HandStruck(motion.id, line.person))
    return events


def command_behind(events: Sequence[Event]) -> tuple[str, dict[str, Any]] | None:
    """Returns the bulk check-in or show-of-hands command that produced these events, or None."""
    hands = [event for event in events if isinstance(event, HandEntered | HandStruck)]
    if len(hands) > 1 or any(isinstance(hand, HandStruck) for hand in hands):
        lines = [{"person": row.person, "choice": getattr(row, "choice", None)} for row in hands]
        return "enter-hands", {"motion": hands[0].motion, "hands": lines}
    people = [event.person for event in events if isinstance(event, CheckedIn)]
    return ("mark-all-in-room", {"people": people}) if len(people) > 1 else None


def _require_distinct(context: CommandContext, people: list[str]) -> None:
    seen: set[str] = set()
    for person in people:
        name = member_of(context.state, person).line.name
        if person in seen:
            raise Unlawful("sheet_name_twice", name=name)
        seen.add(person)
