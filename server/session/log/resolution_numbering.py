"""Renumbers a resolution's lists, in the author's style, when parts are removed or inserted.

Later items move by one, so gaps in the author's numbering stay: removing 2 from "1, 2, 5" gives
"1, 4". Footnotes keep their numbers, because the text of other parts cites them.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from server.session.log.resolution import Part
from server.session.log.resolution_labels import Label, follows, parse_label, readings

NumberedList = dict[str, Label]  # by part id, in reading order
_COMMON_LETTERS = 4  # the Vietnamese and Latin alphabets of labels differ after "d"


def numbered_lists(parts: Sequence[Part]) -> dict[str, NumberedList]:
    """Returns each numbered part's list. A list may run on under the next parent."""
    groups: list[list[Part]] = []
    for part in parts:
        if part.footnote or not (label := parse_label(part.label or "")) or not label.number:
            continue
        if group := _continued_group(groups[::-1], part, label):
            group.append(part)
        else:
            groups.append([part])
    return {part_id: items for items in map(_read_together, groups) for part_id in items}


def _continued_group(groups: list[list[Part]], part: Part, label: Label) -> list[Part] | None:
    """Returns the list that a part continues, or None if it begins a new one.

    A list under the part's own parent is preferred to one that runs on from another parent.
    """
    label_text = part.label or ""

    def resumes(group: list[Part]) -> bool:
        return label.number > 1 and bool(_levels(group[0]) & _levels(group[-1]) & _levels(part))

    for group in groups:
        last_part = group[-1]
        if last_part.parent == part.parent and (
            follows(label_text, last_part.label or "") or resumes(group)
        ):
            return group
    if label.number > 1 and not label.outer:
        for group in groups:
            if resumes(group) and (label.style.noun or follows(label_text, group[-1].label or "")):
                return group
    return None


def _levels(part: Part) -> set[object]:
    return {reading.style.level for reading in readings(part.label or "")}


def _read_together(group: list[Part]) -> NumberedList:
    """Reads a list in the system that fits all its labels with the fewest gaps."""
    options = {part.id: readings(part.label or "") for part in group}
    shared_levels = set.intersection(*map(_levels, group))
    best_level = next(
        (
            reading.style.level
            for reading in options[group[-1].id]
            if reading.style.level in shared_levels
        ),
        (),
    )
    return {
        part_id: next(
            (label for label in part_readings if label.style.level == best_level), part_readings[0]
        )
        for part_id, part_readings in options.items()
    }


def remove_numbered(parts: Sequence[Part], removed_ids: Collection[str]) -> tuple[Part, ...]:
    new_labels = {}
    for part_id, items in numbered_lists(parts).items():
        preceding_ids = list(items)[: list(items).index(part_id)]
        if count := sum(other in removed_ids for other in preceding_ids):
            new_labels[part_id] = replace(
                items[part_id], number=max(1, items[part_id].number - count)
            )
    return _apply_labels([part for part in parts if part.id not in removed_ids], new_labels)


def insert_numbered(
    parts: Sequence[Part], index: int, part: Part, origin: NumberedList
) -> tuple[Part, ...]:
    """Inserts a part at an index. `origin` is the list that it comes from, with the part in it."""
    result = (*parts[:index], part, *parts[index:])
    if part.id not in origin:
        return result
    label = origin[part.id]
    lists = numbered_lists(parts)
    siblings = [row for row in parts if row.parent == part.parent and _levels(row) & _levels(part)]
    adjacent_ids = [
        row.id for row in siblings if label.number > 1 or row in parts[index : index + 1]
    ]
    items = next((lists[part_id] for part_id in (*origin, *adjacent_ids) if part_id in lists), {})
    later_items = {row.id: items[row.id] for row in parts[index:] if row.id in items}
    previous_number = max(
        (item_label.number for part_id, item_label in items.items() if part_id not in later_items),
        default=0,
    )
    previous_origin_number = max(
        (item_label.number for item_label in origin.values() if item_label.number < label.number),
        default=0,
    )
    # The part keeps the gap to its predecessor that it had in its origin, but it never gets a
    # higher number than the item that follows it has now.
    number = min(
        [
            previous_number + label.number - previous_origin_number,
            *(item_label.number for item_label in later_items.values()),
        ]
    )
    style = label.style
    if any(item_label.number > _COMMON_LETTERS for item_label in items.values()):
        style = replace(style, system=next(iter(items.values())).style.system)
    new_labels = {
        part_id: Label(
            replace(item_label.style, system=style.system), item_label.number + 1, item_label.outer
        )
        for part_id, item_label in later_items.items()
    }
    return _apply_labels(result, new_labels | {part.id: Label(style, number, label.outer)})


def _apply_labels(parts: Sequence[Part], new_labels: Mapping[str, Label]) -> tuple[Part, ...]:
    return tuple(
        replace(row, label=str(new_labels[row.id])) if row.id in new_labels else row
        for row in parts
    )


def follow_parents(parts: Sequence[Part], *source_texts: Sequence[Part]) -> tuple[Part, ...]:
    """Makes `2.1` into `3.1` if its parent was 2 in the text that it comes from and is 3 now."""
    if not any((own_label := parse_label(part.label or "")) and own_label.outer for part in parts):
        return tuple(parts)
    dependent_ids = set()
    for text in source_texts:
        old_labels = {part.id: parse_label(part.label or "") for part in text}
        for part in text:
            own_label = old_labels[part.id]
            parent_label = old_labels.get(part.parent or "")
            if own_label and parent_label and own_label.outer == f"{parent_label.numeral}.":
                dependent_ids.add(part.id)
    new_labels: dict[str, Label] = {}
    for part in parts:
        if label := parse_label(part.label or ""):
            parent_label = (
                new_labels.get(part.parent or "")
                if part.id in dependent_ids and label.outer
                else None
            )
            new_labels[part.id] = (
                replace(label, outer=f"{parent_label.numeral}.") if parent_label else label
            )
    return _apply_labels(
        parts, {part_id: new_labels[part_id] for part_id in dependent_ids if part_id in new_labels}
    )
