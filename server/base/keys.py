"""The installation's signing key and master key, stored in files, and key fingerprints.

The files lie beside the database. The keys are never stored in it.
"""

import base64
import hashlib
import hmac
import json
import os
import secrets
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Self

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from server.base.texts import say
from signaling.shared import durable
from signaling.shared.files import exists
from voting.errors import KeyUnusable
from voting.signing import PrivateKey, PublicKey, to_base64url
from voting.succession import Rotation

SIGNING_KEY_FILE = "seal.pem"
NEXT_SIGNING_KEY_FILE = "seal.next.pem"
ROTATIONS = "rotations.json"
FILES = (SIGNING_KEY_FILE, "master.key", "installation.id")
NONCE = 12  # bytes, NIST SP 800-38D
MASTER = 32  # bytes, AES-256


class KeysUnusable(Exception):
    """A key file is missing, damaged, or cannot decrypt the stored data."""


@dataclass(frozen=True, slots=True)
class Keyring:
    """Signs for the installation and encrypts second-factor secrets in the database."""

    seal: PrivateKey
    installation_id: str
    _master: bytes = field(repr=False)
    rotations: tuple[Rotation, ...] = ()  # of the signing key, oldest first

    @property
    def public_keys(self) -> list[PublicKey]:
        """The current public signing key, then the former ones, newest first."""
        former = [PublicKey.from_text(rotation.former) for rotation in self.rotations]
        return [self.seal.public, *reversed(former)]

    @property
    def spkis(self) -> set[str]:
        """The current and former public signing keys in base64url, as signed records name them."""
        return {to_base64url(key.spki) for key in self.public_keys}

    @classmethod
    def open(cls, folder: Path) -> Self:
        """Reads the key files, or creates them if there are none.

        Raises KeysUnusable when only some exist: a new key would silently lose access to what
        the old one protected.
        """
        existing = [name for name in FILES if exists(folder / name)]
        if not existing:
            create_key_files(folder, new_id())
        elif len(existing) < len(FILES):
            missing = ", ".join(sorted(set(FILES) - set(existing)))
            raise KeysUnusable(say("keys.some", folder=folder, missing=missing))
        master = read_master(folder / "master.key")
        signing_key = _read_signing_key(folder / SIGNING_KEY_FILE)
        rotations = _rotations(folder)
        if rotations and rotations[-1].spki != to_base64url(signing_key.public.spki):
            raise KeysUnusable(say("keys.broken_off", folder=folder))
        installation = (folder / "installation.id").read_text("ascii").strip()
        return cls(signing_key, installation, master, rotations)

    def encrypt(self, plain: bytes, context: str) -> bytes:
        """Encrypts with AES-256-GCM, nonce first. Decryption needs the same `context`."""
        nonce = secrets.token_bytes(NONCE)
        return nonce + AESGCM(_derive(self._master, "encrypt")).encrypt(
            nonce, plain, context.encode()
        )

    def decrypt(self, sealed: bytes, context: str) -> bytes:
        cipher = AESGCM(_derive(self._master, "encrypt"))
        try:
            return cipher.decrypt(sealed[:NONCE], sealed[NONCE:], context.encode())
        except InvalidTag, ValueError:
            raise KeysUnusable(say("keys.cannot_open", what=context)) from None

    def mac(self, purpose: str, data: bytes) -> str:
        """Returns a hex HMAC-SHA-256 under a key derived for `purpose`."""
        return mac(self._master, purpose, data).hex()

    @property
    def worker_token(self) -> str:
        """The bearer token of the background worker and the speech recogniser."""
        return self.mac("service", b"worker")

    def token(self) -> str:
        """Returns a new bearer token: 256 random bits, 43 characters. Store only its hash."""
        return secrets.token_urlsafe(32)


def mac(master: bytes, purpose: str, data: bytes) -> bytes:
    """Returns an HMAC-SHA-256 under a key derived from the master key for `purpose`."""
    return hmac.digest(_derive(master, f"mac/{purpose}"), data, hashlib.sha256)


