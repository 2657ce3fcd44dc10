"""API models of a session's stage, agenda items and attachments, before and after it opens."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.session.log.events import Declared

ItemKind = Literal["report", "discussion", "vote", "other"]


LoggedStage = Literal[
    "convened", "waiting", "open", "roll_call", "agenda", "items", "concluding", "minutes",
    "recess", "adjourned", "closed", "abandoned",
]  # fmt: skip


Stage = Literal["draft"] | LoggedStage


class AgendaItem(Model):
    id: str
    number: int
    kind: ItemKind
    title: str
    minutes: int
    motion: str | None
    decision: str
    contents: list[Declared] = Field(default_factory=list)
    presenter_id: str | None = None  # the member planned to present it
    presenter_name: str = ""


class LabelledItem(AgendaItem):
    label: str  # the number that people see: an item inserted after the third is 3a


class Document(Model):
    id: str
    item_id: str | None
    name: str
    pages: int
    size: int  # bytes
    sha256: str
    uploaded_at: datetime
    late_reason: str | None
    my_last_page: int  # 0: not opened
    readers: int


class ShownPlace(Model):
    """Where an attachment is shown to everybody: the fields of the log's `paper-shown`."""

    document: str
    page: int
    block: int | None
    mark: str


class Recess(Model):
    """A running recess. It lasts until the chair resumes, whatever was planned."""

    began_at: datetime
    planned_end: datetime | None  # None if the chair gave no length
    resumes_to: Stage | None = None  # the stage that it interrupts; guests are not told
