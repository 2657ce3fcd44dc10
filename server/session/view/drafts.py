"""Builds the view of draft resolutions. A draft that has not changed is not built again."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any, Literal

from server.session.law import draft_references
from server.session.law.assignments import Reader
from server.session.law.copied_tasks import copy_warnings
from server.session.law.draft_tasks import reader_of, untracked_points
from server.session.log.drafts import Draft, DraftAmendment, DraftVersion
from server.session.log.events import DraftQuestion
from server.session.log.resolution import DraftTask, Part, ResolutionText, ids_up_to, labels
from server.session.log.resolution_difference import RowChange, difference, word_runs
from server.session.log.state import State
from server.session.minutes.phrases import place_of
from server.session.record.people import with_distinct_names
from server.session.view import draft_models

Names = Mapping[str | None, str]


def drafts_view(state: State) -> list[draft_models.DraftShown]:
    """Returns the views of all draft resolutions, in agenda order."""
    drafts = [draft for item in state.items if (draft := state.draft_of(item))]
    pending = state.pending
    pending_questions = {pending.item: pending.draft} if pending else {}
    return [
        _draft(
            draft,
            _names(state),
            pending_questions.get(draft.item),
            reader_of(state),
            copy_warnings(state, draft),
        )
        for draft in drafts
    ]


def version_view(state: State, draft: Draft, version: int) -> draft_models.DraftTextShown:
    """Returns the view of one draft version, with its diff from the previous one."""
    names: Names = dict(_names(with_distinct_names(state)))
    return draft_models.DraftTextShown(**_text(draft, version, max(1, version - 1), names))


def _names(state: State) -> tuple[tuple[str, str], ...]:
    return tuple((person, state.name(person)) for person in (*state.former, *state.members))


@lru_cache(maxsize=64)
def _draft(
    draft: Draft,
    people: tuple[tuple[str, str], ...],
    pending_question: DraftQuestion | None,
    reader: Reader,
    task_warnings: tuple[tuple[str, str], ...],
) -> draft_models.DraftShown:
    names: Names = dict(people)
    text = _text(draft, draft.current.number, draft.circulated, names)
    text["parts"] = [_with_origin(draft, part) for part in text["parts"]]
    warnings: dict[str, list[str]] = {}
    for row, sentence in (*draft_references.standing_warnings(draft), *task_warnings):
        warnings.setdefault(row, []).append(sentence)
    vote_warnings = []
    if pending_question:
        vote_warnings = draft_references.question_warnings(draft, pending_question)
        vote_warnings += [sentence for _, sentence in task_warnings if pending_question.whole]
    untracked = untracked_points(draft.current.text.parts, draft.current.text.tasks, reader)
    return draft_models.DraftShown(
        **text,
        warnings=warnings,
        vote_warnings=vote_warnings,
        untracked=[point.id for point, _ in untracked],
        id=draft.item,
        state=_draft_state(draft, pending_question),
        motion=draft.adopted_by,
        comments=dict(draft.comments),
        versions=[_version(version, names) for version in draft.versions],
        amendments=[_amendment(draft, change, names) for change in draft.amendments],
    )


def _draft_state(
    draft: Draft, pending_question: DraftQuestion | None
) -> Literal["voting", "adopted", "rejected", "open"]:
    if pending_question:
        return "voting"
    if draft.adopted_by:
        return "adopted"
    return "rejected" if draft.rejected == draft.current.number else "open"


def _text(draft: Draft, version: int, since: int, names: Names) -> dict[str, Any]:
    old_text = draft.text_of(since)
    new_text = draft.text_of(version)
    diff = difference(old_text, new_text)
    numbers = labels(new_text.parts)
    return {
        "version": version,
        "hash": draft.versions[version - 1].hash,
        "since": since,
        "tree": new_text.is_tree,
        "title": new_text.title,
        "title_runs": [] if new_text.title == old_text.title else list(diff.title),
        "parts": [_part(change, numbers.get(change.row.id, "")) for change in diff.parts],
        "tasks": [_task(change, new_text, names) for change in diff.tasks],
    }


def _change(diff: RowChange[Any]) -> dict[str, Any]:
    runs = [] if diff.change == "kept" else list(diff.runs)
    return {"change": diff.change, "moved": diff.moved, "runs": runs}


def _part(diff: RowChange[Part], label: str) -> draft_models.PartShown:
    part = diff.row
    old_part = diff.old or diff.row
    return draft_models.PartShown.from_row(
        part,
        label=label,
        old_label=None if old_part.label == label else old_part.label,
        old_rows=None if old_part.rows == part.rows else old_part.rows,
        **_change(diff),
    )


def _with_origin(draft: Draft, part: draft_models.PartShown) -> draft_models.PartShown:
    if part.parent and not draft.current.text.part(part.parent):
        return part  # it was deleted with its parent, and can only be restored with it
    origin = None if part.change == "kept" else draft.origin(part.id)
    origin_fields = {"changed_in": origin and origin.number, "settled": part.id in draft.settled}
    return part.model_copy(update=origin_fields)


def _task(
    diff: RowChange[DraftTask], text: ResolutionText, names: Names
) -> draft_models.DraftTaskShown:
    task = diff.row
    old_task = diff.old or diff.row
    part = text.part(task.part)
    return draft_models.DraftTaskShown(
        id=task.id,
        person=task.person,
        name=names.get(task.person, ""),
        text=task.text,
        due=task.due,
        old_name=names.get(old_task.person, ""),
        old_due=old_task.due,
        part=task.part,
        place=place_of(text, part.id) if part else "",
        unsettled=bool(task.unsettled),
        **_change(diff),
    )


def _version(version: DraftVersion, names: Names) -> draft_models.DraftVersionShown:
    author_name = names.get(version.by, "")
    requester_name = names.get(version.asked_by, "")
    return draft_models.DraftVersionShown.from_row(version, by=author_name, asked_by=requester_name)


def _amendment(
    draft: Draft, amendment: DraftAmendment, names: Names
) -> draft_models.AmendmentShown:
    old_words, new_words = (part.text if part else "" for part in (amendment.old, amendment.new))
    preceding_ids = (
        ids_up_to(amendment.proposed, amendment.part)[1:] if amendment.action == "add" else []
    )
    is_pending_addition = (
        amendment.action == "add" and amendment.fate == "open" and draft.applies(amendment)
    )
    return draft_models.AmendmentShown.from_row(
        amendment,
        name=names.get(amendment.person, ""),
        after=next((name for name in preceding_ids if draft.current.text.part(name)), None),
        text=new_words,
        runs=list(word_runs(old_words if amendment.new else amendment.words, new_words)),
        label=labels(draft.amended(amendment).parts)[amendment.part] if is_pending_addition else "",
        rows=amendment.new.rows if amendment.new else None,
        old_rows=amendment.old.rows if amendment.old and amendment.new else None,
        warnings=draft_references.amendment_warnings(draft, amendment),
        outdated=not (draft.applies(amendment) or draft.contains(amendment)),
    )
