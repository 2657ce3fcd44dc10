"""Writing and strict reading of the specification's JSON: compact, with its fields in its order.

Every object has one accepted spelling, so that its hash identifies it.
"""

import base64
import json
import re
from typing import Any

from voting import edwards
from voting.belenios.group import IDENTITY, Q, sha256
from voting.errors import BoxInvalid, BoxReason

BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"
_SCALAR = re.compile("0|[1-9][0-9]{0,75}")
_POINT = re.compile("[0-9a-f]{64}")


def require(condition: bool, reason: BoxReason) -> None:
    if not condition:
        raise BoxInvalid(reason)


def digest(text: str) -> str:
    """Returns the hex SHA-256 by which the log and the archive identify an object."""
    return sha256(text).hex()


def fingerprint(text: str) -> str:
    """Returns a text's SHA-256 in unpadded base64, as ballots and proofs use it."""
    return base64.b64encode(sha256(text)).decode().rstrip("=")


def write(value: object) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def read(text: str, shape: object = None) -> Any:
    """Parses JSON that must be in canonical form and have this shape. Raises BoxInvalid."""
    try:
        value = json.loads(text)
        exact = write(value) == text
    except ValueError, RecursionError:
        value = None
        exact = False  # raised below: the parser's own error holds the text
    require(exact, "malformed")
    check_shape(value, shape)
    return value


def check_shape(value: Any, shape: object) -> None:
    """Raises BoxInvalid unless the value fits the shape: a dict, list, checker or None (any)."""
    if isinstance(shape, dict):
        require(isinstance(value, dict) and list(value) == list(shape), "malformed")
        for name, inner in shape.items():
            check_shape(value[name], inner)
    elif isinstance(shape, list):
        require(isinstance(value, list) and len(value) == len(shape), "malformed")
        for item, inner in zip(value, shape, strict=True):
            check_shape(item, inner)
    elif callable(shape):
        shape(value)


def string(value: object) -> None:
    require(isinstance(value, str), "malformed")


def natural(value: object) -> None:
    require(type(value) is int and value >= 0, "malformed")


def scalar(value: object) -> None:
    spelled = isinstance(value, str) and _SCALAR.fullmatch(value)
    require(bool(spelled) and int(str(value)) < Q, "malformed")


def any_point(value: object) -> None:
    require(isinstance(value, str) and bool(_POINT.fullmatch(value)), "malformed")
    require(edwards.check(str(value)), "point")


def point(value: object) -> None:
    """Requires a group element other than the identity, which would hide nothing."""
    any_point(value)
    require(value != IDENTITY, "point")


def secret_scalar(secret: str) -> int:
    scalar(secret)
    return int(secret)
