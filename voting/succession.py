"""Key rotation of an installation's signing key: a signed chain from each key to its successor."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Self

from voting.errors import BrokenSuccession, VotingError
from voting.signing import PrivateKey, PublicKey, to_base64url


@dataclass(frozen=True, slots=True)
class Rotation:
    """One change: from the key `former` to the key `spki`. Both sign, so that neither can be put
    in another's place."""

    installation: str
    former: str  # SPKI in base64url, as `spki`
    spki: str
    time: str
    signature: str  # by the key that goes
    proof: str  # by the key that comes

    @classmethod
    def make(cls, installation: str, former: PrivateKey, new: PrivateKey, time: str) -> Self:
        old, spki = to_base64url(former.public.spki), to_base64url(new.public.spki)
        said = _statement(installation, old, spki, time)
        return cls(installation, old, spki, time, former.sign(said), new.sign(said))

    def successor(self, key: PublicKey) -> PublicKey:
        """The key that follows `key`. Raises BrokenSuccession."""
        said = _statement(self.installation, self.former, self.spki, self.time)
        try:
            new = PublicKey.from_text(self.spki)
        except VotingError:
            raise BrokenSuccession("the new key is none") from None
        signed = key.verify(said, self.signature) and new.verify(said, self.proof)
        if not signed or self.former != to_base64url(key.spki) or new == key:
            raise BrokenSuccession(f"{key.key_id} did not pass to {new.key_id}")
        return new


def successors(
    key: PublicKey, installation: str, rotations: Iterable[Rotation]
) -> tuple[PublicKey, ...]:
    """The keys after `key`, in order; changes before it, and of keys not met, are passed over.

    Raises BrokenSuccession for a change from a key on the way that is not signed, is another
    installation's, or leads back to a key already left.
    """
    way = [key]
    for rotation in rotations:
        if rotation.former != to_base64url(way[-1].spki):
            continue
        if rotation.installation != installation:
            raise BrokenSuccession("of another installation")
        new = rotation.successor(way[-1])
        if new in way:
            raise BrokenSuccession("back to a key that was left")
        way.append(new)
    return tuple(way[1:])


def _statement(installation: str, former: str, spki: str, time: str) -> dict[str, str]:
    return {
        "purpose": "key-rotation",
        "installation": installation,
        "former": former,
        "spki": spki,
        "time": time,
    }
