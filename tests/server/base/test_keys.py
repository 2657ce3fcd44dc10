from pathlib import Path

import pytest

from server.base.keys import Keyring, KeysUnusable, ensure_secret, new_id
from tests.server.archive.forger import flipped


def test_key_files_are_created_once_with_owner_only_permissions(tmp_path: Path) -> None:
    first, again = Keyring.open(tmp_path / "keys"), Keyring.open(tmp_path / "keys")
    assert first.installation_id == again.installation_id
    assert first.seal.key_id == again.seal.key_id
    for file in (tmp_path / "keys").iterdir():
        assert file.stat().st_mode & 0o077 == 0


def test_decryption_needs_intact_ciphertext_and_same_context(tmp_path: Path) -> None:
    keys = Keyring.open(tmp_path)
    sealed = keys.encrypt(b"secret", "factor/1")
    assert keys.decrypt(sealed, "factor/1") == b"secret"
    assert keys.encrypt(b"secret", "factor/1") != sealed
    for bad, context in ((sealed, "factor/2"), (flipped(sealed), "factor/1"), (b"", "factor/1")):
        with pytest.raises(KeysUnusable):
            keys.decrypt(bad, context)


def test_missing_key_file_is_not_regenerated(tmp_path: Path) -> None:
    Keyring.open(tmp_path)
    (tmp_path / "master.key").unlink()
    with pytest.raises(KeysUnusable, match=r"master\.key"):
        Keyring.open(tmp_path)


@pytest.mark.parametrize("name", ["master.key", "seal.pem"])
def test_error_names_damaged_key_file(tmp_path: Path, name: str) -> None:
    Keyring.open(tmp_path)
    (tmp_path / name).write_bytes(b"half a k")
    with pytest.raises(KeysUnusable, match=f"{name} bị hỏng"):
        Keyring.open(tmp_path)


def test_macs_differ_by_purpose_ids_are_unique_and_secrets_persist(tmp_path: Path) -> None:
    keys = Keyring.open(tmp_path)
    assert keys.mac("csrf", b"x") != keys.mac("recovery", b"x")
    assert len({new_id() for _ in range(1000)}) == 1000
    assert all(len(new_id()) == 20 for _ in range(10))
    assert ensure_secret(tmp_path / "s") == ensure_secret(tmp_path / "s")


def test_keyring_repr_hides_master_key(tmp_path: Path) -> None:
    keys = Keyring.open(tmp_path)
    assert "_master" not in repr(keys)
