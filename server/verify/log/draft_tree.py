"""The verifier's independent checks of a resolution's tree. A flat text passes them all."""

from collections.abc import Mapping, Sequence
from typing import Any

Data = Mapping[str, Any]


def is_well_formed(parts: Sequence[Data]) -> bool:
    """Whether descendants directly follow their part, and a table's text has its cells' words."""
    path = [None]  # the ids from the root, which is None, down to the previous part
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
    old_parts = {row["id"]: row for row in before}
    new_parts = {row["id"]: row for row in text["parts"]}
    current_text = " ".join(row["text"] for row in (*text["parts"], *text["tasks"]))
    # The voted part, if it was added or removed, and the parts that came or went with it.
    accompanying_ids = {voted} & (old_parts.keys() ^ new_parts.keys())
    added_or_removed_text = " ".join(
        (old_parts | new_parts)[name]["text"] for name in old_parts.keys() ^ new_parts.keys()
    )
    for name, row in (old_parts | new_parts).items():
        if name in old_parts and name in new_parts:
            if name != voted and {**old_parts[name], "label": ""} != {**row, "label": ""}:
                return True
            continue
        mark = str(row.get("label"))
        is_footnote = (
            mark.startswith("[")
            and mark in added_or_removed_text
            and (name in new_parts or mark not in current_text)
        )
        if name != voted and row.get("parent") not in accompanying_ids and not is_footnote:
            return True
        accompanying_ids.add(name)
    return False
