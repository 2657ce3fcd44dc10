"""That a passphrase typed again opens the keys, whatever editor and keyboard it is typed with."""

from pathlib import Path
from unicodedata import normalize

import pyrage
import pytest

from server.ops.backup.passphrase import decrypt_keys, encrypt_keys
from server.ops.backup.reader import BackupFailed

WORDS = "một câu thật dài để giữ khóa"
APART = normalize("NFD", WORDS)


def test_its_letters_count(tmp_path: Path) -> None:
    file = tmp_path / "passphrase"
    file.write_text(f"{APART}\r\n", "utf-8-sig")
    sealed = encrypt_keys(file, b"keys")
    assert pyrage.passphrase.decrypt(sealed, WORDS) == b"keys"  # by `age` too
    file.write_text(WORDS, "utf-16")
    assert decrypt_keys(sealed, file) == b"keys"


@pytest.mark.parametrize("then", [APART, f"\ufeff{WORDS}"], ids=["accents apart", "marked"])
def test_keys_that_an_earlier_version_sealed_open(tmp_path: Path, then: str) -> None:
    file = tmp_path / "passphrase"
    file.write_text(WORDS)
    assert decrypt_keys(pyrage.passphrase.encrypt(b"keys", then), file) == b"keys"


def test_a_file_that_is_not_unicode_is_named(tmp_path: Path) -> None:
    file = tmp_path / "passphrase"
    file.write_text("chìa khóa này dài", "cp1252")
    with pytest.raises(BackupFailed, match=str(file)):
        encrypt_keys(file, b"keys")
