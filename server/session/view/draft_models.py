"""Response models of a draft resolution, its versions and its amendments."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.session.log.drafts import CommentFate, Fate
from server.session.log.events import AmendmentAction, RevisionCause
from server.session.log.resolution import PartKind, Rows
from server.session.log.resolution_difference import ChangeKind, WordRun


class PartShown(Model):
    """A deleted one stands where it stood, without a label, and is no part of the text."""

    id: str
    kind: PartKind
    label: str
    text: str
    change: ChangeKind
    moved: bool
    runs: list[WordRun]  # empty when it is kept
    changed_in: int | None = None  # the version that made it so; `restore-part` undoes that
    settled: bool = False  # by a vote of its own: only another vote changes it
    parent: str | None = None
    rows: Rows | None = None
    old_label: str | None = None  # if it was renumbered or deleted
    old_rows: Rows | None = None  # if they were changed


class DraftTaskShown(Model):
    id: str
    person: str | None
    name: str
    text: str
    due: str | None  # ISO date
    change: ChangeKind
    moved: bool
    runs: list[WordRun]  # empty when it is kept
    old_name: str
    old_due: str | None
    part: str | None = None  # that it belongs to; its `text` is then empty
    place: InterfaceText = ""  # of that part in this version; empty if it is deleted
    unsettled: bool = False  # the vote waits until chair or session secretary confirms it


class DraftVersionShown(Model):
    """People are named, because whoever convened may not be on the roster."""

    number: int
    hash: str
    cause: RevisionCause
    by: str
    at: datetime
    asked_by: str  # empty: nobody was named
    reason: str
    amendment: str | None  # the one that it took in


class DraftTextShown(Model):
    """One version, with its difference from version `since`.

    `hash` covers the title, and the rows that are not deleted with the fields that the log has.
    """

    version: int
    hash: str
    since: int
    title: str
    title_runs: list[WordRun]  # empty when it is kept
    parts: list[PartShown]
    tasks: list[DraftTaskShown]
    tree: bool = False  # whether `hash` covers labels, parents and rows


class AmendmentShown(Model):
    id: str
    person: str
    name: str
    entered_by: str  # the person who may withdraw it too
    at: datetime
    action: AmendmentAction
    part: str  # what it changes or deletes, or the id that its new point gets
    after: str | None  # the part of the current text that a new point would follow
    text: str
    runs: list[WordRun]  # from the part as its proposer saw it
    fate: Fate
    outdated: bool  # its part has changed, so it cannot be taken in, taken out or voted on
    label: str = ""  # that a new part would get
    rows: Rows | None = None  # of the changed table
    old_rows: Rows | None = None
    warnings: list[InterfaceText] = Field(default_factory=list)  # on references that it would break


class DraftShown(DraftTextShown):
    """An item's current version, with its difference from the circulated one."""

    id: str  # of the item
    state: Literal["open", "voting", "rejected", "adopted"]  # voting: on the whole or on a part
    motion: str | None  # that adopted it
    versions: list[DraftVersionShown]  # oldest first
    amendments: list[AmendmentShown]
    comments: dict[str, CommentFate] = Field(default_factory=dict)  # by id
    untracked: list[str] = Field(default_factory=list)  # parts that assign work and have no task
    # On references and tasks, by row.
    warnings: dict[str, list[InterfaceText]] = Field(default_factory=dict)
    # Those that concern the open vote.
    vote_warnings: list[InterfaceText] = Field(default_factory=list)
