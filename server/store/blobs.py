"""Blob storage: files outside the web root, on local disk or in an S3 bucket."""

import asyncio
import errno
import fcntl
import os
import re
import secrets
import shutil
from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, BinaryIO
from urllib.parse import unquote, urlsplit

import obstore
import structlog
from obstore.exceptions import (
    AlreadyExistsError,
    BaseError,
    PermissionDeniedError,
    UnauthenticatedError,
)
from obstore.store import S3Store

from server.base.errors import Unavailable
from server.store.core import Blobs, BlobStream

if TYPE_CHECKING:
    from obstore import GetResult

# Names are ours (`document/<id>`), never a person's text.
NAME = re.compile(r"[a-z0-9_-]+(/[A-Za-z0-9_-][A-Za-z0-9._-]*)+")
CHUNK = 256 * 1024  # bytes; of a file that is passed on, no more than this is in memory
PROBE = "probe/written"
log = structlog.get_logger()


class BlobMissing(Exception):
    """There is no file of this name."""


def open_blobs(url: str) -> Blobs:
    """The store for `file:///folder` or `s3://bucket/prefix` (AWS_* variables apply)."""
    parts = urlsplit(url)
    if parts.scheme == "file":
        return LocalBlobs(Path(unquote(parts.path)))
    # Patience for a hiccup; a person who waits wants the sentence sooner than the three minutes
    # that the library would try for.
    return S3Blobs(
        S3Store.from_url(
            url,
            client_options={
                "connect_timeout": "3s",
                "read_timeout": "20s",  # between two chunks: a client may be slow
                "timeout": "1h",
                "allow_http": True,
            },
            retry_config={"max_retries": 2, "retry_timeout": timedelta(seconds=10)},
        )
    )


