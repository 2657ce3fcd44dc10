"""A ballot box in a session's state, with its Belenios election. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache

from server.base.errors import Conflict
from server.session.law.box_entries import address_of
from server.session.log.box_state import Box, BoxAddress
from server.session.log.decided import box_is_live, motion_of_box
from server.session.log.state import Motion, State
from voting import belenios

_read_box = lru_cache(maxsize=16)(belenios.read_box)  # every ballot needs it; nothing is secret


@dataclass(frozen=True, slots=True)
class CurrentBox:
    state: State
    motion: Motion
    box: Box

    @classmethod
    def find(cls, state: State, box_id: str) -> CurrentBox | None:
        """Finds a ballot box by id; None if it is unknown or was replaced by re-keying."""
        motion = motion_of_box(state, box_id)
        return cls(state, motion, motion.box) if motion and motion.box else None

    @property
    def is_live(self) -> bool:
        """Whether the ballot box is still in use, so that its key must be kept."""
        return box_is_live(self.state, self.motion)

    @property
    def address(self) -> BoxAddress:
        return address_of(self.state, self.motion, self.box)

    @property
    def description(self) -> str:
        at = self.address
        return belenios.description(at.installation, at.session, at.motion, self.motion.hash)

    def read(self, election: str = "", trustees: str = "") -> belenios.Box:
        """Parses the Belenios election from the given texts or the log. Raises BoxInvalid."""
        box = self.box
        texts = election or box.election, trustees or box.trustees
        return _read_box(box.id, self.description, box.slip, *texts)

    def owner(self, trustee: str) -> int:
        return self.box.all_trustees.index(trustee) + 1

    def add_up(self, stored: Mapping[str, str]) -> str:
        """The encrypted sum of the counted ballots. Raises Conflict."""
        return belenios.add_up(self.read(), self.counted_ballots(stored).values())

    def counted_ballots(self, stored: Mapping[str, str]) -> dict[str, str]:
        """Returns the counted ballots by hash. Raises Conflict if one is missing or altered."""
        counted = {digest: stored.get(digest, "") for _, digest in self.box.counted}
        if any(belenios.digest(text) != digest for digest, text in counted.items()):
            raise Conflict("box_ballots_lost")
        return counted
