"""Removes, inserts and restores a part of a resolution together with all that belongs to it.

In a flat text nothing belongs to a part, so sessions before law 3 replay as they were held.
"""

from collections.abc import Sequence, Set
from dataclasses import replace

from server.session.log.resolution import Part, ResolutionText, ids_up_to, with_part
from server.session.log.resolution_labels import parse_label
from server.session.log.resolution_numbering import (
    follow_parents,
    insert_numbered,
    numbered_lists,
    remove_numbered,
)


def subtree(parts: Sequence[Part], part_id: str) -> list[Part]:
    """Returns a part and its descendants; [] if it is unknown."""
    parts_by_id: dict[str | None, Part] = {}
    for part in parts:
        if part.id == part_id or part.parent in parts_by_id:
            parts_by_id[part.id] = part
    return list(parts_by_id.values())


def branch(text: ResolutionText, part_id: str) -> tuple[Part, ...]:
    """Returns a part, its descendants, and the footnotes that only they cite."""
    own_parts = subtree(text.parts, part_id)
    ids = {part.id for part in own_parts}
    other_texts = (row.text for row in text.parts if row.id not in ids)
    remaining_text = "\n".join((text.title, *other_texts, *(task.text for task in text.tasks)))
    notes = (
        note for note in _cited_footnotes(text, own_parts) if str(note.label) not in remaining_text
    )
    return (*own_parts, *(part for note in notes for part in subtree(text.parts, note.id)))


def _cited_footnotes(text: ResolutionText, parts: Sequence[Part]) -> list[Part]:
    words = "\n".join(part.text for part in parts)
    notes = (row for row in text.parts if row.footnote and row not in parts)
    return [note for note in notes if str(note.label) in words]


def quotation(parts: Sequence[Part]) -> str:
    """A branch's words. The first label is left to the sentence that names the part."""
    lines = (f"{part.label or ''} {part.text}".strip() for part in parts[1:])
    return "\n".join((parts[0].text or parts[0].label or "", *lines))


def without_branch(text: ResolutionText, part_id: str) -> ResolutionText:
    removed_ids = {part.id for part in branch(text, part_id)}
    parts = remove_numbered(text.parts, removed_ids)
    tasks = tuple(task for task in text.tasks if task.part not in removed_ids)
    return replace(text, parts=follow_parents(parts, text.parts), tasks=tasks)


def with_tasks_of(text: ResolutionText, source: ResolutionText, ids: Set[str]) -> ResolutionText:
    """The text with the tasks that these parts have in `source`, each at its place there."""
    tasks = list(text.tasks)
    for place, task in enumerate(source.tasks):
        if task.part in ids:
            tasks = [row for row in tasks if row.id != task.id]
            tasks.insert(place, task)
    return replace(text, tasks=tuple(tasks))


def with_branch(text: ResolutionText, source: ResolutionText, part: Part) -> ResolutionText:
    """The text with a part of `source`.

    If the text has the part, only its words change. Otherwise it comes with its descendants and
    their footnotes; the text must have its parent and none of its descendants.
    """
    if existing_part := text.part(part.id):
        label = existing_part.label if existing_part.kind == part.kind else part.label
        return with_part(text, replace(part, parent=existing_part.parent, label=label))
    own_parts = subtree(source.parts, part.id)
    notes = (
        row
        for note in _cited_footnotes(source, own_parts)
        for row in subtree(source.parts, note.id)
    )
    descendant_ids = {row.id for row in own_parts[1:]}
    parts = text.parts
    lists = numbered_lists(source.parts)
    for row in (*own_parts, *(note for note in notes if not text.part(note.id))):
        index = _index_for(parts, row, ids_up_to(source, row.id))
        origin = lists.get(row.id, {})  # a list that comes back whole keeps its numbers
        parts = insert_numbered(
            parts, index, row, {} if origin.keys() <= descendant_ids else origin
        )
    return replace(text, parts=follow_parents(parts, source.parts, text.parts))


