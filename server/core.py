"""What every process works with; built by `server.composition`."""

from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from server.config import Config
from server.keys import Keyring
from server.store.database import Database


@dataclass(frozen=True, slots=True)
class Piece:
    """A file's whole size in bytes, and what was asked of it, as it arrives."""

    size: int
    chunks: AsyncIterator[bytes]


class Blobs(Protocol):
    """Files outside the web root: local disk or S3. Names are `kind/id...`, never user text.

    Whatever `put` has returned from is durable. All raise BlobMissing, or Unavailable when the
    store is away, full, or refuses us.
    """

    async def put(self, name: str, data: bytes) -> None: ...
    async def get(self, name: str) -> bytes: ...

    async def read(self, name: str, first: int = 0, last: int | None = None) -> Piece:
        """From `first` to `last`, both included, in chunks that are never the whole file."""
        ...

    async def put_new(self, name: str, data: bytes) -> None:
        """Unless there is one of that name: of two that write at once, the first counts."""
        ...

    async def delete(self, name: str) -> None: ...

    async def clear(self, folder: str) -> None:
        """Deletes all whose names go on from that one with a slash."""
        ...

    async def under(self, folder: str) -> list[str]:
        """The names that go on from that one with a slash."""
        ...

    async def check(self) -> None:
        """Raises Unavailable unless something could be stored now."""
        ...

    def room(self) -> int | None:
        """Bytes left; None where nobody can say."""
        ...


@dataclass(frozen=True, slots=True)
class CoreServices:
    """The worker has no more than this."""

    config: Config
    database: Database
    keys: Keyring
    blobs: Blobs
    clock: Callable[[], datetime]  # aware, UTC
    new_id: Callable[[], str]
