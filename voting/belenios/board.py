"""Pedersen's three-round generation of the counting board's part of a vote's key.

Each member publishes a cert, then a polynomial, then a verification key. The `make_` functions
are a member's side and the `check_` functions anybody's. `index` counts from 0 here, and from 1 in
the messages.
"""

from collections.abc import Sequence
from typing import Any

from voting.belenios.channel import receive, send
from voting.belenios.encoding import (
    BASE58,
    check_shape,
    point,
    read,
    require,
    scalar,
    string,
    write,
)
from voting.belenios.group import (
    GROUP,
    G,
    Q,
    Random,
    hash_to_scalar,
    multiply,
    power,
    product,
    random_scalar,
)
from voting.belenios.keys import (
    KEY,
    SIGNED,
    check_signature,
    known_key,
    proved_key,
    signature,
    signed,
)
from voting.belenios.proofs import PROOF, Proof

_VERIFICATION_KEY = {**KEY, "signature": PROOF}
_SEED_LENGTH = 22  # base-58 digits


def threshold(size: int) -> int:
    """Returns how many vote counters must join to decrypt: a majority, and at least two."""
    return max(2, size // 2 + 1)


def make_seed(random: Random) -> str:
    """Generates the secret seed of a vote counter's signing and decryption keys."""
    number = int.from_bytes(random(32))
    return "".join(BASE58[number // 58**place % 58] for place in range(_SEED_LENGTH))


def make_cert(seed: str, index: int, size: int, random: Random) -> str:
    return write(signed(_cert_keys(seed, index, size), _signing(seed), random))


def check_cert(cert: str, index: int, size: int) -> dict[str, Any]:
    """Verifies a vote counter's certificate; returns its verification and encryption keys."""
    outer = read(cert, SIGNED)
    keys: dict[str, Any] = read(
        outer["message"], {"context": None, "verification": point, "encryption": point}
    )
    require(size >= threshold(size) and 0 <= index < size, "key")
    require(write(keys["context"]) == write(_context(index, size)), "key")
    check_signature(outer["message"], outer["signature"], keys["verification"])
    return keys


def make_polynomial(seed: str, certs: Sequence[str], random: Random) -> str:
    members = _members(certs)
    signing = _signing(seed)
    own_key = members[_own_index(seed, members)]["encryption"]
    coefficients = [random_scalar(random) for _ in range(threshold(len(certs)))]
    exponentials = [power(G, coefficient) for coefficient in coefficients]
    secrets = []
    for place, member in enumerate(members, 1):
        value = sum(factor * place**degree for degree, factor in enumerate(coefficients)) % Q
        secrets.append(send({"secret": str(value)}, signing, member["encryption"], random))
    return write(
        {
            "polynomial": send({"polynomial": [*map(str, coefficients)]}, signing, own_key, random),
            "secrets": secrets,
            "coefexps": signed({"coefexps": exponentials}, signing, random),
            "signature": signature(_view_of_certs(certs, exponentials), signing, random),
        }
    )


def check_polynomial(polynomial: str, index: int, certs: Sequence[str]) -> list[str]:
    """Verifies a member's signed polynomial and returns its coefficient commitments.

    Only its recipient can check each encrypted secret.
    """
    value = _read_polynomial(polynomial, len(certs))
    return _exponentials(value["coefexps"], value["signature"], index, certs)


def make_verification_key(
    seed: str, certs: Sequence[str], polynomials: Sequence[str], random: Random
) -> tuple[str, str]:
    """Combines the key shares sent to a vote counter; returns their secret and public key."""
    members = _members(certs)
    index = _own_index(seed, members)
    secret = 0
    commitments = _all_exponentials(certs, polynomials)
    for sender, polynomial, exponentials in zip(members, polynomials, commitments, strict=True):
        encrypted_share = read(polynomial)["secrets"][index]
        share = receive(
            encrypted_share, sender["verification"], _decryption(seed), {"secret": scalar}
        )
        value = int(share["secret"])
        require(power(G, value) == _evaluate([exponentials], index), "key")
        secret = (secret + value) % Q
    own_signature = signature(power(G, secret), _signing(seed), random)
    return str(secret), write({**proved_key(secret, random), "signature": own_signature})


def check_verification_key(
    key: str, index: int, certs: Sequence[str], polynomials: Sequence[str]
) -> str:
    """Verifies a member's published key against all polynomials; returns the public key."""
    commitments = _all_exponentials(certs, polynomials)
    return _verification_key(read(key), index, certs, commitments)


def parameters(
    certs: Sequence[str], polynomials: Sequence[str], verification_keys: Sequence[str]
) -> dict[str, object]:
    """Assembles the vote counters' public parameters from the three key generation rounds."""
    values = [_read_polynomial(polynomial, len(certs)) for polynomial in polynomials]
    return {
        "threshold": threshold(len(certs)),
        "certs": [read(cert) for cert in certs],
        "coefexps": [value["coefexps"] for value in values],
        "signatures": [value["signature"] for value in values],
        "verification_keys": [read(key) for key in verification_keys],
    }


def check_parameters(value: Any) -> tuple[str, list[str]]:
    """Verifies the vote counters' key generation; returns their joint and own public keys."""
    require(isinstance(value, dict) and isinstance(value.get("certs"), list), "malformed")
    size = len(value["certs"])
    shape = {
        "threshold": None,
        "certs": [SIGNED] * size,
        "coefexps": [SIGNED] * size,
        "signatures": [PROOF] * size,
        "verification_keys": [None] * size,
    }
    check_shape(value, shape)
    require(size >= threshold(size) and write(value["threshold"]) == str(threshold(size)), "key")
    certs = [write(cert) for cert in value["certs"]]
    _members(certs)
    commitments = [
        _exponentials(value["coefexps"][index], value["signatures"][index], index, certs)
        for index in range(size)
    ]
    keys = [
        _verification_key(key, index, certs, commitments)
        for index, key in enumerate(value["verification_keys"])
    ]
    return multiply(exponentials[0] for exponentials in commitments), keys


def _signing(seed: str) -> int:
    return hash_to_scalar("sk", seed)


def _decryption(seed: str) -> int:
    return hash_to_scalar("dk", seed)


def _context(index: int, size: int) -> dict[str, object]:
    return {"group": GROUP, "size": size, "threshold": threshold(size), "index": index + 1}


def _cert_keys(seed: str, index: int, size: int) -> dict[str, object]:
    return {
        "context": _context(index, size),
        "verification": power(G, _signing(seed)),
        "encryption": power(G, _decryption(seed)),
    }


def _members(certs: Sequence[str]) -> list[dict[str, Any]]:
    members = [check_cert(cert, index, len(certs)) for index, cert in enumerate(certs)]
    require(len({member["verification"] for member in members}) == len(members), "key")
    return members


def _own_index(seed: str, members: Sequence[dict[str, Any]]) -> int:
    matching_indexes = [
        n for n, keys in enumerate(members) if keys == _cert_keys(seed, n, len(members))
    ]
    require(bool(matching_indexes), "key")
    return matching_indexes[0]


def _signer(index: int, certs: Sequence[str]) -> str:
    require(0 <= index < len(certs), "key")
    return str(check_cert(certs[index], index, len(certs))["verification"])


def _view_of_certs(certs: Sequence[str], exponentials: Sequence[str]) -> str:
    """Returns the text that vote counters sign to prove that all saw the same certificates."""
    return "certs_sig|" + write({"certs": [read(cert) for cert in certs], "coefexps": exponentials})


def _read_polynomial(polynomial: str, size: int) -> Any:
    secrets = [string] * size
    shape = {"polynomial": string, "secrets": secrets, "coefexps": SIGNED, "signature": PROOF}
    return read(polynomial, shape)


def _exponentials(
    coefexps: dict[str, Any], view: Proof, index: int, certs: Sequence[str]
) -> list[str]:
    signer = _signer(index, certs)
    shape = {"coefexps": [point] * threshold(len(certs))}
    exponentials: list[str] = read(coefexps["message"], shape)["coefexps"]
    check_signature(coefexps["message"], coefexps["signature"], signer)
    check_signature(_view_of_certs(certs, exponentials), view, signer)
    return exponentials


def _all_exponentials(certs: Sequence[str], polynomials: Sequence[str]) -> list[list[str]]:
    require(len(polynomials) == len(certs), "malformed")
    return [check_polynomial(text, index, certs) for index, text in enumerate(polynomials)]


def _evaluate(commitments: Sequence[Sequence[str]], index: int) -> str:
    """Evaluates the sum of the committed polynomials, in the exponent, at a member's index."""
    by_degree = (multiply(points) for points in zip(*commitments, strict=True))
    return product(*((term, (index + 1) ** degree) for degree, term in enumerate(by_degree)))


def _verification_key(
    key: Any, index: int, certs: Sequence[str], commitments: Sequence[Sequence[str]]
) -> str:
    check_shape(key, _VERIFICATION_KEY)
    public_key = known_key(key)
    check_signature(public_key, key["signature"], _signer(index, certs))
    require(public_key == _evaluate(commitments, index), "key")
    return public_key
