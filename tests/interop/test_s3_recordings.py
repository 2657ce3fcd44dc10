"""Tests recordings in a real S3 bucket that refuses requests, stalls or loses uploads."""

import http.client
import threading
from collections.abc import Iterator
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from server.ops.condition import HealthStatus, evaluate_alarms
from server.recordings.storage import segments as storage_segments
from server.recordings.storage import upload
from server.recordings.storage.upload import SegmentUploader
from server.store import key_values
from tests.interop.minio_rig import Minio, minio
from tests.server.recordings.retention.destruction import (
    accepted,
    do,
    seconded,
    without_term,
    worked,
)
from tests.support.handover import handed_over, segments
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.peers import cell_side, committee, pair
from tests.support.reported import get_verdict, sentences
from tests.support.retention import (
    LEADER,
    SAID,
    Taping,
    checked_export,
    leader,
    reported,
    sentences_at_level,
)

__all__ = ["cell_side", "committee", "minio", "pair"]


class Front(ThreadingHTTPServer):
    """A proxy to the bucket that injects `fault`: "refusing", "slow", "losing" or none."""

    def __init__(self, behind: int) -> None:
        super().__init__(("127.0.0.1", 0), Passing)
        self.behind, self.fault, self.over = behind, "", threading.Event()
        self.uploaded: list[str] = []


class Passing(BaseHTTPRequestHandler):
    server: Front

    def answer(self) -> None:
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        fault, upload = self.server.fault, self.command == "PUT" and "/segments/" in self.path
        status, headers, data = 200, [("ETag", '"0"'), ("Content-Length", "0")], b""
        if fault == "slow":
            self.server.over.wait()
            return
        if fault == "refusing":
            status = 403
        elif not (fault == "losing" and upload):
            bucket = http.client.HTTPConnection("127.0.0.1", self.server.behind)
            bucket.request(self.command, self.path, body, dict(self.headers))
            response = bucket.getresponse()
            status, headers, data = response.status, response.getheaders(), response.read()
            bucket.close()
            self.server.uploaded += [self.path.rpartition("/")[2]] if upload else []
        self.send_response_only(status)
        for name, value in headers:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_PUT = do_POST = do_DELETE = answer


@pytest.fixture
def front(minio: Minio, monkeypatch: pytest.MonkeyPatch) -> Iterator[Front]:
    with Front(minio.port) as server:
        endpoint = {"AWS_ENDPOINT_URL": f"http://127.0.0.1:{server.server_port}"}
        for name, value in (minio.env | endpoint).items():
            monkeypatch.setenv(name, value)
        threading.Thread(target=server.serve_forever).start()
        yield server
        server.over.set()
        server.shutdown()


async def alarmed(cell: Installation) -> bool:
    """Runs one upload step and returns whether an alarm would be raised six minutes later."""
    await SegmentUploader(cell.services).step()
    now = cell.services.clock() + timedelta(minutes=6)
    waits = await cell.services.database.read(key_values.get, "upload_waits")
    return bool(evaluate_alarms(HealthStatus(upload_waits=waits and waits[1]), now))


async def test_upload_is_retried_after_s3_faults_and_verdict_names_deleted_segment(
    front: Front, pair: Pair, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    cell = pair[0]
    object.__setattr__(cell.config, "recording_url", f"s3://chibo/{front.server_port}")
    taping, bucket = await Taping.begun(cell), storage_segments.recording_store(cell.services)
    for fault in ("refusing", "slow", "losing"):
        front.fault = fault
        monkeypatch.setattr(upload, "UPLOAD_TIMEOUT", 0.2 if fault == "slow" else 60)
        assert await alarmed(cell), fault
        assert (len(segments(cell)), front.uploaded) == (3, [])
    front.fault = ""
    for _ in range(2):  # while the session runs, and each file once
        assert not await alarmed(cell)
        assert (len(segments(cell)), len(front.uploaded)) == (3, 3)

    await bucket.delete(f"{SESSION}/segments/TR_mic1-00000.webm.age")
    await reported(pair, taping)
    await SegmentUploader(cell.services).step()
    assert not segments(cell)
    assert set(front.uploaded[3:]) == {"TR_mic1-00000.webm.age", "TR_mic1-00001.webm.age"}
    for name in (f"{SESSION}/manifest.jsonl", f"{SESSION}/key.age"):
        assert await bucket.get(name) == (cell.config.recording_dir / name).read_bytes()
    async with await leader(cell) as secretary:
        voice = await secretary.get(f"{LEADER}/recording/TR_mic1-0.webm")
        assert voice.content == SAID + b"TR_mic1-0"
        assert (await checked_export(secretary, LEADER, tmp_path)).intact

        front.fault = "refusing"  # which is no loss
        verdict = ok(await secretary.get(f"{LEADER}/verdict"))
        assert "chưa kiểm được 4 tệp" in sentences(verdict, "unchecked")
        assert sentences(verdict, "broken") == sentences(await get_verdict(pair[1]), "broken") == ""

        front.fault = ""
        await bucket.delete(f"{SESSION}/segments/TR_cam5-00000.webm.age")
        missing = "Thiếu 1 tệp bản ghi mà bản kê có nêu: segments/TR_cam5-00000.webm.age."
        assert sentences(ok(await secretary.get(f"{LEADER}/verdict")), "broken") == missing
        assert (
            sentences_at_level(await checked_export(secretary, LEADER, tmp_path), "broken")
            == missing
        )

        await accepted(pair)
        for side in pair:
            await without_term(side)
        await do(secretary, LEADER, "ask")
        await seconded(cell)
        await worked(cell, secretary, LEADER)
        await handed_over(pair)
        assert "1 tệp ở máy của chi bộ đã thiếu" in await worked(cell, secretary, LEADER)
    left = [entry["path"] for entry in bucket.store.list().collect()]
    assert left == [f"{SESSION}/manifest.jsonl"]
