"""Removes, inserts and restores a part of a resolution together with all that belongs to it.

In a flat text nothing belongs to a part, so sessions before law 3 replay as they were held.
"""

from collections.abc import Sequence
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
    found: dict[str | None, Part] = {}
    for part in parts:
        if part.id == part_id or part.parent in found:
            found[part.id] = part
    return list(found.values())


def branch(text: ResolutionText, part_id: str) -> tuple[Part, ...]:
    """Returns a part, its descendants, and the footnotes that only they cite."""
    own = subtree(text.parts, part_id)
    ids = {part.id for part in own}
    rest = (row.text for row in text.parts if row.id not in ids)
    elsewhere = "\n".join((text.title, *rest, *(task.text for task in text.tasks)))
    notes = (note for note in _cited(text, own) if str(note.label) not in elsewhere)
    return (*own, *(part for note in notes for part in subtree(text.parts, note.id)))


def _cited(text: ResolutionText, parts: Sequence[Part]) -> list[Part]:
    words = "\n".join(part.text for part in parts)
    notes = (row for row in text.parts if row.footnote and row not in parts)
    return [note for note in notes if str(note.label) in words]


def quotation(parts: Sequence[Part]) -> str:
    """A branch's words. The first label is left to the sentence that names the part."""
    lines = (f"{part.label or ''} {part.text}".strip() for part in parts[1:])
    return "\n".join((parts[0].text or parts[0].label or "", *lines))


def without_branch(text: ResolutionText, part_id: str) -> ResolutionText:
    parts = remove_numbered(text.parts, {part.id for part in branch(text, part_id)})
    return replace(text, parts=follow_parents(parts, text.parts))


def with_branch(text: ResolutionText, source: ResolutionText, part: Part) -> ResolutionText:
    """The text with a part of `source`.

    If the text has the part, only its words change. Otherwise it comes with its descendants and
    their footnotes; the text must have its parent and none of its descendants.
    """
    if standing := text.part(part.id):
        label = standing.label if standing.kind == part.kind else part.label
        return with_part(text, replace(part, parent=standing.parent, label=label))
    own = subtree(source.parts, part.id)
    notes = (row for note in _cited(source, own) for row in subtree(source.parts, note.id))
    below = {row.id for row in own[1:]}
    parts = text.parts
    lists = numbered_lists(source.parts)
    for row in (*own, *(note for note in notes if not text.part(note.id))):
        at = _index_for(parts, row, ids_up_to(source, row.id))
        origin = lists.get(row.id, {})  # a list that comes back whole keeps its numbers
        parts = insert_numbered(parts, at, row, {} if origin.keys() <= below else origin)
    return replace(text, parts=follow_parents(parts, source.parts, text.parts))


def _index_for(parts: Sequence[Part], part: Part, earlier: Sequence[str]) -> int:
    """Behind the last descendant of the nearest of `earlier` that is a sibling, or else first."""
    siblings = {row.id for row in parts if row.parent == part.parent}
    if after := next((name for name in earlier if name in siblings), None):
        at = parts.index(subtree(parts, after)[-1]) + 1
    else:
        at = next((n for n, row in enumerate(parts, 1) if row.id == part.parent), 0)
    if part.footnote and part.parent is None and not (at and parts[at - 1].footnote):
        notes = (n for n, row in enumerate(parts) if row.footnote and not row.parent and n >= at)
        return next(notes, len(parts))
    return at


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
    parent, at = _place_of_addition(text, text.part(after), inside)
    nearest = (*parts[:at][::-1], *parts[at:])
    model = next((row for row in nearest if row.parent == parent and _is_item(row)), None)
    if model is None:
        return replace(text, parts=(*parts[:at], _first_item(text, part, parent), *parts[at:]))
    added = replace(part, kind=model.kind, parent=parent, label=model.label)
    origin = numbered_lists(parts).get(model.id, {})
    if own := origin.get(model.id):
        origin = origin | {part.id: replace(own, number=own.number + (model in parts[:at]))}
    return replace(text, parts=follow_parents(insert_numbered(parts, at, added, origin), parts))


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
    above = text.part(anchor.parent)
    holder = _list_holder(parts, anchor) if inside or anchor.kind == "section" else anchor
    points = [n for n, row in enumerate(parts) if row.parent == holder.id and row.kind == "point"]
    if inside:
        anchor = holder
    elif points and not holder.label:
        return holder.id, points[0]
    if not inside and not anchor.label and above and above.kind != "section":
        return _place_of_addition(text, above, inside)  # a point's own paragraph or table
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
    above = text.part(parent)
    if above is None or above.kind == "section":
        return replace(part, parent=parent, label="1.")
    label = "a)" if above.kind == "point" else "+" if above.label == "-" else "-"
    return replace(part, kind="paragraph", parent=parent, label=label)
