"""Votes by show of hands in the room, entered by name by the session's secretary."""

from collections.abc import Collection
from dataclasses import dataclass
from enum import StrEnum

from voting.ballot import Choice, Ledger, Motion
from voting.tally import Origin, Vote
from voting.texts import text_of


class HandRefusal(StrEnum):
    MOTION_CLOSED = "motion_closed"
    CHOICE_INVALID = "choice_invalid"
    NOT_IN_BASE = "not_in_base"
    NOT_IN_ROOM = "not_in_room"
    VOTED_ALREADY = "voted_already"

    @property
    def text_vi(self) -> str:
        return text_of(f"hand.{self}")


@dataclass(frozen=True, slots=True)
class Hand:
    """An accepted show-of-hands vote; `vote` turns it into a tally entry once it is logged."""

    member: str
    choice: Choice

    def vote(self, seq: int) -> Vote:
        return Vote(self.member, self.choice, Origin.HAND, seq)


@dataclass(frozen=True, slots=True)
class HandRefused:
    code: HandRefusal


def accept_hand(
    member: str, choice: str, ledger: Ledger, motion: Motion, in_room: Collection[str]
) -> Hand | HandRefused:
    """Decides whether to accept a member's raised hand; `in_room` is from the roll call."""
    if not motion.is_open:
        return HandRefused(HandRefusal.MOTION_CLOSED)
    if choice not in set(Choice):
        return HandRefused(HandRefusal.CHOICE_INVALID)
    if member not in motion.base:
        return HandRefused(HandRefusal.NOT_IN_BASE)
    if member not in in_room:
        return HandRefused(HandRefusal.NOT_IN_ROOM)
    if ledger.counted(motion.motion, member) is not None:
        return HandRefused(HandRefusal.VOTED_ALREADY)
    return Hand(member, Choice(choice))
