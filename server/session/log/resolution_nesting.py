"""Converts between the flat texts of earlier releases and the tree of law 3."""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache

from server.session.log.resolution import (
    EMPTY,
    DraftCell,
    Part,
    ResolutionText,
    counted_labels,
    lineages,
    placed_cells,
    table_part,
)
from server.session.log.resolution_labels import split_label
from server.session.log.resolution_numbering import renumbered
from server.session.log.resolution_outline import Node, nest


def nested(text: ResolutionText, old_text: ResolutionText = EMPTY) -> ResolutionText:
    """Gives each flat part a label and a parent, by its kind and the mark that it begins with.

    `old_text` is the version that was edited. It supplies what an earlier release's editor drops.
    """
    if all(part.label is not None for part in text.parts):
        return text
    is_flat = not text.is_tree
    text = _with_bare_labels(text, old_text) if is_flat else text
    automatic_labels = counted_labels(text.parts)
    old_automatic_labels = counted_labels(old_text.parts)
    old_parts = {(part.id, part.kind): part for part in old_text.parts if part.label is not None}
    parts = [
        _with_label(
            part,
            automatic_labels[part.id],
            old_parts.get((part.id, part.kind)),
            old_automatic_labels.get(part.id),
        )
        for part in text.parts
    ]
    path: list[str | None] = [None]  # the last part and its ancestors, outermost first
    has_same_order = [(part.id, part.kind) for part in parts] == list(old_parts)
    point_ids = {part_id for part_id, kind in old_parts if kind != "section"}
    inferred_parents = _parents_by_marks(parts)
    for index, (sent_part, part) in enumerate(zip(text.parts, parts, strict=True)):
        parent = sent_part.parent
        if sent_part.label is None and parent is None:
            old_part = old_parts.get((part.id, part.kind))
            keeps_parent = has_same_order or (old_part and old_part.parent in path[1:])
            parent = old_part.parent if old_part and keeps_parent else inferred_parents.get(part.id)
            while parent not in path:
                parent = inferred_parents.get(parent)
            is_tied_to_parent = old_part and (
                part.kind == "paragraph" or not text.part(old_part.parent)
            )
            if (
                old_part
                and is_tied_to_parent
                and old_part.label
                and old_part.text == sent_part.text
                and old_part.parent in point_ids
            ):
                # The part keeps its old parent even if that no longer fits. Validation then
                # refuses the text, which is better than silently moving the part to another point.
                parent = old_part.parent
        parts[index] = replace(part, parent=parent)
        path[path.index(parent) + 1 if parent in path else 1 :] = [part.id]
    return replace(text, parts=renumbered(parts, old_text.parts) if is_flat else tuple(parts))


def implied_tree(text: ResolutionText) -> ResolutionText:
    """The tree that a reader sees in a text, even in a session that keeps it flat."""
    return text if text.is_tree else _nested_once(text)


_nested_once = lru_cache(maxsize=128)(nested)


def _with_bare_labels(text: ResolutionText, old_text: ResolutionText) -> ResolutionText:
    """Puts back parents such as a lone "Điều 1.", which a flat editor sends as empty rows."""
    old_lineages = lineages(old_text.parts)
    present_ids = {part.id for part in text.parts}
    parts: list[Part] = []
    for part in text.parts:
        for ancestor in old_lineages.get(part.id, ())[::-1]:
            if not ancestor.text and ancestor.id not in present_ids:
                parts.append(Part(ancestor.id, ancestor.kind, ""))
                present_ids.add(ancestor.id)
        parts.append(part)
    return replace(text, parts=tuple(parts))


def _edited_table(table: Part, words: str) -> Part | None:
    """The table whose plain text is `words`; None if its rows or columns were changed."""
    filled_rows = [
        index for index, row in enumerate(table.rows or ()) if any(cell.text for cell in row)
    ]
    typed_cells = {
        (row, column): cell.strip()
        for row, line in zip(filled_rows, words.splitlines(), strict=False)
        for column, cell in enumerate(line.split("|"))
    }
    rows: list[list[DraftCell]] = [[] for _ in table.rows or ()]
    for row, column, cell in placed_cells(table.rows or ()):
        new_text = typed_cells.get((row, column), "")
        rows[row].append(
            cell if new_text.split() == cell.text.split() else replace(cell, text=new_text)
        )
    new_table = table_part(table.id, tuple(map(tuple, rows)))
    return new_table if new_table.text == words else None


def _with_label(
    part: Part, automatic_label: str, old_part: Part | None, old_automatic_label: str | None
) -> Part:
    if part.label is not None:  # a counted number makes room for the flat parts beside it
        return (
            replace(part, label=automatic_label)
            if old_part and part.label == old_automatic_label
            else part
        )
    if old_part and old_part.text == part.text and part.kind == "paragraph":
        return replace(old_part, parent=part.parent)
    if old_part and old_part.rows and (table := _edited_table(old_part, part.text)):
        return table
    label, words = split_label(part.text) if part.kind == "paragraph" else ("", part.text)
    fallback_label = (
        old_part.label if old_part and old_part.label != old_automatic_label else automatic_label
    )
    return replace(part, text=words, label=label or fallback_label)


def _parents_by_marks(parts: Sequence[Part]) -> dict[str | None, str]:
    ids = {
        Node(
            part.label or "", part.text, int(part.kind == "section"), table=bool(part.rows)
        ): part.id
        for part in parts
        if not part.footnote
    }
    nest(list(ids))
    return {part_id: ids[node.parent] for node, part_id in ids.items() if node.parent}


def flattened(text: ResolutionText) -> ResolutionText:
    """The text for a session before law 3. A label that counting does not give joins the words."""
    if all(part.label is None and part.parent is None for part in text.parts):
        return text
    parts: list[Part] = []
    for part in text.parts:
        flat_part = Part(part.id, part.kind, part.text)
        if part.label and (
            not part.text or part.label != counted_labels([*parts, flat_part])[part.id]
        ):
            flat_part = Part(part.id, "paragraph", f"{part.label} {part.text}".strip())
        parts.append(flat_part)
    return replace(text, parts=tuple(parts))
