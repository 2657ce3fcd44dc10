"""Blob storage: files outside the web root, on local disk or in an S3 bucket."""

import asyncio
import errno
import fcntl
import io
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

from recording import packs
from server.base.errors import Unavailable
from server.store.bucket_versions import VersionsKept, VersionsUnlisted, delete_old_versions
from server.store.core import Blobs, BlobStream
from signaling.shared import durable
from signaling.shared.files import exists, files_below
from signaling.shared.tasks import spawn

if TYPE_CHECKING:
    from obstore import GetResult, ObjectMeta, PutMode
    from obstore.store import ClientConfig

# Names are ours (`document/<id>`), never a person's text.
NAME = re.compile(r"[a-z0-9_-]+(/[A-Za-z0-9_-][A-Za-z0-9._-]*)+")
CHUNK = 256 * 1024  # bytes held in memory while streaming a file
PROBE = "probe/written"
MAX_SILENCE = 20.0  # seconds without an answer after which a bucket counts as unreachable
SLOWEST_UPLOAD = 8_000  # bytes a second: 64 kbit/s
log = structlog.get_logger()


class BlobMissing(Exception):
    """There is no file of this name."""


def open_blobs(url: str) -> Blobs:
    """Returns the store for `file:///folder` or `s3://bucket/prefix` (AWS_* variables apply)."""
    folder = local_folder(url)
    return LocalBlobs(folder) if folder else S3Blobs(url)


def local_folder(url: str) -> Path | None:
    """Returns the folder of the store at this URL, or None for a bucket."""
    parts = urlsplit(url)
    return Path(unquote(parts.path)) if parts.scheme == "file" else None


def remove_tree(folder: Path) -> None:
    """Deletes a folder, also while another thread deletes files in it. Raises OSError."""
    while exists(folder):
        with suppress(FileNotFoundError):
            shutil.rmtree(folder)


class LocalBlobs:
    """Blob store in a local folder, with atomic and durable writes.

    A packed segment is read and listed under its own name. Only `clear` deletes it.
    """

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
        with translate_os_errors():
            await asyncio.to_thread(remove_tree, path)

    async def get(self, name: str) -> bytes:
        path = self._path(name)
        with translate_os_errors():
            return await asyncio.to_thread(packs.read_file, path)

    async def read(self, name: str, first: int = 0, last: int | None = None) -> BlobStream:
        path = self._path(name)
        with translate_os_errors():
            file = await asyncio.to_thread(_open, path)
            size = file.seek(0, os.SEEK_END)
        start, end = clamp_range(size, first, last)
        return BlobStream(size, _read_chunks(file, start, end))

    async def delete(self, name: str) -> None:
        path = self._path(name)
        with translate_os_errors():
            await asyncio.to_thread(path.unlink, missing_ok=True)

    async def purge(self, name: str) -> bool:
        return True  # a folder keeps no versions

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
        names = (path.relative_to(self.folder).as_posix() for path in _walk(self.folder / folder))
        return filter(NAME.fullmatch, names)

    def _path(self, name: str) -> Path:
        return self.folder / validate_name(name)


def _walk(root: Path) -> list[Path]:
    paths = set[Path]()
    packed_folders = set[Path]()
    for path in files_below(root):
        if path.parent.name == packs.FOLDER:
            packed_folders.add(path.parent.parent)
        else:
            paths.add(path)
    for folder in packed_folders:
        paths.update(folder / name for name in packs.members(folder) if "/" not in name)
    return sorted(paths)


def _open(path: Path) -> BinaryIO:
    try:
        return path.open("rb")
    except FileNotFoundError:
        return io.BytesIO(packs.read_file(path))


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
    """Writes a file atomically: temporary file, fsync, rename, fsync of the folder."""
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    part = path.with_name(f".{path.name}.{secrets.token_hex(4)}")
    try:
        with durable.synced_file(part) as file:
            file.write(data)
        if anew:
            part.replace(path)
        else:
            _link_if_absent(part, path)
    finally:
        part.unlink(missing_ok=True)
    durable.sync(path.parent)


