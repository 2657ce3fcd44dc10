"""Key rotation of an installation's signing key: a signed chain from each key to its successor."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Self

from voting.errors import BrokenSuccession, VotingError
from voting.signing import PrivateKey, PublicKey, to_base64url


@dataclass(frozen=True, slots=True)
class Rotation:
    """A change from the key `former` to `spki`, signed by both so that neither can be swapped."""

    installation: str
    former: str  # SPKI in base64url, as `spki`
    spki: str
    time: str
    signature: str  # by the old key
    proof: str  # by the new key

    @classmethod
    def make(cls, installation: str, former: PrivateKey, new: PrivateKey, time: str) -> Self:
        old = to_base64url(former.public.spki)
        spki = to_base64url(new.public.spki)
        statement = _statement(installation, old, spki, time)
        return cls(installation, old, spki, time, former.sign(statement), new.sign(statement))

    def successor(self, key: PublicKey) -> PublicKey:
        """Verifies this rotation from `key` and returns the new key. Raises BrokenSuccession."""
        statement = _statement(self.installation, self.former, self.spki, self.time)
        try:
            new = PublicKey.from_text(self.spki)
        except VotingError:
            raise BrokenSuccession("the new key is none") from None
        signed = key.verify(statement, self.signature) and new.verify(statement, self.proof)
        if not signed or self.former != to_base64url(key.spki) or new == key:
            raise BrokenSuccession(f"{key.key_id} did not pass to {new.key_id}")
        return new


def successors(
    key: PublicKey, installation: str, rotations: Iterable[Rotation]
) -> tuple[PublicKey, ...]:
    """Returns the keys that succeeded `key`, in order, skipping unrelated rotations.

    Raises BrokenSuccession if one in the chain is unsigned, is another installation's, or returns
    to an earlier key.
    """
    chain = [key]
    for rotation in rotations:
        if rotation.former != to_base64url(chain[-1].spki):
            continue
        if rotation.installation != installation:
            raise BrokenSuccession("of another installation")
        new = rotation.successor(chain[-1])
        if new in chain:
            raise BrokenSuccession("back to a key that was left")
        chain.append(new)
    return tuple(chain[1:])


def _statement(installation: str, former: str, spki: str, time: str) -> dict[str, str]:
    return {
        "purpose": "key-rotation",
        "installation": installation,
        "former": former,
        "spki": spki,
        "time": time,
    }
