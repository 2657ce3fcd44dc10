"""Session timers (RFC 4028). The gateway follows the peer's timer and never asks for one."""

import re
from dataclasses import dataclass
from typing import Literal, Self

Role = Literal["uac", "uas"]  # the sender of a request, or its receiver
SHORTEST = 2  # seconds; the RFC's minimum of 90 binds the side that asks


@dataclass(frozen=True, slots=True)
class SessionTimer:
    seconds: int
    we_refresh: bool

    @classmethod
    def parse(cls, session_expires: str, our_role: Role, peer_supports: bool) -> Self | None:
        seconds = re.match(r"\d{1,9}", session_expires)
        if not seconds:
            return None
        named = re.search(r"refresher *= *(ua[cs])", session_expires)
        refresher = named[1] if named else "uac"
        return cls(int(seconds[0]), refresher == our_role or not peer_supports)

    @property
    def due_in(self) -> float:
        """The seconds until we refresh, or until we end a call that the peer did not refresh."""
        seconds = max(self.seconds, SHORTEST)
        return seconds / 2 if self.we_refresh else seconds - min(32, seconds / 3)

    def header(self, our_role: Role) -> str:
        refresher = "uac" if self.we_refresh == (our_role == "uac") else "uas"
        return f"Session-Expires: {self.seconds};refresher={refresher}"
