"""Follows the upper committee's key rotations from the key that a device has pinned.

A device follows signed rotations by itself. A change that our installation only
accepted, by a fingerprint read aloud, also continues the chain, but the device's owner
is shown it and must confirm it. The browser implements the same rules.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from voting.errors import BrokenSuccession, VotingError
from voting.signing import PublicKey, to_base64url
from voting.succession import Rotation

KeyDescription = Mapping[
    str, Any
]  # a SigningKey or one of its changes, as /api/installation returns it
FIELDS = ("installation", "former", "spki", "time", "by")


@dataclass(frozen=True, slots=True)
class KeyChain:
    """The chain of keys around a pinned key, the newest last in `signed` and `accepted`.

    `before` are its predecessors and `signed` its successors by signed rotation. `accepted`
    continue from there and need confirmation; `word` is the installation's last acceptance
    among them.
    """

    before: tuple[PublicKey, ...]
    signed: tuple[PublicKey, ...]
    accepted: tuple[PublicKey, ...] = ()
    word: KeyDescription | None = None


def follow_key_changes(
    key: PublicKey, told: KeyDescription, seals: Sequence[PublicKey]
) -> KeyChain:
    """The key chain from `key`. `seals` are our installation's public keys.

    A change without a valid signature is not followed.
    """
    changes = [Rotation(**one) for one in told["rotations"]]
    before, signed = _before(key, changes), _after(key, changes)
    accepted, acceptance, at = list[PublicKey](), None, (key, *signed)[-1]
    while _text(at) != told["spki"]:
        vouched = _find_acceptance(at, told.get("acceptances", ()), seals)
        step = (PublicKey.from_text(vouched["spki"]),) if vouched else _after(at, changes)[:1]
        if not step or step[0] in (key, *signed, *accepted):
            return KeyChain(before, signed)  # it does not lead to the announced key
        acceptance, at = vouched or acceptance, step[0]
        accepted.append(at)
    return KeyChain(before, signed, tuple(accepted), acceptance)


def _after(key: PublicKey, changes: Sequence[Rotation]) -> tuple[PublicKey, ...]:
    way = [key]
    while True:
        steps = (_step(one, way[-1]) for one in changes if one.former == _text(way[-1]))
        new = next((step for step in steps if step and step not in way), None)
        if new is None:
            return tuple(way[1:])
        way.append(new)


def _before(key: PublicKey, changes: Sequence[Rotation]) -> tuple[PublicKey, ...]:
    way = [key]
    for one in reversed(changes):
        if one.spki == _text(way[-1]):
            try:
                old = PublicKey.from_text(one.former)
            except VotingError:
                break
            if _step(one, old) != way[-1]:
                break
            way.append(old)
    return tuple(way[1:])


def _step(change: Rotation, key: PublicKey) -> PublicKey | None:
    try:
        return change.successor(key)
    except BrokenSuccession:
        return None


def _find_acceptance(
    key: PublicKey, acceptances: Sequence[KeyDescription], seals: Sequence[PublicKey]
) -> KeyDescription | None:
    """The acceptance, signed by one of `seals`, of a key that replaced this one."""
    for one in acceptances:
        statement = {"purpose": "key-acceptance"} | {name: one[name] for name in FIELDS}
        signers = [public_key for public_key in seals if public_key.key_id == one["key_id"]]
        if one["former"] == _text(key) and any(
            s.verify(statement, one["signature"]) for s in signers
        ):
            return one
    return None


def _text(key: PublicKey) -> str:
    return to_base64url(key.spki)
