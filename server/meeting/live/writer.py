"""Appends to session logs under a lock, and caches each session's state.

The head in the database decides who may append (optimistic concurrency), so any number
of processes can write at once. Commands that arrive during a write are batched (group
commit): one transaction and one sync to disk for all of them, and none is acknowledged
before it.
"""

import asyncio
import json
import secrets
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime

from server.base.errors import Conflict, NotFound, Unavailable
from server.base.times import to_millisecond, to_text
from server.session.law.capacity import require_room
from server.session.law.context import Events
from server.session.law.follow_up import follow_up_events
from server.session.log.chain import GENESIS, Entry, make_entry
from server.session.log.events import SYSTEM, BoxRequested, Convened, Event
from server.session.log.fold import apply, initial_state
from server.session.log.state import State
from server.store.database import Connection, Database
from server.store.meeting import cell_boxes
from server.store.meeting import events as store
from signaling.shared.tasks import spawn
from voting.kinds import REHEARSAL

MAX_BATCH = 64  # commands in one transaction: deciding them holds up everything else meanwhile
MAX_APPEND_ATTEMPTS = 20  # lost races against other instances before a command is given up
MAX_CACHED_SESSIONS = 100  # sessions whose fold stays in memory
SALT_BYTES = 32
TransactionHook = Callable[[Connection, State], None]


@dataclass(slots=True)
class CachedLog:
    """One session's cached state, log entries and write queue in this process."""

    session: str
    state: State | None = None
    entries: list[Entry] = field(default_factory=list)  # old payloads are only in the database
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    waiting: deque[_PendingCommand] = field(default_factory=deque)
    writing: asyncio.Task[None] | None = None


@dataclass(frozen=True, slots=True)
class AppendResult:
    """The state after an append and the entries added; none if nothing changed."""

    state: State
    entries: tuple[Entry, ...]


@dataclass(eq=False, slots=True)
class _PendingCommand:
    """A command that is queued for the next batch."""

    actor: str
    command: str | None
    now: datetime
    decide: Callable[[State, datetime], Events]
    beside: TransactionHook | None
    answer: asyncio.Future[AppendResult]

    def end(self, outcome: AppendResult | Exception) -> None:
        if self.answer.done():  # the caller was cancelled
            return
        if isinstance(outcome, Exception):
            self.answer.set_exception(outcome)
        else:
            self.answer.set_result(outcome)


