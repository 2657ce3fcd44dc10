"""The outbox: sends everything that goes to a peer, and retries it with exponential backoff.

A `Kind` says which messages are pending and how one is sent. It never retries by itself. The
outbox keeps two backoffs in the database:

- one for each message that fails, so that it never blocks the others;
- one for each peer that is unreachable, so that its messages wait together.

Countersigning does not use the outbox, because a late countersignature is worthless.
"""

import hashlib
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

import structlog

from server.base.connection_failures import CERTIFICATE_FAILURES
from server.base.release import OLDEST_PEER
from server.base.texts import say
from server.federation.protocol.bandwidth import limited
from server.federation.protocol.client import (
    PeerAddress,
    PeerBusy,
    PeerClient,
    PeerRefused,
    PeerUnavailable,
)
from server.store import comparisons
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import outbox as store
from server.store.federation import peer_keys, peer_releases, peers
from server.store.meeting import sessions
from server.store.tables.federation import OutboxRow, PeerBackoffRow, PeerRow
from signaling.shared.backoff import Backoff

FIRST_DELAY = 1.0  # seconds
LONGEST_DELAY = 300.0  # seconds
BULK_TIME_SLICE = timedelta(seconds=30)  # after it, the lane's other kinds have their turn
UPGRADE_CHECK_INTERVAL = timedelta(seconds=10)  # of a poll that waits for a peer's upgrade
log = structlog.get_logger()

Peer = PeerRow
PeerError = PeerUnavailable | PeerRefused


class RetryLater(Exception):
    """Raised while sending an outbox message to postpone it; users are shown `reason`.

    `delay` replaces the exponential backoff. It must not exceed the kind's `longest_delay`.
    """

    def __init__(self, reason: str, delay: timedelta | None = None) -> None:
        super().__init__(reason)
        self.reason = reason
        self.delay = delay


@dataclass(frozen=True, slots=True)
class Message[T]:
    """Something to send. `key`, of at most 64 characters, is unique for its kind and peer."""

    key: str
    data: T
    session_id: str | None = None


def explain_error(error: PeerError) -> str:
    """Returns the default text that explains why a message could not be delivered."""
    if isinstance(error, PeerUnavailable):
        return say("outbox.error.away")
    if error.is_unknown_route:
        return say("outbox.error.old")
    return say("outbox.error.refused", code=error.code[:40])


@dataclass(frozen=True, slots=True)
class Kind[T]:
    """A type of outbox message: how to list the pending ones and how to send one.

    Its display name is the text `outbox.kind.<name>`. Peers are served concurrently, and none may
    learn of another's cells, so `pending` and any cached state must be per peer.
    """

    name: str
    pending: Callable[[Connection, Peer], Sequence[Message[T]]]
    send: Callable[[Peer, T], Awaitable[object]]  # after it, the message is no longer pending
    explain: Callable[[PeerError], str] = explain_error
    receivers: Callable[[Connection], Sequence[Peer]] = peers.committees
    every: timedelta | None = None  # a poll stays pending, and is repeated at this interval
    bulk: bool = False  # gets limited bandwidth while a session runs
    longest_delay: timedelta = timedelta(seconds=LONGEST_DELAY)  # that `RetryLater` asks for
    to_any_release: bool = False  # needed to learn that a peer which was too old has upgraded


def poll(
    name: str, send: Callable[[Peer], Awaitable[object]], every: timedelta, bulk: bool = False
) -> Kind[None]:
    """Returns an outbox kind that repeats one request periodically and after a peer's restore."""

    def pending(conn: Connection, peer: Peer) -> Sequence[Message[None]]:
        return [Message(comparisons.last_restart(conn, peer.id), None)]

    return Kind(name, pending, lambda to, _: send(to), every=every, bulk=bulk)


def upgrade_awaited() -> RetryLater:
    """Returns the error for a message to a peer whose release is too old."""
    return RetryLater(say("outbox.error.too_old", release=OLDEST_PEER))


def address(peer: Peer) -> PeerAddress:
    return PeerAddress(peer.id, peer.url)


def backoff_delay(attempts: int, random: float) -> float:
    """Returns the backoff in seconds after `attempts` failures; `random` is from 0 to 1.

    It doubles from one second to five minutes. Jitter of a quarter either way keeps cells
    from all retrying at once when their committee comes back.
    """
    steady = Backoff(FIRST_DELAY, LONGEST_DELAY).after(attempts + 1)
    return steady * (0.75 + 0.5 * random)


def row_id(peer: Peer, kind: str, key: str) -> str:
    """Returns a message's outbox row id: its key if stored in advance, else a derived hash."""
    if kind in store.QUEUED_KINDS:
        return key
    return hashlib.sha256(f"{peer.id}/{kind}/{key}".encode()).hexdigest()[:40]