def _derive(master: bytes, purpose: str) -> bytes:
    # One block of HKDF-Expand (RFC 5869) from a uniformly random key.
    return hmac.digest(master, purpose.encode() + b"\x01", hashlib.sha256)


def create_key_files(folder: Path, installation: str) -> None:
    """Generates an installation's key files. Raises FileExistsError if one exists."""
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    write_secret(folder / "master.key", base64.b64encode(secrets.token_bytes(MASTER)))
    write_secret(folder / "installation.id", installation.encode())
    write_secret(folder / SIGNING_KEY_FILE, PrivateKey.generate().to_pem())


def rotate(folder: Path, time: str) -> Rotation:
    """Replaces the signing key. The old key signs the change and is then deleted.

    If interrupted at any point, another call resumes the rotation.
    """
    installation = (folder / "installation.id").read_text("ascii").strip()
    rotations = _rotations(folder)
    former = PrivateKey.from_pem((folder / SIGNING_KEY_FILE).read_bytes())
    if not exists(folder / NEXT_SIGNING_KEY_FILE):
        write_secret(folder / NEXT_SIGNING_KEY_FILE, PrivateKey.generate().to_pem())
    new = PrivateKey.from_pem((folder / NEXT_SIGNING_KEY_FILE).read_bytes())
    if not rotations or rotations[-1].spki != to_base64url(new.public.spki):
        rotations = (*rotations, Rotation.make(installation, former, new, time))
        written = folder / f"{ROTATIONS}.new"
        written.unlink(missing_ok=True)
        write_secret(
            written, json.dumps([asdict(change) for change in rotations], indent=1).encode()
        )
        os.replace(written, folder / ROTATIONS)
    os.replace(folder / NEXT_SIGNING_KEY_FILE, folder / SIGNING_KEY_FILE)
    return rotations[-1]


def read_master(file: Path) -> bytes:
    try:
        master = base64.b64decode(file.read_bytes())
    except ValueError:
        master = b""
    if len(master) != MASTER:
        raise KeysUnusable(say("keys.damaged", file=file))
    return master


def _read_signing_key(file: Path) -> PrivateKey:
    try:
        return PrivateKey.from_pem(file.read_bytes())
    except KeyUnusable:
        raise KeysUnusable(say("keys.damaged", file=file)) from None


def _rotations(folder: Path) -> tuple[Rotation, ...]:
    try:
        rows = json.loads((folder / ROTATIONS).read_bytes())
        return tuple(Rotation(**row) for row in rows)
    except FileNotFoundError:
        return ()
    except ValueError, TypeError:
        raise KeysUnusable(say("keys.damaged", file=folder / ROTATIONS)) from None


def new_id() -> str:
    """Returns a random id of 100 bits, as 20 characters of lower-case base32."""
    return base64.b32encode(secrets.token_bytes(13)).decode("ascii")[:20].lower()


def token_hash(token: str) -> str:
    """Hashes a token for storage; 256 random bits need no salt."""
    return hashlib.sha256(token.encode()).hexdigest()


def write_secret(path: Path, data: bytes) -> None:
    """Writes a new file readable by the owner only. Raises FileExistsError if it is there."""
    with durable.synced_file(path) as file:
        file.write(data)
    durable.sync(path.parent)


def ensure_secret(path: Path) -> str:
    """Reads a secret from a file, generating 256 random bits if the file is missing."""
    if not exists(path):
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        write_secret(path, secrets.token_urlsafe(32).encode())
    return path.read_text("ascii").strip()


def fingerprint(spki: bytes) -> str:
    """Returns 32 hex digits of a key's SHA-256, in groups of four for reading aloud."""
    digits = hashlib.sha256(spki).hexdigest()[:32].upper()
    return " ".join(digits[i : i + 4] for i in range(0, len(digits), 4))


def normalise_typed_code(text: str) -> str:
    """Normalises a typed fingerprint or code, ignoring case, spaces and hyphens."""
    return "".join(c for c in text.upper() if c.isalnum())
