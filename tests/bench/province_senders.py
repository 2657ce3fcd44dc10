"""A province's installations as its committee sees them: signed requests about many sessions.

A session can be a copy of another's log, with its own id, hash chain and seal: the committee
accepts it, but its verdict is bad. The senders wait and retry as a cell's worker does.
"""

import asyncio
import hashlib
import random
import time
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import aiohttp
import httpx

from server.base.keys import Keyring
from server.base.model import Model
from server.documents.reports.bundle import (
    LOG,
    ReportPackage,
    build_signed_report,
    log_as_jsonl,
    pack_report,
)
from server.federation.cell.countersigning import MIN_REQUESTS, SEND_INTERVAL
from server.federation.cell.progress import build_live_status, event_payloads, header_of
from server.federation.outbox import backoff_delay
from server.federation.protocol.client import (
    KEEP_ALIVE_SECONDS,
    REQUEST_TIMEOUT,
    PeerBusy,
    PeerUnavailable,
    parse_response,
)
from server.federation.protocol.formats import Formats, own_formats
from server.federation.protocol.models import Countersignature, ReportReceipt
from server.http.peer_signatures import signed_headers
from server.session.log.chain import GENESIS, Entry
from server.session.log.fold import fold
from server.session.log.state import State
from tests.support.meeting import Meeting, convened
from voting.signing import statement_hash

MEMBERS = 30
NEW_ENTRIES = 2  # in each interval


class Original:
    """A session that was really held, in virtual time."""

    def __init__(self, keys: Keyring, session: str = "s1") -> None:
        began = datetime.now(UTC) - timedelta(hours=1)
        first = convened(MEMBERS, 0, seal=keys.seal, starts_at=began)
        meeting = Meeting(
            replace(first, installation=keys.installation_id, cell_id=session), session
        )
        meeting.gather().open().roll_call().to_items().to_vote()
        self.running = fold(session, [entry.logged() for entry in meeting.entries])
        meeting.voted(**dict.fromkeys(meeting.state.members, "approve")).to_close()
        self.entries = meeting.entries
        self.report = build_signed_report(session, self.entries, keys.seal)
        self.payloads = event_payloads(self.entries)

    def copy(self, session: str) -> list[Entry]:
        entries, prev = [], GENESIS
        for original in self.entries:
            entry = replace(original, session=session, prev=prev)
            prev = statement_hash(entry.header())
            entries.append(replace(entry, hash=prev))
        return entries

    def seal(self, entries: list[Entry], keys: Keyring) -> bytes:
        log, last = log_as_jsonl(entries), entries[-1]
        digest = {"sha256": hashlib.sha256(log).hexdigest(), "size": len(log)}
        files = [f | digest if f["name"] == LOG else f for f in self.report.manifest["files"]]
        manifest = self.report.manifest | {
            "installation": keys.installation_id,
            "session": last.session,
            "cell_id": last.session,
            "head": {"seq": last.seq, "hash": last.hash},
            "files": files,
        }
        signed = keys.seal.key_id, keys.seal.sign(manifest)
        package = ReportPackage(manifest, self.report.files | {LOG: log}, *signed)
        return pack_report(package, keys.seal.public.spki)


@dataclass
class Session:
    id: str
    headers: list[dict[str, object]]
    report: Path
    running: State
    payloads: Any
    written: int = 0  # entries that its cell has by now
    countersigned: int = 0
    receipt: ReportReceipt | None = None


@dataclass
class Tally:
    """Statistics of answered, throttled and failed requests, timed by the monotonic clock."""

    answered: list[tuple[float, float]] = field(default_factory=list)  # when, after how long
    slowed: list[float] = field(default_factory=list)
    failed: int = 0


class Sender:
    """A simulated cell installation with its own IP address."""

    def __init__(self, keys: Keyring, address: str, receiver: str) -> None:
        self.keys, self.receiver = keys, receiver
        self.http = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(
                local_addr=(address, 0), keepalive_timeout=KEEP_ALIVE_SECONDS
            ),
            timeout=aiohttp.ClientTimeout(REQUEST_TIMEOUT),
        )
        self.sessions: list[Session] = []
        self.slots = asyncio.Semaphore(MIN_REQUESTS)
        self.random = random.Random(keys.installation_id)

    def add_session(self, session_id: str, folder: Path, original: Original) -> None:
        entries, report = original.copy(session_id), folder / session_id
        report.write_bytes(original.seal(entries, self.keys))
        headers = [header_of(entry) for entry in entries]
        self.sessions.append(
            Session(session_id, headers, report, original.running, original.payloads)
        )

    async def witness(self, line: Line, session: Session, until: float) -> None:
        """Sends the session's new headers at the worker's interval."""
        interval = SEND_INTERVAL.total_seconds()
        await asyncio.sleep(self.random.random() * interval)
        while time.monotonic() < until:
            session.written += NEW_ENTRIES
            wait = interval
            try:
                async with self.slots:
                    if time.monotonic() >= until:
                        return
                    await self.send_headers(line, session)
            except PeerUnavailable as error:
                wait = self._delay(error, 0)
            await asyncio.sleep(min(wait, until - time.monotonic()))

    async def send_headers(self, line: Line, session: Session) -> None:
        known = session.running, session.headers, session.payloads
        body = build_live_status(*known, session.countersigned, session.written)
        body = body.model_copy(update={"session_id": session.id, "cell_id": session.id})
        answer = await line.post(self, "/api/peer/running", body, Countersignature)
        session.countersigned = answer.seq

    async def report(self, line: Line) -> None:
        """Sends each session's remaining headers and then its report, retrying until accepted."""
        for session in self.sessions:
            failures = 0
            while session.receipt is None:
                try:
                    if session.countersigned < session.written:
                        await self.send_headers(line, session)
                    await line.post(self, "/api/peer/formats", own_formats(), Formats)
                    data = session.report.read_bytes()
                    session.receipt = await line.post(
                        self, "/api/peer/reports", data, ReportReceipt
                    )
                except PeerUnavailable as error:
                    await asyncio.sleep(self._delay(error, failures))
                    failures += 1

    def _delay(self, error: PeerUnavailable, failures: int) -> float:
        if isinstance(error, PeerBusy):
            return error.delay(self.random.random()).total_seconds()
        return backoff_delay(failures, self.random.random())


class Line:
    """Sends each request to the next application process, as a load balancer would."""

    def __init__(self, urls: list[str]) -> None:
        self.urls, self.tally, self._sent = urls, Tally(), 0

    async def post[M: Model](
        self, sender: Sender, path: str, body: Model | bytes, answer: type[M]
    ) -> M:
        data = body if isinstance(body, bytes) else body.model_dump_json().encode()
        headers = signed_headers(
            sender.keys, sender.receiver, "POST", path, data, datetime.now(UTC)
        )
        self._sent += 1
        url, began = self.urls[self._sent % len(self.urls)] + path, time.monotonic()
        try:
            async with sender.http.post(url, data=data, headers=headers) as response:
                received = httpx.Response(response.status, content=await response.read())
            parsed = parse_response(received, answer)
        except PeerBusy:
            self.tally.slowed.append(time.monotonic())
            raise
        except (aiohttp.ClientError, TimeoutError, PeerUnavailable) as error:
            self.tally.failed += 1
            raise PeerUnavailable(str(error)) from error
        self.tally.answered.append((time.monotonic(), time.monotonic() - began))
        return parsed
