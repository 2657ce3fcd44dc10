"""The part of a session's state that keeps what happened in which order, for the record."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from server.session.log.events import Event

BRIEF = timedelta(minutes=2)  # a shorter interruption is mentioned only if it cost something
LEASE = timedelta(seconds=15)  # a device counts as connected for this long after it was heard


@dataclass(frozen=True, slots=True)
class Headcount:
    """The voters present from this moment on, and how many of the base the session needs."""

    at: datetime
    voters: frozenset[str]
    base: int
    needed: int

    @property
    def present(self) -> int:
        return len(self.voters)

    @property
    def quorate(self) -> bool:
        return self.present >= self.needed


@dataclass(frozen=True, slots=True)
class Step:
    """An entry of the proceedings, with the current item, offices and headcount after it."""

    seq: int
    at: datetime
    actor: str
    event: Event
    item: str | None
    chair: str
    secretary: str | None
    count: Headcount | None  # from the end of the roll call on


@dataclass(frozen=True, slots=True)
class History:
    steps: tuple[Step, ...] = ()
    counts: tuple[Headcount, ...] = ()
    media: tuple[tuple[datetime, tuple[str, ...]], ...] = ()  # each change of `Checkpointed.media`
    hall_link: tuple[datetime, ...] = ()  # when it was lost and restored, alternately
    outages: tuple[tuple[datetime, datetime], ...] = ()  # when the server stopped, and was back
    first_reports: tuple[datetime, ...] = ()  # of the recorder on the media, after each outage

    @property
    def hall_cut_off(self) -> bool:
        return len(self.hall_link) % 2 == 1

    @property
    def media_now(self) -> tuple[str, ...] | None:
        return self.media[-1][1] if self.media else None
