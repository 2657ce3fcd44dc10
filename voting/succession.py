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
        former_spki = to_base64url(former.public.spki)
        spki = to_base64url(new.public.spki)
        statement = _statement(installation, former_spki, spki, time)
        return cls(
            installation, former_spki, spki, time, former.sign(statement), new.sign(statement)
        )

    def successor(self, key: PublicKey) -> PublicKey:
        """Verifies this rotation from `key` and returns the new key. Raises BrokenSuccession."""
        statement = _statement(self.installation, self.former, self.spki, self.time)
        try:
            new_key = PublicKey.from_text(self.spki)
        except VotingError:
            raise BrokenSuccession("the new key is none") from None
        is_signed = key.verify(statement, self.signature) and new_key.verify(statement, self.proof)
        if not is_signed or self.former != to_base64url(key.spki) or new_key == key:
            raise BrokenSuccession(f"{key.key_id} did not pass to {new_key.key_id}")
        return new_key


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
        new_key = rotation.successor(chain[-1])
        if new_key in chain:
            raise BrokenSuccession("back to a key that was left")
        chain.append(new_key)
    return tuple(chain[1:])


def _statement(installation: str, former: str, spki: str, time: str) -> dict[str, str]:
    return {
        "purpose": "key-rotation",
        "installation": installation,
        "former": former,
        "spki": spki,
        "time": time,
    }
