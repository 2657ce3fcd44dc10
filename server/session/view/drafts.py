"""Builds the view of draft resolutions. A draft that has not changed is not built again."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from server.session.law import draft_references
from server.session.log.drafts import Draft, DraftAmendment, DraftVersion
from server.session.log.events import DraftQuestion
from server.session.log.resolution import DraftTask, Part, ids_up_to, labels
from server.session.log.resolution_difference import RowChange, difference, word_runs
from server.session.log.state import State
from server.session.record.people import with_distinct_names
from server.session.view import draft_models

Names = Mapping[str | None, str]


def drafts_view(state: State) -> list[draft_models.DraftShown]:
    """Returns the views of all draft resolutions, in agenda order."""
    drafts = [draft for item in state.items if (draft := state.draft_of(item))]
    pending = state.pending
    voted = {pending.item: pending.draft} if pending else {}
    return [_draft(draft, _names(state), voted.get(draft.item)) for draft in drafts]


def version_view(state: State, draft: Draft, version: int) -> draft_models.DraftTextShown:
    """Returns the view of one draft version, with its diff from the previous one."""
    names: Names = dict(_names(with_distinct_names(state)))
    return draft_models.DraftTextShown(**_text(draft, version, max(1, version - 1), names))


def _names(state: State) -> tuple[tuple[str, str], ...]:
    return tuple((person, state.name(person)) for person in (*state.former, *state.members))


@lru_cache(maxsize=64)
def _draft(
    draft: Draft, people: tuple[tuple[str, str], ...], voting: DraftQuestion | None
) -> draft_models.DraftShown:
    names: Names = dict(people)
    text = _text(draft, draft.current.number, draft.circulated, names)
    text["parts"] = [_with_origin(draft, part) for part in text["parts"]]
    undecided: Any = "rejected" if draft.rejected == draft.current.number else "open"
    warnings: dict[str, list[str]] = {}
    for row, sentence in draft_references.standing_warnings(draft):
        warnings.setdefault(row, []).append(sentence)
    return draft_models.DraftShown(
        **text,
        warnings=warnings,
        vote_warnings=draft_references.question_warnings(draft, voting) if voting else [],
        id=draft.item,
        state="voting" if voting else "adopted" if draft.adopted_by else undecided,
        motion=draft.adopted_by,
        comments=dict(draft.comments),
        versions=[_version(version, names) for version in draft.versions],
        amendments=[_amendment(draft, change, names) for change in draft.amendments],
    )


def _text(draft: Draft, version: int, since: int, names: Names) -> dict[str, Any]:
    old = draft.text_of(since)
    new = draft.text_of(version)
    diff = difference(old, new)
    numbers = labels(new.parts)
    return {
        "version": version,
        "hash": draft.versions[version - 1].hash,
        "since": since,
        "tree": new.is_tree,
        "title": new.title,
        "title_runs": [] if new.title == old.title else list(diff.title),
        "parts": [_part(change, numbers.get(change.row.id, "")) for change in diff.parts],
        "tasks": [_task(change, names) for change in diff.tasks],
    }


def _change(diff: RowChange[Any]) -> dict[str, Any]:
    runs = [] if diff.change == "kept" else list(diff.runs)
    return {"change": diff.change, "moved": diff.moved, "runs": runs}


def _part(diff: RowChange[Part], label: str) -> draft_models.PartShown:
    part = diff.row
    old = diff.old or diff.row
    return draft_models.PartShown.from_row(
        part,
        label=label,
        old_label=None if old.label == label else old.label,
        old_rows=None if old.rows == part.rows else old.rows,
        **_change(diff),
    )


def _with_origin(draft: Draft, part: draft_models.PartShown) -> draft_models.PartShown:
    if part.parent and not draft.current.text.part(part.parent):
        return part  # it went with its parent, and comes back with it
    origin = None if part.change == "kept" else draft.origin(part.id)
    known = {"changed_in": origin and origin.number, "settled": part.id in draft.settled}
    return part.model_copy(update=known)


def _task(diff: RowChange[DraftTask], names: Names) -> draft_models.DraftTaskShown:
    task = diff.row
    old = diff.old or diff.row
    return draft_models.DraftTaskShown(
        id=task.id,
        person=task.person,
        name=names.get(task.person, ""),
        text=task.text,
        due=task.due,
        old_name=names.get(old.person, ""),
        old_due=old.due,
        **_change(diff),
    )


def _version(version: DraftVersion, names: Names) -> draft_models.DraftVersionShown:
    by = names.get(version.by, "")
    asked_by = names.get(version.asked_by, "")
    return draft_models.DraftVersionShown.from_row(version, by=by, asked_by=asked_by)


def _amendment(draft: Draft, change: DraftAmendment, names: Names) -> draft_models.AmendmentShown:
    old, new = (part.text if part else "" for part in (change.old, change.new))
    before = ids_up_to(change.proposed, change.part)[1:] if change.action == "add" else []
    waits = change.action == "add" and change.fate == "open" and draft.applies(change)
    return draft_models.AmendmentShown.from_row(
        change,
        name=names.get(change.person, ""),
        after=next((name for name in before if draft.current.text.part(name)), None),
        text=new,
        runs=list(word_runs(old if change.new else change.words, new)),
        label=labels(draft.amended(change).parts)[change.part] if waits else "",
        rows=change.new.rows if change.new else None,
        old_rows=change.old.rows if change.old and change.new else None,
        warnings=draft_references.amendment_warnings(draft, change),
        outdated=not (draft.applies(change) or draft.contains(change)),
    )
