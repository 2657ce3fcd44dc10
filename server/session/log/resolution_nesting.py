"""Converts between the flat texts of earlier releases and the tree of law 3."""

from collections.abc import Sequence
from dataclasses import replace

from server.session.log.resolution import EMPTY, Part, ResolutionText, counted_labels
from server.session.log.resolution_labels import split_label
from server.session.log.resolution_outline import Node, nest


def nested(text: ResolutionText, before: ResolutionText = EMPTY) -> ResolutionText:
    """Gives each flat part a label and a parent, by its kind and the mark that it begins with.

    `before` is the version that was edited. It supplies what an earlier release's editor drops.
    """
    if all(part.label is not None for part in text.parts):
        return text
    counted, usual = counted_labels(text.parts), counted_labels(before.parts)
    known = {(part.id, part.kind): part for part in before.parts if part.label is not None}
    parts = [
        _labelled(part, counted[part.id], known.get((part.id, part.kind)), usual.get(part.id))
        for part in text.parts
    ]
    path: list[str | None] = [None]  # the last part and its ancestors, outermost first
    same_order = [(part.id, part.kind) for part in parts] == list(known)
    deleted = {name for name, kind in known if kind != "section" and not text.part(name)}
    inferred = _parents_by_marks(parts)
    for at, (sent, part) in enumerate(zip(text.parts, parts, strict=True)):
        parent = sent.parent
        if sent.label is None and parent is None:
            old = known.get((part.id, part.kind))
            stays = same_order or (old and old.parent in path[1:])
            parent = old.parent if old and stays else inferred.get(part.id)
            while parent not in path:
                parent = inferred.get(parent)
            if old and old.label and old.text == sent.text and old.parent in deleted:
                parent = old.parent  # to be refused: it must not pass to the point above
        parts[at] = replace(part, parent=parent)
        path[path.index(parent) + 1 if parent in path else 1 :] = [part.id]
    return replace(text, parts=tuple(parts))


def _labelled(part: Part, counted: str, old: Part | None, old_counted: str | None) -> Part:
    if part.label is not None:  # a counted number makes room for the flat parts beside it
        return replace(part, label=counted) if old and part.label == old_counted else part
    if old and old.text == part.text and part.kind == "paragraph":
        return replace(old, parent=part.parent)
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
