"""Packs: uncompressed ZIP files that hold the finished segments of a folder.

The file `FOLDER/NAME` is either there itself, or it is the member `NAME` of a pack in
`FOLDER/packs/`. The file itself wins, then the newest pack, so writing a file repairs it.

A pack never changes, and is durable before its files are deleted. Whoever looks at the files
first and at the packs afterwards therefore needs no lock. All functions block.
"""

import hashlib
import io
import os
import secrets
import struct
import zipfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import BinaryIO, NamedTuple

from signaling.shared.durable import sync
from signaling.shared.files import children

FOLDER = "packs"
_SIGNATURE = b"PK\x03\x04"
_HEADER = struct.Struct("<18xIIHH")  # before each member: its two sizes, name and extra lengths


class Member(NamedTuple):
    pack: Path
    offset: int
    size: int

    def read(self) -> bytes:
        with self.pack.open("rb") as file:
            file.seek(self.offset)
            return file.read(self.size)


def read_file(path: Path) -> bytes:
    """Reads a file, packed or not. Raises OSError.

    Damaged bytes are returned as they are: the caller has the hash.
    """
    try:
        return path.read_bytes()
    except FileNotFoundError as missing:
        failure: OSError = missing
    for entry in reversed(_entries(path.parent)):
        try:
            if member := _listed(entry).get(path.name):
                return member.read()
        except OSError as error:  # an earlier pack may have the file too
            failure = error
    raise failure


def members(folder: Path) -> Mapping[str, Member]:
    """Returns where each packed file of the folder is, by its name. Raises OSError."""
    return {name: member for entry in _entries(folder) for name, member in _listed(entry).items()}


def pack(folder: Path, digests: Mapping[str, str]) -> None:
    """Moves the named files into one new pack. Raises OSError, and can then be repeated.

    A file that does not have its SHA-256 stays where it is.
    """
    packs = folder / FOLDER
    packs.mkdir(exist_ok=True)  # not its parents: a destroyed recording must not come back
    for interrupted in children(packs, ".*.partial"):
        interrupted.unlink(missing_ok=True)
    packed = _intact(members(folder), digests)
    packed |= _write(folder, {name: digests[name] for name in digests if name not in packed})
    for path in (packs, folder):
        sync(path)
    for name in packed:
        (folder / name).unlink(missing_ok=True)


def next_name(names: Iterable[str]) -> str:
    """Returns the name for a pack that is newer than those named."""
    numbers = (name.partition("-")[0] for name in names)
    number = 1 + max(map(int, filter(str.isdecimal, numbers)), default=0)
    # The random part keeps two writers, and a pack that returns from a backup, apart.
    return f"{number:05}-{secrets.token_hex(4)}.zip"


def to_bytes(files: Mapping[str, bytes]) -> bytes:
    """Builds a pack in memory."""
    with zipfile.ZipFile(file := io.BytesIO(), "w") as archive:
        for name, data in files.items():
            archive.writestr(zipfile.ZipInfo(name), data)
    return file.getvalue()


def _write(folder: Path, digests: Mapping[str, str]) -> set[str]:
    """Writes a pack, and returns the names that were read back from it intact."""
    target = folder / FOLDER / next_name(entry.name for entry in _entries(folder))
    partial = target.with_name(f".{target.name}.partial")
    try:
        with zipfile.ZipFile(partial, "x") as archive:
            for name, digest in digests.items():
                data = (folder / name).read_bytes()
                if hashlib.sha256(data).hexdigest() == digest:
                    archive.writestr(zipfile.ZipInfo(name), data)
        sync(partial)
        if written := _intact(_members_of(partial), digests):
            partial.rename(target)
        return written
    finally:
        partial.unlink(missing_ok=True)


def _intact(packed: Mapping[str, Member], digests: Mapping[str, str]) -> set[str]:
    return {
        name
        for name, digest in digests.items()
        if name in packed and hashlib.sha256(packed[name].read()).hexdigest() == digest
    }


def _entries(folder: Path) -> list[os.DirEntry[str]]:
    try:
        with os.scandir(folder / FOLDER) as entries:
            packs = [entry for entry in entries if entry.name.endswith(".zip") and entry.is_file()]
    except FileNotFoundError, NotADirectoryError:
        return []
    return sorted(packs, key=os.fspath)


def _listed(entry: os.DirEntry[str]) -> Mapping[str, Member]:
    stat = entry.stat()
    return _listed_once(entry.path, stat.st_size, stat.st_ctime_ns)


@lru_cache(maxsize=32)
def _listed_once(path: str, _size: int, _changed: int) -> Mapping[str, Member]:
    return _members_of(Path(path))


def _members_of(path: Path) -> dict[str, Member]:
    """Lists a pack by its directory or, if that does not add up, by its members' own headers."""
    with path.open("rb") as file:
        return read_directory(path, file) or dict(scan(path, file))


def read_directory(path: Path, file: BinaryIO, skipped: int = 0) -> dict[str, Member]:
    """Lists a pack whose first `skipped` bytes `file` lacks. Empty if that does not add up."""
    with (
        suppress(zipfile.BadZipFile, NotImplementedError, ValueError),
        zipfile.ZipFile(file) as archive,
    ):
        listed = {}
        end = 0
        for info in archive.infolist():
            start = end + _HEADER.size + len(info.filename)
            listed[info.filename] = Member(path, start, info.file_size)
            end = start + info.file_size
        if end == skipped + archive.start_dir:
            return listed
    return {}


def scan(path: Path, file: BinaryIO) -> Iterator[tuple[str, Member]]:
    """Lists a pack by its members' own headers."""
    at = 0
    end = file.seek(0, os.SEEK_END)
    file.seek(at)
    while len(block := file.read(4096)) >= _HEADER.size:
        stored, size, name_length, extra_length = _HEADER.unpack_from(block)
        start = at + _HEADER.size + name_length + extra_length
        if block.startswith(_SIGNATURE) and stored == size and start + size <= end:
            yield block[_HEADER.size :][:name_length].decode("latin-1"), Member(path, start, size)
            at = start + size
        else:
            signature_offset = block.find(_SIGNATURE, 1)
            if signature_offset > 0:
                at += signature_offset
            else:
                # The next block overlaps this one, in case a signature straddles the two.
                at += len(block) - len(_SIGNATURE)
        file.seek(at)
