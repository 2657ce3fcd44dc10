"""Passphrase encryption of the keys in a backup."""

from contextlib import suppress
from pathlib import Path
from unicodedata import normalize

import pyrage

from server.ops.backup.reader import BackupFailed
from server.ops.settings_file import BadSettings, decode_text

MIN_LENGTH = 12  # characters
MARK = "\ufeff"


def encrypt_keys(file: Path, keys: bytes) -> bytes:
    encrypted: bytes = pyrage.passphrase.encrypt(keys, _spellings(file)[0])
    return encrypted


def decrypt_keys(sealed: bytes, file: Path) -> bytes:
    for spelling in _spellings(file):
        with suppress(pyrage.DecryptError):
            keys: bytes = pyrage.passphrase.decrypt(sealed, spelling)
            return keys
    raise BackupFailed("mật khẩu của khóa không đúng.")


def _spellings(file: Path) -> list[str]:
    """Returns the passphrase variants to try: normalised first, then those of older releases.

    It is kept on paper and retyped years later in another editor, so its encoding must not matter.
    """
    try:
        text = decode_text(file.read_bytes(), file)
    except BadSettings as error:
        raise BackupFailed(str(error)) from None
    typed = text.strip()
    if len(typed) < MIN_LENGTH:
        raise BackupFailed(f"mật khẩu của khóa cần ít nhất {MIN_LENGTH} ký tự.")
    plain = [normalize("NFC", typed), typed, normalize("NFD", typed)]
    marked = [MARK + spelling for spelling in (text.rstrip(), *plain)]
    return list(dict.fromkeys(plain + marked))
