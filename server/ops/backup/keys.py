"""The keys in a backup, and the passphrase that protects them.

The passphrase encrypts one member: the key folder together with the backup key. That key encrypts
everything else. It is derived from `master.key`, so all hosts of an installation have the same one,
and a new passphrase does not make every file be copied again.
"""

import io
import secrets
import tarfile
from collections.abc import Mapping
from contextlib import suppress
from getpass import getpass
from pathlib import Path
from unicodedata import normalize

import pyrage

from server.base.error_causes import error_text
from server.base.keys import FILES, KeysUnusable, mac, read_master
from server.base.terminal import for_operator
from server.base.texts import say
from server.config import Config
from server.ops.backup.encryption import BackupKey
from server.ops.backup.reader import BackupFailed, member
from server.ops.settings_file import BadSettings, decode_text
from server.recordings.keys.age_key import encode_identity
from signaling.shared.files import exists

BACKUP_KEY = "backup.key"  # among the keys in a backup; not in the key folder
MIN_LENGTH = 12  # characters
BYTE_ORDER_MARK = "\ufeff"
_LETTERS = "abcdefghjkmnpqrstuvwxyz23456789"  # without those that look alike on paper


class WrongPassphrase(BackupFailed):
    pass


def new_passphrase() -> str:
    """Returns about 119 random bits, in groups that can be copied by hand."""
    return "-".join("".join(secrets.choice(_LETTERS) for _ in range(4)) for _ in range(6))


def read_passphrase(file: Path) -> str:
    """Returns a passphrase file's text. Raises BackupFailed if it is unusable, or OSError."""
    try:
        text = decode_text(file.read_bytes(), file)
    except BadSettings as error:
        raise BackupFailed(error_text(error)) from None
    if len(text.strip()) < MIN_LENGTH:
        raise BackupFailed(say("backup_command.short_passphrase", least=MIN_LENGTH))
    return text


def ask_passphrase() -> str:
    try:
        return getpass(for_operator(say("restore.ask_passphrase")))
    except EOFError:  # Ctrl-D
        raise KeyboardInterrupt from None


def backup_key(config: Config) -> BackupKey:
    """Returns this installation's backup key. Raises BackupFailed if a key file is missing."""
    folder = config.keys_dir
    if missing_names := sorted(name for name in FILES if not exists(folder / name)):
        raise BackupFailed(say("backup.no_keys", folder=folder, missing=", ".join(missing_names)))
    try:
        master = read_master(folder / "master.key")
    except KeysUnusable as error:
        raise BackupFailed(error_text(error)) from None
    return BackupKey(encode_identity(mac(master, "backup", b"age")))


def encrypt_keys(files: Mapping[str, bytes], passphrase: str) -> bytes:
    """Returns a tar file of the key files, encrypted with age."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for name, data in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(data)
            entry.mode = 0o600
            archive.addfile(entry, io.BytesIO(data))
    ciphertext: bytes = pyrage.passphrase.encrypt(buffer.getvalue(), _spellings(passphrase)[0])
    return ciphertext


def decrypt_keys(ciphertext: bytes, passphrase: str) -> dict[str, bytes]:
    """Returns the key files by name. Raises WrongPassphrase."""
    for spelling in _spellings(passphrase):
        with suppress(pyrage.DecryptError):
            buffer = io.BytesIO(pyrage.passphrase.decrypt(ciphertext, spelling))
            with tarfile.open(fileobj=buffer) as archive:
                return {Path(entry.name).name: member(archive, entry).read() for entry in archive}
    raise WrongPassphrase(say("backup_command.wrong_passphrase"))


def _spellings(text: str) -> list[str]:
    """Returns the passphrase variants to try: normalised first, then those of older releases.

    It is kept on paper and retyped years later in another editor, so its encoding must not matter.
    """
    passphrase = text.strip()
    plain_spellings = [normalize("NFC", passphrase), passphrase, normalize("NFD", passphrase)]
    spellings_with_mark = [
        BYTE_ORDER_MARK + spelling for spelling in (text.rstrip(), *plain_spellings)
    ]
    return list(dict.fromkeys(plain_spellings + spellings_with_mark))
