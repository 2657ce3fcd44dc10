"""Sends a running session's latest log hash to the upper committee for countersigning."""

import asyncio
import random
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

import structlog

from server.base.times import to_text, vietnam_day
from server.documents.reports import queries as reports
from server.federation.cell.app_client import AppClient, AppUnavailable
from server.federation.cell.progress import (
    build_live_status,
    committee_for,
    event_payloads,
    header_of,
)
from server.federation.cell.tree import claim_first
from server.federation.protocol import statements
from server.federation.protocol.client import (
    PeerAddress,
    PeerBusy,
    PeerClient,
    PeerRefused,
    PeerUnavailable,
)
from server.federation.protocol.models import Countersignature, KeyPayload
from server.session.log.events import HeadWitnessed, RecordingFinished
from server.session.log.fold import apply, initial_state
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.store import key_values
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import outbox, restores, routing
from server.store.meeting import events as event_store
from server.store.tables.federation import PeerRow
from signaling.shared.backoff import Backoff
from voting.signing import PublicKey, from_base64url

SEND_INTERVAL = timedelta(seconds=10)
FIRST_RETRY_DELAY = timedelta(seconds=1)
ENDED_LATELY = timedelta(days=7)  # the end of an older session is no longer sent
# Few requests at once to a committee, over connections that stay open: an overloaded server accepts
# new ones slowly, and cannot tell those that wait to slow down.
MIN_REQUESTS = 3
MAX_REQUESTS = 100
SESSIONS_PER_REQUEST = 10
log = structlog.get_logger()


class BadCountersignature(Exception):
    """Raised when a response lacks the committee's valid signature over the log hash we sent."""


@dataclass(slots=True)
class CountersignProgress:
    """How far a session's log has been read, and how much of it the committee has."""

    session: str
    committee: str
    state: State | None = None
    headers: list[dict[str, Any]] = field(default_factory=list)
    keys: list[KeyPayload] = field(default_factory=list)
    end: int = 0  # seq of the event that ended the session, then of that which ended its recording
    told: int = 0  # last entry that the committee acknowledged, now or before
    due_at: datetime | None = None  # when to send to the committee again; None: now
    failures: int = 0  # in a row
    away: bool = False  # the committee did not countersign the last message
    differs: bool = False  # the committee holds different entries of this log
    finished: bool = False  # ended, and countersigned at or after both; nothing is kept then

    def schedule_next(self, now: datetime, failed: bool) -> None:
        """Schedules the next send. Retries start quickly, since a restart is soon over."""
        self.failures = self.failures + 1 if failed else 0
        backoff = Backoff(FIRST_RETRY_DELAY, SEND_INTERVAL)
        pause = backoff.after(self.failures) if failed else SEND_INTERVAL
        self.due_at = now + pause

    async def read_new_entries(self, services: CoreServices) -> None:
        after = len(self.headers)
        entries = await services.database.read(event_store.entries_after, self.session, after)
        self.keys += event_payloads(entries)
        for entry in entries:
            logged = entry.logged()
            self.state = (
                initial_state(self.session, logged) if not self.state else apply(self.state, logged)
            )
            self.headers.append(header_of(entry))
            ended = self.state.stage in ENDED and not self.end
            if ended or isinstance(logged.event, RecordingFinished):
                self.end = entry.seq
        if self.state:
            self.told = max(self.told, self.state.witnessed_seq)
            recorded = self.state.recording_finished or self.state.recorder.checkpoint_at is None
            if self.end and self.state.witnessed_seq >= self.end and recorded:
                self.finished = True
                self.state = None
                self.headers = []
                self.keys = []

    @property
    def awaits_recording_end(self) -> bool:
        """Whether the session's end is countersigned but its recording has not ended yet."""
        state = self.state
        return bool(
            self.end and state and state.witnessed_seq >= self.end and not state.unwitnessed
        )


def _to_countersign(
    conn: Connection, committee_id: str | None, now: datetime
) -> tuple[dict[str, PeerRow], list[str]]:
    """Returns the sessions to countersign with their committees, and the ended ones among them."""
    running = reports.running(conn, committee_id)
    ended = reports.recently_ended(conn, now - ENDED_LATELY, committee_id)
    ids = {*running, *ended} - restores.not_to_countersign(conn, [*running, *ended])
    committees = routing.committees_of_sessions(conn, ids, vietnam_day(now))
    sessions = {
        session_id: committees[session_id]
        for session_id in (*running, *ended)
        if session_id in committees and committee_id in (None, committees[session_id].id)
    }
    return sessions, [session_id for session_id in ended if session_id in sessions]


