"""The verifier's independent checks of a resolution's tree. A flat text passes them all."""

from collections.abc import Mapping, Sequence
from typing import Any

Data = Mapping[str, Any]


def is_well_formed(parts: Sequence[Data]) -> bool:
    """Whether descendants directly follow their part, and a table's text has its cells' words."""
    path = [None]
    for part in parts:
        if part.get("parent") not in path:
            return False
        path[path.index(part.get("parent")) + 1 :] = [part["id"]]
        cells = " ".join(cell["text"] for row in part.get("rows", ()) for cell in row)
        if "rows" in part and _words(cells) != _words(part["text"]):
            return False
    return True


def _words(text: object) -> list[str]:
    return str(text).replace("|", " ").split()


def changed_besides(before: Sequence[Data], text: Data, voted: str) -> bool:
    """Whether a vote on one part changed more of another part than its label.

    Descendants and footnotes may come and go with the part.
    """
    if not any("label" in part for part in before):
        return False
    old, new = ({row["id"]: row for row in parts} for parts in (before, text["parts"]))
    standing = " ".join(row["text"] for row in (*text["parts"], *text["tasks"]))
    along = {voted} & (old.keys() ^ new.keys())
    words = " ".join((old | new)[name]["text"] for name in old.keys() ^ new.keys())
    for name, row in (old | new).items():
        if name in old and name in new:
            if name != voted and {**old[name], "label": ""} != {**row, "label": ""}:
                return True
            continue
        mark = str(row.get("label"))
        is_note = mark.startswith("[") and mark in words and (name in new or mark not in standing)
        if name != voted and row.get("parent") not in along and not is_note:
            return True
        along.add(name)
    return False
