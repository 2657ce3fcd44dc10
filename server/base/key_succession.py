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

# A SigningKey or one of its changes, as /api/installation returns it.
KeyDescription = Mapping[str, Any]
FIELDS = ("installation", "former", "spki", "time", "by")


@dataclass(frozen=True, slots=True)
class KeyChain:
    """The committee's signing keys before and after the one that a device trusts.

    `before` are its predecessors and `signed` its successors by signed rotation, newest last.
    `accepted` follow an unsigned change that an administrator accepted, so the user must confirm
    them; `word` is the last such acceptance.
    """

    before: tuple[PublicKey, ...]
    signed: tuple[PublicKey, ...]
    accepted: tuple[PublicKey, ...] = ()
    word: KeyDescription | None = None


def follow_key_changes(
    key: PublicKey, announced: KeyDescription, seals: Sequence[PublicKey]
) -> KeyChain:
    """Traces the committee's key changes from the trusted `key` to the announced one.

    `seals` are our installation's keys, which sign manually accepted changes.
    """
    changes = [Rotation(**fields) for fields in announced["rotations"]]
    predecessors = _predecessors(key, changes)
    signed_keys = _successors(key, changes)
    accepted_keys = list[PublicKey]()
    last_acceptance = None
    current_key = (key, *signed_keys)[-1]
    while _text(current_key) != announced["spki"]:
        acceptance = _find_acceptance(current_key, announced.get("acceptances", ()), seals)
        if acceptance:
            next_key: PublicKey | None = PublicKey.from_text(acceptance["spki"])
        else:
            next_key = next(iter(_successors(current_key, changes)), None)
        if next_key is None or next_key in (key, *signed_keys, *accepted_keys):
            # The chain does not lead to the announced key.
            return KeyChain(predecessors, signed_keys)
        last_acceptance = acceptance or last_acceptance
        current_key = next_key
        accepted_keys.append(current_key)
    return KeyChain(predecessors, signed_keys, tuple(accepted_keys), last_acceptance)


def _successors(key: PublicKey, changes: Sequence[Rotation]) -> tuple[PublicKey, ...]:
    chain = [key]
    while True:
        candidates = (
            _verified_successor(change, chain[-1])
            for change in changes
            if change.former == _text(chain[-1])
        )
        next_key = next(
            (candidate for candidate in candidates if candidate and candidate not in chain), None
        )
        if next_key is None:
            return tuple(chain[1:])
        chain.append(next_key)


def _predecessors(key: PublicKey, changes: Sequence[Rotation]) -> tuple[PublicKey, ...]:
    chain = [key]
    for change in reversed(changes):
        if change.spki == _text(chain[-1]):
            try:
                former_key = PublicKey.from_text(change.former)
            except VotingError:
                break
            if _verified_successor(change, former_key) != chain[-1]:
                break
            chain.append(former_key)
    return tuple(chain[1:])


def _verified_successor(change: Rotation, key: PublicKey) -> PublicKey | None:
    try:
        return change.successor(key)
    except BrokenSuccession:
        return None


def _find_acceptance(
    key: PublicKey, acceptances: Sequence[KeyDescription], seals: Sequence[PublicKey]
) -> KeyDescription | None:
    """Returns the record that an administrator accepted the replacement of the committee's `key`,
    if one of our installation's keys (`seals`) signed it.
    """
    for acceptance in acceptances:
        statement = {"purpose": "key-acceptance"} | {name: acceptance[name] for name in FIELDS}
        signers = [public_key for public_key in seals if public_key.key_id == acceptance["key_id"]]
        if acceptance["former"] == _text(key) and any(
            signer.verify(statement, acceptance["signature"]) for signer in signers
        ):
            return acceptance
    return None


def _text(key: PublicKey) -> str:
    return to_base64url(key.spki)