def has_failed(conn: Connection, peer: Peer, kind: str, key: str) -> bool:
    """Returns whether an earlier attempt to send this message failed."""
    row = store.get(conn, row_id(peer, kind, key))
    return row is not None and row.attempts > 0


@dataclass(frozen=True, slots=True)
class _Entry:
    """A pending message with its stored failures."""

    id: str
    peer: Peer
    message: Message[Any]
    row: OutboxRow | None

    @property
    def is_new(self) -> bool:
        return self.row is None or self.row.attempts == 0


def _is_in_force(retry_at: datetime, now: datetime, longest: float = LONGEST_DELAY) -> bool:
    """Returns whether a backoff still applies. An overlong one means the clock was set back."""
    return 0 < (retry_at - now).total_seconds() <= longest + LONGEST_DELAY


class Outbox:
    """Sends pending messages to other installations, in the order of `kinds`, with retries.

    `random` returns numbers from 0 to 1.
    """

    def __init__(
        self,
        services: CoreServices,
        client: PeerClient,
        random: Callable[[], float],
        kinds: Sequence[Kind[Any]],
    ) -> None:
        self.services = services
        self.client = client
        self.random = random
        self.kinds = kinds
        # By peer: when each poll last succeeded and is next due. A new worker polls at once.
        self._polled = defaultdict[str, dict[str, tuple[datetime, datetime]]](dict)
        self._paused: dict[str, datetime] = {}  # by peer: until when it asked us to send nothing

    async def receivers(self) -> set[str]:
        def read(conn: Connection) -> set[str]:
            queries = {kind.receivers for kind in self.kinds}
            return {peer.id for query in queries for peer in query(conn)}

        return await self.services.database.read(read)

    async def send_due(self, peer_id: str | None = None) -> datetime | None:
        """Tries each due message once, to all peers or to one.

        Returns when to call again, if anything is pending.
        """
        now = self.services.clock()
        # A poll that seems to have run in the future is due too: the clock was set back.
        peer_ids = list(self._polled) if peer_id is None else [peer_id]
        for peer in peer_ids:
            spans = self._polled[peer].items()
            self._polled[peer] = {name: span for name, span in spans if span[0] <= now < span[1]}
        times: list[datetime] = []
        failure: Exception | None = None
        for kind in self.kinds:
            try:
                times += await self._send_kind(kind, peer_id)
            except Exception as error:  # the job fails, but only after the other kinds have run
                failure = failure or error
        if failure:
            raise failure
        return min(times, default=None)

    async def _send_kind(self, kind: Kind[Any], peer_id: str | None) -> list[datetime]:
        database = self.services.database
        times = []
        entries, obsolete = await database.read(self._entries, kind, peer_id)
        if obsolete:
            await database.write(store.forget_failures, obsolete)
        slice_end = self.services.clock() + BULK_TIME_SLICE
        for entry in entries:
            if at := self._postponed_until(kind, entry):
                times.append(at)
            elif kind.bulk and self.services.clock() > slice_end:
                return [self.services.clock()]
            else:
                times.append(await self._attempt(kind, entry))
        return times

    def _postponed_until(self, kind: Kind[Any], entry: _Entry) -> datetime | None:
        """Returns when the message may next be sent, or None if it is due now."""
        now = self.services.clock()
        row = entry.row
        if (paused := self._paused.get(entry.peer.id)) and _is_in_force(paused, now):
            return paused
        if polled := self._polled[entry.peer.id].get(entry.id):
            return polled[1] if polled[1] > now else None
        if row and _is_in_force(row.next_try_at, now, kind.longest_delay.total_seconds()):
            return row.next_try_at
        return None

    def _entries(
        self, conn: Connection, kind: Kind[Any], peer_id: str | None
    ) -> tuple[list[_Entry], list[str]]:
        """Returns the pending messages, and the rows of failed ones that are no longer pending."""
        entries = []
        obsolete = list[str]()
        for peer in kind.receivers(conn):
            if peer_id not in (None, peer.id):
                continue
            rows = {row.id: row for row in store.waiting(conn, peer.id, kind.name)}
            for message in kind.pending(conn, peer):
                name = row_id(peer, kind.name, message.key)
                entries.append(_Entry(name, peer, message, rows.pop(name, None)))
            obsolete += rows
        return entries, obsolete

    async def _attempt(self, kind: Kind[Any], entry: _Entry) -> datetime:
        """Sends one message unless its peer is down. Returns when to try it again."""
        read = self.services.database.read
        write = self.services.database.write
        clock = self.services.clock
        # A new report restarts the backoff: its chair is waiting, and the peer may be back.
        restart = entry.is_new and kind.name in store.QUEUED_KINDS
        if retry_at := await self._down_until(entry.peer, restart):
            if not kind.every:  # so that screens say why it waits
                reason = kind.explain(PeerUnavailable("backoff"))
                await write(self._record_failure, kind, entry, reason, retry_at)
            return retry_at
        if not kind.to_any_release and await read(peer_releases.is_too_old, entry.peer.id):
            if kind.every:  # the exchange of formats shows the reason for all polls
                return clock() + min(kind.every, UPGRADE_CHECK_INTERVAL)
            return await self._failed(kind, entry, upgrade_awaited())
        try:
            with limited(self._bulk_rate if kind.bulk else None):
                await kind.send(entry.peer, entry.message.data)
        except PeerBusy as busy:
            return await self._pause(kind, entry, busy)
        except Exception as error:
            return await self._failed(kind, entry, error)
        if entry.row:
            await write(store.forget_failures, [entry.id])
        if kind.every is None:
            return clock()  # a transfer in batches may have more
        span = self._polled[entry.peer.id][entry.id] = clock(), clock() + kind.every
        return span[1]

    async def _bulk_rate(self) -> float:
        running = await self.services.database.read(sessions.running)
        return self.services.config.transfer_kbps * 1000 / 8 if running else 0

    async def _pause(self, kind: Kind[Any], entry: _Entry, busy: PeerBusy) -> datetime:
        """Pauses sending to a busy peer. No attempt is counted, as chunked retries add load."""
        until = self._paused[entry.peer.id] = self.services.clock() + busy.delay(self.random())
        if entry.row:
            await self.services.database.write(store.explain, entry.id, say("outbox.error.busy"))
        log.info("peer_busy", kind=kind.name, again_at=until.isoformat())
        return until

    async def _down_until(self, peer: Peer, restart: bool) -> datetime | None:
        """Returns a peer's next retry time, or None if it is up. Probes it once backoff ends."""
        database = self.services.database
        now = self.services.clock()
        backoff = await database.read(store.backoff, peer.id)
        if backoff is None:
            return None
        if _is_in_force(backoff.retry_at, now) and not restart:
            return backoff.retry_at
        if not await self.client.is_reachable(address(peer)):
            return await database.write(self._extend_backoff, peer.id, restart)
        await database.write(store.end_backoff, peer.id, now)
        return None

    async def _failed(self, kind: Kind[Any], entry: _Entry, error: Exception) -> datetime:
        write = self.services.database.write
        fault = False
        again: datetime | None = None
        about = {"kind": kind.name, "session": entry.message.session_id, "reason": str(error)}
        match error:
            case RetryLater():
                reason = error.reason
                again = self.services.clock() + error.delay if error.delay else None
            case PeerUnavailable() | PeerRefused():
                reason = kind.explain(error)
                if isinstance(error, PeerUnavailable) and error.cause in CERTIFICATE_FAILURES:
                    reason = f"{reason} {say('outbox.error.certificate')}"
                if error.code == "peer_unknown" and self.services.keys.rotations:
                    # A restored peer has lost our last key rotation, which is then sent again.
                    await write(peer_keys.mark_key_delivered, entry.peer.id, "")
                # Without an answer, a probe tells a peer that is down from a message that is too
                # large for the connection.
                if not error.code and not await self.client.is_reachable(address(entry.peer)):
                    again = await write(self._extend_backoff, entry.peer.id, False)
            case BlobMissing():
                reason = say("outbox.error.file_missing")
                fault = True
            case _:
                log.error("delivery_crashed", **about, exc_info=error)
                reason = say("outbox.error.unexpected")
                fault = True
        retry_at = await write(self._record_failure, kind, entry, reason, again, fault)
        log.warning("delivery_failed", **about, again_at=retry_at.isoformat())
        return retry_at

    def _extend_backoff(self, conn: Connection, peer_id: str, restart: bool) -> datetime:
        now = self.services.clock()
        before = store.backoff(conn, peer_id)
        if before and _is_in_force(before.retry_at, now) and not restart:
            return before.retry_at  # another outbox of this worker has just found the same
        failures = before.failures if before and not restart else 0
        retry_at = now + timedelta(seconds=backoff_delay(failures, self.random()))
        since = before.since if before else now
        store.set_backoff(conn, PeerBackoffRow(peer_id, failures + 1, since, retry_at))
        return retry_at

    def _record_failure(
        self,
        conn: Connection,
        kind: Kind[Any],
        entry: _Entry,
        reason: str,
        again: datetime | None,
        fault: bool = False,
    ) -> datetime:
        now = self.services.clock()
        row = store.get(conn, entry.id)
        if row is None:
            store.queue(
                conn,
                entry.id,
                entry.peer.id,
                kind.name,
                entry.message.session_id,
                now,
                sha256=entry.message.key,
            )
        if again is None:
            delay = timedelta(seconds=backoff_delay(row.attempts if row else 0, self.random()))
            again = now + min(delay, kind.every or delay)
        store.record_failure(conn, entry.id, again, reason, fault)
        return again