def _link_if_absent(part: Path, path: Path) -> None:
    try:
        path.hardlink_to(part)
    except FileExistsError:
        return
    except OSError:  # this file system has no links
        with (path.parent / ".lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not exists(path):
                part.replace(path)


async def _read_chunks(file: BinaryIO, start: int, end: int) -> AsyncIterator[bytes]:
    with file:
        file.seek(start)
        bytes_left = end - start
        while bytes_left > 0 and (
            data := await asyncio.to_thread(file.read, min(CHUNK, bytes_left))
        ):
            bytes_left -= len(data)
            yield data


class S3Blobs:
    """Blob store in an S3 bucket. An object is complete once `put` returns."""

    def __init__(self, url: str, silence: float = MAX_SILENCE) -> None:
        self.silence = silence
        self.store = _open_bucket(url, {"read_timeout": timedelta(seconds=silence)})
        # The library counts the whole time of sending against `read_timeout`.
        self._uploads = _open_bucket(url, {})
        # MinIO closes a connection after refusing to overwrite. A write that still took it from a
        # pool could fail or get no answer, and the library does not retry a conditional write.
        self._conditional_uploads = _open_bucket(url, {"pool_max_idle_per_host": "0"})

    async def put(self, name: str, data: bytes) -> None:
        with translate_s3_errors(validate_name(name)):
            await self._upload(name, data, "overwrite")

    async def put_if_absent(self, name: str, data: bytes) -> None:
        """Looks before it writes, because some stores ignore the condition `If-None-Match`."""
        with translate_s3_errors(validate_name(name)), suppress(AlreadyExistsError):
            if not await self._exists(name):
                await self._upload(name, data, "create")

    async def _exists(self, name: str) -> bool:
        try:
            await obstore.head_async(self.store, name)
        except FileNotFoundError:
            return False
        return True

    async def refuses_overwrite(self) -> bool:
        """Writes an object twice, and returns whether the bucket honoured `If-None-Match`."""
        with translate_s3_errors(PROBE):
            await self._upload(PROBE, b"\n", "overwrite")
            try:
                await self._upload(PROBE, b"\n", "create")
            except AlreadyExistsError:
                return True
        return False

    async def _upload(self, name: str, data: bytes, mode: PutMode) -> None:
        """Uploads an object, waiting while the bucket answers probes, up to a size-based limit.

        The library does not report an upload's progress. Raises TimeoutError.
        """
        store = self._conditional_uploads if mode == "create" else self._uploads
        upload = asyncio.ensure_future(  # noqa: TID251 (no coroutine; its result is read below)
            obstore.put_async(store, name, data, mode=mode, max_concurrency=2)
        )
        watch = spawn(self._until_silent())
        try:
            limit = self.silence + len(data) / SLOWEST_UPLOAD
            await asyncio.wait([upload, watch], timeout=limit, return_when=asyncio.FIRST_COMPLETED)
            if not upload.done():
                raise TimeoutError
            upload.result()
        finally:
            upload.cancel()
            watch.cancel()

    async def _until_silent(self) -> None:
        """Returns when the bucket has answered no request for `silence` seconds."""
        with suppress(TimeoutError):
            async with asyncio.timeout(self.silence) as limit:
                while True:
                    await asyncio.sleep(self.silence / 10)
                    if await self._answers():
                        limit.reschedule(asyncio.get_running_loop().time() + self.silence)

    async def _answers(self) -> bool:
        try:
            with suppress(FileNotFoundError, PermissionDeniedError, UnauthenticatedError):
                await obstore.head_async(self.store, PROBE)
        except BaseError:
            return False
        return True

    async def clear(self, folder: str) -> None:
        with translate_s3_errors(validate_name(folder)):
            async for page in obstore.list(self.store, folder):
                await obstore.delete_async(self.store, [entry["path"] for entry in page])

    async def list_folder(self, folder: str) -> list[str]:
        return [entry["path"] for entry in await self.list_objects(folder)]

    async def list_objects(self, folder: str) -> list[ObjectMeta]:
        with translate_s3_errors(folder):
            entries = await obstore.list(self.store, folder).collect_async()
        return [entry for entry in entries if NAME.fullmatch(entry["path"])]

    async def get_range(self, name: str, start: int, length: int) -> bytes:
        if not length:
            return b""
        with translate_s3_errors(validate_name(name)):
            return bytes(
                await obstore.get_range_async(self.store, name, start=start, length=length)
            )

    async def delete_many(self, names: list[str]) -> None:
        if names:
            with translate_s3_errors(names[0]):
                await obstore.delete_async(self.store, list(map(validate_name, names)))

    async def assigns_versions(self) -> bool:
        """Writes an object, and returns whether the bucket gave it a version."""
        with translate_s3_errors(PROBE):
            written = await obstore.put_async(self.store, PROBE, b"\n")
        return written["version"] not in (None, "", "null")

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
            # HEAD cannot tell a missing file from a missing bucket, but GET can.
            return (await obstore.get_async(self.store, name)).meta["size"]

    async def delete(self, name: str) -> None:
        try:
            with translate_s3_errors(validate_name(name)):
                await obstore.delete_async(self.store, name)
        except BlobMissing:
            return

    async def purge(self, name: str) -> bool:
        try:
            with translate_s3_errors(validate_name(name)):
                await delete_old_versions(self.store, name, self.silence)
        except VersionsUnlisted:  # some providers have no versions, and some keys no such right
            with suppress(Unavailable):
                return not await self.assigns_versions()
        except (VersionsKept, Unavailable) as error:
            log.warning("versions_kept", reason=str(error))
        else:
            return True
        return False

    async def check(self) -> None:
        """Raises Unavailable unless an object could be written now."""
        with translate_s3_errors(PROBE):
            await obstore.put_async(self.store, PROBE, b"\n")

    def free_bytes(self) -> int | None:
        return None


def _open_bucket(url: str, options: ClientConfig) -> S3Store:
    """Opens an S3 bucket with few retries, as the default would block for three minutes."""
    return S3Store.from_url(
        url,
        client_options={"connect_timeout": "3s", "timeout": "3h", "allow_http": True, **options},
        retry_config={"max_retries": 2, "retry_timeout": timedelta(seconds=10)},
    )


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
    except (BaseError, TimeoutError) as error:
        log.error("storage_failed", error=type(error).__name__)
        raise Unavailable("storage_away") from error


async def _stream_body(answer: GetResult, name: str) -> AsyncIterator[bytes]:
    with translate_s3_errors(name):
        async for chunk in answer.stream(min_chunk_size=CHUNK):
            yield bytes(chunk)


async def _empty_stream() -> AsyncIterator[bytes]:
    for chunk in tuple[bytes, ...]():
        yield chunk


def clamp_range(size: int, first: int, last: int | None) -> tuple[int, int]:
    """Returns the half-open range for the inclusive `first` to `last`, clamped to the file."""
    start = min(max(first, 0), size)
    end = size if last is None else min(last + 1, size)
    return start, max(start, end)


def validate_name(name: str) -> str:
    """Returns the name. Raises ValueError if it is not a valid blob name."""
    if not NAME.fullmatch(name):
        raise ValueError(f"not a blob name: {name!r}")
    return name
