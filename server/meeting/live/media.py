"""Access tokens for the media engine (SFU), and the reconciler of its rooms.

The reconciler keeps each room in line with what its session allows. It calls the engine
only through `livekit-api`, so it works alike with our engine and LiveKit.
"""

import asyncio
import contextlib
import hashlib
import re
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import NamedTuple, get_args

import aiohttp
import structlog
from livekit import api

from server.base.errors import NotFound
from server.base.keys import new_id
from server.config import Config
from server.meeting.live import media_orders
from server.meeting.live.context import person_of
from server.meeting.live.telephones import device_of_call, is_telephone
from server.meeting.live.writer import SessionLog
from server.session.law import guests
from server.session.law.context import ROOM
from server.session.log import events
from server.session.log.chain import Entry
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.store.database import Connection, Database
from server.store.meeting import guest_links, sessions
from server.store.tables.meeting import NO_CODE
from signaling.client.localhost import tls_context
from signaling.shared.tasks import spawn

TOKEN_TTL = timedelta(seconds=60)
RECONCILE_INTERVAL = 3.0  # seconds; a removed member's old token is good for no longer than this
IDLE_INTERVAL = 30.0  # seconds, while no session is running or watched and the engine has no room
ENGINE_TIMEOUT = 10.0  # seconds after which an engine counts as hung
ENGINE_RETRY_INTERVAL = 0.5  # seconds, while the engine is down: it restarts without participants
ROOMS_AT_ONCE = 10  # they share their queries; more would keep the engine from forwarding
LISTING_TTL = timedelta(seconds=6)  # older listings say nothing about who publishes
RECORDER = "recorder"  # identity of the hidden subscriber
RECORDER_GRACE_PERIOD = timedelta(seconds=20)  # after the end, unless it finishes sooner
TEST_ROOM_LASTS = timedelta(minutes=2)
_TEST_ROOM = re.compile(r"device-test-(\d+)-\w+")  # with the time at which it is deleted
SOURCES = ["camera", "microphone", "screen_share", "screen_share_audio"]
log = structlog.get_logger()


@dataclass
class _Grants(api.VideoGrants):
    # chibo's engine then offers only codecs that the recorder can write. LiveKit ignores it.
    recorded: bool = True


def device_id_of(sign_in_id: str) -> str:
    """An opaque id of eight characters that tells a person's devices apart."""
    return hashlib.sha256(sign_in_id.encode()).hexdigest()[:8]


def new_test_room(now: datetime) -> str:
    """Names a room for one device test. Nobody else gets a token for it, not even the recorder."""
    return f"device-test-{int((now + TEST_ROOM_LASTS).timestamp())}-{new_id()}"


def member_token(
    config: Config,
    session_id: str,
    identity: str,
    sources: list[str] = SOURCES,
    *,
    can_publish: bool = True,
) -> str:
    """Returns a media token that can only publish these sources, and subscribe."""
    grants = _Grants(
        room_join=True,
        room=session_id,
        can_publish=can_publish,
        can_subscribe=True,
        can_publish_data=False,
        can_update_own_metadata=False,
        can_publish_sources=sources,
    )
    return _token(config, identity, grants, TOKEN_TTL)


def guest_token(config: Config, state: State, identity: str) -> str:
    """Returns a guest's media token, which stays on the server. Before law 4 it only subscribes."""
    if state.convened.under_law(4):
        return member_token(config, state.session, identity)
    grants = _Grants(room_join=True, room=state.session, can_publish=False, can_publish_data=False)
    return _token(config, identity, grants, TOKEN_TTL)


def recorder_token(config: Config, session_id: str) -> str:
    """Returns a subscribe-only media token for the recorder, a hidden participant."""
    grants = _Grants(
        room_join=True,
        room=session_id,
        can_publish=False,
        can_subscribe=True,
        can_publish_data=False,
        can_update_own_metadata=False,
        hidden=True,
        recorder=True,
    )
    return _token(config, RECORDER, grants, TOKEN_TTL)


def _token(config: Config, identity: str, grants: _Grants, life: timedelta) -> str:
    token = api.AccessToken(config.livekit_api_key, config.livekit_api_secret.value)
    jwt: str = token.with_identity(identity).with_grants(grants).with_ttl(life).to_jwt()
    return jwt


@dataclass(frozen=True, slots=True)
class AuthorisedDevices:
    """The signed-in and paired devices that may join a session's call if their owner takes part."""

    members: frozenset[str]  # identities `<person>.<device>` of active sign-ins
    rooms: Mapping[str, str | None]  # paired devices of the meeting room, and who paired them
    guests: frozenset[str] = frozenset()  # who have a link; a restore ends all
    halls: frozenset[str] = frozenset()  # identities of those `rooms` that are browsers


