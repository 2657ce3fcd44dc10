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
    """The hash by which the log and the archive name an object."""
    return sha256(text).hex()


def fingerprint(text: str) -> str:
    """The same hash as ballots and proofs spell it."""
    return base64.b64encode(sha256(text)).decode().rstrip("=")


def write(value: object) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def read(text: str, shape: object = None) -> Any:
    """The JSON value of the text, which must be spelled as `write` does and have this shape."""
    try:
        value = json.loads(text)
        exact = write(value) == text
    except (ValueError, RecursionError):
        value, exact = None, False  # raised below: the parser's own error holds the text
    require(exact, "malformed")
    check_shape(value, shape)
    return value


def check_shape(value: Any, shape: object) -> None:
    """A shape is a dict or a list of shapes, a function that checks a value, or None for any."""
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
    """Not the identity, which as a key or in a ciphertext hides nothing."""
    any_point(value)
    require(value != IDENTITY, "point")


def secret_scalar(secret: str) -> int:
    scalar(secret)
    return int(secret)