class SessionLog:
    """Reads and appends the logs of all sessions."""

    def __init__(self, database: Database, changed: Callable[[str], None]) -> None:
        self._database = database
        self._on_change = changed  # called with the session id after each append
        self._hot: dict[str, CachedLog] = {}
        self.appending = 0  # calls of `append` that are waiting

    async def state(self, session_id: str) -> State:
        """Returns the session's current state. Raises NotFound if it has no log."""
        hot = self._find(session_id)
        if hot.writing is None and (state := await self._if_current(hot)):
            return state  # without the lock, so that concurrent readers share a query
        async with hot.lock:
            return await self._catch_up(hot)

    async def states(self, session_ids: list[str]) -> list[State]:
        """Returns several sessions' current states, in one query if none has changed."""
        if session_ids:
            await self.refresh_stale(session_ids)
        return [self.cached(key) or await self.state(key) for key in session_ids]

    def cached(self, session_id: str) -> State | None:
        """Returns the session's cached state, which may be stale, or None."""
        hot = self._hot.get(session_id)
        return hot.state if hot else None

    async def entries(self, session_id: str, after: int = 0) -> list[Entry]:
        """The log entries after `after`, once the cache has caught up with the database."""
        hot = self._find(session_id)
        async with hot.lock:
            await self._catch_up(hot)
            return hot.entries[after:]

    def cached_entries(self, session_id: str, after: int, until: int) -> list[Entry]:
        """The cached entries after `after` up to `until`; reads no database."""
        return self._hot[session_id].entries[after:until]

    async def append(
        self,
        session_id: str,
        actor: str,
        command: str | None,
        now: datetime,
        decide: Callable[[State, datetime], Events],
        beside: TransactionHook | None = None,
    ) -> AppendResult:
        """Appends the events that `decide` returns for the current state, retrying on a race.

        `decide` may raise; then nothing was written. `beside` writes what belongs to the same
        transaction. When this returns, the entries are durable.
        """
        hot = self._find(session_id)
        answer: asyncio.Future[AppendResult] = asyncio.get_running_loop().create_future()
        hot.waiting.append(
            _PendingCommand(
                actor=actor, command=command, now=now, decide=decide, beside=beside, answer=answer
            )
        )
        if hot.writing is None:
            # Not in the caller's task: others' commands must not end when this caller is cancelled.
            hot.writing = spawn(self._write_waiting(hot))
        self.appending += 1
        try:
            return await answer
        finally:
            self.appending -= 1

    async def _write_waiting(self, hot: CachedLog) -> None:
        while hot.waiting:
            async with hot.lock:
                batch = _next_batch(hot.waiting)
                try:
                    await self._write(hot, batch)
                except Exception as error:
                    for pending in batch:
                        pending.end(error)
        hot.writing = None

    async def _write(self, hot: CachedLog, batch: list[_PendingCommand]) -> None:
        for _ in range(MAX_APPEND_ATTEMPTS):
            state = await self._catch_up(hot)
            entries: list[Entry] = []
            outcomes: list[AppendResult | Exception] = []
            for pending in batch:
                outcome = _outcome(state, pending)
                outcomes.append(outcome)
                if isinstance(outcome, AppendResult):
                    state = outcome.state
                    entries += outcome.entries
            if entries:
                hook = batch[0].beside
                write = self._database.write if hook else self._database.write_batched
                try:
                    await write(_append, state, entries, hook)
                except store.HeadMoved:
                    continue
                self._grown(hot, entries, state)
            for pending, outcome in zip(batch, outcomes, strict=True):
                pending.end(outcome)
            return
        raise Unavailable("log_busy")

    async def begin(
        self,
        session_id: str,
        first: Convened,
        actor: str,
        now: datetime,
        beside: TransactionHook | None = None,
        then: Callable[[State], Events] = lambda _: [],
    ) -> AppendResult:
        """Starts a session's log with its first event and those from `then`, in one transaction.

        Raises Conflict if the log already exists, NotFound if the session does not.
        """
        hot = self._find(session_id)
        async with hot.lock:
            head = await self._database.read(store.head, session_id)
            if head is None:
                raise NotFound
            if head[0] != 0:
                raise Conflict("already_convened")
            entry = _salted_entry(session_id, 1, GENESIS, first, actor, None, to_millisecond(now))
            state = initial_state(session_id, entry.logged())
            further_entries, state = _apply_events(state, then(state), actor, None, state.time)
            try:
                await self._database.write(_append, state, [entry, *further_entries], beside)
            except store.HeadMoved:
                raise Conflict("already_convened") from None
            self._grown(hot, [entry, *further_entries], state)
            return AppendResult(state, (entry, *further_entries))

    def is_behind(self, session_id: str, seq: int) -> bool:
        """Whether the session is cached here and the cache has not reached `seq`."""
        state = self.cached(session_id)
        return state is not None and state.seq < seq

    async def refresh_stale(self, session_ids: list[str]) -> None:
        """Catches up on those cached sessions that another process has appended to."""
        heads = await self._database.read(store.heads, session_ids)
        for session_id, head in zip(session_ids, heads, strict=True):
            if head and self.is_behind(session_id, head[0]):
                hot = self._hot[session_id]
                async with hot.lock:
                    await self._catch_up(hot)

    def _find(self, session_id: str) -> CachedLog:
        hot = self._hot.pop(session_id, None) or CachedLog(session_id)
        self._hot[session_id] = hot  # now the most recently used
        if len(self._hot) > MAX_CACHED_SESSIONS:
            oldest = next(iter(self._hot.values()))
            if oldest.writing is None and not oldest.lock.locked():
                del self._hot[oldest.session]
        return hot

    async def _if_current(self, hot: CachedLog) -> State | None:
        """Returns the cached state if it matches the database's log head, else None."""
        if hot.state is None:
            return None
        head = await self._database.read_batched(store.heads, hot.session)
        return hot.state if head == (hot.state.seq, hot.state.head) else None

    async def _catch_up(self, hot: CachedLog) -> State:
        if current := await self._if_current(hot):
            return current
        entries = await self._database.read(_new_entries, hot.session, hot.state)
        if entries and entries[0].seq == 1:
            hot.state = None
            hot.entries = []
        state = hot.state
        for entry in entries:
            logged_event = entry.logged()
            state = (
                initial_state(hot.session, logged_event)
                if state is None
                else apply(state, logged_event)
            )
        if state is None:
            raise NotFound
        if entries:
            self._grown(hot, entries, state)
        return state

    def _grown(self, hot: CachedLog, entries: list[Entry], state: State) -> None:
        hot.entries += entries
        hot.state = state
        self._on_change(hot.session)