def load_authorised_devices(
    conn: Connection, requests: list[tuple[str, datetime]]
) -> list[AuthorisedDevices]:
    """Loads the devices allowed in the media room, for each (session id, time)."""
    ids = [session_id for session_id, _ in requests]
    active = sessions.active_sign_ins(conn, ids, max(now for _, now in requests))
    rooms = sessions.paired_rooms(conn, *ids)
    links = guest_links.of_sessions(conn, ids)
    return [
        AuthorisedDevices(
            frozenset(f"{person}.{device_id_of(sign_in_id)}" for person, sign_in_id in active[key]),
            {row.id: row.person for row in rooms if row.session_id == key},
            frozenset(link.guest for link in links if link.session_id == key),
            frozenset(
                f"{ROOM}.{row.id}"
                for row in rooms
                if row.session_id == key and row.code_hash != NO_CODE
            ),
        )
        for key in ids
    ]


def may_join_media_room(state: State, identity: str, known: AuthorisedDevices) -> bool:
    """Whether whoever bears this identity may be in the session's media room now."""
    if state.convened.one_room:
        return False
    if identity == RECORDER:
        return not state.convened.rehearsal
    if state.stage in ENDED:
        return False
    person, _, device = identity.partition(".")
    if any(guests.media_identity(state, guest) == identity for guest in known.guests):
        return True
    if person == ROOM:
        return device in known.rooms and is_pairing_valid(state, known.rooms[device])
    if is_telephone(device):
        call = state.calls.get(person)
        return call is not None and call.in_room and device == device_of_call(call)
    return _takes_part(state, person) and identity in known.members


def is_pairing_valid(state: State, by: str | None) -> bool:
    """Returns whether the member who paired the meeting room's device is still in the session.

    Otherwise a removed member could keep watching through that device.
    """
    return by is None or _takes_part(state, by)


def _takes_part(state: State, person: str) -> bool:
    member = state.member(person)
    return member is not None and not member.is_excluded


_FOR_THE_ENGINE = (
    *get_args(media_orders.MuteEvent),
    events.Resumed,
    events.Removed,
    events.CallEnded,
    events.StandingNoted,
    events.SummonsAmended,
    events.Closed,
    events.Adjourned,
    events.Abandoned,
)
_ENGINE_TYPES = frozenset(event.TYPE for event in _FOR_THE_ENGINE)


class _Listing(NamedTuple):
    listed_at: datetime
    active_sources: frozenset[tuple[str, str]]  # (person, source) of each unmuted track


class _MuteOrder(NamedTuple):
    session_id: str
    event: media_orders.MuteEvent


