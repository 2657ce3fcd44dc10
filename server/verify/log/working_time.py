"""The verifier's independent measure of how long a cell worked."""

from collections.abc import Container
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta

from server.verify.chain import VerifiedEntry
from server.verify.malformed import DATA_ERRORS
from server.verify.values import parse_log_time

IDLE = timedelta(hours=4)  # so long without a step of the proceedings, the room was left open
_MINUTE = timedelta(minutes=1)
_NO_STEP = (
    *("device-certified", "checked-in", "ballot-cast", "box-ballot"),
    *("message-said", "paper-shown"),
)


def is_step(entry: VerifiedEntry, members: Container[str]) -> bool:
    return entry.actor in members and entry.type not in _NO_STEP


def minutes_without_quorum(entry: VerifiedEntry) -> int:
    """Returns the figure that a score or a close states. Only a replay of the law checks it."""
    minutes: int = (entry.data or {}).get("minutes_without_quorum") or 0
    return minutes


@dataclass(slots=True)
class WorkingTime:
    """Adds up the time from the opening on, without recesses and the server's outages.

    Older scores count idle hours.
    """

    counts_idle: bool = False
    worked: timedelta = timedelta()
    since: datetime | None = None  # the last step; None before the opening and in a recess
    down: timedelta = timedelta()  # since the last step
    total_down: timedelta = timedelta()  # since the opening, outside recesses

    def follow(self, entry: VerifiedEntry, members: Container[str]) -> None:
        if entry.type in ("opened", "resumed"):
            self.since = entry.time
            self.down = timedelta()
        elif entry.type == "server-restarted" and self.since and entry.data:
            with suppress(*DATA_ERRORS):  # the check of the course reports it
                outage = entry.time - parse_log_time(entry.data["since"])
                self.down += outage
                self.total_down += outage
        elif entry.type == "recess-begun":
            self.worked = self.until(entry.time)
            self.since = None
        elif self.since and is_step(entry, members):
            self.worked = self.until(entry.time)
            self.since = entry.time
            self.down = timedelta()

    def until(self, now: datetime) -> timedelta:
        if self.since is None or (now - self.since >= IDLE and not self.counts_idle):
            return self.worked
        return self.worked + max(now - self.since - self.down, timedelta())

    def outage_minutes(self, now: datetime) -> int:
        """Returns how many more whole minutes there would be without the server's outages."""
        worked = self.until(now)
        return (worked + self.total_down) // _MINUTE - worked // _MINUTE
