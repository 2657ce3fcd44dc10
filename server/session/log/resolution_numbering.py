"""Renumbers a resolution's lists, in the author's style, when parts are removed or inserted.

Later items move by one, so the author's gaps stay. Footnotes keep their numbers, which stand in
other parts' words.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from server.session.log.resolution import Part, counted_labels
from server.session.log.resolution_labels import Label, follows, parse_label, readings

NumberedList = dict[str, Label]  # by part id, in reading order


def numbered_lists(parts: Sequence[Part]) -> dict[str, NumberedList]:
    """Returns each numbered part's list. A list may run on under the next parent."""
    groups: list[list[Part]] = []
    for part in parts:
        if part.footnote or not (label := parse_label(part.label or "")) or not label.number:
            continue
        if group := _continued(groups[::-1], part, label):
            group.append(part)
        else:
            groups.append([part])
    return {name: items for items in map(_read_together, groups) for name in items}


def _continued(groups: list[list[Part]], part: Part, label: Label) -> list[Part] | None:
    written = part.label or ""

    def resumes(group: list[Part]) -> bool:
        return label.number > 1 and bool(_levels(group[0]) & _levels(group[-1]) & _levels(part))

    for group in groups:
        last = group[-1]
        if last.parent == part.parent and (follows(written, last.label or "") or resumes(group)):
            return group
    for group in groups if label.number > 1 and not label.outer else ():
        if resumes(group) and (label.style.noun or follows(written, group[-1].label or "")):
            return group
    return None


def _levels(part: Part) -> set[object]:
    return {reading.style.level for reading in readings(part.label or "")}


def _read_together(group: list[Part]) -> NumberedList:
    """Reads a list in the system that fits all its labels with the fewest gaps."""
    options = {part.id: readings(part.label or "") for part in group}
    shared = set.intersection(*map(_levels, group))
    best = next((own.style.level for own in options[group[-1].id] if own.style.level in shared), ())
    return {
        name: next((label for label in found if label.style.level == best), found[0])
        for name, found in options.items()
    }


def remove_numbered(parts: Sequence[Part], gone: Collection[str]) -> tuple[Part, ...]:
    changed = {}
    for name, items in numbered_lists(parts).items():
        earlier = list(items)[: list(items).index(name)]
        if count := sum(other in gone for other in earlier):
            changed[name] = replace(items[name], number=max(1, items[name].number - count))
    return _relabelled([part for part in parts if part.id not in gone], changed)


def insert_numbered(
    parts: Sequence[Part], at: int, part: Part, origin: NumberedList
) -> tuple[Part, ...]:
    """Inserts a part at an index. `origin` is the list that it comes from, with the part in it."""
    result = (*parts[:at], part, *parts[at:])
    if part.id not in origin:
        return result
    label = origin[part.id]
    lists = numbered_lists(parts)
    beside = [row for row in parts if row.parent == part.parent and _levels(row) & _levels(part)]
    adjacent = [row.id for row in beside if label.number > 1 or row in parts[at : at + 1]]
    items = next((lists[name] for name in (*origin, *adjacent) if name in lists), {})
    later = {row.id: items[row.id] for row in parts[at:] if row.id in items}
    last = max((own.number for name, own in items.items() if name not in later), default=0)
    lower = max((own.number for own in origin.values() if own.number < label.number), default=0)
    number = min([last + label.number - lower, *(own.number for own in later.values())])
    style = label.style
    if any(own.number > 4 for own in items.values()):  # from here on the alphabets differ
        style = replace(style, system=next(iter(items.values())).style.system)
    changed = {
        name: Label(replace(own.style, system=style.system), own.number + 1, own.outer)
        for name, own in later.items()
    }
    return _relabelled(result, changed | {part.id: Label(style, number, label.outer)})


def renumbered(parts: Sequence[Part], before: Sequence[Part]) -> tuple[Part, ...]:
    """Numbers the author's lists again after an edit by an editor that knows no labels."""
    old = {part.id: part for part in before}
    counted = counted_labels(before)
    changed: dict[str, Label] = {}
    for items in {id(items): items for items in numbered_lists(before).values()}.values():
        if all(old[name].label == counted[name] for name in items):
            continue  # such an editor counts these itself
        places = {(old[name].parent, old[name].kind) for name in items}
        first = next(iter(items.values()))
        now = [
            part.id
            for part in parts
            if (part.parent, part.kind) in places and part.id not in changed
            if part.id in items or part.id not in old or old[part.id].parent != part.parent
            if part.kind != "paragraph" or first.style.level in _levels(part)
        ]
        anew = {name: replace(first, number=n) for n, name in enumerate(now, first.number)}
        changed |= items if now == list(items) else anew
    return follow_parents(_relabelled(parts, changed), before)


def _relabelled(parts: Sequence[Part], changed: Mapping[str, Label]) -> tuple[Part, ...]:
    return tuple(
        replace(row, label=str(changed[row.id])) if row.id in changed else row for row in parts
    )


def follow_parents(parts: Sequence[Part], *earlier: Sequence[Part]) -> tuple[Part, ...]:
    """Makes `2.1` into `3.1` if its parent was 2 in the text that it comes from and is 3 now."""
    if not any((own := parse_label(part.label or "")) and own.outer for part in parts):
        return tuple(parts)
    tied = set()
    for text in earlier:
        old = {part.id: parse_label(part.label or "") for part in text}
        for part in text:
            own = old[part.id]
            above = old.get(part.parent or "")
            if own and above and own.outer == f"{above.numeral}.":
                tied.add(part.id)
    new: dict[str, Label] = {}
    for part in parts:
        if label := parse_label(part.label or ""):
            above = new.get(part.parent or "") if part.id in tied and label.outer else None
            new[part.id] = replace(label, outer=f"{above.numeral}.") if above else label
    return _relabelled(parts, {name: new[name] for name in tied if name in new})
