"""The local disk blob store and HTTP range responses. tests/interop covers S3."""

import errno
import os
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import httpx
import pytest

from server.base.errors import Unavailable
from server.http.files import blob_response, parse_range
from server.store.blobs import LocalBlobs
from server.store.core import Blobs
from tests.server.store.blob_contract import CONTRACT, NAME


@pytest.mark.parametrize("holds", CONTRACT, ids=lambda f: f.__name__)
async def test_local_blob_store_meets_contract(
    tmp_path: Path, holds: Callable[[Blobs], Awaitable[None]]
) -> None:
    await holds(LocalBlobs(tmp_path / "blobs"))


async def test_full_disk_raises_error_and_keeps_old_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    blobs = LocalBlobs(tmp_path)
    await blobs.put(NAME, b"old")

    def full(_fd: int) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(os, "fsync", full)
    for act in (blobs.put(NAME, b"new"), blobs.check()):
        with pytest.raises(Unavailable) as refusal:
            await act
        assert refusal.value.code == "disk_full"
    monkeypatch.undo()
    assert await blobs.get(NAME) == b"old"
    assert list(blobs.names()) == [NAME]
    assert files_of(tmp_path) == ["file.pdf"]  # no partial file remains


def files_of(folder: Path) -> list[str]:
    return [path.name for path in folder.rglob("*") if path.is_file()]


@pytest.mark.parametrize(
    ("header", "asked"),
    [
        ("bytes=0-99", (0, 99)),
        ("bytes=100-", (100, None)),
        ("bytes=-5", (None, 5)),
        ("", None),
        ("bytes=-", None),
        ("bytes=9-1", None),
        ("bytes=0-1,3-4", None),
        ("pages=1-2", None),
    ],
)
def test_range_parser_accepts_single_range_and_ignores_others(header: str, asked: Any) -> None:
    assert parse_range(header) == asked


@pytest.mark.parametrize(
    ("header", "status", "content", "range_"),
    [
        ("", 200, b"0123456789", None),
        ("bytes=2-4", 206, b"234", "bytes 2-4/10"),
        ("bytes=8-99", 206, b"89", "bytes 8-9/10"),
        ("bytes=-3", 206, b"789", "bytes 7-9/10"),
        ("bytes=-99", 206, b"0123456789", "bytes 0-9/10"),
        ("bytes=10-", 416, b"", "bytes */10"),
        ("bytes=-0", 416, b"", "bytes */10"),
    ],
)
async def test_blob_response_honours_range_header(
    tmp_path: Path, header: str, status: int, content: bytes, range_: str | None
) -> None:
    blobs = LocalBlobs(tmp_path)
    await blobs.put(NAME, b"0123456789")

    async def app(scope: Any, receive: Any, send: Any) -> None:
        from starlette.requests import Request

        answer = await blob_response(Request(scope), blobs, NAME, "application/pdf", {"X-Own": "1"})
        await answer(scope, receive, send)

    transport = httpx.ASGITransport(app=app)
    async with httpx.AsyncClient(transport=transport, base_url="http://test") as client:
        response = await client.get("/", headers={"Range": header} if header else {})
    assert (response.status_code, response.content) == (status, content)
    assert response.headers.get("content-range") == range_
    if status != 416:
        assert int(response.headers["content-length"]) == len(content)
        assert (response.headers["accept-ranges"], response.headers["x-own"]) == ("bytes", "1")
