"""Hands a cell's recording over to its committee."""

from collections import Counter
from collections.abc import AsyncIterator, Callable
from dataclasses import replace
from datetime import timedelta

import httpx

from server.federation.outbox import Outbox
from server.federation.protocol.client import TIMEOUT, PeerClient
from server.recordings.cell.handover import RecordingSender
from server.recordings.queries import status as status_store
from server.store.database import Connection
from server.store.federation import handovers, outbox
from server.store.federation.routing import bind_session
from server.store.tables.federation import OutboxRow
from server.store.tables.recordings import HandoverRow
from tests.support.installations import SESSION, Installation, Pair
from tests.support.recorded_report import recorded
from tests.support.reported import delivered

OFFICER = f"/api/officer/sessions/{SESSION}"
SILENT = ("TR_cam5", 0, "p05", "camera", 60)  # a listener, outside the roll call and the vote


async def reported(
    pair: Pair,
    *more: tuple[str, int, str, str, float],
    seal: Callable[[bytes], bytes] | None = None,
) -> None:
    """Sets up a session whose report is delivered and whose recording is finished."""
    cell_side, committee = pair
    m = await delivered(pair, recorded(cell_side, *more, seal=seal))
    await cell_side.hold(m)
    finished = {"head": "", "segments": 5, "duration_ms": 1, "bytes": 1}

    def write(conn: Connection) -> None:
        now = cell_side.services.clock()
        bind_session(conn, SESSION, now.date())
        outbox.queue(conn, "m1", committee.services.keys.installation_id, "report", SESSION, now)
        outbox.acknowledge(conn, "m1")
        status_store.finish(conn, SESSION, finished, now)

    await cell_side.services.database.write(write)


class Line(httpx.AsyncBaseTransport):
    """An HTTP transport that fails before, during or after request number `breaks_at`."""

    def __init__(self, breaks_at: int = -1, how: str = "") -> None:
        self.real, self.breaks_at, self.how = httpx.AsyncHTTPTransport(), breaks_at, how
        self.asked, self.arrived = 0, Counter[str]()

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        broken, self.asked = self.asked == self.breaks_at, self.asked + 1
        if broken and self.how == "before":
            raise httpx.ConnectError("cut")
        if broken and self.how == "within":
            request.stream = Torn(await request.aread())
        answer = await self.real.handle_async_request(request)
        self.arrived[request.url.path] += answer.status_code == 200
        if broken:
            await answer.aclose()
            raise httpx.ReadError("cut")
        return answer


class Torn(httpx.AsyncByteStream):
    def __init__(self, data: bytes) -> None:
        self.data = data

    async def __aiter__(self) -> AsyncIterator[bytes]:
        yield self.data[: len(self.data) // 2]
        raise httpx.WriteError("cut")


def worker_of(cell_side: Installation, line: Line | None = None, later: int = 0) -> Outbox:
    """Returns a new outbox for sending recordings, with its clock `later` hours ahead."""
    services = cell_side.services
    client = PeerClient(services.keys, services.clock)
    client.http = httpx.AsyncClient(transport=line or Line(), timeout=TIMEOUT)
    ahead = replace(services, clock=lambda: services.clock() + timedelta(hours=later))
    return Outbox(ahead, client, lambda: 0.0, RecordingSender(ahead, client).kinds())


async def standing(cell_side: Installation) -> HandoverRow | None:
    return await cell_side.services.database.read(handovers.get_handover, SESSION)


async def failures(cell_side: Installation) -> list[OutboxRow]:
    failing = await cell_side.services.database.read(outbox.failing)
    return [row for row in failing if row.kind == "recording"]


async def handed_over(pair: Pair, line: Line | None = None) -> None:
    for later in range(8):
        await worker_of(pair[0], line, 72 + later).send_due()
        if (await standing(pair[0])).state == "done":
            return
    raise AssertionError(await failures(pair[0]))


async def reported_and_handed_over(pair: Pair, *more: tuple[str, int, str, str, float]) -> None:
    await reported(pair, *more)
    await handed_over(pair)


def stored(committee: Installation) -> Counter[bytes]:
    """Counts the contents of the committee's recording files, including partial ones."""
    folder = committee.config.data_dir / "blobs/recording"
    return Counter(path.read_bytes() for path in folder.rglob("*") if path.is_file())


def segments(cell_side: Installation, *but: str) -> Counter[bytes]:
    folder = cell_side.config.recording_dir / SESSION / "segments"
    return Counter(path.read_bytes() for path in folder.iterdir() if path.name[:7] not in but)
