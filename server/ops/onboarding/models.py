"""API models for importing a member list and inviting its people."""

from datetime import datetime

from pydantic import AwareDatetime, Field

from server.accounts.messages.queries.invitations import Stage, Way
from server.accounts.people.lists.offices import OfficeAnswer
from server.accounts.people.lists.organisation import Severity
from server.base.interface_text import InterfaceText, MessageError
from server.base.model import Model
from server.ops.onboarding.queries.list_imports import State


class ListCounts(Model):
    """The first five are added."""

    bodies: int = 0
    cells: int = 0
    members: int = 0
    officers: int = 0
    offices: int = 0  # given or ended
    corrected: int = 0
    moved: int = 0
    left: int = 0
    proposals: int = 0
    withdrawn: int = 0  # proposals of earlier lists
    unchanged: int = 0
    passed: int = 0  # skipped rows: members at a committee, officers elsewhere


class ListFinding(Model):
    severity: Severity
    sheet: str
    line: int  # 0: the file as a whole
    name: str
    text: InterfaceText


class ListedCell(Model):
    """A cell as the file describes it."""

    name: str
    official: int
    probationary: int
    secretary: str  # empty if the file names none
    deputies: list[str]


class ListSummary(Model):
    counts: ListCounts = ListCounts()
    errors: int = 0
    skipped: int = 0
    total_findings: int = 0
    findings: list[ListFinding]  # the first few, the gravest first
    notes: list[InterfaceText]
    asks_kind: bool = False  # the list does not say who is official
    asks_cell: bool = False  # the list names no cell
    unclear_offices: list[str] = Field(default_factory=list)  # titles, the most frequent first
    cells: list[ListedCell] = Field(default_factory=list)  # empty if the file has more than a few


class ListImport(Model):
    id: str
    file_name: str
    state: State
    summary: ListSummary | None  # null until it is checked
    changed_at: datetime
    offices: dict[str, OfficeAnswer] | None = None  # the answers that came with the file


class LatestList(Model):
    latest: ListImport | None


class ListConfirmation(Model):
    id: str


class StageCount(Model):
    stage: Stage
    n: int


class FailureCount(Model):
    cause: MessageError
    n: int


class Reach(Model):
    """How many a request with these options would invite."""

    way: Way
    leaders_only: bool
    again: bool
    n: int


class PartProgress(Model):
    """Of a body below, with all its cells, or of a cell of the body itself."""

    id: str
    is_cell: bool
    name: str
    people: int
    come_in: int


class InvitationProgress(Model):
    people: int
    stages: list[StageCount]
    failures: list[FailureCount]  # also of those that will be tried again
    awaiting_approval: int  # of the caller's own invitations
    ways: list[Way]  # that this installation can use
    reach: list[Reach]
    parts: list[PartProgress]
    as_of: datetime


class InvitationsBody(Model):
    """Invites up to a thousand. Sent again unchanged, it invites the next, and nobody twice."""

    way: Way
    leaders_only: bool = False
    again: bool = False  # also reinvite people with a valid link, which is revoked
    as_of: AwareDatetime  # of the progress that the caller saw


class InvitationsMade(Model):
    invited: int
    more: bool


class FirstLeader(Model):
    member_id: str
    name: str
    phone: str
    stage: Stage


class FirstStepsState(Model):
    has_recovery_codes: bool  # the caller's own
    has_members: bool
    leaders: list[FirstLeader]  # those who have set up their account first
    more_leaders: bool
    is_paired: bool  # both sides have confirmed, and a request was accepted
    awaited_peer: str  # the name of a peer that only this side is known to have confirmed
    has_backup: bool  # a good one, and not on the data's disk
    has_committee_name: bool  # for documents: its own at a committee, else that of every cell
    awaits_ruling: bool  # whoever is invited now must choose a password


class FirstSteps(Model):
    state: FirstStepsState | None
