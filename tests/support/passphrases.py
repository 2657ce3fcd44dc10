"""Saves tests the seconds that age spends on each use of a passphrase."""

import hashlib

import pyrage
import pytest

from server.recordings.keys.age_key import encode_identity


@pytest.fixture
def cheap_passphrases(monkeypatch: pytest.MonkeyPatch) -> None:
    """Encrypts to an age key that is the passphrase's hash, in place of scrypt."""

    def key(passphrase: str) -> pyrage.x25519.Identity:
        secret = hashlib.sha256(passphrase.encode()).digest()
        return pyrage.x25519.Identity.from_str(encode_identity(secret))

    def encrypt(data: bytes, passphrase: str) -> bytes:
        return pyrage.encrypt(data, [key(passphrase).to_public()])

    def decrypt(data: bytes, passphrase: str) -> bytes:
        return pyrage.decrypt(data, [key(passphrase)])

    monkeypatch.setattr(pyrage.passphrase, "encrypt", encrypt)
    monkeypatch.setattr(pyrage.passphrase, "decrypt", decrypt)
