"""Writes a signed BagIt bag into a ZIP file, one file at a time."""

import hashlib
import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from server.verify.files.bag import DECLARATION, INFO, PAYLOAD, PAYLOAD_LIST, SEAL, TAG_LIST
from voting.signing import PrivateKey, canonical_bytes, to_base64url
from voting.succession import Rotation


class Bag:
    def __init__(self, archive: zipfile.ZipFile, folder: str) -> None:
        self._archive = archive
        self._folder = folder
        self._payload = list[str]()
        self._bytes = 0
        # Written first, so that a truncated download is still recognised as a dossier.
        declared = b"BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n"
        self._tags = [self._write(DECLARATION, declared)]

    def add(self, name: str, data: bytes) -> None:
        self._payload.append(self._write(PAYLOAD + name, data))
        self._bytes += len(data)

    def sign_and_finish(
        self,
        info: Mapping[str, str],
        record: Mapping[str, Any],
        key: PrivateKey,
        rotations: Sequence[Rotation] = (),
    ) -> None:
        info = {**info, "Payload-Oxum": f"{self._bytes}.{len(self._payload)}"}
        lines = "".join(f"{label}: {' '.join(value.split())}\n" for label, value in info.items())
        self._tags.append(self._write(INFO, lines.encode()))
        self._tags.append(self._write(PAYLOAD_LIST, "".join(self._payload).encode()))
        tags = "".join(self._tags).encode()
        self._write(TAG_LIST, tags)
        record = {**record, "tagmanifest": hashlib.sha256(tags).hexdigest()}
        seal = {
            "record": record,
            "spki": to_base64url(key.public.spki),
            "signature": key.sign(record),
            "rotations": [asdict(rotation) for rotation in rotations],
        }
        self._write(SEAL, canonical_bytes(seal))

    def _write(self, name: str, data: bytes) -> str:
        """Writes a file into the ZIP archive and returns its checksum line for the manifest."""
        compression = zipfile.ZIP_STORED if ".webm" in name else zipfile.ZIP_DEFLATED
        self._archive.writestr(zipfile.ZipInfo(f"{self._folder}/{name}"), data, compression)
        return f"{hashlib.sha256(data).hexdigest()}  {name}\n"
