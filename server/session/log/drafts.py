"""The part of a session's state that holds an item's draft resolution and its amendments."""

from dataclasses import dataclass, field
from datetime import datetime
from itertools import pairwise
from typing import Literal

from server.session.log.events import AmendmentAction, DraftQuestion, DraftRevised, RevisionCause
from server.session.log.resolution import EMPTY, Part, Position, ResolutionText
from server.session.log.resolution_tree import (
    branch,
    quotation,
    subtree,
    with_branch,
    with_tasks_of,
    without_branch,
)

# reworded: taken in with the editor's words. adopted, rejected: by a vote of its own.
Fate = Literal["open", "taken", "reworded", "set_aside", "withdrawn", "adopted", "rejected"]
CommentFate = Literal["amendment", "answered", "declined", "open"]
IN_TEXT = ("taken", "reworded", "adopted")


@dataclass(frozen=True, slots=True)
class DraftVersion:
    number: int
    hash: str
    text: ResolutionText = field(compare=False)  # `hash` stands for it, which keeps caches cheap
    touched: frozenset[str]  # the parts that it added, changed or deleted
    cause: RevisionCause
    by: str
    at: datetime
    asked_by: str | None
    reason: str
    amendment: str | None


@dataclass(frozen=True, slots=True)
class DraftAmendment:
    """A proposal to replace a draft's paragraph `old` (None: insert) by `new` (None: delete)."""

    id: str
    person: str
    entered_by: str
    at: datetime
    version: int  # the draft version that it amends
    action: AmendmentAction
    part: str  # the id of `old` and `new`
    after: str | None  # the part that an added one follows
    old: Part | None
    new: Part | None
    position: Position  # in that version; of a new point, the one that it would get there
    proposed: ResolutionText = field(compare=False)  # that version with the amendment in it
    removes: tuple[Part, ...] = ()  # of a deletion: `old` and all that goes with it
    fate: Fate = "open"
    taken_in: int | None = None  # the version; it stays when the amendment is taken out again
    from_comment: bool = False
    carried: bool = False  # from the session's last sitting

    @property
    def words(self) -> str:
        """The proposed words, or all those to be deleted."""
        return self.new.text if self.new else quotation(self.removes)

    @property
    def changed_cells(self) -> list[tuple[int, str, str]]:
        """Of a table: each changed cell's row from 1, with its old and its new words."""
        before, after = (part.rows or () if part else () for part in (self.old, self.new))
        return [
            (number, old.text, new.text)
            for number, rows in enumerate(zip(before, after, strict=False), 1)
            for old, new in zip(*rows, strict=False)
            if old.text != new.text
        ]


@dataclass(frozen=True, slots=True)
class Draft:
    item: str
    versions: tuple[DraftVersion, ...]
    circulated: int  # the last version before the opening, or the first of one begun later
    replaces: tuple[str, ...] = ()  # motions for a resolution that were there when it was begun
    amendments: tuple[DraftAmendment, ...] = ()
    settled: frozenset[str] = frozenset()  # parts that a vote of their own has decided
    rejected: int | None = None  # the last version that failed
    adopted_by: str | None = None  # the motion
    withdrawn_at: datetime | None = None
    comments: tuple[tuple[str, CommentFate], ...] = ()  # by id

    @property
    def withdrawn(self) -> bool:
        return self.withdrawn_at is not None

    @property
    def current(self) -> DraftVersion:
        return self.versions[-1]

    def text_of(self, version: int) -> ResolutionText:
        """Returns the draft's text at this version; version 0 is empty."""
        return self.versions[version - 1].text if version else EMPTY

    def amendment(self, amendment_id: str | None) -> DraftAmendment | None:
        return next((change for change in self.amendments if change.id == amendment_id), None)

    @property
    def open_amendments(self) -> tuple[DraftAmendment, ...]:
        return tuple(change for change in self.amendments if change.fate == "open")

    def applies(self, amendment: DraftAmendment) -> bool:
        """Whether all that the amendment replaces is unchanged, and a new part's parent stands."""
        text = self.current.text
        if amendment.new is None:
            now = branch(text, amendment.part)
            then = amendment.removes
            return [part.wording for part in now] == [part.wording for part in then]
        if amendment.old is None:
            return text.part(amendment.part) is None and self.has_parent(amendment.new)
        return text.wording(amendment.part) == amendment.old.wording

    def has_parent(self, part: Part) -> bool:
        return part.parent is None or self.current.text.part(part.parent) is not None

    def contains(self, amendment: DraftAmendment) -> bool:
        """Whether the amendment was accepted and its part has not changed since."""
        if amendment.taken_in is None or amendment.fate not in IN_TEXT:
            return False
        part = amendment.part
        return self.text_of(amendment.taken_in).wording(part) == self.current.text.wording(part)

    def amended(self, amendment: DraftAmendment) -> ResolutionText:
        """The current text with the amendment in it."""
        if amendment.version == self.current.number:
            return amendment.proposed
        if amendment.new is None:
            return without_branch(self.current.text, amendment.part)
        return with_branch(self.current.text, amendment.proposed, amendment.new)

    def restorable(self, part_id: str, version: int) -> bool:
        """Whether `restored` would neither misplace the part nor take other parts with it."""
        earlier = self.text_of(version)
        text = self.current.text
        if (part := earlier.part(part_id)) is None:
            added = self.text_of(version + 1)
            below = subtree(text.parts, part_id)[1:]
            return all(added.part(row.id) and not earlier.part(row.id) for row in below)
        left = any(text.part(row.id) for row in subtree(earlier.parts, part_id))
        return text.part(part_id) is not None or (self.has_parent(part) and not left)

    def restored(self, part_id: str, version: int) -> ResolutionText:
        """The current text with one part and its tasks as that version had them."""
        earlier = self.text_of(version)
        if (part := earlier.part(part_id)) is None:
            return without_branch(self.current.text, part_id)
        before = self.current.text
        text = with_branch(before, earlier, part)
        returned_ids = {row.id for row in text.parts} - {row.id for row in before.parts}
        return with_tasks_of(text, earlier, {part_id, *returned_ids})

    def origin(self, part_id: str) -> DraftVersion | None:
        """Returns the version that last changed a paragraph; None if it is as sent to members.

        A change that was undone does not count, nor does the version that undid it.
        """
        changes: list[tuple[DraftVersion, object]] = []
        for before, version in pairwise(self.versions[self.circulated - 1 :]):
            if part_id not in version.touched:
                continue
            old = before.text.wording(part_id)
            new = version.text.wording(part_id)
            if changes and new == changes[-1][1]:
                changes.pop()
            else:
                changes.append((version, old))
        sent = self.text_of(self.circulated)
        unchanged = sent.wording(part_id) == self.current.text.wording(part_id)
        return None if unchanged or not changes else changes[-1][0]

    def may_be_asked(self, question: DraftQuestion) -> bool:
        """Whether a motion proposed earlier still fits the draft's version and may be voted on."""
        amendment = self.amendment(question.amendment)
        live = amendment is None or amendment.fate in ("open", "taken", "set_aside")
        standing = not self.withdrawn and self.adopted_by is None
        return standing and live and question.version == self.current.number


def revised_text(before: ResolutionText, event: DraftRevised) -> ResolutionText:
    """Applies a revision event to the previous text. Raises KeyError for an unknown part."""
    parts = {part.id: part for part in (*before.parts, *event.parts)}
    tasks = before.tasks if event.tasks is None else event.tasks
    return ResolutionText(event.title, tuple(parts[name] for name in event.order), tasks)