class MediaReconciler:
    """Reconciles the media engine's rooms with the sessions every few seconds.

    It removes participants who are not admitted, applies mutes and recesses, and deletes the
    rooms of ended sessions.
    """

    def __init__(
        self,
        config: Config,
        database: Database,
        log: SessionLog,
        clock: Callable[[], datetime],
        changed: Callable[[str | None], None],
        wait_while_idle: Callable[[float], Awaitable[None]],
    ) -> None:
        """Takes `changed`, a callback for changed tracks (session id) or engine health (None)."""
        self._on_change = changed
        self._wait_while_idle = wait_while_idle
        self._config = config
        self._database = database
        self._log = log
        self._clock = clock
        self._api: api.LiveKitAPI | None = None
        self._http: aiohttp.ClientSession | None = None
        self._task: asyncio.Task[None] | None = None
        self._reconcile_now = asyncio.Event()
        self._published: dict[str, _Listing] = {}
        self._guests: dict[str, frozenset[str]] = {}  # in each room at its last listing
        self._orders: list[_MuteOrder] = []  # not yet applied
        self._refused: set[str] = set()  # rooms in which the engine does not do what we ask
        self._holding: set[str] = set()  # sessions with a telephone on hold
        self._has_rooms = True  # until the first listing
        self.down = False

    def start(self) -> None:
        if self._config.livekit_api_key:  # an upper committee's installation holds no sessions
            self._task = spawn(self._run(), name="media-keeper")

    async def stop(self) -> None:
        if self._task is not None:
            self._task.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._task
            self._task = None
        if self._http is not None:
            await self._http.close()
            self._http = self._api = None

    def unmuted_sources(self, session_id: str) -> frozenset[tuple[str, str]]:
        """Returns (person, source) for each camera or microphone that is on; empty if stale."""
        listing = self._published.get(session_id)
        if listing is None or self._clock() - listing.listed_at > LISTING_TTL:
            return frozenset()
        return listing.active_sources

    def connected_guests(self, session_id: str) -> frozenset[str]:
        return frozenset() if self.down else self._guests.get(session_id, frozenset())

    def apply_entries(self, session_id: str, entries: Iterable[Entry]) -> None:
        """Updates the media room at once if these log entries, such as a mute, affect it."""
        for event in (entry.logged().event for entry in entries if entry.type in _ENGINE_TYPES):
            if isinstance(event, media_orders.MuteEvent):
                self._orders.append(_MuteOrder(session_id, event))
            self._reconcile_now.set()
        # The state is examined rather than the entries, since many types of entry can cause a hold.
        state = self._log.cached(session_id)
        if state and self._has_guest_just_left(state):
            self._reconcile_now.set()
        if state is None or all(call.stage != "held" for call in state.calls.values()):
            self._holding.discard(session_id)
        elif session_id not in self._holding:
            self._holding.add(session_id)
            self._reconcile_now.set()

    def _has_guest_just_left(self, state: State) -> bool:
        stays = (stay for guest in state.guests.values() for stay in guest.stays)
        return any(stay.end and self._clock() - stay.end <= LISTING_TTL for stay in stays)

    async def _run(self) -> None:
        while True:
            if not (self._has_rooms or self.down or self._reconcile_now.is_set()):
                await self._wait_while_idle(IDLE_INTERVAL)
            self._reconcile_now.clear()
            try:
                await self._reconcile_all()
                self._record_reachability(True, "")
            except Exception as error:  # the engine may be down; it is asked again
                self._record_reachability(False, type(error).__name__)
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(
                    self._reconcile_now.wait(),
                    RECONCILE_INTERVAL if not self.down else ENGINE_RETRY_INTERVAL,
                )

    def _record_reachability(self, is_reachable: bool, reason: str) -> None:
        if self.down is not is_reachable:
            return
        self.down = not is_reachable
        log.warning("media_engine", reached=is_reachable, reason=reason)
        self._on_change(None)

    async def _reconcile_all(self) -> None:
        if self._api is None:
            self._http = engine_client(self._config.livekit_internal_url, _timeout_middleware)
            self._api = api.LiveKitAPI(
                self._config.livekit_internal_url,
                self._config.livekit_api_key,
                self._config.livekit_api_secret.value,
                session=self._http,
                failover=False,
            )
        rooms = await self._api.room.list_rooms(api.ListRoomsRequest())
        names = {room.name for room in rooms.rooms}
        self._has_rooms = bool(names)
        self._published = {
            room: listing for room, listing in self._published.items() if room in names
        }
        self._guests = {
            room: guest_ids for room, guest_ids in self._guests.items() if room in names
        }
        self._refused &= names
        sorted_names = sorted(names)
        for start in range(0, len(sorted_names), ROOMS_AT_ONCE):
            await _run_all(
                self._try_reconcile(self._api, room)
                for room in sorted_names[start : start + ROOMS_AT_ONCE]
            )

    async def _try_reconcile(self, engine: api.LiveKitAPI, room: str) -> None:
        try:
            if test_room := _TEST_ROOM.fullmatch(room):
                if int(test_room[1]) < self._clock().timestamp():
                    await engine.room.delete_room(api.DeleteRoomRequest(room=room))
                return
            with contextlib.suppress(NotFound):  # rooms of other applications are left alone
                await self._reconcile_room(engine, room, await self._log.state(room))
        except api.ServerError as error:
            # The engine answers, so the other rooms can still be reconciled.
            if room not in self._refused:
                log.warning("media_room", room=room, reason=error.code)
            self._refused.add(room)
        else:
            self._refused.discard(room)

    async def _reconcile_room(self, engine: api.LiveKitAPI, session_id: str, state: State) -> None:
        if state.stage in ENDED and self._recorder_done(state):
            await engine.room.delete_room(api.DeleteRoomRequest(room=session_id))
            return
        participant_list = await engine.room.list_participants(
            api.ListParticipantsRequest(room=session_id)
        )
        authorised_devices = await self._database.read_batched(
            load_authorised_devices, (session_id, self._clock())
        )
        # While the engine was answering, a guest may have been admitted or a recess have ended.
        if authorised_devices.guests or authorised_devices.rooms or state.calls:
            state = await self._log.state(session_id)
        participants = participant_list.participants
        self._record_participants(session_id, state, participants, authorised_devices.guests)
        orders = [order for order in self._orders if order.session_id == session_id]
        await _run_all(
            self._reconcile_participant(engine, state, participant, authorised_devices, orders)
            for participant in participants
        )
        self._orders = [order for order in self._orders if order not in orders]

    async def _reconcile_participant(
        self,
        engine: api.LiveKitAPI,
        state: State,
        participant: api.ParticipantInfo,
        known: AuthorisedDevices,
        orders: Iterable[_MuteOrder],
    ) -> None:
        with _ignore_departed_participant():
            if not may_join_media_room(state, participant.identity, known):
                await self._remove(engine, state.session, participant.identity)
                return
            if change := media_orders.permission_change(state, participant, known.halls):
                await engine.room.update_participant(change)
        for mute in media_orders.mutes(state, participant, [order.event for order in orders]):
            with _ignore_departed_participant():  # or the track has ended
                await engine.room.mute_published_track(mute)

    async def _remove(self, engine: api.LiveKitAPI, session_id: str, identity: str) -> None:
        removal = api.RoomParticipantIdentity(room=session_id, identity=identity)
        # Only the gateway has a telephone's tokens, and a hold may end within this second.
        if not is_telephone(identity.partition(".")[2]):
            # This revokes every token that was issued so far.
            removal.revoke_token_ts = int(self._clock().timestamp())
        try:
            await engine.room.remove_participant(removal)
        except api.ServerError as error:
            if error.code != api.ServerErrorCode.INVALID_ARGUMENT:
                raise
            # LiveKit refuses a time that is over 60 s from its own, and without one uses its own.
            removal.ClearField("revoke_token_ts")
            await engine.room.remove_participant(removal)

    def _record_participants(
        self,
        session_id: str,
        state: State,
        participants: Sequence[api.ParticipantInfo],
        guest_ids: Iterable[str],
    ) -> None:
        """Notes who is sending media and which guests are connected, and reports any change."""
        active_sources = frozenset(
            (person_of(participant.identity), source)
            for participant in participants
            for track in participant.tracks
            if not track.muted and (source := _switch(track.source))
        )
        previous_listing = self._published.get(session_id)
        self._published[session_id] = _Listing(self._clock(), active_sources)
        identities = {participant.identity for participant in participants}
        present_guests = frozenset(
            guest_id
            for guest_id in guest_ids
            if guests.media_identity(state, guest_id) in identities
        )
        previous_guests = self._guests.get(session_id)
        self._guests[session_id] = present_guests
        if (
            previous_listing is None
            or previous_listing.active_sources != active_sources
            or previous_guests != present_guests
        ):
            self._on_change(session_id)

    def _recorder_done(self, state: State) -> bool:
        ended_at = state.ended_at
        is_overdue = ended_at is not None and self._clock() - ended_at > RECORDER_GRACE_PERIOD
        return state.recording_finished or is_overdue


