"""Key fingerprints in a form that people can read aloud and type."""

import hashlib


def fingerprint(spki: bytes) -> str:
    """Returns 32 hex digits of a key's SHA-256, in groups of four for reading aloud."""
    digits = hashlib.sha256(spki).hexdigest()[:32].upper()
    return " ".join(digits[i : i + 4] for i in range(0, len(digits), 4))


def normalise_typed_code(text: str) -> str:
    """Normalises a typed fingerprint or code, ignoring case, spaces and hyphens."""
    return "".join(c for c in text.upper() if c.isalnum())
