"""Election trustees' keys with proofs of knowledge, and signatures on their messages."""

from typing import Any

from voting.belenios.encoding import point, read, require, secret_scalar, string, write
from voting.belenios.group import GROUP, G, Random, power, random_scalar
from voting.belenios.proofs import PROOF, Proof, logarithm_holds, prove_logarithm

KEY = {"pok": PROOF, "public_key": point}
SIGNED = {"message": string, "signature": PROOF}


def public_key(secret: str) -> str:
    return power(G, secret_scalar(secret))


def make_key(random: Random) -> tuple[str, str]:
    """Generates a server trustee's key; returns the secret and the public key with its proof."""
    secret = random_scalar(random)
    return str(secret), write(proved_key(secret, random))


def check_key(key: str) -> str:
    """Verifies a published key's proof of knowledge, and returns the public key."""
    return known_key(read(key, KEY))


def proved_key(secret: int, random: Random) -> dict[str, object]:
    public = power(G, secret)
    proof = prove_logarithm(f"pok|{GROUP}|{public}", [G], secret, random)
    return {"pok": proof, "public_key": public}


def known_key(key: dict[str, Any]) -> str:
    public: str = key["public_key"]
    require(logarithm_holds(f"pok|{GROUP}|{public}", [(G, public)], key["pok"]), "key")
    return public


def signature(message: str, secret: int, random: Random) -> Proof:
    return prove_logarithm(f"sigmsg|{message}", [G], secret, random)


def signed(message: object, secret: int, random: Random) -> dict[str, object]:
    text = write(message)
    return {"message": text, "signature": signature(text, secret, random)}


def check_signature(message: str, signature: Proof, signer: str) -> None:
    require(logarithm_holds(f"sigmsg|{message}", [(G, signer)], signature), "key")
