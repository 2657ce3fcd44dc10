"""Tables of cells, their members and their offices."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import UniqueConstraint

from server.base.account_control import Control
from server.store.columns import Flag, Id, Key, Sql, ref, table

LeftReason = Literal["transferred", "died", "expelled", "unknown"]
Temporary = Literal["none", "elsewhere", "here"]
OfficeKind = Literal["secretary", "deputy", "removal"]
ChangeKind = Literal["admission", "official", "strike", "expulsion"] | OfficeKind
Mark = Literal["paid", "exempt"]


@dataclass(frozen=True, slots=True)
class CellRow:
    id: Key
    name: str
    committee: str
    code: str
    created_at: dt.datetime


cell = table("cell", CellRow)


@dataclass(frozen=True, slots=True)
class MemberRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    account_id: Annotated[str | None, ref("account")]
    name: str
    phone: Annotated[str, Sql(20)]
    kind: Annotated[str, Sql(20)]
    exempt: Flag
    suspended: Flag
    detained: Flag
    temporary: Annotated[Temporary, Sql(20, default="none")]
    circumstance: Annotated[str, Sql(20, default="none")]
    honour: str
    email: Annotated[str, Sql(254, default="")]
    left_at: dt.date | None
    # Means nothing without `left_at`.
    left_reason: Annotated[LeftReason, Sql(20, default="transferred")]
    admitted_on: dt.date | None  # to the Party, as a probationary member
    official_on: dt.date | None
    transferred_to: str  # the Party organisation; empty unless they left by transfer
    created_at: dt.datetime
    control: Annotated[Control, Sql(10, default="manages")]
    # In place of `account_id`, while the account may not open this cell.
    waiting_account_id: Annotated[str | None, Sql(40, index=True)]

    @property
    def named_account(self) -> str:
        """The account that the entry has or waits for. Never grant access by it."""
        return self.account_id or self.waiting_account_id or ""


member = table("member", MemberRow, UniqueConstraint("cell_id", "phone"))


@dataclass(frozen=True, slots=True)
class RoleRow:
    id: Key
    account_id: Annotated[str, ref("account")]
    role: Annotated[str, Sql(20)]
    cell_id: Annotated[str | None, ref("cell")]
    granted_at: dt.datetime
    ended_at: dt.datetime | None
    body_id: Id | None  # of an officer or a body's administrator; null: the root


role = table("role", RoleRow)


@dataclass(frozen=True, slots=True)
class AuthorisationRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    issuer: str
    number: str
    date: dt.date
    valid_until: dt.date
    created_at: dt.datetime


authorisation = table("authorisation", AuthorisationRow)


# Members are named without a foreign key, so that one entered by mistake can still be deleted.
# never changed.
@dataclass(frozen=True, slots=True)
class RosterChangeRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    proposal: Annotated[str | None, Sql(100)]  # "<session>.<motion>"; null for a handover
    kind: Annotated[ChangeKind, Sql(20)]
    member_id: Id | None
    entered_by: Annotated[str, ref("account")]
    entered_at: dt.datetime
    issuer: str = ""  # of the approving document
    number: str = ""
    date: dt.date | None = None  # null: the proposal was dismissed
    reason: str = ""  # why it was dismissed


roster_change = table("roster_change", RosterChangeRow, UniqueConstraint("proposal"))


@dataclass(frozen=True, slots=True)
class PartyGroupRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    name: str
    head_id: Id
    member_ids: list[str]  # without the head


party_group = table("party_group", PartyGroupRow)


# At the committee: who leads a cell, as it reported; never changed.
@dataclass(frozen=True, slots=True)
class RegisteredOfficesRow:
    peer_id: Key
    cell_id: Key
    n: Annotated[int, Sql(primary_key=True, autoincrement=False)]
    body: str  # JSON
    received_at: dt.datetime


registered_offices = table("registered_offices", RegisteredOfficesRow)


# A month without a row is unpaid.
@dataclass(frozen=True, slots=True)
class DuesMarkRow:
    member_id: Annotated[str, ref("member", primary_key=True)]
    month: Annotated[str, Sql(7, primary_key=True)]  # 2026-12
    mark: Annotated[Mark, Sql(10)]
    recorded_by: Annotated[str, ref("account")]
    recorded_at: dt.datetime


dues_mark = table("dues_mark", DuesMarkRow, tag="private")


# Only added to; the highest `n` of a task counts.
@dataclass(frozen=True, slots=True)
class TaskReportRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    member_id: Annotated[str, ref("member")]
    task_id: Annotated[str, Sql(60)]  # "<session>:t1"
    state: Annotated[str, Sql(10)]
    text: str
    reported_at: dt.datetime


task_report = table("task_report", TaskReportRow)


# A commendation or sanction that a document decided.
@dataclass(frozen=True, slots=True)
class RecordEntryRow:
    id: Key
    member_id: Annotated[str, ref("member")]
    kind: Annotated[str, Sql(20)]
    title: str
    issuer: str
    number: str
    date: dt.date
    entered_by: Annotated[str, ref("account")]
    entered_at: dt.datetime
    withdrawn_by: Annotated[str | None, ref("account")]
    withdrawn_at: dt.datetime | None


record_entry = table("record_entry", RecordEntryRow, tag="private")


@dataclass(frozen=True, slots=True)
class RecordRequestRow:
    id: Key
    member_id: Annotated[str, ref("member")]
    text: str
    asked_at: dt.datetime
    answer: str
    answered_by: Annotated[str | None, ref("account")]
    answered_at: dt.datetime | None


record_request = table("record_request", RecordRequestRow, tag="private")


# Apart from `access_line`, whose entries administrators and other installations learn of.
@dataclass(frozen=True, slots=True)
class RecordReadingRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    # No foreign key: a look at a member entered by mistake must not keep them from being deleted.
    member_id: Annotated[str, Sql(40, index=True)]
    account_id: Annotated[str, ref("account")]
    read_at: dt.datetime


record_reading = table("record_reading", RecordReadingRow, tag="deleted_with_member")


@dataclass(frozen=True, slots=True)
class CellOpinionRow:
    id: Key
    member_id: Annotated[str, ref("member")]
    text: str
    sent_at: dt.datetime
    answer: str = ""
    answered_by: str = ""
    answered_at: dt.datetime | None = None


cell_opinion = table("cell_opinion", CellOpinionRow, tag="private")


@dataclass(frozen=True, slots=True)
class NamedOpinion(CellOpinionRow):
    member_name: str = ""  # at that time: the cell can change the register's


@dataclass(frozen=True, slots=True)
class CommitteeOpinionRow(NamedOpinion):
    member_id: Annotated[str, ref("registered_member")]
    device_id: Annotated[str | None, ref("member_device")] = None  # null: sent through a link


committee_opinion = table("committee_opinion", CommitteeOpinionRow)


# Upper committee: sent to a verified contact.
@dataclass(frozen=True, slots=True)
class OpinionLinkRow:
    id: Key  # of the message that carries it
    member_id: Annotated[str, ref("registered_member")]
    token_hash: Annotated[str, Sql(64, unique=True)]
    sent_at: dt.datetime


opinion_link = table("opinion_link", OpinionLinkRow)


@dataclass(frozen=True, slots=True)
class YearlyReviewRow:
    cell_id: Annotated[str, ref("cell", primary_key=True)]
    year: Annotated[int, Sql(primary_key=True)]
    due_on: dt.date  # of the self-assessments
    opened_at: dt.datetime


yearly_review = table("yearly_review", YearlyReviewRow)


# Only the sections that a leader has changed; the others are drafted anew.
@dataclass(frozen=True, slots=True)
class YearSummaryRow:
    cell_id: Annotated[str, ref("cell", primary_key=True)]
    year: Annotated[int, Sql(primary_key=True)]
    sections: Any


year_summary = table("year_summary", YearSummaryRow)


@dataclass(frozen=True, slots=True)
class SelfAssessmentRow:
    member_id: Annotated[str, ref("member", primary_key=True)]
    year: Annotated[int, Sql(primary_key=True)]
    draft: dict[str, str]  # as last typed; only its author reads it
    handed: dict[str, str]  # as last handed in
    handed_at: dt.datetime | None
    on_paper: bool  # a leader has received a paper


self_assessment = table("self_assessment", SelfAssessmentRow, tag="private")
