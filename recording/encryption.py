"""Encryption of finished segments with age. The recorder knows only the session's public key.

The open segment's journal, about ten seconds of media, is not encrypted: the recorder has to read
it after a crash.
"""

from collections.abc import Callable

import pyrage
from pyrage import RecipientError, x25519

from recording.errors import BadConfig

Encrypt = Callable[[bytes], bytes]


def encryptor(*recipients: str) -> Encrypt:
    """Returns a function that encrypts to age X25519 recipients (`age1…`). Raises BadConfig."""
    try:
        keys = [x25519.Recipient.from_str(recipient) for recipient in recipients]
    except RecipientError as error:
        raise BadConfig(f"no age recipient: {error}") from error
    return lambda data: bytes(pyrage.encrypt(data, keys))


def decrypt(data: bytes, *identities: str) -> bytes:
    """Decrypts a segment; an identity is an `AGE-SECRET-KEY-1…`. Raises DecryptError."""
    return bytes(pyrage.decrypt(data, [x25519.Identity.from_str(key) for key in identities]))
