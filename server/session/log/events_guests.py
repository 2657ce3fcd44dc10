"""Log events for guests: officers of the upper committee who are not on the roster."""

from dataclasses import dataclass
from typing import ClassVar


@dataclass(frozen=True, slots=True)
class GuestAsked:
    """An officer asked to attend as a guest; the committee signed the names in `dispatch`."""

    TYPE: ClassVar[str] = "guest-asked"
    guest: str
    name: str
    committee: str
    dispatch: str


@dataclass(frozen=True, slots=True)
class GuestAnswered:
    """The chair admitted a guest, refused them, or asked them to leave."""

    TYPE: ClassVar[str] = "guest-answered"
    guest: str
    admitted: bool


@dataclass(frozen=True, slots=True)
class GuestLeft:
    TYPE: ClassVar[str] = "guest-left"
    guest: str


GuestEvent = GuestAsked | GuestAnswered | GuestLeft
