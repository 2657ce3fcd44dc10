"""The guests of a log. From law 4 on they may speak, and they are in no count.

The log knows a guest by a pseudonym. One visit reads like this:

    guest-invited    g1, name Lan       g1 is introduced; `guest-asked` does the same
    guest-answered   g1, admitted       g1 may enter; before law 5, or in the room, g1 is inside
    guest-entered    g1                 g1 is inside and may be given the floor
    guest-left       g1                 g1 is outside; a refusal or `guest-uninvited` does the same
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.log.laws import under_law

# The only entries whose `person` may be a guest.
SPEECH_ENTRY_TYPES = (
    *("floor-asked", "floor-withdrawn", "floor-given", "floor-ended"),
    *("hand-lowered", "muted", "note-added", "text-presented"),
)


def is_guest(person: str) -> bool:
    """Whether this is a guest's pseudonym, such as g1, and not a member's, such as p01."""
    return person.startswith("g")


def seats_guest_in_room(entry: VerifiedEntry) -> bool:
    """Whether the entry invites a guest into the meeting room."""
    return entry.type == "guest-invited" and (entry.data or {}).get("place") == "in_room"


@dataclass(frozen=True, slots=True)
class _GuestEntry:
    """What an entry says about a guest."""

    guest: str
    name: str | None  # only an entry that introduces the guest has one
    admits: bool


def _read_guest_entry(entry: VerifiedEntry) -> _GuestEntry | None:
    """Returns None if the entry is about something else, or its content was destroyed."""
    if not entry.type.startswith("guest-") or not entry.data:
        return None
    return _GuestEntry(
        guest=str(entry.data.get("guest")),
        name=str(entry.data["name"]) if "name" in entry.data else None,
        admits=bool(entry.data.get("admitted")),
    )


class GuestList:
    """Follows whom the chair admitted. The law's replay checks which parts were open to them."""

    def __init__(self, summons: Mapping[str, Any]) -> None:
        self.may_speak = under_law(summons, 4)  # otherwise the list stays empty
        self._enters_by_page = under_law(summons, 5)  # with an entry of their own
        self._seated_in_room: set[str] = set()
        self._admitted: set[str] = set()
        self._introduced: dict[str, str] = {}  # names by pseudonym, as first given
        self.ever_admitted: dict[str, str] = {}  # names by pseudonym
        self.inside: set[str] = set()

    def follow(self, entry: VerifiedEntry) -> None:
        """Takes the log's next entry into account."""
        guest_entry = _read_guest_entry(entry) if self.may_speak else None
        if guest_entry is None:
            return
        guest = guest_entry.guest
        if guest_entry.name is not None:
            self._introduced.setdefault(guest, guest_entry.name)
            if seats_guest_in_room(entry):
                self._seated_in_room.add(guest)
        elif guest_entry.admits and self._can_be_admitted(guest):
            self._admitted.add(guest)
            if guest in self._seated_in_room or not self._enters_by_page:
                self._enter(guest)
        elif entry.type == "guest-entered" and guest in self._admitted:
            self._enter(guest)
        else:
            self._admitted.discard(guest)
            self.inside.discard(guest)

    def may_be_sent_out(self, person: str) -> bool:
        """Whether the application may end this person's turn, as it does when a guest goes."""
        return self._enters_by_page and person in self.ever_admitted

    def _enter(self, guest: str) -> None:
        self.ever_admitted[guest] = self._introduced[guest]
        self.inside.add(guest)

    def _can_be_admitted(self, guest: str) -> bool:
        """A forged log must not pass off an unnamed person, or a member, as a guest."""
        return guest in self._introduced and is_guest(guest)


def guest_names(log: Sequence[VerifiedEntry]) -> dict[str, str]:
    """Returns the name of every guest who was admitted, by pseudonym."""
    guests = GuestList(log[0].data or {})
    for entry in log:
        guests.follow(entry)
    return guests.ever_admitted
