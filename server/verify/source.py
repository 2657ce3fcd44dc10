"""Readers for evidence in a folder, a ZIP file (export or report) or a bare log."""

import copy
import hashlib
import json
import os
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, BinaryIO, Protocol

from server.verify.catalogue import phrase
from server.verify.malformed import DATA_ERRORS, Malformed
from server.verify.schema import FILES, Shape, shape_mismatch

LOG = "log.jsonl"
MAX_READ_BYTES = 256 * 1024 * 1024  # bytes unpacked; a log of ten hours has a tenth of it
MAX_COMPRESSION_RATIO = 100  # times; hashes and media, of which evidence is made, hardly shrink
MAX_FILES = 5_000_000  # of a ZIP file; a recording has one for each segment
DAMAGE = (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError)  # raised for a damaged ZIP
BOUNDED_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)  # zipfile unpacks others unbounded
_BLOCK = 1024 * 1024


class Unreadable(Malformed):
    """The file or folder is no export; the message is a sentence of the catalogue."""

    def __init__(self, sentence: str) -> None:
        super().__init__(sentence)
        self.sentence = sentence  # `str(error)` would lose its English


class Source(Protocol):
    def names(self) -> list[str]: ...
    def read(self, name: str) -> bytes: ...
    def sha256(self, name: str) -> str: ...


class FolderSource:
    def __init__(self, path: Path) -> None:
        self.path = path.resolve()

    def names(self) -> list[str]:
        """Lists the files at any depth. `Path.rglob` is too slow for a recording's thousands."""
        files = []
        folders = [""]
        for folder in folders:
            with (
                suppress(FileNotFoundError, NotADirectoryError, PermissionError),
                os.scandir(self.path / folder) as entries,
            ):
                for entry in entries:
                    if entry.is_dir(follow_symlinks=False):
                        folders.append(f"{folder}{entry.name}/")
                    elif (Path(entry) if entry.is_symlink() else entry).is_file():
                        files.append(folder + entry.name)
        return sorted(files)

    def read(self, name: str) -> bytes:
        return (self.path / name).read_bytes()

    def sha256(self, name: str) -> str:
        with (self.path / name).open("rb") as file:
            return hashlib.file_digest(file, "sha256").hexdigest()


def read_member(archive: zipfile.ZipFile, name: str) -> bytes:
    """Unpacks no more than a member's declared size, if its method is one of `BOUNDED_METHODS`.

    `ZipFile.read` unpacks up to a gigabyte before it cuts the result to that size.
    """
    with archive.open(name) as file:
        return file.read(archive.getinfo(name).file_size + 1)  # also checks an empty one's CRC


def _repacked_blocks(archive: zipfile.ZipFile, info: zipfile.ZipInfo) -> Iterator[bytes]:
    """Unpacks a bzip2 or LZMA member up to its declared size. Raises BadZipFile."""
    try:  # a browser's Python may lack them
        import bz2
        import lzma
    except ImportError:
        raise Unreadable(phrase("source.locked")) from None

    raw = copy.copy(info)
    raw.compress_type = zipfile.ZIP_STORED
    raw.file_size = info.compress_size
    del raw.CRC  # which is of the unpacked bytes
    remaining_bytes = info.file_size
    crc = 0
    with archive.open(raw) as file, suppress(lzma.LZMAError, OSError):
        unpacker: bz2.BZ2Decompressor | lzma.LZMADecompressor = bz2.BZ2Decompressor()
        if info.compress_type == zipfile.ZIP_LZMA:  # APPNOTE 5.8.8, as a header of unknown size
            unpacker = lzma.LZMADecompressor(lzma.FORMAT_ALONE)
            unpacker.decompress(file.read(9)[4:] + b"\xff" * 8)
        while remaining_bytes and not unpacker.eof:
            needs_input = unpacker.needs_input
            compressed_block = file.read(_BLOCK) if needs_input else b""
            block = unpacker.decompress(compressed_block, min(remaining_bytes, _BLOCK))
            if not (compressed_block or block) and needs_input:
                break
            remaining_bytes = remaining_bytes - len(block)
            crc = zlib.crc32(block, crc)
            yield block
    if remaining_bytes or crc != info.CRC:
        raise zipfile.BadZipFile(f"Bad CRC-32 for file {info.filename!r}")


