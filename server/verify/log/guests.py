"""The guests of a log. From law 4 on they may speak, and they are in no count."""

from collections.abc import Mapping, Sequence
from typing import Any

from server.verify.chain import VerifiedEntry

# The only entries whose `person` may be a guest.
SPEECH_ENTRY_TYPES = (
    *("floor-asked", "floor-withdrawn", "floor-given", "floor-ended"),
    *("hand-lowered", "muted", "note-added"),
)


def is_guest(person: str) -> bool:
    return person.startswith("g")


def seats_guest_in_room(entry: VerifiedEntry) -> bool:
    return entry.type == "guest-invited" and (entry.data or {}).get("place") == "in_room"


class GuestList:
    """Follows whom the chair admitted. The law's replay checks which parts were open to them."""

    def __init__(self, first: Mapping[str, Any]) -> None:
        self.may_speak = first.get("law", 0) >= 4
        self._named: dict[str, str] = {}
        self.came: dict[str, str] = {}  # names by pseudonym
        self.inside: set[str] = set()

    def follow(self, entry: VerifiedEntry) -> None:
        if not (self.may_speak and entry.data and entry.type.startswith("guest-")):
            return
        guest = str(entry.data.get("guest"))
        if "name" in entry.data:
            self._named.setdefault(guest, str(entry.data["name"]))
        elif entry.data.get("admitted") and guest in self._named and is_guest(guest):
            self.came[guest] = self._named[guest]
            self.inside.add(guest)
        else:
            self.inside.discard(guest)


def guest_names(log: Sequence[VerifiedEntry]) -> dict[str, str]:
    guests = GuestList(log[0].data or {})
    for entry in log:
        guests.follow(entry)
    return guests.came