async def _run_all(jobs: Iterable[Awaitable[None]]) -> None:
    """Runs every job to its end, and then raises the first error."""
    for error in await asyncio.gather(*jobs, return_exceptions=True):
        if error is not None:
            raise error


def engine_client(url: str, *middlewares: aiohttp.ClientMiddlewareType) -> aiohttp.ClientSession:
    """Returns an HTTP client for the media engine, which follows no redirect."""
    connector = aiohttp.TCPConnector(ssl=tls_context(url) if url.startswith("https") else True)
    return aiohttp.ClientSession(connector=connector, middlewares=(_refuse_redirect, *middlewares))


async def _refuse_redirect(
    request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    answer = await send(request)
    if 300 <= answer.status < 400:
        answer.close()
        raise aiohttp.ClientConnectionError("the media engine answered with a redirect")
    return answer


async def _timeout_middleware(
    request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    """Applies a timeout per request; `livekit-api` disables that of the HTTP session."""
    async with asyncio.timeout(ENGINE_TIMEOUT):
        answer = await send(request)
        await answer.read()
        return answer


@contextlib.contextmanager
def _ignore_departed_participant() -> Iterator[None]:
    """Suppresses the media engine's "not found" error for a participant who has just left."""
    try:
        yield
    except api.ServerError as error:
        if error.code != api.ServerErrorCode.NOT_FOUND:
            raise


def _switch(source: int) -> str:
    """Returns "camera" or "microphone" for a track source, or "" for a shared screen."""
    if source == api.TrackSource.CAMERA:
        return "camera"
    return "microphone" if source == api.TrackSource.MICROPHONE else ""
