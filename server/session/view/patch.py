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
BY_PLACE = "#"  # in a list patch: elements are identified by their index
BY_ITSELF = ""  # in a list patch: elements are distinct strings, and identify themselves
NAMES = ("id", "person")  # the fields that can identify an object in a list
_NEWLINE = "\n"


def diff(old: Any, new: Any) -> Patch:
    """Returns the patch from `old` to `new`, or UNCHANGED.

    In Python True == 1, so a field that holds a boolean must never hold a number.
    """
    if old is new or old == new:
        return UNCHANGED
    if isinstance(old, dict) and isinstance(new, dict):
        return _diff_object(old, new)
    if isinstance(old, list) and isinstance(new, list):
        return _diff_list(old, new)
    if isinstance(old, str) and isinstance(new, str) and _NEWLINE in old and _NEWLINE in new:
        return _diff_text(old, new)
    return {WHOLE: new} if isinstance(new, dict) else new


def apply_patch(old: Any, patch: Patch) -> Any:
    """Returns `old` with the patch applied, sharing unchanged parts and not modifying it."""
    if not isinstance(patch, dict):
        return patch
    if WHOLE in patch:
        return patch[WHOLE]
    if isinstance(old, list):
        return _apply_list_patch(old, patch)
    if isinstance(old, str):
        lines = old.split(_NEWLINE)
        lines[patch["line"] : patch["line"] + patch["cut"]] = patch["put"]
        return _NEWLINE.join(lines)
    remaining_fields = {
        name: value for name, value in old.items() if name not in patch.get(GONE, ())
    }
    changed_fields = {
        name: apply_patch(old.get(name), part) for name, part in patch.items() if name != GONE
    }
    return remaining_fields | changed_fields


def _diff_object(old: dict[str, Any], new: dict[str, Any]) -> Patch:
    if any(name in side for name in (WHOLE, GONE) for side in (old, new)):
        return {WHOLE: new}
    patch: dict[str, Any] = {}
    for name, value in new.items():
        if name not in old:
            patch[name] = {WHOLE: value} if isinstance(value, dict) else value
        elif (part := diff(old[name], value)) is not UNCHANGED:
            patch[name] = part
    if removed_names := [name for name in old if name not in new]:
        patch[GONE] = removed_names
    return patch


def _diff_list(old: list[Any], new: list[Any]) -> Patch:
    if not old or not new:
        return new
    key = _key_of(old, new)
    if key is None:
        return _diff_by_index(old, new)
    key_field, id_of = key
    old_rows = {id_of(row): row for row in old}
    new_rows = {id_of(row): row for row in new}
    common_ids = [id_ for id_ in old_rows if id_ in new_rows]
    if common_ids != [id_ for id_ in new_rows if id_ in old_rows]:
        return new  # another order: rare, and simplest expressed by the list itself
    dropped_ids = [id_ for id_ in old_rows if id_ not in new_rows]
    changes = {
        id_: part
        for id_ in common_ids
        if (part := diff(old_rows[id_], new_rows[id_])) is not UNCHANGED
    }
    additions = [[place, row] for place, row in enumerate(new) if id_of(row) not in old_rows]
    return _list_patch_or_list(new, key_field, dropped_ids, changes, additions)


def _key_of(old: list[Any], new: list[Any]) -> tuple[str, Callable[[Any], str]] | None:
    """Returns the field and getter that uniquely identify both lists' elements, or None."""
    first_element = old[0]
    if isinstance(first_element, str):
        are_distinct = _distinct_texts(old) and _distinct_texts(new)
        return (BY_ITSELF, str) if are_distinct else None
    for field in NAMES if isinstance(first_element, dict) else ():
        if field not in first_element:
            continue
        id_of = itemgetter(field)
        try:
            are_ids_distinct = _distinct_texts([*map(id_of, old)]) and _distinct_texts(
                [*map(id_of, new)]
            )
        except KeyError, TypeError, IndexError:  # elements of another kind
            continue
        if are_ids_distinct:
            return field, id_of
    return None


def _distinct_texts(names: list[Any]) -> bool:
    return set(map(type, names)) == {str} and len(set(names)) == len(names)


def _diff_by_index(old: list[Any], new: list[Any]) -> Patch:
    """Diffs lists by index, for those that are appended to, edited or trimmed at the front."""
    trimmed_count = 0
    if old[0] != new[0] and len(old) <= len(new) + 1:
        trimmed_count = next((n for n in range(1, len(old)) if old[n:] == new[: len(old) - n]), 0)
    remaining_elements = old[trimmed_count:]
    if len(remaining_elements) > len(new):
        return new
    changes = {
        str(trimmed_count + place): part
        for place, element in enumerate(remaining_elements)
        if (part := diff(element, new[place])) is not UNCHANGED
    }
    additions = [[place, new[place]] for place in range(len(remaining_elements), len(new))]
    return _list_patch_or_list(
        new, BY_PLACE, [str(n) for n in range(trimmed_count)], changes, additions
    )


def _list_patch_or_list(
    new: list[Any],
    key_field: str,
    dropped_ids: list[str],
    changes: dict[str, Any],
    additions: list[Any],
) -> Patch:
    """Returns the list patch, or the whole new list if that is smaller."""
    if len(dropped_ids) + len(changes) + len(additions) > len(new) and len(dropped_ids) + len(
        additions
    ) > len(changes):
        return new
    parts = {"drop": dropped_ids, "set": changes, "add": additions}
    return {"by": key_field, **{name: part for name, part in parts.items() if part}}


def _apply_list_patch(old: list[Any], patch: dict[str, Any]) -> list[Any]:
    key_field = patch["by"]
    dropped_ids = set(patch.get("drop", ()))
    changes = patch.get("set", {})
    new_elements = []
    for place, element in enumerate(old):
        if key_field == BY_PLACE:
            name = str(place)
        elif key_field == BY_ITSELF:
            name = element
        else:
            name = element[key_field]
        if name not in dropped_ids:
            new_elements.append(apply_patch(element, changes[name]) if name in changes else element)
    for place, element in patch.get("add", ()):
        new_elements.insert(place, element)
    return new_elements


def _diff_text(old: str, new: str) -> Patch:
    old_lines = old.split(_NEWLINE)
    new_lines = new.split(_NEWLINE)
    shorter_length = min(len(old_lines), len(new_lines))
    head = next((n for n in range(shorter_length) if old_lines[n] != new_lines[n]), shorter_length)
    tail = next(
        (n for n in range(shorter_length - head) if old_lines[-1 - n] != new_lines[-1 - n]),
        shorter_length - head,
    )
    put = new_lines[head : len(new_lines) - tail]
    return {"line": head, "cut": len(old_lines) - tail - head, "put": put}
