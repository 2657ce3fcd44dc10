"""Converts between flat texts, as sessions before law 3 store them, and trees."""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache

from server.session.log.resolution import Part, ResolutionText, counted_labels
from server.session.log.resolution_labels import split_label
from server.session.log.resolution_outline import Node, nest


def nested(text: ResolutionText) -> ResolutionText:
    """Gives each flat part a label and a parent, by its kind and the mark that it begins with."""
    if all(part.label is not None for part in text.parts):
        return text
    automatic_labels = counted_labels(text.parts)
    parts = [_with_label(part, automatic_labels[part.id]) for part in text.parts]
    path: list[str | None] = [None]  # the last part and its ancestors, outermost first
    inferred_parents = _parents_by_marks(parts)
    for index, part in enumerate(text.parts):
        parent = part.parent
        if part.label is None and parent is None:
            parent = inferred_parents.get(part.id)
            while parent not in path:
                parent = inferred_parents.get(parent)
        parts[index] = replace(parts[index], parent=parent)
        path[path.index(parent) + 1 if parent in path else 1 :] = [part.id]
    return replace(text, parts=tuple(parts))


def implied_tree(text: ResolutionText) -> ResolutionText:
    """The tree that a reader sees in a text, even in a session that keeps it flat."""
    return text if text.is_tree else _nested_once(text)


_nested_once = lru_cache(maxsize=128)(nested)


def _with_label(part: Part, automatic_label: str) -> Part:
    if part.label is not None:
        return part
    label, words = split_label(part.text) if part.kind == "paragraph" else ("", part.text)
    return replace(part, text=words, label=label or automatic_label)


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
