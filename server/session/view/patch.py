"""Diff and patch for JSON values, used to send incremental view updates.

The patch format is specified in docs/specifications/http-api.md; the web client implements it too.
"""

from collections.abc import Callable
from operator import itemgetter
from typing import Any

Patch = Any  # JSON
UNCHANGED = object()  # `diff` of equal values
WHOLE = "="  # the patch key for a replacement value
GONE = "-"  # the patch key for removed fields
BY_PLACE = "#"  # how a list without named elements is addressed
BY_ITSELF = ""  # likewise
NAMES = ("id", "person")  # fields by which the elements of our lists are known
_LINES = "\n"


def diff(old: Any, new: Any) -> Patch:
    """Returns the patch from `old` to `new`, or UNCHANGED.

    In Python True == 1, so a field that holds a boolean must never hold a number.
    """
    if old is new or old == new:
        return UNCHANGED
    if isinstance(old, dict) and isinstance(new, dict):
        return _object(old, new)
    if isinstance(old, list) and isinstance(new, list):
        return _list(old, new)
    if isinstance(old, str) and isinstance(new, str) and _LINES in old and _LINES in new:
        return _text(old, new)
    return {WHOLE: new} if isinstance(new, dict) else new


def apply_patch(old: Any, patch: Patch) -> Any:
    """Returns `old` with the patch applied, sharing unchanged parts and not modifying it."""
    if not isinstance(patch, dict):
        return patch
    if WHOLE in patch:
        return patch[WHOLE]
    if isinstance(old, list):
        return _patched_list(old, patch)
    if isinstance(old, str):
        lines = old.split(_LINES)
        lines[patch["line"] : patch["line"] + patch["cut"]] = patch["put"]
        return _LINES.join(lines)
    remaining = {name: value for name, value in old.items() if name not in patch.get(GONE, ())}
    changed = {
        name: apply_patch(old.get(name), part) for name, part in patch.items() if name != GONE
    }
    return remaining | changed


def _object(old: dict[str, Any], new: dict[str, Any]) -> Patch:
    if any(name in side for name in (WHOLE, GONE) for side in (old, new)):
        return {WHOLE: new}
    patch: dict[str, Any] = {}
    for name, value in new.items():
        if name not in old:
            patch[name] = {WHOLE: value} if isinstance(value, dict) else value
        elif (part := diff(old[name], value)) is not UNCHANGED:
            patch[name] = part
    if gone := [name for name in old if name not in new]:
        patch[GONE] = gone
    return patch


def _list(old: list[Any], new: list[Any]) -> Patch:
    if not old or not new:
        return new
    key = _key_of(old, new)
    if key is None:
        return _by_place(old, new)
    by, name = key
    before = {name(row): row for row in old}
    after = {name(row): row for row in new}
    remaining = [id_ for id_ in before if id_ in after]
    if remaining != [id_ for id_ in after if id_ in before]:
        return new  # another order: rare, and simplest expressed by the list itself
    drop = [id_ for id_ in before if id_ not in after]
    change = {
        id_: part for id_ in remaining if (part := diff(before[id_], after[id_])) is not UNCHANGED
    }
    add = [[place, row] for place, row in enumerate(new) if name(row) not in before]
    return _smaller(new, by, drop, change, add)


def _key_of(old: list[Any], new: list[Any]) -> tuple[str, Callable[[Any], str]] | None:
    """Returns the field and getter that uniquely identify both lists' elements, or None."""
    first = old[0]
    if isinstance(first, str):
        texts = _distinct_texts(old) and _distinct_texts(new)
        return (BY_ITSELF, str) if texts else None
    for field in NAMES if isinstance(first, dict) else ():
        if field not in first:
            continue
        name = itemgetter(field)
        try:
            known = _distinct_texts([*map(name, old)]) and _distinct_texts([*map(name, new)])
        except (KeyError, TypeError, IndexError):  # elements of another kind
            continue
        if known:
            return field, name
    return None


def _distinct_texts(names: list[Any]) -> bool:
    return set(map(type, names)) == {str} and len(set(names)) == len(names)


def _by_place(old: list[Any], new: list[Any]) -> Patch:
    """Diffs lists by index, for those that are appended to, edited or trimmed at the front."""
    first = 0
    if old[0] != new[0] and len(old) <= len(new) + 1:
        first = next((n for n in range(1, len(old)) if old[n:] == new[: len(old) - n]), 0)
    remaining = old[first:]
    if len(remaining) > len(new):
        return new
    change = {
        str(first + place): part
        for place, element in enumerate(remaining)
        if (part := diff(element, new[place])) is not UNCHANGED
    }
    add = [[place, new[place]] for place in range(len(remaining), len(new))]
    return _smaller(new, BY_PLACE, [str(n) for n in range(first)], change, add)


def _smaller(
    new: list[Any], by: str, drop: list[str], change: dict[str, Any], add: list[Any]
) -> Patch:
    """Returns the list patch, or the whole new list if that is smaller."""
    if len(drop) + len(change) + len(add) > len(new) and len(drop) + len(add) > len(change):
        return new
    parts = {"drop": drop, "set": change, "add": add}
    return {"by": by, **{name: part for name, part in parts.items() if part}}


def _patched_list(old: list[Any], patch: dict[str, Any]) -> list[Any]:
    by = patch["by"]
    drop = set(patch.get("drop", ()))
    change = patch.get("set", {})
    new = []
    for place, element in enumerate(old):
        name = str(place) if by == BY_PLACE else element if by == BY_ITSELF else element[by]
        if name not in drop:
            new.append(apply_patch(element, change[name]) if name in change else element)
    for place, element in patch.get("add", ()):
        new.insert(place, element)
    return new


def _text(old: str, new: str) -> Patch:
    before = old.split(_LINES)
    after = new.split(_LINES)
    shorter = min(len(before), len(after))
    head = next((n for n in range(shorter) if before[n] != after[n]), shorter)
    tail = next(
        (n for n in range(shorter - head) if before[-1 - n] != after[-1 - n]), shorter - head
    )
    put = after[head : len(after) - tail]
    return {"line": head, "cut": len(before) - tail - head, "put": put}
