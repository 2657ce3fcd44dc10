"""The group in the specification's multiplicative notation, with its hashes and random numbers."""

import hashlib
from collections.abc import Callable, Iterable

from voting import edwards

GROUP = "Ed25519"
Q = 2**252 + 27742317777372353535851937790883648493
G = "66" * 31 + "58"
IDENTITY = "00" * 31 + "01"

Random = Callable[[int], bytes]  # that many random bytes, as `os.urandom` gives them


def product(*terms: tuple[str, int]) -> str:
    """Returns the product of group elements, each raised to its exponent."""
    return edwards.product([(point, exponent % Q) for point, exponent in terms])


def power(point: str, exponent: int) -> str:
    return product((point, exponent))


def multiply(points: Iterable[str]) -> str:
    return edwards.product([(point, 1) for point in points])


def random_scalar(random: Random) -> int:
    """Returns a random scalar, reduced from 64 bytes so that its bias is negligible."""
    return int.from_bytes(random(64)) % Q


def sha256(text: str) -> bytes:
    return hashlib.sha256(text.encode(errors="surrogatepass")).digest()


def hash_to_scalar(*parts: str) -> int:
    return int.from_bytes(sha256("|".join(parts))) % Q
