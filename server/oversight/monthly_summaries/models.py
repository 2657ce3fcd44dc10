"""API models of the officer's monthly pages."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText, OutboxError
from server.base.model import Model
from server.base.revisions import Edit
from server.documents.issuing.models import Way
from server.oversight.monthly_summaries.figures import MonthCell, MonthCounts, MonthTrend
from server.oversight.monthly_summaries.record import SummaryText
from server.oversight.monthly_summaries.topics import Topic
from server.verify.findings import Level


class BodyLink(Model):
    id: str
    name: str


class SummaryFinding(Model):
    level: Level
    sentence: InterfaceText


class SignedSummary(Model):
    """`delivery`: `kept` if nobody is above; `arrived` in this installation or at the one above."""

    id: str
    version: int
    number: str
    signer: str
    signed_at: datetime
    delivery: Literal["kept", "waiting", "arrived"]
    received_at: datetime | None
    waits_because: OutboxError
    findings: list[SummaryFinding]


class ShownCell(MonthCell):
    """`sessions` has only those whose figures the reader may see."""

    remote: bool  # its dossiers are on another installation
    withheld: int
    readable: list[str]  # the sessions whose dossier opens without asking


class EarlierMonths(Model):
    months: list[MonthTrend]  # the latest first; a month without any cell is left out


class ShownCells(Model):
    cells: list[ShownCell]


class BodyRow(BodyLink):
    open: bool  # the reader oversees it today
    counts: MonthCounts
    before: MonthTrend | None  # the month before
    summary_number: str  # empty: none was signed for this month
    summary_unchecked: bool
    summary_outdated: bool  # it covers other reports than `counts` does
    owed_month: str  # the last ended month, if its summary has not come


class BodyMonth(BodyLink):
    month: str
    exists: bool  # the Party body existed in that month
    own: bool  # the reader writes its summary
    remote: bool
    above: list[BodyLink]  # as far as the reader oversees them, the highest first
    merged: list[BodyLink]  # into this body after that month
    counts: MonthCounts
    earlier: list[MonthTrend]  # the month before, unless it had no cell
    bodies: list[BodyRow]  # the most urgent first
    cells: list[ShownCell]  # directly in it
    summaries: list[SignedSummary]  # the newest first
    changed_since_signed: bool  # `counts` are not those of the newest summary


class DueSummary(BodyLink):
    month: str
    correction: bool  # a report has come since it was signed


class OwnBodies(Model):
    bodies: list[BodyLink]  # the highest first


class DueSummaries(Model):
    due: list[DueSummary]


class SummaryDraft(Model):
    body_name: str
    upper_name: str
    version: int
    text: SummaryText
    revision: str
    sha256: str  # of all that would be signed
    unchanged: bool  # since the last version
    ways: list[Way]


class SummaryEdit(Edit):
    text: SummaryText


class SummarySignature(Model):
    sha256: str = Field(max_length=64)  # of the draft that was shown
    way: Literal["server", "token"]
    secret: str = Field(min_length=1, max_length=400, repr=False)  # password or PIN


class PetitionTopic(Model):
    id: str
    text: str
    topic: Topic
    keywords: list[str]  # that chose the topic; none if an officer did
    chosen: bool


class PetitionTopics(Model):
    petitions: list[PetitionTopic]


class TopicChoice(Model):
    petition: str = Field(max_length=40)
    topic: Topic
