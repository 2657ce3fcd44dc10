"""Report upload with a breaking connection, a full disk, or a removed sender."""

import asyncio
import contextlib
import hashlib
from datetime import UTC, datetime

import pytest

from server.base.errors import Unavailable
from server.federation.cell.report_delivery import explain_report_error
from server.federation.protocol.client import (
    CHUNK_BYTES,
    PeerAddress,
    PeerClient,
    PeerRefused,
    PeerUnavailable,
    upload_resumable,
)
from server.federation.protocol.models import ReportReceipt
from tests.support.delivery import closed, package_of
from tests.support.installations import SESSION, confirm, ok, signed_post
from voting.signing import canonical_bytes

REPORTS = "/api/peer/reports"


@contextlib.asynccontextmanager
async def bad_line(port: int, breaks_after: int):
    """Yields the URL of a slow proxy that cuts each connection after `breaks_after` bytes."""

    async def carry(reader, writer, left: float) -> None:
        with contextlib.suppress(OSError), contextlib.closing(writer):
            while (data := await reader.read(4096)) and (left := left - len(data)) > 0:
                writer.write(data)
                await asyncio.sleep(0.002)

    async def serve(reader, writer) -> None:
        back, on = await asyncio.open_connection("127.0.0.1", port)
        await asyncio.gather(carry(reader, on, breaks_after), carry(back, writer, 1e9))

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        yield f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"


async def sent(pair, data: bytes, url: str = "", again: bool = True) -> ReportReceipt:
    cell, committee = pair
    to = PeerAddress(committee.services.keys.installation_id, url or committee.url)
    async with PeerClient(cell.services.keys, cell.services.clock) as client:
        return await upload_resumable(client, to, REPORTS, data, ReportReceipt, again)


async def test_chunked_upload_survives_broken_connections_and_full_disk(pair, monkeypatch):
    cell, committee = pair
    data = package_of(cell, closed(cell))

    async def full(*_) -> None:
        raise Unavailable("disk_full")

    errors = []
    with monkeypatch.context() as patch:
        patch.setattr(type(committee.services.blobs), "put", full)
        async with bad_line(committee.port, CHUNK_BYTES + 4096) as url:
            for attempt in range(len(data) // CHUNK_BYTES + 2):
                with pytest.raises(PeerUnavailable) as raised:
                    await sent(pair, data, url, again=attempt > 0)
                errors.append(explain_report_error(raised.value))
    assert ("chưa trả lời" in errors[0], "hết chỗ" in errors[-1]) == (True, True)
    await committee.stop()
    await committee.start()
    async with bad_line(committee.port, 4096) as url:  # no piece goes twice
        assert (await sent(pair, data, url)).number == "BN 0001"


async def test_upload_retry_replaces_corrupt_chunk_and_forged_receipts_are_refused(pair):
    cell, committee = pair
    data = package_of(cell, closed(cell))
    parcel = f"/api/peer/parcels/{hashlib.sha256(data).hexdigest()}"
    assert (await signed_post(*pair, f"{parcel}/800", b"x")).status_code == 404
    assert (await signed_post(*pair, f"{parcel}/0", bytes(CHUNK_BYTES + 1))).status_code == 413
    ok(await signed_post(*pair, f"{parcel}/0", b"other"))
    with pytest.raises(PeerUnavailable):
        await sent(pair, data)
    receipt = (await sent(pair, data)).model_dump(mode="json")
    accepted = {name: receipt[name] for name in ("session_id", "sha256", "key_id", "signature")}
    accepted |= {"state": "accepted", "note": "", "reviewed_at": datetime.now(UTC).isoformat()}
    for words in (
        {"receipt": receipt, "review": accepted},
        {"receipt": receipt | {"received_at": "2020-01-01T00:00:00Z"}, "review": None},
    ):
        answer = await signed_post(cell, committee, "/api/peer/holdings", canonical_bytes(words))
        assert answer.json()["code"] == "not_our_words"


async def test_removed_peer_cannot_upload_but_its_dossiers_remain(pair):
    cell, committee = pair
    data = package_of(cell, closed(cell))
    receipt, path = await sent(pair, data), "/api/admin/peers/installation1/removal"
    async with (
        await committee.officer("administrator") as admin,
        await committee.officer() as officer,
    ):
        assert (await admin.post(path, json={"reason": " "})).json()["code"] == "removal_reason"
        removed = ok(await admin.post(path, json={"reason": "Chi bộ đã sáp nhập"}))
        with pytest.raises(PeerRefused) as raised:
            await sent(pair, data)
        assert "đã ngừng nhận" in explain_report_error(raised.value)
        assert ok(await officer.get(f"/api/officer/sessions/{SESSION}"))["sha256"] == receipt.sha256
        assert SESSION in [
            task["session_id"] for task in ok(await officer.get("/api/officer/board"))["waiting"]
        ]
        assert ok(await confirm(admin, removed))["removed_at"] is None
    assert await sent(pair, data) == receipt
