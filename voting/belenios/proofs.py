"""The two kinds of zero-knowledge proof: of a logarithm, and of what a ciphertext may hold.

`context` is the text that the specification hashes before the commitments.
"""

from collections.abc import Sequence
from typing import NamedTuple, TypedDict

from voting.belenios.encoding import scalar
from voting.belenios.group import G, Q, Random, hash_to_scalar, power, product, random_scalar

PROOF = {"challenge": scalar, "response": scalar}


class Proof(TypedDict):
    challenge: str
    response: str


class Case(NamedTuple):
    """The claim that the ciphertext (alpha, beta) holds this value."""

    alpha: str
    beta: str
    value: int


def prove_logarithm(context: str, bases: Sequence[str], secret: int, random: Random) -> Proof:
    """Proves knowledge of the one exponent that all the bases were raised to."""
    nonce = random_scalar(random)
    challenge = _challenge(context, [power(base, nonce) for base in bases])
    return _proof(challenge, nonce - secret * challenge)


def logarithm_holds(context: str, powers: Sequence[tuple[str, str]], proof: Proof) -> bool:
    """Verifies a proof of one discrete logarithm shared by all (base, power) pairs."""
    challenge, response = _numbers(proof)
    commitments = [product((base, response), (raised, challenge)) for base, raised in powers]
    return challenge == _challenge(context, commitments)


def prove_one_of(
    context: str, key: str, cases: Sequence[Case], true: int, randomness: int, random: Random
) -> list[Proof]:
    """Proves that some case holds. `randomness` is that of the true case's ciphertext."""
    proofs = [_proof(random_scalar(random), random_scalar(random)) for _ in cases]
    nonce = random_scalar(random)
    proofs[true] = _proof(0, nonce)  # commits to g^nonce and key^nonce
    challenge = _challenge(context, _commitments(key, cases, proofs)) - _challenges(proofs)
    proofs[true] = _proof(challenge, nonce - randomness * challenge)
    return proofs


def one_of_holds(context: str, key: str, cases: Sequence[Case], proofs: Sequence[Proof]) -> bool:
    return _challenges(proofs) == _challenge(context, _commitments(key, cases, proofs))


def _commitments(key: str, cases: Sequence[Case], proofs: Sequence[Proof]) -> list[str]:
    commitments = []
    for (alpha, beta, value), proof in zip(cases, proofs, strict=True):
        challenge, response = _numbers(proof)
        commitments += [
            product((G, response), (alpha, challenge)),
            product((key, response), (beta, challenge), (G, -value * challenge)),
        ]
    return commitments


def _challenge(context: str, commitments: Sequence[str]) -> int:
    return hash_to_scalar(context, ",".join(commitments))


def _challenges(proofs: Sequence[Proof]) -> int:
    return sum(int(proof["challenge"]) for proof in proofs) % Q


def _proof(challenge: int, response: int) -> Proof:
    return {"challenge": str(challenge % Q), "response": str(response % Q)}


def _numbers(proof: Proof) -> tuple[int, int]:
    return int(proof["challenge"]), int(proof["response"])
