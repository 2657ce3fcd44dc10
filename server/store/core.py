"""The services that every process uses, and the blob store interface."""

from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from server.base.keys import Keyring
from server.config import Config
from server.store.database import Database


@dataclass(frozen=True, slots=True)
class BlobStream:
    """A streamed read: the size of the whole file in bytes, and the requested chunks."""

    size: int
    chunks: AsyncIterator[bytes]


class Blobs(Protocol):
    """Blob storage outside the web root: local disk or S3.

    Names are `kind/id...`, never user text. Data is durable once `put` returns. Methods
    raise BlobMissing, or Unavailable when the store is unreachable, full or denies access.
    """

    async def put(self, name: str, data: bytes) -> None: ...
    async def get(self, name: str) -> bytes: ...

    async def read(self, name: str, first: int = 0, last: int | None = None) -> BlobStream:
        """Streams the bytes from `first` to `last` inclusive, without loading the whole blob."""
        ...

    async def put_if_absent(self, name: str, data: bytes) -> None:
        """Writes the blob unless it exists. Of two concurrent writers the first wins."""
        ...

    async def delete(self, name: str) -> None: ...

    async def clear(self, folder: str) -> None:
        """Deletes every blob whose name starts with `folder/`."""
        ...

    async def purge(self, name: str) -> bool:
        """Deletes the old versions of a blob or folder. Returns False if some may remain."""
        ...

    async def list_folder(self, folder: str) -> list[str]:
        """Returns the names that start with `folder/`."""
        ...

    async def check(self) -> None:
        """Raises Unavailable unless something could be stored now."""
        ...

    def free_bytes(self) -> int | None:
        """Returns the free space in bytes, or None if the store cannot report it."""
        ...


@dataclass(frozen=True, slots=True)
class CoreServices:
    """The services common to all processes. The worker needs no others."""

    config: Config
    database: Database
    keys: Keyring
    blobs: Blobs
    clock: Callable[[], datetime]  # aware, UTC
    new_id: Callable[[], str]
