"""The publish/subscribe hub of running sessions, with presence tracking.

It follows the events that other processes append, renews the leases of connected
devices, refreshes each `ViewContext`, and notifies the WebSocket connections.
"""

import asyncio
import contextlib
import time
from collections.abc import Awaitable, Callable, Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any

import structlog

from server.base.errors import Unavailable
from server.base.keys import Keyring
from server.meeting.live.context import (
    changes_since_convening,
    load_view_contexts,
    recently_witnessed,
    room_code,
)
from server.meeting.live.telephones import LostCalls, is_telephone
from server.meeting.live.writer import SessionLog
from server.session.law import guests, recording, system
from server.session.law.chair import question_allowed_at, takeover_allowed_at
from server.session.law.leaderless import leaderless_deadlines
from server.session.law.opening import may_open_at
from server.session.law.timeouts import timeout_events, warned_end
from server.session.log.events import SYSTEM
from server.session.log.history import BRIEF
from server.session.log.stages import ENDED, GATHERING
from server.session.log.state import State
from server.session.view.context import ConnectionQuality, ViewContext
from server.session.view.delivery import is_late
from server.store import downtime, notifications, waiting_guests
from server.store.database import Connection, Database
from server.store.meeting import presence
from server.store.meeting import sessions as store
from signaling.shared.tasks import spawn

TICK_SECONDS = 0.5
CONTEXT_EVERY_TICKS = 2
LEASES_EVERY_TICKS = 5
LEASES_OVERDUE = 3.5  # seconds after which leases are renewed out of schedule
ROSTER_EVERY = 4.0  # seconds, until the opening: leaders change it by hand
ROSTERS_PER_SECOND = 2  # of sessions that nothing blocks; the opening always compares afresh
POLL_HEADS_EVERY_TICKS = 10  # for other processes' events, while notifications work
IDLE_CHECK_SECONDS = 30.0  # while idle, in case a notification was lost
LISTEN_RETRY_SECONDS = 1.0  # seconds after the connection to the database was lost
log = structlog.get_logger()


@dataclass(slots=True)
class DeviceHeartbeat:
    """The last heartbeat of a device that has a WebSocket to this process."""

    at: float  # monotonic
    line: ConnectionQuality = "none"
    microphone: bool = False
    camera: bool = False
    hearing: dict[str, Any] | None = None


@dataclass(eq=False, slots=True)
class SessionSubscription:
    """One socket's subscription to a session; `dirty` is set on every change."""

    session: str
    dirty: asyncio.Event = field(default_factory=asyncio.Event)


@dataclass(slots=True)
class _ObservedContext:
    context: ViewContext
    clock: tuple[object, ...]  # what the passing of time alone has changed
    roster_at: float = 0.0  # monotonic: when it was last compared with the convening


@dataclass(frozen=True, slots=True)
class _OpeningObstacles:
    changed_members: tuple[str, ...]
    is_permit_revoked: bool
    checked_at: float  # monotonic


