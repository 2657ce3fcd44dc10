"""The group Ed25519, by libsodium. The verifier page replaces this module.

A point is 64 hexadecimal digits, big-endian as Belenios writes it: libsodium's bytes reversed.
"""

from collections.abc import Sequence
from functools import reduce

from nacl import bindings

_IDENTITY = (1).to_bytes(32, "little")
_GENERATOR = b"\x58" + b"\x66" * 31


def check(point: str) -> bool:
    """Whether this is the canonical form of a point of the prime-order subgroup."""
    raw = _raw(point)
    return raw == _IDENTITY or bindings.crypto_core_ed25519_is_valid_point(raw)


def product(terms: Sequence[tuple[str, int]]) -> str:
    """Returns the product of subgroup points, each raised to an exponent below the order."""
    powers = [_power(_raw(point), exponent) for point, exponent in terms] or [_IDENTITY]
    return reduce(bindings.crypto_core_ed25519_add, powers)[::-1].hex()


def _raw(point: str) -> bytes:
    return bytes.fromhex(point)[::-1]


def _power(point: bytes, exponent: int) -> bytes:
    if exponent == 0 or point == _IDENTITY:  # libsodium refuses both
        return _IDENTITY
    if exponent == 1:
        return point
    scalar = exponent.to_bytes(32, "little")
    if point == _GENERATOR:
        return bindings.crypto_scalarmult_ed25519_base_noclamp(scalar)
    return bindings.crypto_scalarmult_ed25519_noclamp(scalar, point)
