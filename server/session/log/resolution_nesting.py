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


def nested(text: ResolutionText, before: ResolutionText = EMPTY) -> ResolutionText:
    """Gives each flat part a label and a parent, by its kind and the mark that it begins with.

    `before` is the version that was edited. It supplies what an earlier release's editor drops.
    """
    if all(part.label is not None for part in text.parts):
        return text
    flat = not text.is_tree
    text = _with_bare_labels(text, before) if flat else text
    counted = counted_labels(text.parts)
    usual = counted_labels(before.parts)
    known = {(part.id, part.kind): part for part in before.parts if part.label is not None}
    parts = [
        _labelled(part, counted[part.id], known.get((part.id, part.kind)), usual.get(part.id))
        for part in text.parts
    ]
    path: list[str | None] = [None]  # the last part and its ancestors, outermost first
    same_order = [(part.id, part.kind) for part in parts] == list(known)
    points = {name for name, kind in known if kind != "section"}
    inferred = _parents_by_marks(parts)
    for at, (sent, part) in enumerate(zip(text.parts, parts, strict=True)):
        parent = sent.parent
        if sent.label is None and parent is None:
            old = known.get((part.id, part.kind))
            stays = same_order or (old and old.parent in path[1:])
            parent = old.parent if old and stays else inferred.get(part.id)
            while parent not in path:
                parent = inferred.get(parent)
            bound = old and (part.kind == "paragraph" or not text.part(old.parent))
            if old and bound and old.label and old.text == sent.text and old.parent in points:
                parent = old.parent  # to be refused rather than pass to another point
        parts[at] = replace(part, parent=parent)
        path[path.index(parent) + 1 if parent in path else 1 :] = [part.id]
    return replace(text, parts=renumbered(parts, before.parts) if flat else tuple(parts))


def implied_tree(text: ResolutionText) -> ResolutionText:
    """The tree that a reader sees in a text, even in a session that keeps it flat."""
    return text if text.is_tree else _nested_once(text)


_nested_once = lru_cache(maxsize=128)(nested)


def _with_bare_labels(text: ResolutionText, before: ResolutionText) -> ResolutionText:
    """Puts back parents such as a lone "Điều 1.", which a flat editor sends as empty rows."""
    lines = lineages(before.parts)
    present = {part.id for part in text.parts}
    parts: list[Part] = []
    for part in text.parts:
        for above in lines.get(part.id, ())[::-1]:
            if not above.text and above.id not in present:
                parts.append(Part(above.id, above.kind, ""))
                present.add(above.id)
        parts.append(part)
    return replace(text, parts=tuple(parts))


def _edited_table(table: Part, words: str) -> Part | None:
    """The table whose plain text is `words`; None if its rows or columns were changed."""
    filled = [at for at, row in enumerate(table.rows or ()) if any(cell.text for cell in row)]
    typed = {
        (row, column): cell.strip()
        for row, line in zip(filled, words.splitlines(), strict=False)
        for column, cell in enumerate(line.split("|"))
    }
    rows: list[list[DraftCell]] = [[] for _ in table.rows or ()]
    for row, column, cell in placed_cells(table.rows or ()):
        new = typed.get((row, column), "")
        rows[row].append(cell if new.split() == cell.text.split() else replace(cell, text=new))
    edited = table_part(table.id, tuple(map(tuple, rows)))
    return edited if edited.text == words else None


def _labelled(part: Part, counted: str, old: Part | None, old_counted: str | None) -> Part:
    if part.label is not None:  # a counted number makes room for the flat parts beside it
        return replace(part, label=counted) if old and part.label == old_counted else part
    if old and old.text == part.text and part.kind == "paragraph":
        return replace(old, parent=part.parent)
    if old and old.rows and (table := _edited_table(old, part.text)):
        return table
    label, words = split_label(part.text) if part.kind == "paragraph" else ("", part.text)
    own = old.label if old and old.label != old_counted else counted
    return replace(part, text=words, label=label or own)


def _parents_by_marks(parts: Sequence[Part]) -> dict[str | None, str]:
    ids = {
        Node(
            part.label or "", part.text, int(part.kind == "section"), table=bool(part.rows)
        ): part.id
        for part in parts
        if not part.footnote
    }
    nest(list(ids))
    return {name: ids[node.parent] for node, name in ids.items() if node.parent}


def flattened(text: ResolutionText) -> ResolutionText:
    """The text for a session before law 3. A label that counting does not give joins the words."""
    if all(part.label is None and part.parent is None for part in text.parts):
        return text
    parts: list[Part] = []
    for part in text.parts:
        flat = Part(part.id, part.kind, part.text)
        if part.label and (not part.text or part.label != counted_labels([*parts, flat])[part.id]):
            flat = Part(part.id, "paragraph", f"{part.label} {part.text}".strip())
        parts.append(flat)
    return replace(text, parts=tuple(parts))
