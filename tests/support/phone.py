"""A phone that keeps passkeys: the authenticator of the specification, in software."""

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
    """`unlocked` is whether its owner shows finger, face or code; a `counter` of None stays 0."""

    def __init__(self, origin: str = ORIGIN) -> None:
        self.origin, self.unlocked, self.counter = origin, True, 0
        self.counts = True
        self.id = secrets.token_bytes(16)
        self.key = ec.generate_private_key(ec.SECP256R1())

    def make(self, options: dict[str, Any]) -> dict[str, Any]:
        """`navigator.credentials.create`."""
        point = self.key.public_key().public_numbers()
        cose = {1: 2, 3: -7, -1: 1, -2: point.x.to_bytes(32), -3: point.y.to_bytes(32)}
        held = bytes(16) + struct.pack(">H", len(self.id)) + self.id + encode_cbor(cose)
        data = self._data(options["rp"]["id"], WITH_KEY) + held
        attestation = encode_cbor({"fmt": "none", "attStmt": {}, "authData": data})
        said = self._client("webauthn.create", options["challenge"])
        return self._credential(clientDataJSON=said, attestationObject=attestation)

    def unlock(self, options: dict[str, Any]) -> dict[str, Any]:
        """`navigator.credentials.get`."""
        assert bytes_to_base64url(self.id) in [one["id"] for one in options["allowCredentials"]]
        data = self._data(options["rpId"], 0)
        said = self._client("webauthn.get", options["challenge"])
        signed = self.key.sign(data + hashlib.sha256(said).digest(), ec.ECDSA(SHA256()))
        return self._credential(clientDataJSON=said, authenticatorData=data, signature=signed)

    def _data(self, host: str, flags: int) -> bytes:
        self.counter += self.counts
        flags |= PRESENT | (VERIFIED if self.unlocked else 0)
        return hashlib.sha256(host.encode()).digest() + struct.pack(">BI", flags, self.counter)

    def _client(self, kind: str, challenge: str) -> bytes:
        said = {"type": kind, "challenge": challenge, "origin": self.origin, "crossOrigin": False}
        return json.dumps(said).encode()

    def _credential(self, **response: bytes) -> dict[str, Any]:
        name = bytes_to_base64url(self.id)
        given = {key: bytes_to_base64url(value) for key, value in response.items()}
        return {"id": name, "rawId": name, "type": "public-key", "response": given}


def options_of(question: dict[str, Any]) -> dict[str, Any]:
    """Checks what the phone relies on."""
    options: dict[str, Any] = question["options"]
    assert len(base64url_to_bytes(options["challenge"])) >= 16
    return options
