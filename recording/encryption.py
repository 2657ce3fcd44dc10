"""Encryption of finished segments with age: the recorder knows only the session's public key.

The open segment's journal, some ten seconds of media, is not sealed: after a crash the recorder
has to be able to read it."""

from collections.abc import Callable

import pyrage
from pyrage import RecipientError, x25519

from recording.errors import BadConfig

Encrypt = Callable[[bytes], bytes]


def encryptor(*recipients: str) -> Encrypt:
    """Encrypts to age X25519 recipients (`age1…`). Raises BadConfig for what is none."""
    try:
        keys = [x25519.Recipient.from_str(one) for one in recipients]
    except RecipientError as error:
        raise BadConfig(f"no age recipient: {error}") from error
    return lambda data: bytes(pyrage.encrypt(data, keys))


def decrypt(data: bytes, *identities: str) -> bytes:
    """A sealed segment's bytes; an identity is an `AGE-SECRET-KEY-1…`. Raises DecryptError."""
    return bytes(pyrage.decrypt(data, [x25519.Identity.from_str(one) for one in identities]))
