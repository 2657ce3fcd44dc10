"""Schemas of the evidence files: their fields and types."""

from collections.abc import Mapping
from types import NoneType
from typing import Any, TypeAlias

# A type, a list of one shape, a table of fields ("?" after a name: it may be left out), or a tuple
# of shapes of which one must fit. Other fields may stand beside those named.
Shape: TypeAlias = type | list["Shape"] | Mapping[str, "Shape"] | tuple["Shape", ...]

FORMAT = "chibo-export/1"
_ROTATIONS: Shape = [dict.fromkeys(("installation", "former", "spki", "time", "signature"), str)]
LINE: Shape = {
    "seq": int,
    **dict.fromkeys(("session", "prev", "type", "time", "actor", "payload_hash"), str),
    **dict.fromkeys(("hash", "salt", "body"), str),
}
PAYLOAD: Shape = {"data": dict}
STATEMENT: Shape = {"body": str, "key_id": str, "signature": str}
SAID: Shape = {"session_id?": str, "seq?": int, "head?": str}  # in the body of a statement
ISSUED: Shape = {
    "record": {
        **dict.fromkeys(
            ("purpose", "session", "name", "title", "issued_at", "head", "sha256"), str
        ),
        **dict.fromkeys(("version", "seq", "signed", "unsigned_size"), int),
        "signers": [dict],
        "passed?": [dict],
        "texts?": dict,
    },
    "signature": str,
}
FILES: Mapping[str, Shape] = {
    "seal.json": {
        "record": {"format": str, "tagmanifest": str, "absent?": [{"part": str, "reason": str}]},
        "spki": str,
        "signature": str,
        "rotations": _ROTATIONS,
    },
    "metadata.json": dict,
    "receipts.json": [
        {"record": {"purpose": str, "session": str, "sha256": str}, "signature": str}
    ],
    "export.json": {
        "format": str,
        "session": str,
        "head": {"seq": int, "hash": str, "time": str, "signature": str},
    },
    "keys.json": {
        "installation": {"spki": str, "rotations?": _ROTATIONS},
        "recorder": ({"spki": str}, NoneType),
        "committees": [{"spki": str}],
        "committee_rotations?": _ROTATIONS,
    },
    "recording/destruction.json": [dict],
    "signature.json": {"spki": str, "signature": str, "rotations?": _ROTATIONS},
    "manifest.json": {
        "head": {"seq": int, "hash": str},
        "counts": dict.fromkeys(
            ("members", "official", "attended", "absent_with_reason", "absent"), int
        ),
        "votes": [{"motion": str, "sentence": str}],
        "minutes_read": str,
        "files": [{"name": str, "sha256": str}],
    },
}


def shape_mismatch(value: Any, shape: Shape, at: str = "") -> str | None:
    """Returns the path (`head.seq`) at which a value violates the schema, or None if it fits."""
    if isinstance(shape, type):
        return None if type(value) is shape else at
    if isinstance(shape, tuple):
        return None if any(shape_mismatch(value, option) is None for option in shape) else at
    parts: list[tuple[str, Any, Shape]]
    if isinstance(shape, list):
        if not isinstance(value, list):
            return at
        parts = [(str(n), element, shape[0]) for n, element in enumerate(value, 1)]
    else:
        if not isinstance(value, dict):
            return at
        wanted = [(name.removesuffix("?"), name, sub) for name, sub in shape.items()]
        parts = [(n, value.get(n), sub) for n, key, sub in wanted if n in value or n == key]
    faults = (shape_mismatch(sub, inner, f"{at}.{name}".lstrip(".")) for name, sub, inner in parts)
    return next((fault for fault in faults if fault is not None), None)
