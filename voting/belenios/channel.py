"""Signed, encrypted messages between a vote's counters, relayed by the server."""

from typing import Any

from voting.belenios.encoding import point, read, require, string, write
from voting.belenios.group import G, Random, power, product, random_scalar, sha256
from voting.belenios.keys import SIGNED, check_signature, signed
from voting.errors import BoxInvalid

ALGORITHM = "AES-GCM"
_ENCRYPTED = {"algorithm": string, "alpha": point, "beta": point, "data": string}


def send(message: object, signing: int, recipient: str, random: Random) -> str:
    inner = signed({"recipient": recipient, "message": write(message)}, signing, random)
    randomness = random_scalar(random)
    shared = power(G, random_scalar(random))
    alpha = power(G, randomness)
    beta = product((recipient, randomness), (shared, 1))
    data = _cipher(shared, alpha, write(inner).encode(), encrypt=True)
    return write({"algorithm": ALGORITHM, "alpha": alpha, "beta": beta, "data": data.hex()})


def receive(sent: str, sender: str, decryption: int, shape: object) -> Any:
    outer = read(sent, _ENCRYPTED)
    require(outer["algorithm"] == ALGORITHM, "malformed")
    shared = product((outer["beta"], 1), (outer["alpha"], -decryption))
    try:
        text = _cipher(shared, outer["alpha"], bytes.fromhex(outer["data"]), encrypt=False).decode()
    except ValueError:
        raise BoxInvalid("malformed") from None
    inner = read(text, SIGNED)
    check_signature(inner["message"], inner["signature"], sender)
    addressed = read(inner["message"], {"recipient": string, "message": string})
    require(addressed["recipient"] == power(G, decryption), "key")
    return read(addressed["message"], shape)


def _cipher(shared: str, alpha: str, data: bytes, *, encrypt: bool) -> bytes:
    # Imported here because the verifier page loads this package, and has no `cryptography`.
    from cryptography.exceptions import InvalidTag
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    cipher = AESGCM(sha256(f"key|{shared}"))
    nonce = sha256(f"iv|{alpha}")
    try:
        return (cipher.encrypt if encrypt else cipher.decrypt)(nonce, data, None)
    except InvalidTag:
        raise BoxInvalid("key") from None
