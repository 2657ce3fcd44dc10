"""What a session's first entry states of its earlier sittings. People are named by member id."""

from dataclasses import dataclass
from typing import Literal

from server.session.log.events_drafts import AmendmentAction
from server.session.log.events_work import TaskLine, TaskOutcome

# `absent` is none of the others, as when the roll call did not reach the member.
# "outage": the server was down when members were to come, so nobody knows whether this one tried.
Participation = Literal["present", "partly", "kept_out", "outage", "excused", "unexcused", "absent"]


@dataclass(frozen=True, slots=True)
class SittingMember:
    """One of the cell's own members who came to a sitting, or had to come."""

    member_id: str
    name: str
    participation: Participation
    spoke: bool

    @property
    def attended(self) -> bool:
        return self.participation in ("present", "partly")


@dataclass(frozen=True, slots=True)
class DraftChange:
    """The words of a draft's title, part or task before and after a sitting changed them."""

    old: str  # empty if it was added
    new: str  # empty if it was deleted


@dataclass(frozen=True, slots=True)
class SittingItem:
    """An agenda item that a sitting took up."""

    title: str
    finished: bool
    rejected: int  # motions
    changes: tuple[DraftChange, ...]  # to its draft, as that stood at the end


@dataclass(frozen=True, slots=True)
class SittingPaper:
    sha256: str
    lead_seconds: int  # from its sending to the hour in the summons


@dataclass(frozen=True, slots=True)
class SittingReview:
    """A task of an earlier session that a sitting reviewed."""

    task: TaskLine
    outcome: TaskOutcome


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenAmendment:
    """An amendment that a sitting left undecided. The other fields are those of its proposal."""

    draft: str  # its title
    member_id: str
    name: str
    action: AmendmentAction
    part: str | None
    part_text: str  # the words of `part` to which it refers
    text: str
    inside: bool | None
    cell: tuple[int, int] | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Sitting:
    """A sitting that was opened and broken off. Every field follows from its own log."""

    session: str
    head: str  # the hash of the entry that ended it
    summoned_at: str
    announced_at: str  # when it was last moved, or else summoned
    starts_at: str
    opened_at: str
    ended_at: str
    minutes_number: int | None  # None if its documents had no numbers yet
    resolution_number: int | None
    minutes: int  # of working time; 0 if it took up no item
    minutes_without_quorum: int  # of those; they do not count towards the session's length
    outage_minutes: int = 0  # that `minutes` would gain without the server's outages
    quorate: bool  # at any moment
    discussed: bool  # it has an opinion on record that is not a guest's
    lacks_media: bool  # its recording lacks sound or picture, which puts its verdict in doubt
    members: tuple[SittingMember, ...]
    items: tuple[SittingItem, ...]
    papers: tuple[SittingPaper, ...]
    passed: int  # motions
    reserved: int  # opinions
    petitions: int
    score: int | None  # the total, if it agreed one
    tasks: tuple[TaskLine, ...]  # that it gave
    reviews: tuple[SittingReview, ...]
    amendments: tuple[OpenAmendment, ...]
