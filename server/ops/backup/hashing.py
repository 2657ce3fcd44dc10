"""Streaming SHA-256, so that a long recording is never held in memory."""

import hashlib
from typing import IO

CHUNK = 1 << 20  # bytes


class HashingReader:
    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self.hash = hashlib.sha256()

    def read(self, size: int = -1) -> bytes:
        data = self._file.read(size)
        self.hash.update(data)
        return data


def file_sha256(file: IO[bytes]) -> str:
    reader = HashingReader(file)
    while reader.read(CHUNK):
        pass
    return reader.hash.hexdigest()
