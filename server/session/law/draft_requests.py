"""Request bodies of the commands about draft resolutions.

The length limits here only bound parsing; `require_fit_text` enforces the user-facing ones.
"""

from datetime import date
from typing import Annotated

from pydantic import Field

from server.base.model import Model
from server.base.user_text import OneLine, Paragraphs
from server.session.law.requests import Command, ItemCommand, VoteOpening
from server.session.log import resolution
from server.session.log.events import AmendmentAction, CommentAnswer
from server.session.log.resolution import MAX_CHARACTERS, DraftTask, Part, PartKind, ResolutionText

MAX_BODY_BYTES = 256 * 1024
RowId = Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,40}$")]  # chosen by whoever adds the row


class DraftCellBody(Model):
    text: Paragraphs = Field(max_length=MAX_CHARACTERS)
    columns: int = Field(default=1, ge=1, le=resolution.MAX_COLUMNS)
    rows: int = Field(default=1, ge=1, le=resolution.MAX_CELLS)


class PartBody(Model):
    """A part without `label` is nested by its marks. The `text` of a table is computed."""

    id: RowId
    kind: PartKind
    text: Paragraphs = Field(max_length=MAX_CHARACTERS)
    parent: RowId | None = None
    label: OneLine | None = Field(default=None, max_length=resolution.MAX_LABEL)
    rows: list[list[DraftCellBody]] | None = None

    def to_part(self) -> Part:
        if not self.rows:
            return Part(
                id=self.id, kind=self.kind, text=self.text, parent=self.parent, label=self.label
            )
        rows = (tuple(resolution.DraftCell(**dict(cell)) for cell in row) for row in self.rows)
        return resolution.table_part(self.id, tuple(rows), self.parent)


class DraftTaskBody(Model):
    """A task of a `part` has no `text`, and gets the person and the deadline that the part states.

    To confirm a task, send it without `unsettled`.
    """

    id: RowId
    person: str | None = Field(default=None, max_length=64)
    text: Paragraphs = Field(default="", max_length=MAX_CHARACTERS)
    due: date | None = None
    part: RowId | None = None
    unsettled: bool | None = None

    def to_task(self) -> DraftTask:
        due = self.due.isoformat() if self.due else None
        unsettled = self.unsettled or None
        return DraftTask(self.id, self.person or None, self.text, due, self.part, unsettled)


class DraftTextBody(Model):
    title: OneLine = Field(max_length=MAX_CHARACTERS)
    parts: list[PartBody]
    tasks: list[DraftTaskBody] = Field(default_factory=list)

    def to_text(self) -> ResolutionText:
        """Converts the request to a ResolutionText, dropping empty rows."""
        parts = (part for part in map(PartBody.to_part, self.parts) if part.text or part.label)
        tasks = (
            task.to_task()
            for task in self.tasks
            if task.text or task.part or task.person or task.due
        )
        return ResolutionText(self.title, tuple(parts), tuple(tasks))


class DraftCommand(ItemCommand):
    """A command about a draft resolution; `version` is the one on the sender's screen."""

    version: int = Field(ge=0)


class EditDraft(DraftCommand):
    """Version 0 begins a draft. `amendment` is an open one that this wording takes in."""

    text: DraftTextBody
    asked_by: str | None = None
    reason: OneLine = Field(default="", max_length=500)
    amendment: str | None = None


class RestorePart(DraftCommand):
    part: str


class ProposeAmendment(DraftCommand):
    """`part` is changed or deleted; a new point follows it, or comes first if it is left out.

    With `inside` the new one is its last sub-item. A change of a table names a `cell`.
    Chair and session secretary name the `person` whose spoken proposal they enter, or whose
    `comment` it is made from. The author of a comment need not be present.
    """

    action: AmendmentAction
    part: str | None = None
    text: Paragraphs = Field(default="", max_length=MAX_CHARACTERS)
    person: str | None = None
    comment: str | None = None
    inside: bool | None = None
    cell: tuple[int, int] | None = None


class AnswerComment(ItemCommand):
    comment: str
    answer: CommentAnswer


class AmendmentCommand(Command):
    amendment: str


class Put(VoteOpening):
    """A request to put a question to the vote; `open=False` only proposes it, for a secret vote."""

    open: bool = True


class PutDraft(Put, DraftCommand):
    pass


class PutPoint(Put, DraftCommand):
    part: str


class PutAmendment(Put, AmendmentCommand):
    pass