class LogHeadSender:
    """Periodically sends sessions' new log entry headers to their committee to be countersigned."""

    def __init__(self, services: CoreServices, app: AppClient, client: PeerClient) -> None:
        self.services = services
        self.app = app
        self.client = client
        self.followers: dict[str, CountersignProgress] = {}
        self._flags: dict[str, bool] = {}  # as last stored by this worker

    async def send_due(self, committee_id: str | None = None) -> datetime | None:
        """Sends each due session's latest log hash for countersigning; returns the next due time.

        With `committee_id`, sends only that committee's sessions.
        """
        database = self.services.database
        now = self.services.clock()
        sessions, ended = await database.read(_to_countersign, committee_id, now)
        for session_id, progress in list(self.followers.items()):
            if committee_id in (None, progress.committee) and session_id not in sessions:
                del self.followers[session_id]
        for session_id in ended:
            await self.expedite_recording_end(session_id)
        needed = len(sessions) // SESSIONS_PER_REQUEST
        slots = asyncio.Semaphore(min(max(needed, MIN_REQUESTS), MAX_REQUESTS))

        async def send(session_id: str) -> None:
            async with slots:
                await self._send_and_reschedule(session_id)

        await asyncio.gather(*map(send, filter(self._is_due, sessions)))
        await self._set_flag("committee_away", any(entry.away for entry in self.followers.values()))
        await self._set_flag(
            "history_differs", any(entry.differs for entry in self.followers.values())
        )
        followers = filter(None, map(self.followers.get, sessions))
        return min((entry.due_at or now for entry in followers if not entry.finished), default=None)

    def _is_due(self, session_id: str) -> bool:
        follower = self.followers.get(session_id)
        if follower is None:
            return True
        if follower.finished:
            return False
        return follower.due_at is None or self.services.clock() >= follower.due_at

    async def _send_and_reschedule(self, session_id: str) -> None:
        problem: Exception | None = None
        try:
            await self.send(session_id)
        except PeerBusy as busy:  # not an outage; the next message resends these headers
            self.followers[session_id].due_at = self.services.clock() + busy.delay(random.random())
            return
        except (PeerUnavailable, PeerRefused, BadCountersignature, AppUnavailable) as error:
            log.warning("not_witnessed", session=session_id, reason=str(error))
            problem = error
        differs = isinstance(problem, PeerRefused) and problem.code == "history_differs"
        if follower := self.followers.get(session_id):
            follower.schedule_next(self.services.clock(), problem is not None)
            follower.differs = differs or (follower.differs and problem is not None)
            if not isinstance(problem, AppUnavailable):
                follower.away = problem is not None and not differs

    async def _set_flag(self, name: str, value: bool) -> None:
        """Stores a changed health flag in the database, for a monitor in any process to read."""
        if value != self._flags.get(name):
            await self.services.database.write(
                key_values.set_flag, name, value, self.services.clock()
            )
            self._flags[name] = value

    async def send(self, session_id: str) -> None:
        """Sends the committee the new entries, in as many messages as it takes.

        Raises PeerUnavailable, PeerRefused, BadCountersignature or AppUnavailable; the next call
        resumes.
        """
        committee = await committee_for(self.services, session_id)
        if committee is None:
            return
        follower = self.followers.setdefault(
            session_id, CountersignProgress(session_id, committee.id)
        )
        await follower.read_new_entries(self.services)
        if follower.state is None or follower.finished or follower.awaits_recording_end:
            return
        if not follower.told:
            with suppress(PeerRefused):  # a refused claim must not cost the countersignature
                await claim_first(
                    self.services, self.client, committee, follower.state.convened.cell_id
                )
        while True:
            answer = await self._post_status(follower, PeerAddress(committee.id, committee.url))
            if answer is None:
                continue  # it lacks earlier entries, and `told` has gone back to its last one
            follower.told = answer.seq
            if answer.seq >= len(follower.headers):
                break
        database = self.services.database
        if await database.read(outbox.backoff, committee.id):
            await database.write(outbox.end_backoff, committee.id, self.services.clock())
        await self._log_countersignature(follower, answer, from_base64url(committee.spki))

    async def expedite_recording_end(self, session_id: str) -> None:
        """Schedules an immediate countersigning once an ended session's recording has finished.

        Without it the officer, who has the report by then, cannot verify the last minute.
        """
        follower = self.followers.get(session_id)
        state = follower.state if follower else None
        if follower and state and state.recorder.checkpoint_at and not state.recording_finished:
            await follower.read_new_entries(self.services)
            if follower.state and follower.state.recording_finished:
                follower.due_at = None

    async def _post_status(
        self, follower: CountersignProgress, to: PeerAddress
    ) -> Countersignature | None:
        assert follower.state is not None
        body = build_live_status(follower.state, follower.headers, follower.keys, follower.told)
        try:
            return await self.client.post_model(to, "/api/peer/running", body, Countersignature)
        except PeerRefused as refusal:
            seq = refusal.params.get("seq")
            back = refusal.code == "headers_missing" and isinstance(seq, int)
            if not back or not 0 <= seq < follower.told:  # type: ignore[operator]
                raise
            log.warning("committee_lost_lines", session=follower.session, seq=seq)
            follower.told = seq  # type: ignore[assignment]
            return None

    async def _log_countersignature(
        self, follower: CountersignProgress, answer: Countersignature, spki: bytes
    ) -> None:
        """Verifies the committee's countersignature and submits it to the session's log."""
        key = PublicKey.from_spki(spki)
        head = follower.headers[-1]
        statement = statements.countersignature(
            follower.session, head["seq"], head["hash"], answer.received_at
        )
        if (
            answer.seq != head["seq"]
            or answer.key_id != key.key_id
            or not key.verify(statement, answer.signature)
        ):
            raise BadCountersignature(follower.session)
        await self.app.append_event(
            follower.session,
            HeadWitnessed(
                answer.seq,
                answer.head,
                to_text(answer.received_at),
                answer.key_id,
                answer.signature,
            ),
        )