class SessionHub:
    """Tracks subscriptions and presence for all sessions. One per process."""

    def __init__(
        self, database: Database, keys: Keyring, instance: str, clock: Callable[[], datetime]
    ) -> None:
        self.log = SessionLog(database, self.notify_subscribers)
        self._database = database
        self._keys = keys
        self._instance = instance
        self._clock = clock
        self._watches: dict[str, set[SessionSubscription]] = {}
        self._devices: dict[tuple[str, str, str], DeviceHeartbeat] = {}
        self._seen: dict[str, _ObservedContext] = {}
        self._versions: dict[str, int] = {}  # of the views of watched sessions
        self._event_deciders = partial(_event_deciders, LostCalls())
        self._tasks: list[asyncio.Task[None]] = []
        self._renewed_at = 0.0  # monotonic
        self._reap_from = 0.0  # monotonic: until then, expired leases are kept
        self._is_listening = False  # for notifications of other processes' appends
        self._active = asyncio.Event()  # clear while idle
        self._active.set()
        self._woken = False  # during the current tick
        self.unwatched: Callable[[str], None] = lambda _session_id: None
        self.serving_since = clock()
        self.lapsed: Callable[[str], Awaitable[None]] = _no_op  # called when a session times out

    def start(self) -> None:
        parts = (self._run, self._listen, self._keep_leases)
        self._tasks = [spawn(part()) for part in parts]

    async def record_outages(self) -> None:
        """Logs the outage of each session that no process has served. Call it before `start`."""
        unheard = await self._database.write(presence.resume)
        now = self._clock()
        if unheard:  # after another crash, the expired leases tell the next start of the outage
            self._reap_from = time.monotonic() + BRIEF.total_seconds()
        unserved = await self._database.read(_unserved_sessions, self.serving_since, now)
        for session_id, length in (unserved | unheard).items():
            if length < presence.LEASE:
                continue
            decide = partial(system.restart_events, heard_at=now - length, least=presence.LEASE)
            try:
                await self.log.append(session_id, SYSTEM, None, now, decide)
            except Exception as error:  # one damaged log must not prevent the start
                log.error("outage_not_logged", session=session_id, exc_info=error)

    async def stop(self) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        self._tasks = []

    @property
    def idle(self) -> bool:
        """Whether no session is running or watched."""
        return not self._active.is_set()

    def wake(self) -> None:
        """Marks the session hub as active, which resumes all tasks in `wait_while_idle`."""
        self._woken = True
        self._active.set()

    async def wait_while_idle(self, seconds: float) -> None:
        """Waits at most this long while no session is running or watched.

        The first append to any log, subscription or heartbeat ends the wait.
        """
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._active.wait()

    @contextlib.contextmanager
    def subscribe(self, session_id: str) -> Iterator[SessionSubscription]:
        subscription = SessionSubscription(session_id)
        self._watches.setdefault(session_id, set()).add(subscription)
        self.wake()
        try:
            yield subscription
        finally:
            self._watches[session_id].discard(subscription)
            if not self._watches[session_id]:
                del self._watches[session_id]
                self._seen.pop(session_id, None)
                self.unwatched(session_id)

    def version(self, session_id: str) -> int:
        """A counter that rises whenever the session's views may have changed."""
        return self._versions.get(session_id, 0)

    def notify_subscribers(self, session_id: str) -> None:
        self.wake()
        self._versions[session_id] = self.version(session_id) + 1
        for subscription in self._watches.get(session_id, ()):
            subscription.dirty.set()

    def notify_one_or_all(self, session_id: str | None) -> None:
        """Notifies the subscribers of one session, or of all if it is None."""
        session_ids = [session_id] if session_id else list(self._watches)
        for watched in session_ids:
            self.notify_subscribers(watched)

    async def view_context(self, session_id: str) -> ViewContext:
        """Returns the session data that its log does not hold, such as who is connected.

        It is cached while the session has subscribers, and otherwise loaded now.
        """
        observation = self._seen.get(session_id)
        if observation is None or session_id not in self._watches:
            observation = await self._gather(session_id)
        return observation.context

    async def gather_now(self, session_id: str) -> None:
        """Reloads a session's connection and recorder status now, and notifies its subscribers."""
        await self._gather(session_id)
        self.notify_subscribers(session_id)

    async def record_heartbeat(
        self, session_id: str, person: str, device: str, heard: DeviceHeartbeat, renew: bool = False
    ) -> None:
        """Records a device's heartbeat. The first one marks it as present and may log a join."""
        key = (session_id, person, device)
        is_known_device = key in self._devices
        if is_known_device and heard.hearing is None:  # only one of its windows plays the sound
            heard.hearing = self._devices[key].hearing
        self._devices[key] = heard
        self.wake()
        with contextlib.suppress(Unavailable):  # a later tick retries
            if renew or not is_known_device:
                await self._renew([key])
            if not is_known_device:
                await self.reconcile_presence(session_id)

    def forget_device(
        self, session_id: str, person: str, device: str, heard: DeviceHeartbeat
    ) -> None:
        """Stops renewing a disconnected device's presence, which expires unless it reconnects."""
        if self._devices.get((session_id, person, device)) is heard:
            del self._devices[session_id, person, device]

    async def reconcile_presence(self, session_id: str) -> None:
        """Logs who has joined or dropped out of a session, and whether its recorder timed out.

        It also ends a session that has been idle or without a leader for too long.
        """
        state = await self.log.state(session_id)
        if state.stage in ENDED:
            return
        decide = await self._database.read_batched(self._event_deciders, session_id)
        if decide(state, self._clock()):
            await self.log.append(session_id, SYSTEM, None, self._clock(), decide)
        state = self.log.cached(session_id) or state
        if timeout_events(state, self.serving_since, self._clock()):
            await self.lapsed(session_id)

    async def drop_leases(self, session_id: str, person: str) -> None:
        await self._database.write(presence.drop_person, session_id, person)

    async def _run(self) -> None:
        turn = 0
        logged_trouble = ""
        while True:
            started_at = time.monotonic()
            turn += 1
            idle = self._woken = False
            try:
                idle = await self._turn(turn)
            except Unavailable as error:
                log.warning("hub_waits", reason=error.code)
            except Exception as error:  # keep polling after any error
                log.error("hub_turn_failed", exc_info=error)
            # While nothing can be written the log cannot say that the recorder has stopped.
            if self._database.trouble != logged_trouble or (
                logged_trouble and turn % CONTEXT_EVERY_TICKS == 0
            ):
                logged_trouble = self._database.trouble
                self.notify_one_or_all(None)
            if idle and self._may_idle():
                self._active.clear()
                await self.wait_while_idle(IDLE_CHECK_SECONDS)
                if self.idle:
                    turn += LEASES_EVERY_TICKS - 1  # so that the next tick asks the database
                    continue
            self._active.set()
            await asyncio.sleep(max(0.05, TICK_SECONDS - (time.monotonic() - started_at)))

    def _may_idle(self) -> bool:
        """Whether polling may pause: nobody is connected, and a new session would wake the hub."""
        notified = self._database.sqlite or self._is_listening
        return notified and not (self._woken or self._watches or self._devices)

    async def _listen(self) -> None:
        """Listens for other servers' appends to session logs, and refreshes the cached logs.

        Without database notifications every tick polls; with them an occasional tick still does.
        """
        while True:
            try:
                async for session_id, seq in notifications.listen_for_appends(
                    self._database, self._listening
                ):
                    await self._on_append(session_id, seq)
            except Exception as error:
                log.warning("not_listening", reason=type(error).__name__)
            self._is_listening = False
            self.wake()
            await asyncio.sleep(LISTEN_RETRY_SECONDS)

    async def _on_append(self, session_id: str, seq: int) -> None:
        # A notification without a session id comes from an instance that tests its connection.
        if session_id:
            self.wake()
        if self.log.is_behind(session_id, seq) and session_id in self._watches:
            await self.log.refresh_stale([session_id])

    async def _listening(self) -> None:
        self._is_listening = True
        if self._watches:
            await self.log.refresh_stale(list(self._watches))

    async def _turn(self, turn: int) -> bool:
        """Runs one tick: polls logs and renews device presence.

        True if it found no active session.
        """
        watched_ids = list(self._watches)
        if watched_ids and (turn % POLL_HEADS_EVERY_TICKS == 0 or not self._is_listening):
            await self.log.refresh_stale(watched_ids)
        if turn % CONTEXT_EVERY_TICKS == 0 and watched_ids:
            await self._gather_all(watched_ids)
        if turn % LEASES_EVERY_TICKS == 0:
            await self._renew_all()
            reap = time.monotonic() >= self._reap_from
            if active_ids := await self._database.write(_active_sessions, reap):
                await self._reconcile_all(sorted(active_ids))
            return not active_ids
        return False

    async def _reconcile_all(self, session_ids: list[str]) -> None:
        """Reads all sessions' presence at once, and reconciles those that need a log event."""
        states = await self.log.states(session_ids)
        deciders = await self._database.read(self._event_deciders, session_ids)
        now = self._clock()
        for state, decide in zip(states, deciders, strict=True):
            if decide(state, now) or timeout_events(state, self.serving_since, now):
                await self.reconcile_presence(state.session)

    async def _keep_leases(self) -> None:
        """Renews connected devices' presence leases whenever the polling loop is late to do so.

        Under load a tick can outlast a lease, and connected members would be logged as gone.
        """
        while True:
            await self._active.wait()
            await asyncio.sleep(TICK_SECONDS)
            if time.monotonic() - self._renewed_at > LEASES_OVERDUE:
                try:
                    await self._renew_all()
                except Exception as error:
                    log.warning("leases_wait", reason=type(error).__name__)

    async def _renew_all(self) -> None:
        self._renewed_at = time.monotonic()
        await self._renew(list(self._devices))

    async def _renew(self, keys: list[tuple[str, str, str]]) -> None:
        now = time.monotonic()
        leases = []
        for session_id, person, device in keys:
            heartbeat = self._devices.get((session_id, person, device))
            if heartbeat is not None:
                age = timedelta(seconds=now - heartbeat.at)
                leases.append(
                    presence.Lease(
                        session=session_id,
                        person=person,
                        device=device,
                        line=heartbeat.line,
                        microphone=heartbeat.microphone,
                        camera=heartbeat.camera,
                        age=age,
                        hearing=heartbeat.hearing,
                    )
                )
        if leases:
            await self._database.write_batched(presence.renew, self._instance, leases)

    async def _gather_all(self, session_ids: list[str]) -> None:
        """Reloads these sessions' connection and recorder status, notifying subscribers of changes.

        It uses one database read, because separate reads would each queue behind ballots.
        """
        states = [self.log.cached(key) or await self.log.state(key) for key in session_ids]
        previous_observations = dict(self._seen)
        contexts = await self._database.read(load_view_contexts, states)
        for state, context in zip(states, contexts, strict=True):
            before = previous_observations.get(state.session)
            if self._seen.get(state.session) is before:  # else something newer is there by now
                after = await self._complete_context(
                    self.log.cached(state.session) or state, context
                )
                if before is None or _visible_context(after) != _visible_context(before):
                    self.notify_subscribers(state.session)

    async def _gather(self, session_id: str) -> _ObservedContext:
        state = self.log.cached(session_id) or await self.log.state(session_id)
        context = await self._database.read_batched(load_view_contexts, state)
        return await self._complete_context(state, context)

    async def _complete_context(self, state: State, stored: ViewContext) -> _ObservedContext:
        now = self._clock()
        obstacles = await self._opening_obstacles(state)
        context = replace(
            stored,
            changed=obstacles.changed_members,
            permit_revoked=obstacles.is_permit_revoked,
            upper_connected=recently_witnessed(state, now),
            serving_since=self.serving_since,
            room_code=self._room_code(state, now),
        )
        observation = _ObservedContext(
            context, _time_dependent_state(state, context, now), obstacles.checked_at
        )
        if state.session in self._watches:
            self._seen[state.session] = observation
        return observation

    async def _opening_obstacles(self, state: State) -> _OpeningObstacles:
        """Returns the roster changes and the revoked permit that block a session's opening.

        A recent result is reused. The more sessions are watched, the less often those without an
        obstacle are checked again.
        """
        if state.stage not in GATHERING:
            return _OpeningObstacles((), is_permit_revoked=False, checked_at=0.0)
        observation = self._seen.get(state.session)
        now = time.monotonic()
        if observation is not None:
            context = observation.context
            is_blocked = context.changed or context.permit_revoked
            interval = 0 if is_blocked else len(self._watches) / ROSTERS_PER_SECOND
            if now - observation.roster_at < max(ROSTER_EVERY, interval):
                return _OpeningObstacles(
                    context.changed, context.permit_revoked, observation.roster_at
                )
        changed_members, is_revoked = await self._database.read_batched(_roster_changes, state)
        return _OpeningObstacles(changed_members, is_revoked, now)

    def _room_code(self, state: State, now: datetime) -> str | None:
        if not state.convened.has_room or state.stage in ENDED | GATHERING:
            return None
        return room_code(self._keys, state.session, now)


