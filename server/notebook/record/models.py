"""Request and response models for a member's record."""

import datetime as dt
from typing import Literal

from pydantic import Field

from server.accounts.people.models import StandingChange
from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.user_text import OneLine, Paragraphs
from server.notebook.record.queries import EntryKind
from server.notebook.tasks.models import TaskShown
from server.store.tables.people import LeftReason, Temporary


class RecordEntryBody(Model):
    kind: EntryKind
    title: OneLine = Field(max_length=300)
    issuer: str = Field(max_length=200)
    number: str = Field(max_length=200)
    date: dt.date


class RecordRequestBody(Model):
    member_id: str = Field(max_length=40)  # one of the caller's own
    text: Paragraphs = Field(max_length=1000)


class RecordAnswerBody(Model):
    text: Paragraphs = Field(max_length=1000)


class RecordStanding(Model):
    id: str
    name: str
    cell_name: str
    phone: str
    email: str
    kind: Literal["official", "probationary"]
    offices: list[Literal["secretary", "deputy"]]
    exempt: bool
    suspended: bool
    detained: bool
    temporary: Temporary
    admitted_on: dt.date | None
    official_on: dt.date | None
    probation_ends: dt.date | None
    left_at: dt.date | None
    left_reason: LeftReason
    transferred_to: str


class RecordAttendance(Model):
    title: str  # empty for a former member
    starts_at: dt.datetime
    meets_at: dt.datetime
    mark: Literal["present", "excused", "absent"]


class RecordDues(Model):
    month: str  # 2026-12
    mark: str  # paid, exempt


class RecordDecision(Model):
    """A commendation, a sanction or a yearly class."""

    kind: Literal["commendation", "discipline", "classification"]
    title: InterfaceText
    date: dt.date
    source: InterfaceText  # the session or the document, as a sentence
    entry_id: str | None = None  # None: a session decided it, and its log is not changed


class RecordRequest(Model):
    id: str
    text: str
    asked_at: dt.datetime
    answer: str
    answered_by: str | None
    answered_at: dt.datetime | None
    due_on: dt.date  # the last day for the answer
    due_uncertain: bool  # no Party body has confirmed the period
    overdue: bool  # and still unanswered


class RecordReader(Model):
    name: str
    own: bool
    times: int
    last_at: dt.datetime


class MemberRecord(Model):
    """Every list has the newest first."""

    standing: RecordStanding
    history: list[StandingChange]
    attendance: list[RecordAttendance]
    dues: list[RecordDues]
    tasks: list[TaskShown]  # none for a former member
    decisions: list[RecordDecision]
    requests: list[RecordRequest]
    readers: list[RecordReader]  # only for the member
    may_change: bool  # the viewer may enter decisions and answer requests


class OwnRecords(Model):
    records: list[MemberRecord]  # one for each cell, the present ones first
