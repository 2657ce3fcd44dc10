"""The installation's own age key: a cell's archive key or a committee's audit key.

The first key is derived from `master.key`, so every backup of the key folder can
decrypt the recordings, even a backup older than they are. Later keys are stored in
`archive.age`, newest first.
"""

from contextlib import suppress
from pathlib import Path

from pyrage import IdentityError, x25519

from server.base.keys import Keyring, KeysUnusable, mac, read_master, write_secret
from server.config import Config
from server.store.core import CoreServices
from signaling.shared import durable
from signaling.shared.files import exists

FILE = "archive.age"
PREFIX = "AGE-SECRET-KEY-"
_FIRST_KEY = "archive", b"age"  # the purpose and data of the MAC that it is
_LETTERS = "QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L"
_GENERATOR = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)


def identities(services: CoreServices) -> list[str]:
    """Returns all of the installation's private age keys, the current one first."""
    return identities_of(services.config, services.keys)


def identities_of(config: Config, keys: Keyring) -> list[str]:
    return [
        *_read_identities(config.keys_dir / FILE),
        encode_identity(bytes.fromhex(keys.mac(*_FIRST_KEY))),
        *_read_identities(config.recording_identity_file),
    ]


def recipient(services: CoreServices) -> str:
    """Returns the installation's current public age key."""
    return recipient_of_identity(identities(services)[0])


def recipient_of_identity(identity: str) -> str:
    return str(x25519.Identity.from_str(identity).to_public())


def rotate_archive_key(folder: Path, *also: str) -> None:
    """Generates a new key. Former keys are kept, because backups are encrypted to them."""
    former = _read_identities(folder / FILE)
    lines = [str(x25519.Identity.generate()), *former, *also]
    written = folder / f"{FILE}.new"
    written.unlink(missing_ok=True)
    write_secret(written, "".join(f"{line}\n" for line in lines).encode())
    durable.replace(written, folder / FILE)  # before anything is wrapped to it


def preserve_derived_key(folder: Path) -> None:
    """Saves the key derived from `master.key` before lost key files force its replacement."""
    with suppress(FileNotFoundError, KeysUnusable):
        master = read_master(folder / "master.key")
        rotate_archive_key(folder, encode_identity(mac(master, *_FIRST_KEY)))


def parse_identities(text: bytes) -> list[str]:
    """Returns the private keys in an age identity file, skipping damaged lines."""
    keys = []
    for line in text.decode("ascii", "replace").splitlines():
        if line.startswith(PREFIX):
            with suppress(IdentityError):
                keys.append(str(x25519.Identity.from_str(line.strip())))
    return keys


def encode_identity(secret: bytes) -> str:
    """Encodes a 32-byte secret as an age private key, in Bech32 (BIP 173)."""
    padded = int.from_bytes(secret) << 4
    groups = [padded >> shift & 31 for shift in range(255, -1, -5)]
    prefix = PREFIX.lower().encode()
    check = 1
    for group in (*(c >> 5 for c in prefix), 0, *(c & 31 for c in prefix), *groups, *[0] * 6):
        top = check >> 25
        check = (check & 0x1FFFFFF) << 5 ^ group
        for bit, term in enumerate(_GENERATOR):
            check ^= term * (top >> bit & 1)
    groups += [(check ^ 1) >> shift & 31 for shift in range(25, -1, -5)]
    return f"{PREFIX}1{''.join(_LETTERS[group] for group in groups)}"


def _read_identities(file: Path) -> list[str]:
    return parse_identities(file.read_bytes()) if exists(file) else []
