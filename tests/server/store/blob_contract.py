"""Contract tests shared by the local disk and S3 blob stores."""

import asyncio
import os

import pytest

from server.store.blobs import CHUNK, BlobMissing
from server.store.core import Blobs, BlobStream

NAME = "document/a1/file.pdf"


async def joined(piece: BlobStream) -> bytes:
    return b"".join([chunk async for chunk in piece.chunks])


async def stores_overwrites_and_deletes(blobs: Blobs) -> None:
    await blobs.put(NAME, b"first")
    await blobs.put("document/a1/1.webp", b"page")
    assert await blobs.get(NAME) == b"first"
    await blobs.put(NAME, b"second, and longer")
    assert await blobs.get(NAME) == b"second, and longer"
    await blobs.put(NAME, b"")
    assert await blobs.get(NAME) == b""
    assert await joined(await blobs.read(NAME)) == b""
    await blobs.delete(NAME)
    await blobs.delete(NAME)  # gone already: nothing to complain of
    assert await blobs.get("document/a1/1.webp") == b"page"


async def missing_blob_raises(blobs: Blobs) -> None:
    for act in (blobs.get("document/none/1.webp"), blobs.read("document/none/1.webp")):
        with pytest.raises(BlobMissing):
            await act


async def invalid_names_are_refused(blobs: Blobs) -> None:
    for name in ("../etc/passwd", "document/../../x", "/etc/passwd", "x", "document/a\x00b", ""):
        for act in (blobs.put(name, b""), blobs.get(name), blobs.read(name), blobs.delete(name)):
            with pytest.raises(ValueError, match="not a blob name"):
                await act


async def reads_byte_ranges(blobs: Blobs) -> None:
    data = bytes(range(256)) * 4
    await blobs.put(NAME, data)
    for first, last, part in (
        (0, None, data),
        (0, 0, data[:1]),
        (100, 299, data[100:300]),
        (1000, None, data[1000:]),
        (1000, 5000, data[1000:]),
        (1024, None, b""),
        (9999, None, b""),
        (0, -1, b""),
    ):
        piece = await blobs.read(NAME, first, last)
        assert (piece.size, await joined(piece)) == (1024, part), (first, last)


async def streams_large_blob(blobs: Blobs) -> None:
    """Checks that a large blob is read in small chunks, which bounds memory use."""
    data = os.urandom(20 * 1024 * 1024)
    await blobs.put(NAME, data)
    piece = await blobs.read(NAME)
    sizes, whole = [], []
    async for chunk in piece.chunks:
        sizes.append(len(chunk))
        whole.append(chunk)
    assert (b"".join(whole), piece.size) == (data, len(data))
    assert max(sizes) <= 8 * CHUNK


async def handles_concurrent_access(blobs: Blobs) -> None:
    names = [f"document/many/{n}.webp" for n in range(40)]
    await asyncio.gather(*(blobs.put(name, name.encode()) for name in names))
    contents = await asyncio.gather(*(blobs.get(name) for name in names))
    assert contents == [name.encode() for name in names]


async def keeps_first_write_and_clears_one_folder(blobs: Blobs) -> None:
    for name in ("key/a/own", "key/ab/own"):
        await blobs.put_if_absent(name, b"first")
        await blobs.put_if_absent(name, b"second")
    assert (await blobs.list_folder("key/a"), await blobs.list_folder("none")) == (
        ["key/a/own"],
        [],
    )
    for _ in range(2):
        await blobs.clear("key/a")
    assert await blobs.get("key/ab/own") == b"first"
    with pytest.raises(BlobMissing):
        await blobs.get("key/a/own")


async def is_ready(blobs: Blobs) -> None:
    await blobs.check()


CONTRACT = [
    stores_overwrites_and_deletes,
    missing_blob_raises,
    invalid_names_are_refused,
    reads_byte_ranges,
    streams_large_blob,
    handles_concurrent_access,
    keeps_first_write_and_clears_one_folder,
    is_ready,
]