class LocalBlobs:
    """One file each under a folder. A file is there whole and synced, or not at all."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)

    async def put(self, name: str, data: bytes) -> None:
        path = self._path(name)
        with translate_os_errors():
            await asyncio.to_thread(_write, path, data)

    async def put_if_absent(self, name: str, data: bytes) -> None:
        path = self._path(name)
        with translate_os_errors():
            await asyncio.to_thread(_write, path, data, anew=False)

    async def clear(self, folder: str) -> None:
        path = self._path(folder)
        with translate_os_errors(), suppress(FileNotFoundError):
            await asyncio.to_thread(shutil.rmtree, path)

    async def get(self, name: str) -> bytes:
        path = self._path(name)
        with translate_os_errors():
            return await asyncio.to_thread(path.read_bytes)

    async def read(self, name: str, first: int = 0, last: int | None = None) -> BlobStream:
        path = self._path(name)
        with translate_os_errors():
            file = await asyncio.to_thread(path.open, "rb")
            size = os.fstat(file.fileno()).st_size
        start, end = clamp_range(size, first, last)
        return BlobStream(size, _pieces(file, start, end))

    async def delete(self, name: str) -> None:
        path = self._path(name)
        with translate_os_errors():
            await asyncio.to_thread(path.unlink, missing_ok=True)

    async def check(self) -> None:
        """Raises Unavailable unless a file could be written now."""
        with translate_os_errors():
            await asyncio.to_thread(_write, self.folder / PROBE, b"\n" * 4096)

    def free_bytes(self) -> int | None:
        return shutil.disk_usage(self.folder).free

    async def list_folder(self, folder: str) -> list[str]:
        with translate_os_errors():
            return await asyncio.to_thread(lambda: list(self.names(folder)))

    def names(self, folder: str = "") -> Iterator[str]:
        for path in sorted((self.folder / folder).rglob("*")):
            name = path.relative_to(self.folder).as_posix()
            if path.is_file() and NAME.fullmatch(name):
                yield name

    def _path(self, name: str) -> Path:
        return self.folder / validate_name(name)


@contextmanager
def translate_os_errors() -> Iterator[None]:
    """Translates operating system errors into BlobMissing or Unavailable."""
    try:
        yield
    except FileNotFoundError as error:
        raise BlobMissing(str(error.filename)) from None
    except OSError as error:
        log.error("storage_failed", error=errno.errorcode.get(error.errno or 0, "?"))
        full = error.errno in (errno.ENOSPC, errno.EDQUOT)
        raise Unavailable("disk_full" if full else "storage_away") from error


def _write(path: Path, data: bytes, anew: bool = True) -> None:
    """Atomic write: temporary file, fsync, move into place, fsync of the folder."""
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    part = path.with_name(f".{path.name}.{secrets.token_hex(4)}")
    try:
        with part.open("wb") as file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
        if anew:
            part.replace(path)
        else:
            _link_if_absent(part, path)
    finally:
        part.unlink(missing_ok=True)
    folder = os.open(path.parent, os.O_RDONLY)
    try:
        os.fsync(folder)
    finally:
        os.close(folder)


def _link_if_absent(part: Path, path: Path) -> None:
    try:
        path.hardlink_to(part)
    except FileExistsError:
        return
    except OSError:  # this file system has no links
        with (path.parent / ".lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not path.exists():
                part.replace(path)


async def _pieces(file: BinaryIO, start: int, end: int) -> AsyncIterator[bytes]:
    with file:
        file.seek(start)
        left = end - start
        while left > 0 and (data := await asyncio.to_thread(file.read, min(CHUNK, left))):
            left -= len(data)
            yield data


class S3Blobs:
    """Objects under a bucket and prefix. An object is there whole once `put` has returned."""

    def __init__(self, store: S3Store) -> None:
        self.store = store

    async def put(self, name: str, data: bytes) -> None:
        with translate_s3_errors(validate_name(name)):
            await obstore.put_async(self.store, name, data)

    async def put_if_absent(self, name: str, data: bytes) -> None:
        with translate_s3_errors(validate_name(name)), suppress(AlreadyExistsError):
            await obstore.put_async(self.store, name, data, mode="create")

    async def clear(self, folder: str) -> None:
        with translate_s3_errors(validate_name(folder)):
            async for found in obstore.list(self.store, folder):
                await obstore.delete_async(self.store, [one["path"] for one in found])

    async def list_folder(self, folder: str) -> list[str]:
        with translate_s3_errors(folder):
            found = await obstore.list(self.store, folder).collect_async()
        return [one["path"] for one in found if NAME.fullmatch(one["path"])]

    async def get(self, name: str) -> bytes:
        with translate_s3_errors(validate_name(name)):
            answer = await obstore.get_async(self.store, name)
            return bytes(await answer.bytes_async())

    async def read(self, name: str, first: int = 0, last: int | None = None) -> BlobStream:
        with translate_s3_errors(validate_name(name)):
            size = await self._size(name)
            start, end = clamp_range(size, first, last)
            if start == end:
                return BlobStream(size, _empty_stream())
            answer = await obstore.get_async(self.store, name, options={"range": (start, end)})
        return BlobStream(size, _stream_body(answer, name))

    async def _size(self, name: str) -> int:
        try:
            return (await obstore.head_async(self.store, name))["size"]
        except FileNotFoundError:
            # An answer without a body cannot say whether file or bucket is missing; this one can.
            return (await obstore.get_async(self.store, name)).meta["size"]

    async def delete(self, name: str) -> None:
        try:
            with translate_s3_errors(validate_name(name)):
                await obstore.delete_async(self.store, name)
        except BlobMissing:
            return

    async def check(self) -> None:
        """Raises Unavailable unless an object could be written now."""
        with translate_s3_errors(PROBE):
            await obstore.put_async(self.store, PROBE, b"\n")

    def free_bytes(self) -> int | None:
        return None


@contextmanager
def translate_s3_errors(name: str) -> Iterator[None]:
    """Translates S3 errors: store unreachable, access denied, object missing."""
    try:
        yield
    except FileNotFoundError as error:  # the library's NotFoundError is one
        if "NoSuchBucket" not in str(error):
            raise BlobMissing(name) from None
        log.error("storage_failed", error="NoSuchBucket")
        raise Unavailable("storage_refused") from error
    except (PermissionDeniedError, UnauthenticatedError) as error:
        log.error("storage_failed", error=type(error).__name__)
        raise Unavailable("storage_refused") from error
    except BaseError as error:
        log.error("storage_failed", error=type(error).__name__)
        raise Unavailable("storage_away") from error


async def _stream_body(answer: "GetResult", name: str) -> AsyncIterator[bytes]:
    with translate_s3_errors(name):
        async for chunk in answer.stream(min_chunk_size=CHUNK):
            yield bytes(chunk)


async def _empty_stream() -> AsyncIterator[bytes]:
    for chunk in tuple[bytes, ...]():
        yield chunk


def clamp_range(size: int, first: int, last: int | None) -> tuple[int, int]:
    """The half-open range for the inclusive `first` to `last`, clamped to the file."""
    start = min(max(first, 0), size)
    end = size if last is None else min(last + 1, size)
    return start, max(start, end)


def validate_name(name: str) -> str:
    """Returns the name. Raises ValueError if it is not a valid blob name."""
    if not NAME.fullmatch(name):
        raise ValueError(f"not a blob name: {name!r}")
    return name