def _new_entries(conn: Connection, session_id: str, known: State | None) -> list[Entry]:
    """Returns the entries after `known`, or the whole log if it diverged after a restore."""
    head = store.head(conn, session_id)
    if head is None or (known and head == (known.seq, known.head)):
        return []
    later_entries = store.entries_after(conn, session_id, known.seq) if known else []
    if known and later_entries and later_entries[0].prev == known.head:
        return later_entries
    return store.entries_after(conn, session_id, 0)


def _append(
    conn: Connection,
    state: State,
    entries: list[Entry],
    beside: TransactionHook | None = None,
) -> None:
    """Writes the entries and updates the session's summary columns, which lists read."""
    summary_columns = {
        "starts_at": state.starts_at,
        "place": state.place,
        "corrections": len(state.corrections),
    }
    stage = state.stage.value
    opened_at = state.opened_at
    ended_at = state.ended_at
    if state.convened.rehearsal:  # lists and jobs find sessions by these three
        stage = REHEARSAL
        opened_at = None
        ended_at = None
    store.append(conn, state.session, entries, stage, opened_at, ended_at, summary_columns)
    for entry in entries:
        if entry.type == BoxRequested.TYPE:  # the worker takes it from here
            cell_boxes.add(conn, state.session, json.loads(entry.body)["data"]["box"])
    if beside is not None:
        beside(conn, state)


def _next_batch(waiting: deque[_PendingCommand]) -> list[_PendingCommand]:
    """Dequeues the commands for one transaction. One with a hook, which may fail, runs alone."""
    batch = [waiting.popleft()]
    while waiting and len(batch) < MAX_BATCH and not (batch[0].beside or waiting[0].beside):
        batch.append(waiting.popleft())
    return batch


def _outcome(state: State, pending: _PendingCommand) -> AppendResult | Exception:
    """Computes a command's log entries and new state without writing them, or returns its error."""
    # Clocks of several instances differ; the log's time never goes back.
    time = max(to_millisecond(pending.now), state.time)
    try:
        events = pending.decide(state, time)
        if not events:
            return AppendResult(state, ())
        entries, new_state = _apply_events(state, events, pending.actor, pending.command, time)
        require_room(state.usage, new_state.usage, [entry.logged() for entry in entries])
        follow_up_entries, new_state = _apply_events(
            new_state, follow_up_events(new_state, time), SYSTEM, None, time
        )
        return AppendResult(new_state, (*entries, *follow_up_entries))
    except Exception as error:
        return error


def _apply_events(
    state: State, events: Events, actor: str, command: str | None, time: datetime
) -> tuple[list[Entry], State]:
    entries = []
    for event in events:
        entry = _salted_entry(state.session, state.seq + 1, state.head, event, actor, command, time)
        entries.append(entry)
        state = apply(state, entry.logged())
    return entries, state


def _salted_entry(
    session: str,
    seq: int,
    prev: str,
    event: Event,
    actor: str,
    command: str | None,
    time: datetime,
) -> Entry:
    salt = secrets.token_bytes(SALT_BYTES)
    return make_entry(session, seq, prev, to_text(time), actor, event, command, salt)
