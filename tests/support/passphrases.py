"""Saves tests the seconds that age spends on each use of a passphrase.

pyrage has no setting for scrypt's work factor, so this writes the format itself
(c2sp.org/age). pyrage decrypts it.
"""

import base64
import hashlib
import hmac
import os

import pyrage
import pytest
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

WORK_FACTOR = 2  # the logarithm of scrypt's N
CHUNK = 64 * 1024


def _text(data: bytes) -> str:
    return base64.b64encode(data).decode().rstrip("=")


def encrypt_cheaply(data: bytes, passphrase: str) -> bytes:
    assert len(data) <= CHUNK
    file_key, salt, nonce = (os.urandom(16) for _ in range(3))
    full_salt = b"age-encryption.org/v1/scrypt" + salt
    key = hashlib.scrypt(passphrase.encode(), salt=full_salt, n=2**WORK_FACTOR, r=8, p=1, dklen=32)
    wrapped = ChaCha20Poly1305(key).encrypt(bytes(12), file_key, None)
    header = f"age-encryption.org/v1\n-> scrypt {_text(salt)} {WORK_FACTOR}\n{_text(wrapped)}\n---"
    header_key = HKDF(SHA256(), 32, None, b"header").derive(file_key)
    mac = hmac.digest(header_key, header.encode(), "sha256")
    payload_key = HKDF(SHA256(), 32, nonce, b"payload").derive(file_key)
    last_chunk = ChaCha20Poly1305(payload_key).encrypt(bytes(11) + b"\1", data, None)
    return f"{header} {_text(mac)}\n".encode() + nonce + last_chunk


@pytest.fixture
def cheap_passphrases(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pyrage.passphrase, "encrypt", encrypt_cheaply)
