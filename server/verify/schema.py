"""Schemas of the evidence files: their fields and types."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, fields
from types import NoneType
from typing import Any

from server.verify.malformed import DATA_ERRORS
from voting.succession import Rotation


@dataclass(frozen=True, slots=True)
class Format:
    """The values of a type that pass a test. A test that parses may also raise."""

    kind: type
    accepts: Callable[[Any], bool]

    def fits(self, value: object) -> bool:
        try:
            return type(value) is self.kind and self.accepts(value)
        except DATA_ERRORS:
            return False


# A type, a format, a list of one shape, a table of fields ("?" after a name: it may be left out),
# or a tuple of shapes of which one must fit. Other fields may stand beside those named.
type Shape = type | Format | list["Shape"] | Mapping[str, "Shape"] | tuple["Shape", ...]


def nullable(shape: Shape) -> Shape:
    return (shape, NoneType)


def one_of(*texts: str) -> Format:
    return Format(str, frozenset(texts).__contains__)


def tuple_of(*shapes: Shape) -> Format:
    """A list with exactly one value for each of these shapes."""

    def accepts(values: list[Any]) -> bool:
        pairs = zip(values, shapes, strict=True)
        return all(shape_mismatch(value, shape) is None for value, shape in pairs)

    return Format(list, accepts)


FORMAT = "chibo-export/1"
_ROTATION = {field.name: str for field in fields(Rotation)}  # and no others
_ROTATIONS: Shape = [
    Format(dict, lambda row: {name: type(value) for name, value in row.items()} == _ROTATION)
]
LINE: Shape = {
    "seq": int,
    **dict.fromkeys(("session", "prev", "type", "time", "actor", "payload_hash"), str),
    **dict.fromkeys(("hash", "salt", "body"), str),
}
PAYLOAD: Shape = {"command": nullable(str), "data": dict}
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
        "recorder": nullable({"spki": str}),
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


def shape_mismatch(value: Any, shape: Shape) -> str | None:
    """Returns the path (`head.seq`) at which a value violates the schema, or None if it fits."""
    if isinstance(shape, type):
        return None if type(value) is shape else ""
    if isinstance(shape, Format):
        return None if shape.fits(value) else ""
    if isinstance(shape, tuple):
        return None if any(shape_mismatch(value, option) is None for option in shape) else ""
    if isinstance(shape, list):
        return _list_mismatch(value, shape[0]) if isinstance(value, list) else ""
    return _table_mismatch(value, shape) if isinstance(value, dict) else ""


def _list_mismatch(values: list[Any], shape: Shape) -> str | None:
    for number, value in enumerate(values, 1):
        if (path := shape_mismatch(value, shape)) is not None:
            return f"{number}.{path}".rstrip(".")
    return None


def _table_mismatch(table: dict[str, Any], shapes: Mapping[str, Shape]) -> str | None:
    for key, shape in shapes.items():
        name = key.removesuffix("?")
        if name not in table:
            if name == key:
                return name
        elif (path := shape_mismatch(table[name], shape)) is not None:
            return f"{name}.{path}".rstrip(".")
    return None
