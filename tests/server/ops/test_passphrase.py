"""A backup passphrase decrypts the keys in any file encoding and Unicode form."""

import io
import tarfile
from pathlib import Path
from unicodedata import normalize

import pyrage
import pytest

from server.ops.backup.keys import decrypt_keys, encrypt_keys, read_passphrase
from server.ops.backup.reader import BackupFailed
from tests.support.passphrases import encrypt_cheaply

WORDS = "một câu thật dài để giữ khóa"
APART = normalize("NFD", WORDS)


def test_backup_passphrase_ignores_encoding_and_unicode_form(tmp_path: Path) -> None:
    file = tmp_path / "passphrase"
    file.write_text(f"{APART}\r\n", "utf-8-sig")
    sealed = encrypt_keys({"key": b"secret"}, read_passphrase(file))
    keys = pyrage.passphrase.decrypt(sealed, WORDS)  # as `age` does
    file.write_text(WORDS, "utf-16")
    sealed = encrypt_cheaply(keys, WORDS)
    assert decrypt_keys(sealed, read_passphrase(file)) == {"key": b"secret"}


@pytest.mark.parametrize("then", [APART, f"\ufeff{WORDS}"], ids=["accents apart", "marked"])
def test_keys_encrypted_with_unnormalised_passphrase_still_decrypt(tmp_path: Path, then: str):
    file = tmp_path / "passphrase"
    file.write_text(WORDS)
    with tarfile.open(fileobj=(keys := io.BytesIO()), mode="w") as archive:
        archive.addfile(tarfile.TarInfo("key"))
    sealed = encrypt_cheaply(keys.getvalue(), then)
    assert decrypt_keys(sealed, read_passphrase(file)) == {"key": b""}


def test_non_unicode_passphrase_file_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "passphrase"
    file.write_text("chìa khóa này dài", "cp1252")
    with pytest.raises(BackupFailed, match=str(file)):
        read_passphrase(file)
