"""The age key that encrypts the files of a backup, as streams of any size."""

import hashlib
import hmac
import re
from collections.abc import Callable
from pathlib import Path
from typing import IO, Any

import pyrage
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from pyrage import x25519

_HEADER_END = re.compile(rb"\n--- [A-Za-z0-9+/]{43}\n")
_MAX_HEADER = 2048  # bytes
# The payload of an age file: a nonce, then chunks that each end with an authentication tag.
_NONCE = 16
_TAG = 16
_ENCRYPTED_CHUNK = 65536 + _TAG


class Undecryptable(Exception):
    """A file is damaged, or was encrypted to another key."""


class BackupKey:
    def __init__(self, identity: str) -> None:
        self.identity = identity
        self._identity = x25519.Identity.from_str(identity)
        self._recipient = self._identity.to_public()
        self.fingerprint = hashlib.sha256(str(self._recipient).encode()).hexdigest()[:8]
        # A digest is two random-looking blocks, and equal digests must stay equal: ECB suffices.
        secret = hmac.digest(identity.encode(), b"digests", hashlib.sha256)
        self._digest_cipher = Cipher(algorithms.AES(secret), modes.ECB())

    def encrypt_digest(self, sha256: str) -> str:
        """Returns a file's digest as the index has it, which tells nothing without this key."""
        return self._digest_cipher.encryptor().update(bytes.fromhex(sha256)).hex()

    def decrypt_digest(self, digest: str) -> str:
        return self._digest_cipher.decryptor().update(bytes.fromhex(digest)).hex()

    def encrypt(self, source: Any, target: Any) -> None:
        """Encrypts from a binary reader to a binary writer. Raises what either raises."""
        _Streams(source, target).run(pyrage.encrypt_io, self._recipient)

    def decrypt(self, source: Any, target: Any) -> None:
        """Like `encrypt`. Raises Undecryptable, after writing what precedes the damage."""
        try:
            _Streams(source, target).run(pyrage.decrypt_io, self._identity, Undecryptable)
        except pyrage.DecryptError as error:
            raise Undecryptable from error


class _Streams:
    """Keeps the streams' own exceptions, such as a full disk, which pyrage turns into text."""

    def __init__(self, source: IO[bytes], target: IO[bytes]) -> None:
        self._source = source
        self._target = target
        self._failure: BaseException | None = None

    def run(
        self, operation: Callable[..., None], key: object, damage: type[Exception] = OSError
    ) -> None:
        try:
            operation(self, self, [key])
        except OSError as error:  # how pyrage reports a damaged payload
            raise damage(str(error)) from error
        finally:
            if self._failure is not None:
                raise self._failure from None

    def read(self, size: int = -1) -> bytes:
        return self._call(self._source.read, size)

    def write(self, data: bytes) -> int:
        self._call(self._target.write, data)
        return len(data)

    def flush(self) -> None:
        """The caller flushes the target."""

    def _call[Argument, Result](
        self, method: Callable[[Argument], Result], argument: Argument
    ) -> Result:
        try:
            return method(argument)
        except BaseException as error:
            self._failure = error
            raise


def decrypted_size(path: Path) -> int:
    """Returns the size of what an age file holds, or -1 if its header is damaged."""
    with path.open("rb") as file:
        header_end = _HEADER_END.search(file.read(_MAX_HEADER))
    if header_end is None:
        return -1
    payload = path.stat().st_size - header_end.end() - _NONCE
    chunks = -(-payload // _ENCRYPTED_CHUNK)
    return payload - chunks * _TAG if chunks > 0 else -1
