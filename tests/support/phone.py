"""A software WebAuthn authenticator for passkey tests."""

import hashlib
import json
import secrets
import struct
from typing import Any

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from webauthn.helpers import base64url_to_bytes, bytes_to_base64url, encode_cbor

from tests.support.site import ORIGIN

PRESENT, VERIFIED, WITH_KEY = 0x01, 0x04, 0x40


class Phone:
    """A simulated passkey authenticator.

    `unlocked` says whether the user is verified. With `counts` false, the counter stands still.
    """

    def __init__(self, origin: str = ORIGIN) -> None:
        self.origin, self.unlocked, self.counter = origin, True, 0
        self.counts = True
        self.id = secrets.token_bytes(16)
        self.key = ec.generate_private_key(ec.SECP256R1())

    def make(self, options: dict[str, Any]) -> dict[str, Any]:
        """Creates a passkey, like `navigator.credentials.create`."""
        point = self.key.public_key().public_numbers()
        cose = {1: 2, 3: -7, -1: 1, -2: point.x.to_bytes(32), -3: point.y.to_bytes(32)}
        credential_data = bytes(16) + struct.pack(">H", len(self.id)) + self.id + encode_cbor(cose)
        data = self._data(options["rp"]["id"], WITH_KEY) + credential_data
        attestation = encode_cbor({"fmt": "none", "attStmt": {}, "authData": data})
        client_data = self._client("webauthn.create", options["challenge"])
        return self._credential(clientDataJSON=client_data, attestationObject=attestation)

    def unlock(self, options: dict[str, Any]) -> dict[str, Any]:
        """Signs a challenge with the passkey, like `navigator.credentials.get`."""
        allowed = [key["id"] for key in options["allowCredentials"]]
        assert not allowed or bytes_to_base64url(self.id) in allowed
        data = self._data(options["rpId"], 0)
        client_data = self._client("webauthn.get", options["challenge"])
        signed = self.key.sign(data + hashlib.sha256(client_data).digest(), ec.ECDSA(SHA256()))
        return self._credential(
            clientDataJSON=client_data, authenticatorData=data, signature=signed
        )

    def _data(self, host: str, flags: int) -> bytes:
        self.counter += self.counts
        flags |= PRESENT | (VERIFIED if self.unlocked else 0)
        return hashlib.sha256(host.encode()).digest() + struct.pack(">BI", flags, self.counter)

    def _client(self, kind: str, challenge: str) -> bytes:
        fields = {"type": kind, "challenge": challenge, "origin": self.origin, "crossOrigin": False}
        return json.dumps(fields).encode()

    def _credential(self, **response: bytes) -> dict[str, Any]:
        name = bytes_to_base64url(self.id)
        encoded = {key: bytes_to_base64url(value) for key, value in response.items()}
        return {"id": name, "rawId": name, "type": "public-key", "response": encoded}


def options_of(question: dict[str, Any]) -> dict[str, Any]:
    """Returns the WebAuthn options after asserting that the challenge is long enough."""
    options: dict[str, Any] = question["options"]
    assert len(base64url_to_bytes(options["challenge"])) >= 16
    return options
