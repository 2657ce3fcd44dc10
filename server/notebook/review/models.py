"""Request and response models of the yearly review."""

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from server.base.model import Model
from server.base.revisions import Edit
from server.base.user_text import Paragraphs

MAX_PART = 6000  # characters of one part of a self-assessment, or one section of the summary
MAX_BODY = 256 * 1024  # bytes
Part = Annotated[Paragraphs, Field(max_length=MAX_PART)]
Level = Literal["", "excellent", "good", "fulfilled", "unfulfilled"]
SectionKey = Literal["sessions", "decisions", "roster", "dues", "assessment", "direction"]


class AssessmentText(Model):
    strengths: Part = ""
    shortcomings: Part = ""
    corrected: Part = ""
    plans: Part = ""
    level: Level = ""


class AssessmentBody(Edit):
    text: AssessmentText
    hand_in: bool = False


class OwnAssessment(Model):
    year: int
    due_on: date
    due: bool  # whether the home page asks for it
    expected: bool  # false for a member who is not assessed
    barred: bool  # it may not be typed or read online
    closed: bool  # the review session has opened
    on_paper: bool
    handed_at: datetime | None
    changed: bool  # since it was handed in
    text: AssessmentText
    revision: str


class MyReview(Model):
    assessment: OwnAssessment | None  # None until a leader opens a review


class HandedAssessment(Model):
    name: str
    handed_at: datetime
    text: AssessmentText


class ReviewDeadlineBody(Edit):
    due_on: date


class PaperReceivedBody(Model):
    member_id: str = Field(max_length=40)
    received: bool


class Assessed(Model):
    member_id: str
    name: str
    on_paper: bool
    handed_at: datetime | None


class ReviewSession(Model):
    id: str
    starts_at: datetime
    meets_at: datetime
    stage: str
    closed: bool  # for self-assessments and attachments


class YearReview(Model):
    year: int
    due_on: date | None  # None until it is opened
    barred: bool
    people: list[Assessed]
    session: ReviewSession | None
    revision: str


class SummarySection(Model):
    key: SectionKey
    heading: str
    text: str
    drafted: str  # from the records as they are now


class YearSummary(Model):
    sections: list[SummarySection]
    revision: str


class YearSummaryBody(Edit):
    sections: dict[SectionKey, Part]