def _index_for(parts: Sequence[Part], part: Part, preceding_ids: Sequence[str]) -> int:
    """Returns the index at which to insert a part.

    The part goes after the nearest sibling among `preceding_ids` and its descendants. Without such
    a sibling, it becomes the first child of its parent. A top-level footnote goes to the other
    footnotes, or else to the end.
    """
    siblings = {row.id for row in parts if row.parent == part.parent}
    if previous_sibling := next(
        (part_id for part_id in preceding_ids if part_id in siblings), None
    ):
        index = parts.index(subtree(parts, previous_sibling)[-1]) + 1
    else:
        index = next((n for n, row in enumerate(parts, 1) if row.id == part.parent), 0)
    if part.footnote and part.parent is None and not (index and parts[index - 1].footnote):
        notes = (n for n, row in enumerate(parts) if row.footnote and not row.parent and n >= index)
        return next(notes, len(parts))
    return index


def with_addition(
    text: ResolutionText, part: Part, after: str | None, inside: bool = False
) -> ResolutionText:
    """The text with a new part, which gets the kind and the style of its neighbours.

    It follows the last descendant of `after`: as a sibling, or with `inside` as a child. After a
    heading it is the first point under it.
    """
    if not text.is_tree:
        return with_part(text, part, ids_up_to(text, after))
    parts = text.parts
    parent, index = _place_of_addition(text, text.part(after), inside)
    parts_by_distance = (*parts[:index][::-1], *parts[index:])
    model = next((row for row in parts_by_distance if row.parent == parent and _is_item(row)), None)
    if model is None:
        return replace(
            text, parts=(*parts[:index], _first_item(text, part, parent), *parts[index:])
        )
    new_part = replace(part, kind=model.kind, parent=parent, label=model.label)
    origin = numbered_lists(parts).get(model.id, {})
    if model_label := origin.get(model.id):
        origin = origin | {
            part.id: replace(model_label, number=model_label.number + (model in parts[:index]))
        }
    return replace(
        text, parts=follow_parents(insert_numbered(parts, index, new_part, origin), parts)
    )


def _is_item(part: Part) -> bool:
    return part.kind != "section" and not part.footnote and bool(parse_label(part.label or ""))


def _place_of_addition(
    text: ResolutionText, anchor: Part | None, inside: bool
) -> tuple[str | None, int]:
    """Returns the new part's parent and index."""
    parts = text.parts
    if anchor and anchor.footnote:
        anchor = next((row for row in parts[::-1] if row.kind == "point"), None)
        inside = False
    if anchor is None:
        return None, 0
    parent = text.part(anchor.parent)
    holder = _list_holder(parts, anchor) if inside or anchor.kind == "section" else anchor
    points = [n for n, row in enumerate(parts) if row.parent == holder.id and row.kind == "point"]
    if inside:
        anchor = holder
    elif points and not holder.label:
        return holder.id, points[0]
    if not inside and not anchor.label and parent and parent.kind != "section":
        return _place_of_addition(text, parent, inside)  # a point's own paragraph or table
    end = parts.index(subtree(parts, anchor.id)[-1]) + 1
    if anchor.kind == "section" and not inside:
        children = (n for n, row in enumerate(parts) if row.parent == anchor.id and row.label)
        return anchor.id, next(children, end)
    return anchor.id if inside else anchor.parent, end


def _list_holder(parts: Sequence[Part], part: Part) -> Part:
    """The parent of a part's list: the part, or its sentence that introduces the list."""
    holders = {row.parent for row in parts if _is_item(row)}
    leads = (row for row in parts if row.parent == part.id and not row.label)
    return next((row for row in (part, *leads) if row.id in holders), part)


def _first_item(text: ResolutionText, part: Part, parent: str | None) -> Part:
    parent_part = text.part(parent)
    if parent_part is None or parent_part.kind == "section":
        return replace(part, parent=parent, label="1.")
    if parent_part.kind == "point":
        label = "a)"
    elif parent_part.label == "-":
        label = "+"
    else:
        label = "-"
    return replace(part, kind="paragraph", parent=parent, label=label)
