"""The verifier's independent measure of how long a cell worked."""

from collections.abc import Container
from dataclasses import dataclass
from datetime import datetime, timedelta

from server.verify.chain import VerifiedEntry

IDLE = timedelta(hours=4)  # so long without a step of the proceedings, the room was left open
_NO_STEP = (
    *("device-certified", "checked-in", "ballot-cast", "box-ballot"),
    *("message-said", "paper-shown"),
)


def is_step(entry: VerifiedEntry, members: Container[str]) -> bool:
    return entry.actor in members and entry.type not in _NO_STEP


@dataclass(slots=True)
class WorkingTime:
    """Adds up the time from the opening on, without recesses. Older scores count idle hours."""

    counts_idle: bool = False
    worked: timedelta = timedelta()
    since: datetime | None = None  # the last step; None before the opening and in a recess

    def follow(self, entry: VerifiedEntry, members: Container[str]) -> None:
        if entry.type in ("opened", "resumed"):
            self.since = entry.time
        elif entry.type == "recess-begun":
            self.worked, self.since = self.until(entry.time), None
        elif self.since and is_step(entry, members):
            self.worked, self.since = self.until(entry.time), entry.time

    def until(self, now: datetime) -> timedelta:
        last = now - (self.since or now)
        return self.worked + last if self.counts_idle or last < IDLE else self.worked
