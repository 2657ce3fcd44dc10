"""Log events for convening, and for the leaders' changes before the opening."""

from dataclasses import dataclass
from typing import Annotated, Any, ClassVar, Literal

from pydantic import Field

from server.session.log.events_sittings import Sitting
from server.session.log.events_work import AnswerLine, TaskLine
from server.session.log.resolution import OMITTED_IF_NONE
from voting.kinds import ONE_ROOM, REHEARSAL, LoggedKind

# A session is held, written up and judged by the versions that were current at its convening.
LAW = 6  # increase when the law becomes stricter: see `Convened.under_law`
WORDING = 6  # increase when a sentence of the log or documents changes: see base.texts
IMPLIED_WORDING = 1  # of a log that names none

SessionMode = Literal["online", "hybrid", "in_room"]
Declared = Literal["state_secret", "discipline", "personnel", "election"]  # by whoever adds it


@dataclass(frozen=True, slots=True, kw_only=True)
class RosterLine:
    """A member on a session's roster, which omits guests. `id` is a pseudonym such as p01."""

    id: str
    member_id: str
    name: str
    title: str  # "Bí thư", "Phó Bí thư", "Chi ủy viên", ""
    honour: str
    official: bool
    exempt: bool = False
    suspended: bool = False
    prosecuted: bool = False
    temporary: Literal["none", "elsewhere", "here"] = "none"
    circumstance: str = "none"


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaLine:
    id: str
    number: int
    kind: Literal["report", "discussion", "vote", "other"]
    title: str
    minutes: int
    motion: str | None = None  # the text to vote on
    decision: str = "ordinary"
    contents: tuple[Declared, ...] = ()
    presenter_id: Annotated[str | None, OMITTED_IF_NONE] = None  # a member id; only a plan

    @property
    def secret(self) -> bool:
        return "state_secret" in self.contents


@dataclass(frozen=True, slots=True, kw_only=True)
class DocumentLine:
    id: str
    item_id: str | None
    name: str
    pages: int
    size: int
    sha256: str
    uploaded_at: str
    late_reason: str | None = None
    contents: tuple[Declared, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Authorisation:
    """The upper committee's permission to meet online. Dates are ISO dates."""

    issuer: str
    number: str
    date: str
    valid_until: str


@dataclass(frozen=True, slots=True, kw_only=True)
class EligibilitySum:
    """The member counts at convening that decide if a cell may meet online (03-HD/TW II.1.1)."""

    members: int
    denominator: int
    cannot_meet: int
    needed: int
    eligible: bool
    sentence: str


@dataclass(frozen=True, slots=True)
class GroupLine:
    id: str
    name: str
    members: tuple[str, ...]  # member ids, the head first


@dataclass(frozen=True, slots=True)
class RoundLine:
    """A round of party groups as it was convened. Its sessions differ only in `group`."""

    id: str
    group: str  # the id of the one that meets
    groups: tuple[GroupLine, ...]

    @property
    def group_name(self) -> str:
        return next((group.name for group in self.groups if group.id == self.group), "")

    @property
    def in_other_groups(self) -> set[str]:
        return {id_ for group in self.groups if group.id != self.group for id_ in group.members}


@dataclass(frozen=True, slots=True, kw_only=True)
class Convened:
    """The log's first event: roster, agenda and the full rules, so that it is self-contained."""

    TYPE: ClassVar[str] = "convened"
    installation: str
    seal_key: str  # key id of the installation
    seal_spki: str  # base64url
    cell_id: str
    cell_name: str
    committee: str
    title: str
    starts_at: str
    place: str
    mode: SessionMode
    chair: str
    deputy: str | None
    roster: tuple[RosterLine, ...]
    items: tuple[AgendaLine, ...]
    documents: tuple[DocumentLine, ...]
    authorisation: Authorisation
    eligibility: EligibilitySum
    rule_version: str
    rules: dict[str, Any]
    web_bundle: str  # SHA-256 of the web bundle that members load
    law: int = 0  # by which the session is held: `LAW`; release 0.1.0 named none
    wording: int = IMPLIED_WORDING  # in which its log and documents are written: `WORDING`
    kind: LoggedKind = "monthly"
    cell_members: int = 0  # of the whole cell, where the roster is a part of it
    tasks: tuple[TaskLine, ...] = ()
    answers: tuple[AnswerLine, ...] = ()
    month: Annotated[str | None, OMITTED_IF_NONE] = None  # that it is for, such as 2026-12
    minute_taker_id: Annotated[str | None, OMITTED_IF_NONE] = None  # a member id; only a plan
    round: Annotated[RoundLine | None, OMITTED_IF_NONE] = None  # from law 4 on
    # The earlier sittings that it continues, oldest first; from law 5 on.
    sittings: Annotated[tuple[Sitting, ...], Field(exclude_if=lambda rows: not rows)] = ()

    def under_law(self, version: int) -> bool:
        """Whether the session uses this version of the rules of procedure, or a later one."""
        return self.law >= version

    @property
    def accepted_wordings(self) -> tuple[int, ...]:
        """The versions of the text templates that the session's documents may use, newest first.

        A session of release 0.1.0 has wording 0 in what was written before the upgrade.
        """
        return (self.wording,) if self.under_law(1) else (self.wording, 0)

    @property
    def one_room(self) -> bool:
        """Whether the session is held in one room, without remote members or a recording."""
        return self.mode == ONE_ROOM

    @property
    def rehearsal(self) -> bool:
        """Whether this is a practice session: not binding, not recorded, and deleted afterwards."""
        return self.kind == REHEARSAL

    @property
    def has_room(self) -> bool:
        return self.mode != "online"


@dataclass(frozen=True, slots=True)
class DocumentAdded:
    """An attachment that came after the convening, with its reason when it came late."""

    TYPE: ClassVar[str] = "document-added"
    document: DocumentLine
    by: str


@dataclass(frozen=True, slots=True)
class DocumentWithdrawn:
    """An attachment withdrawn before the opening. Its content is destroyed; this entry stays.

    `replaced_by` is the id of the attachment that replaces it, if one does.
    """

    TYPE: ClassVar[str] = "document-withdrawn"
    document: DocumentLine
    reason: str
    replaced_by: str | None


@dataclass(frozen=True, slots=True)
class Rescheduled:
    """The session's time or place was changed before anybody gathered.

    Eligibility is recalculated for the new day. `rules` and `rule_version` are set only if other
    rules are in force on that day, and apply from this entry on.
    """

    TYPE: ClassVar[str] = "rescheduled"
    starts_at: str
    place: str
    reason: str
    authorisation: Authorisation  # the one in force on the new day
    eligibility: EligibilitySum | None = None
    rule_version: str = ""
    rules: dict[str, Any] | None = None
    month: Annotated[str | None, OMITTED_IF_NONE] = None  # if it changes
    title: Annotated[str | None, OMITTED_IF_NONE] = None  # likewise


@dataclass(frozen=True, slots=True, kw_only=True)
class SummonsAmended:
    """The session's roster was replaced before the opening.

    Members keep their pseudonyms. Suspensions and prosecutions logged by `StandingNoted` are not in
    `roster` but stay in force, and `eligibility` accounts for them.
    """

    TYPE: ClassVar[str] = "summons-amended"
    reason: str
    roster: tuple[RosterLine, ...]
    chair: str
    deputy: str | None
    eligibility: EligibilitySum
    cell_members: int


ConvenedEvent = Convened | DocumentAdded | DocumentWithdrawn | Rescheduled | SummonsAmended
