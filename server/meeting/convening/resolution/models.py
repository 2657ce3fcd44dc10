"""Request and response models for draft resolutions before the opening."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.revisions import Edit
from server.base.user_text import ScreenText
from server.documents.papers.text import Doubt
from server.meeting.convening.resolution.task_table import ColumnQuestion
from server.session.law.draft_requests import DraftTextBody
from server.session.log.resolution import ResolutionText

MAX_BODY = 512 * 1024  # bytes
MAX_FILE = 10 * 1024 * 1024
MAX_COMMENT = 2000  # characters
WHOLE = "~all"  # in the place of a part's id: a comment on the whole draft


class PastedDraftBody(Model):
    text: str


class SaveDraftBody(Edit):
    """The persons of the tasks are member ids. The revision of no draft is the empty string."""

    text: DraftTextBody
    item_id: str | None = None  # None: the first item that decides a resolution, added if need be
    continues: str | None = None  # the id of an unfinished source, whose comments come along


class TypedDraftBody(Model):
    text: DraftTextBody


class PointReading(Model):
    """What a point's words state. Each is None where they leave it open."""

    person: str | None  # a member id; from the opening on, a pseudonym
    due: str | None  # ISO date
    untracked: bool  # it assigns work that no task has


class PointReadings(Model):
    points: dict[str, PointReading]  # by id, the parts that have or lack a task


class CommentBody(Model):
    text: ScreenText = Field(max_length=MAX_COMMENT)
    version: int | None = None  # of the draft as it was read; None: the current one


class ImportedDraft(Model):
    """A preview; nothing was stored."""

    text: ResolutionText
    letterhead: list[str]  # left out
    closing: list[str]  # left out: recipients and signatures
    task_headings: list[str]  # left out: the heading rows of tables that became tasks
    notes: list[InterfaceText]  # what to check, as sentences
    questions: list[ColumnQuestion]
    doubts: dict[str, list[Doubt]]  # by the id of a part or a task, or "~all"


class DraftSource(Model):
    """A text to start from."""

    id: str
    kind: Literal["unfinished", "adopted", "template"]
    held_at: datetime | None  # the time of its session
    text: ResolutionText
    notes: list[InterfaceText]


class DraftSources(Model):
    sources: list[DraftSource]


class DraftComment(Model):
    id: str
    person: str | None  # the author's pseudonym, if summoned
    part_id: str  # of a part or a task, or "~all"
    name: str
    mine: bool
    text: str
    at: datetime
    quote: str  # the part as its author read it
    since: Literal["same", "changed", "deleted"]  # what has become of that part


class PreparedDraft(Model):
    item_id: str
    item_number: int
    version: int  # in the log; 0 before the convening
    revision: str
    text: ResolutionText | None  # with member ids; None: withdrawn, and only comments remain
    labels: dict[str, str]  # by part id
    comments: list[DraftComment]  # those that the reader may see


class DraftPerson(Model):
    id: str  # member id
    name: str
    summoned: bool  # can be given a task


class PreparedDrafts(Model):
    drafts: list[PreparedDraft]  # in the order of the agenda
    people: list[DraftPerson]  # for leaders the roster; for others, those whom the tasks name
    free_items: list[str]  # items that decide a resolution and have no draft
    may_edit: bool
    may_comment: bool