class ZipSource:
    """Evidence in a ZIP file. Raises Unreadable for duplicate names, which are ambiguous."""

    def __init__(self, file: zipfile.ZipFile) -> None:
        self.file = file
        seen: set[str] = set()
        for name in file.namelist():
            if name in seen:
                raise Unreadable(phrase("source.same_name", file=name))
            seen.add(name)
        size = sum(info.file_size for info in file.infolist())
        byte_limit = MAX_READ_BYTES + MAX_COMPRESSION_RATIO * file.start_dir
        self._too_large = size > byte_limit or len(seen) > MAX_FILES

    def obstacle(self) -> str:
        """Returns why the ZIP cannot be read (password, compression method, size), or ""."""
        files = self.file.infolist()
        if any(info.flag_bits & 1 or info.compress_type not in BOUNDED_METHODS for info in files):
            return phrase("source.locked")
        return phrase("source.unpacks_too_large") if self._too_large else ""

    def names(self) -> list[str]:
        return sorted(info.filename for info in self.file.infolist() if not info.is_dir())

    def read(self, name: str) -> bytes:
        if self.file.getinfo(name).file_size > MAX_READ_BYTES:
            raise Unreadable(phrase("source.too_large", file=name))
        return b"".join(self._blocks(name))

    def sha256(self, name: str) -> str:
        digest = hashlib.sha256()
        for block in self._blocks(name):
            digest.update(block)
        return digest.hexdigest()

    def _blocks(self, name: str) -> Iterator[bytes]:
        info = self.file.getinfo(name)
        if self._too_large:
            raise Unreadable(phrase("source.unpacks_too_large"))
        if info.header_offset < 0:  # seeking there would raise OSError, as a failing disk does
            raise zipfile.BadZipFile(f"Bad offset for file {name!r}")
        try:
            yield from self._unpacked_blocks(info)
        except (*DAMAGE, ValueError, OverflowError) as error:
            raise zipfile.BadZipFile(str(error)) from error

    def _unpacked_blocks(self, info: zipfile.ZipInfo) -> Iterator[bytes]:
        if info.compress_type in BOUNDED_METHODS:
            with self.file.open(info.filename) as file:
                while block := file.read(_BLOCK):
                    yield block
        elif info.compress_type in (zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA):
            yield from _repacked_blocks(self.file, info)
        else:
            raise NotImplementedError("That compression method is not supported")  # as zipfile


class BareLogSource:
    def __init__(self, path: Path) -> None:
        self.path = path

    def names(self) -> list[str]:
        return [LOG]

    def read(self, name: str) -> bytes:
        return self.path.read_bytes()

    def sha256(self, name: str) -> str:
        return hashlib.sha256(self.read(name)).hexdigest()


def open_zip(file: Path | BinaryIO) -> zipfile.ZipFile:
    """Opens a ZIP file. Raises BadZipFile for every kind of damage to its directory."""
    try:
        return zipfile.ZipFile(file)
    except (*DAMAGE, ValueError, OverflowError) as error:
        raise zipfile.BadZipFile(str(error)) from error


@contextmanager
def open_source(path: Path) -> Iterator[Source]:
    """Opens a folder, ZIP file or bare log as evidence. Raises Unreadable."""
    try:
        if path.is_dir():
            yield FolderSource(path)
        elif zipfile.is_zipfile(path):
            with open_zip(path) as file:
                yield ZipSource(file)
        elif path.is_file():
            yield BareLogSource(path)
        else:
            raise Unreadable(phrase("source.missing", path=path))
    except zipfile.BadZipFile as error:
        raise Unreadable(phrase("source.damaged", file=path.name, error=error)) from None


def read_json(source: Source, name: str, shape: Shape | None = None) -> Any:
    """Parses and schema-checks a JSON file; None only if it is absent. Raises Unreadable."""
    if name not in source.names():
        return None
    data = source.read(name)
    try:
        value = json.loads(data)
    except DATA_ERRORS:
        raise Unreadable(phrase("source.not_json", file=name)) from None
    at = shape_mismatch(value, shape or FILES[name])
    if at is not None:
        place_text = phrase("source.place", field=at) if at else ""
        raise Unreadable(phrase("source.malformed", file=name, where=place_text))
    return value


def read_lines(source: Source, name: str) -> list[bytes]:
    return lines_of(source.read(name)) if name in source.names() else []


def lines_of(data: bytes) -> list[bytes]:
    """Returns the complete lines of a JSON Lines file."""
    return data.split(b"\n")[:-1]