def _visible_context(observation: _ObservedContext) -> tuple[object, ...]:
    """Returns the part of a session's status that users see, to detect when to update screens."""
    recorder_status = observation.context.recorder
    recorder_summary = (recorder_status.state, recorder_status.tracks) if recorder_status else None
    return (replace(observation.context, recorder=None), recorder_summary, observation.clock)


def _time_dependent_state(state: State, context: ViewContext, now: datetime) -> tuple[object, ...]:
    """Returns the view's values that change with time alone, to detect when to refresh it."""
    obstacle = recording.recording_obstacle(state, context.facts(), now)
    turns = tuple(
        at is not None and now >= at
        for at in (takeover_allowed_at(state), question_allowed_at(state))
    )
    early = state.stage in GATHERING and now < may_open_at(state)
    lapse = leaderless_deadlines(state)
    passed_deadlines = () if lapse is None else (now >= lapse.since, now >= lapse.secretary_at)
    obstacle_key = obstacle and (obstacle.code, obstacle.params.get("name"))
    ends_at = warned_end(state, context.serving_since, now)
    return (obstacle_key, turns, early, passed_deadlines, ends_at, is_late(state, context, now))


async def _no_op(_session_id: str) -> None:
    pass


def _roster_changes(conn: Connection, states: list[State]) -> list[tuple[tuple[str, ...], bool]]:
    """Returns each state's roster changes since the convening, querying each session once."""
    newest = {state.session: state for state in states}
    changes = {key: changes_since_convening(conn, state) for key, state in newest.items()}
    return [changes[state.session] for state in states]


