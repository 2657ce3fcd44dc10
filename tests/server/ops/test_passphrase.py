"""A backup passphrase decrypts the keys in any file encoding and Unicode form."""

from pathlib import Path
from unicodedata import normalize

import pyrage
import pytest

from server.ops.backup.backup import decrypt_keys, encrypt_keys
from server.ops.backup.reader import BackupFailed

WORDS = "một câu thật dài để giữ khóa"
APART = normalize("NFD", WORDS)


def test_backup_passphrase_ignores_encoding_and_unicode_form(tmp_path: Path) -> None:
    file = tmp_path / "passphrase"
    file.write_text(f"{APART}\r\n", "utf-8-sig")
    sealed = encrypt_keys(file, b"keys")
    assert pyrage.passphrase.decrypt(sealed, WORDS) == b"keys"  # by `age` too
    file.write_text(WORDS, "utf-16")
    assert decrypt_keys(sealed, file) == b"keys"


@pytest.mark.parametrize("then", [APART, f"\ufeff{WORDS}"], ids=["accents apart", "marked"])
def test_keys_encrypted_with_unnormalised_passphrase_still_decrypt(tmp_path: Path, then: str):
    file = tmp_path / "passphrase"
    file.write_text(WORDS)
    assert decrypt_keys(pyrage.passphrase.encrypt(b"keys", then), file) == b"keys"


def test_non_unicode_passphrase_file_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "passphrase"
    file.write_text("chìa khóa này dài", "cp1252")
    with pytest.raises(BackupFailed, match=str(file)):
        encrypt_keys(file, b"keys")
