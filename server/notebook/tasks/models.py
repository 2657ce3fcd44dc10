"""Request and response models for tasks and the reports on them."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.user_text import Paragraphs
from server.documents.issuing.models import OpenSignatures
from server.meeting.followup.models import PetitionListed
from server.notebook.tasks.queries import Progress


class TaskReportBody(Model):
    task: str = Field(max_length=60)
    state: Progress
    text: Paragraphs = Field("", max_length=1000)  # as long as the result of a review may be


class TaskReport(Model):
    """The member's own word. Only a session settles a task."""

    state: Progress
    text: str
    reported_at: datetime


class TaskShown(Model):
    id: str
    cell_id: str
    member_id: str
    name: str
    text: str
    due: str  # ISO date
    given_on: str
    voted: bool  # False: only the chair's conclusion gives it
    outcome: Literal["open", "done", "dropped"]
    overdue: bool  # open, past its day, and not reported as done
    report: TaskReport | None


class MyTasks(Model):
    tasks: list[TaskShown]  # still open
    signatures: list[OpenSignatures]  # in cells that the member has left


class CellTasks(Model):
    tasks: list[TaskShown]  # still open, the one due first stands first
    orphaned: list[str]  # ids of the tasks whose member has left the cell
    contradictions: dict[str, InterfaceText]  # by task id, how it differs from its resolution
    petitions: list[PetitionListed]  # the newest first


class ReviewedTasks(Model):
    tasks: list[TaskShown]