def _event_deciders(
    lost_calls: LostCalls, conn: Connection, session_ids: list[str]
) -> list[Callable[[State, datetime], list[system.Event]]]:
    """Returns for each session a function that computes its join, drop and timeout events."""
    polling = waiting_guests.polling(conn)
    people: dict[str, set[str]] = {key: set() for key in session_ids}
    telephones = set[str]()
    for lease in presence.devices(conn, people):
        if is_telephone(lease.device):
            telephones.add(lease.device)
        else:
            people[lease.session].add(lease.person)

    def decide(checkpoint_at: datetime | None, state: State, now: datetime) -> list[system.Event]:
        return [
            *system.presence_events(state, frozenset(people[state.session]), now),
            *lost_calls.events(state, telephones, now),
            *guests.timeout_events(state, polling, now),
            *system.silence(state, checkpoint_at, now),
        ]

    checkpoints = store.last_checkpoints(conn, session_ids)
    return [partial(decide, last.received_at if last else None) for last in checkpoints]


def _unserved_sessions(
    conn: Connection, started_at: datetime, now: datetime
) -> dict[str, timedelta]:
    """Returns the length of the downtime that this start ended, for each running or due session.

    It needs no lease, so it covers sessions to which no device was connected.
    """
    downtimes = [period for period in downtime.all_downtimes(conn) if period.end >= started_at]
    if not downtimes:
        return {}
    return dict.fromkeys(store.due_ids(conn, now), now - downtimes[-1].begin)


def _active_sessions(conn: Connection, reap: bool) -> set[str]:
    """Returns the ids of sessions that run or have leases. `reap` deletes the expired leases."""
    with_leases = presence.sessions_with_leases(conn)
    if reap:
        presence.reap(conn)
    return with_leases | set(store.running(conn))
