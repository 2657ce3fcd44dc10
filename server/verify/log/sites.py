"""The verifier's independent account of who sits at which site, and which sites have a link."""

from collections.abc import Collection, Mapping
from typing import Any

from server.verify.chain import VerifiedEntry

MAIN = "main"  # every member and room device that no named site lists
# Without sites and calls, attendance does not depend on these entries.
LINK_ENTRY_TYPES = frozenset({"checkpointed", "chair-taken", "chair-handed"})


class Sites:
    """The sites after the log entries read so far."""

    def __init__(self) -> None:
        self.names: dict[str, str] = {}  # by site
        self.tellers: dict[str, str | None] = {}  # by site
        self._site_of_person: dict[str, str] = {}
        self._site_of_device: dict[str, str] = {}
        self._connected_devices: list[str] | None = None  # until the recorder has reported
        self.chair = ""
        self._media: list[str] = []  # of the last checkpoint that names them
        self._had_hall_device = False

    def read(self, entry: VerifiedEntry) -> None:
        data = entry.data or {}
        if entry.type == "checkpointed" and data.get("media") is not None:
            self._media = data["media"]
            self._had_hall_device = self._had_hall_device or "hall" in self._media
        match entry.type:
            case "opened":
                self.chair = entry.actor
            case "chair-taken" | "chair-handed":
                self.chair = data["person"]
            case "site-named":
                self._read_naming(data)
            case "checkpointed" if self.names and data.get("room_devices") is not None:
                self._connected_devices = data["room_devices"]
            case _:
                pass

    def _read_naming(self, data: Mapping[str, Any]) -> None:
        site = data["site"]
        self.names[site] = data["name"]
        for other_site, teller in self.tellers.items():
            if teller in data["people"]:
                self.tellers[other_site] = None
        self.tellers[site] = data["teller"]
        self._site_of_person = _reassigned(self._site_of_person, site, data["people"])
        self._site_of_device = _reassigned(self._site_of_device, site, data["devices"])

    def of(self, person: str) -> str:
        return self._site_of_person.get(person, MAIN)

    def of_device(self, device: str) -> str:
        return self._site_of_device.get(device, MAIN)

    def reachable(self, connected_people: Collection[str], chair_is_in_room: bool) -> set[str]:
        """Returns the chair's site and those with a link, given who in a room is connected."""
        chair_sites = {self.of(self.chair)} if chair_is_in_room else set()
        return chair_sites | self.linked(connected_people)

    def linked(self, connected_people: Collection[str]) -> set[str]:
        if self._connected_devices is None:
            return {MAIN, *self.names}
        return {
            *map(self.of_device, self._connected_devices),
            *map(self.of, connected_people),
        }

    def lacks_hall_device(self, has_seated_members: bool) -> bool:
        """Whether a recording of a session without sites lacks the device of a hall in use."""
        is_in_use = self._had_hall_device or has_seated_members
        return is_in_use and bool(self._media) and "hall" not in self._media

    def is_teller_for(self, teller: str, person: str) -> bool:
        return self.tellers.get(self.of(person)) == teller


def _reassigned(site_of: Mapping[str, str], site: str, keys: Collection[str]) -> dict[str, str]:
    """Returns the assignment in which exactly these members or devices belong to the site."""
    elsewhere = {key: other_site for key, other_site in site_of.items() if other_site != site}
    return elsewhere | dict.fromkeys(keys, site)
