"""A bucket that ignores `If-None-Match`, as Ceph 18.2 does once versioning is on."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer as LocalServer

from server.config import Config
from server.ops.copy_blobs import CopyFailed, copy_blobs
from server.ops.setup.outside_services import check_conditional_writes
from server.store.blobs import LocalBlobs, open_blobs
from tests.support.settings import settings

BUCKET = "s3://chibo/cell"
HEADERS = {"ETag": '"1"', "Last-Modified": "Mon, 03 Nov 2025 00:00:00 GMT"}


@pytest.fixture
async def config(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Config]:
    objects: dict[str, bytes] = {}

    async def answer(request: web.Request) -> web.Response:
        if request.method == "PUT":
            objects[request.path] = await request.read()
            return web.Response(headers=HEADERS)
        if request.path not in objects:
            return web.Response(status=404)
        return web.Response(body=objects[request.path], headers=HEADERS)

    app = web.Application()
    app.router.add_route("*", "/{name:.*}", answer)
    async with LocalServer(app, host="127.0.0.1") as server:
        monkeypatch.setenv("AWS_ENDPOINT_URL", f"http://127.0.0.1:{server.port}")
        monkeypatch.setenv("AWS_ACCESS_KEY_ID", "chibo")
        monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "a password for tests")
        monkeypatch.setenv("AWS_REGION", "us-east-1")
        yield Config.load(settings(tmp_path, CHIBO_BLOB_URL=BUCKET))


async def test_copying_replaces_no_newer_file(config: Config, tmp_path: Path) -> None:
    source = LocalBlobs(tmp_path / "source")
    await source.put("key/s1/handed.age", b"older")
    await source.put("key/s2/handed.age", b"only here")
    bucket = open_blobs(BUCKET)
    await bucket.put("key/s1/handed.age", b"newer")
    with pytest.raises(CopyFailed, match=r"key/s1/handed\.age"):
        await copy_blobs(config, source.folder.as_uri())
    assert await bucket.get("key/s1/handed.age") == b"newer"
    assert await bucket.get("key/s2/handed.age") == b"only here"


async def test_check_reports_the_bucket(config: Config) -> None:
    (result,) = await asyncio.to_thread(list, check_conditional_writes(config))
    assert f"{BUCKET} bỏ qua" in result.text
