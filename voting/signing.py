"""Canonical JSON, hashes and signatures, in the same formats as WebCrypto.

RFC 8785 bytes; ECDSA P-256 with SHA-256; signatures are r||s, 64 bytes, base64url unpadded.
"""

import base64
import binascii
import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any, Self

import rfc8785

from voting import curve
from voting.errors import KeyUnusable, MalformedStatement

_COORDINATE = 32  # bytes of one P-256 coordinate, and of each half of a signature
_KEY_ID_DIGITS = 16  # hex digits: short enough to read aloud, 64 bits
_LARGEST_INTEGER = 2**53 - 1
_SORTED_JSON = json.JSONEncoder(
    ensure_ascii=False, check_circular=False, sort_keys=True, separators=(",", ":")
)
# Replay, verifier and documents each check the same keys and short statements of a log.
_STATEMENT_BYTES = 1024
_normal_spki = lru_cache(maxsize=256)(curve.normal_spki)
_verifies_statement = lru_cache(maxsize=1024)(curve.verifies)


def canonical_bytes(value: Any) -> bytes:
    """Serialises a value as canonical JSON (RFC 8785). Raises MalformedStatement."""
    try:
        if _is_plain(value):
            return _SORTED_JSON.encode(value).encode()
        return rfc8785.dumps(value)
    except (rfc8785.CanonicalizationError, UnicodeError, RecursionError) as error:
        raise MalformedStatement(str(error)) from error


def _is_plain(value: Any) -> bool:
    """Whether sorted JSON, which is several times faster, gives the bytes of RFC 8785.

    The two differ in floats, in the order of keys beyond ASCII, and in what they refuse.
    """
    kind = type(value)
    if kind is dict:
        return all(type(key) is str and key.isascii() for key in value) and all(
            map(_is_plain, value.values())
        )
    if kind is list:
        return all(map(_is_plain, value))
    return kind in (str, bool) or value is None or (kind is int and abs(value) <= _LARGEST_INTEGER)


def statement_hash(value: Any) -> str:
    """Returns the SHA-256 of a value's canonical JSON, in lower-case hex."""
    return hashlib.sha256(canonical_bytes(value)).hexdigest()


def to_base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode("ascii")


def from_base64url(text: str) -> bytes:
    """Decodes unpadded base64url. Raises MalformedStatement for a non-canonical spelling."""
    try:
        padded = text + "=" * (-len(text) % 4)
        data = base64.b64decode(padded.encode("ascii"), altchars=b"-_", validate=True)
    except (binascii.Error, UnicodeError) as error:
        raise MalformedStatement("not base64url") from error
    if to_base64url(data) != text:
        raise MalformedStatement("not the one unpadded base64url spelling")
    return data


@dataclass(frozen=True, slots=True)
class PublicKey:
    """A P-256 public key, held as SPKI DER with an uncompressed point (WebCrypto's export).

    Build it with `from_spki` or `from_jwk`, which check and normalise.
    """

    spki: bytes

    @classmethod
    def from_spki(cls, spki: bytes) -> Self:
        return cls(_normal_spki(bytes(spki)))

    @classmethod
    def from_text(cls, text: str) -> Self:
        """Parses a key from base64url SPKI, the form in statements and tables."""
        return cls.from_spki(from_base64url(text))

    @classmethod
    def from_jwk(cls, jwk: Mapping[str, Any]) -> Self:
        """Parses a JSON Web Key (RFC 7517), ignoring all members but kty, crv, x and y."""
        if jwk.get("kty") != "EC" or jwk.get("crv") != "P-256":
            raise KeyUnusable("the key must be kty EC, crv P-256")
        try:
            x, y = from_base64url(jwk["x"]), from_base64url(jwk["y"])
            if len(x) != _COORDINATE or len(y) != _COORDINATE:
                raise KeyUnusable("a P-256 coordinate has 32 bytes")
            return cls(curve.spki_at(int.from_bytes(x, "big"), int.from_bytes(y, "big")))
        except (KeyError, TypeError, ValueError, MalformedStatement) as error:
            raise KeyUnusable("not a point of P-256") from error

    @property
    def key_id(self) -> str:
        """First 16 hex digits of the SHA-256 of the SPKI."""
        return hashlib.sha256(self.spki).hexdigest()[:_KEY_ID_DIGITS]

    def jwk(self) -> dict[str, str]:
        point = self.spki[-2 * _COORDINATE :]
        return {
            "kty": "EC",
            "crv": "P-256",
            "x": to_base64url(point[:_COORDINATE]),
            "y": to_base64url(point[_COORDINATE:]),
        }

    def verify(self, statement: Any, signature: str) -> bool:
        """Whether the signature is this key's over the statement. Never raises for bad input."""
        try:
            return self.verify_bytes(canonical_bytes(statement), signature)
        except MalformedStatement:
            return False

    def verify_bytes(self, data: bytes, signature: str) -> bool:
        try:
            raw = from_base64url(signature)
        except MalformedStatement:
            return False
        if len(raw) != 2 * _COORDINATE:
            return False
        r = int.from_bytes(raw[:_COORDINATE], "big")
        s = int.from_bytes(raw[_COORDINATE:], "big")
        verifies = _verifies_statement if len(data) <= _STATEMENT_BYTES else curve.verifies
        return verifies(self.spki, bytes(data), r, s)


@dataclass(frozen=True, slots=True)
class PrivateKey:
    """A P-256 private key: the installation's, or a headless member's. Its repr shows no secret."""

    _key: curve.Secret
    _public: PublicKey = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        # Derived once: it costs as much as a signature, and each signature names its key.
        object.__setattr__(self, "_public", PublicKey(curve.spki_of(self._key.public_key())))

    @classmethod
    def generate(cls) -> Self:
        """Generates a key from the system's random source, so pure code must not call it."""
        return cls(curve.generate())

    @classmethod
    def from_pem(cls, pem: bytes, password: bytes | None = None) -> Self:
        return cls(curve.from_pem(pem, password))

    def to_pem(self, password: bytes | None = None) -> bytes:
        """Exports the key as PKCS 8 PEM, encrypted if a password is given."""
        return curve.to_pem(self._key, password)

    @property
    def public(self) -> PublicKey:
        return self._public

    @property
    def key_id(self) -> str:
        return self.public.key_id

    def sign(self, statement: Any) -> str:
        """Signs a statement's canonical JSON; returns r and s as 86 characters of base64url."""
        return self.sign_bytes(canonical_bytes(statement))

    def sign_bytes(self, data: bytes) -> str:
        r, s = curve.sign(self._key, data)
        return to_base64url(r.to_bytes(_COORDINATE, "big") + s.to_bytes(_COORDINATE, "big"))
