"""What a sitting changed in a draft, and which of those changes a later sitting's draft lacks."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date

from server.session.log.drafts import Draft
from server.session.log.events_sittings import DraftChange
from server.session.log.resolution import DraftTask, Part, ResolutionText
from server.session.log.resolution_difference import RowChange, difference, task_changes
from server.session.log.state import State


@dataclass(frozen=True, slots=True)
class LostChange:
    sitting: int  # the number of the one that made it, from 1
    draft: Draft  # of this sitting
    change: DraftChange


def changes_to(draft: Draft | None) -> Iterator[DraftChange]:
    if draft is None or draft.withdrawn:
        return
    circulated = draft.text_of(draft.circulated)
    current = draft.current.text
    if circulated.title != current.title:
        yield DraftChange(circulated.title, current.title)
    rows: list[RowChange[Part] | RowChange[DraftTask]] = [
        *difference(circulated, current).parts,
        *task_changes(circulated, current),
    ]
    for row in rows:
        old_words = _words(row.old) if row.old else ""
        new_words = _words(row.row)
        if row.change == "deleted":
            yield DraftChange(new_words, "")
        elif old_words != new_words and row.change != "kept":
            yield DraftChange(old_words, new_words)


def lost_changes(state: State) -> Iterator[LostChange]:
    """Yields each earlier sitting's changes that the draft of the same item does not have."""
    for draft in (draft for draft in state.drafts.values() if not draft.withdrawn):
        title = state.items[draft.item].line.title
        words = _all_words(draft.current.text)
        for number, sitting in enumerate(state.convened.sittings, 1):
            changes = (row for item in sitting.items if item.title == title for row in item.changes)
            for change in changes:
                is_kept = change.new in words if change.new else change.old not in words
                if not is_kept:
                    yield LostChange(number, draft, change)


def _all_words(text: ResolutionText) -> set[str]:
    tasks = (replace(task, text=text.words_of(task)) for task in text.tasks)
    return {text.title, *map(_words, text.parts), *map(_words, tasks)}


def _words(row: Part | DraftTask) -> str:
    if isinstance(row, DraftTask):
        due = f"{date.fromisoformat(row.due):%d/%m/%Y}" if row.due else ""
        return " · ".join(filter(None, (row.text, due)))
    if row.rows:
        return "; ".join(" · ".join(cell.text for cell in cells) for cells in row.rows)
    return row.text or row.label or ""
