"""Takes the place of `voting.curve` in the page, where `cryptography` is not. It signs nothing."""

import hashlib
from functools import lru_cache

import signatures  # signatures.ts

from voting.errors import KeyUnusable

Secret = object
_LONG = "3059301306072a8648ce3d020106082a8648ce3d030107034200"  # SPKI up to its point
_SHORT = "3039301306072a8648ce3d020106082a8648ce3d030107032200"


def normal_spki(spki: bytes) -> bytes:
    before, point = spki.hex()[: len(_LONG)], spki.hex()[len(_LONG) :]
    whole = (before, len(point)) in ((_LONG, 130), (_SHORT, 66)) and signatures.point(point)
    if not whole:
        raise KeyUnusable("not a key of P-256")
    return bytes.fromhex(_LONG + whole)


def verifies(spki: bytes, data: bytes, r: int, s: int) -> bool:
    return _verifies(f"{r:064x}{s:064x}", hashlib.sha256(data).hexdigest(), spki[-65:].hex())


_verifies = lru_cache(maxsize=4096)(lambda *texts: signatures.ecdsa("secp256r1", "compact", *texts))
