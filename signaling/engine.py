"""The media engine of one process: its rooms, joins and resumes, media ports and timer loop."""

import asyncio
import contextlib
import gc
import logging
import time

from livekit.protocol.models import DisconnectReason, ParticipantInfo, ServerInfo, SpeakerInfo
from livekit.protocol.models import Room as RoomInfo
from livekit.protocol.rtc import (
    ICEServer,
    JoinResponse,
    LeaveRequest,
    ParticipantUpdate,
    ReconnectResponse,
    RoomUpdate,
    SignalResponse,
    SpeakersChanged,
)

from signaling import requests, tokens, turn
from signaling.config import MediaConfig
from signaling.connection import Connection
from signaling.errors import CallFailed, Denied, LocalError, MalformedMessage
from signaling.load_shedding import LoadShedder, ShedLevel
from signaling.messages import JoinParameters, leave, new_id
from signaling.participant import Participant
from signaling.permissions import Permissions, Revocations, RoomSnapshot
from signaling.room import Room
from signaling.runtime import RoomRuntime
from signaling.send_queue import SendQueue
from signaling.sfu import addresses
from signaling.sfu.feed import Feed
from signaling.sfu.mux import Mux
from signaling.sfu.tcp import TcpServer
from signaling.shared.overload import OverloadTracker
from signaling.shared.tasks import spawn
from signaling.tokens import Grants
from signaling.work_queue import WorkQueue

log = logging.getLogger(__name__)

VERSION = "1.13.5"  # the LiveKit server version whose behaviour clients may assume
PROTOCOL = 16
TICK = 0.05  # seconds between rounds of media upkeep
IDLE_TICK = 5.0  # the same without rooms, while a garbage collection is due
OVERLOADED_TICK = 0.2  # the same under overload; browsers accept feedback up to 0.25 s apart
CROWD = 60  # connections from which healthy ones are serviced less often
MANY_ROOMS = 5  # rooms from which, when crowded, large batches matter more than 10 ms of delay
TOKEN_INTERVAL = 300.0  # seconds between token refreshes, LiveKit's default
GC_DELAY = 15.0  # seconds from a departure until a garbage collection


def _is_full_for(room: Room, identity: str) -> bool:
    """Whether the room has no place for this identity. Somebody who rejoins keeps their place."""
    limit = room.info.max_participants
    is_rejoining = room.by_identity(identity) is not None
    return bool(limit) and not is_rejoining and len(room.participants) >= limit


class Engine:
    """The media server of one process, which owns the rooms and the media ports."""

    def __init__(self, config: MediaConfig) -> None:
        self.config = config
        self.keys = {config.api_key: config.api_secret}
        self.rooms: dict[str, RoomRuntime] = {}
        self.node_id = new_id("ND")
        self.udp_port = self.tcp_port = 0
        self._candidates: tuple[str, ...] = ()
        self._task: asyncio.Task[None] | None = None
        self._next_tokens = 0.0
        self._gc_at: float | None = None
        self._room_opened = asyncio.Event()
        self.revocations = Revocations()
        self.shedder = LoadShedder()
        self.work_queue = WorkQueue(self.clock)
        self.overload = OverloadTracker()
        self._permissions = Permissions()  # of rooms that another worker has lost

    def clock(self) -> float:
        return time.monotonic()

    async def start(self) -> None:
        """Binds UDP and TCP and starts the upkeep loop. Raises LocalError if a port is taken."""
        config = self.config
        self._mux = Mux(self.clock)
        self._tcp = TcpServer(self._mux, self.clock)
        try:
            plan = addresses.plan(config.host, config.node_ips)
            self.udp_port = self._mux.bind(plan.udp_host, config.udp_port, plan.admitted)
            self.tcp_port = await self._tcp.bind(config.host, config.tcp_port)
        except OSError as error:
            self._mux.close()
            raise LocalError(f"cannot open the media ports: {error.strerror}") from error
        self._candidates = tuple(plan.candidates(self.udp_port, self.tcp_port))
        self._next_tokens = self.clock() + TOKEN_INTERVAL
        self._task = spawn(self._run())

    async def stop(self) -> None:
        """Disconnects every client and closes the ports."""
        if self._task is not None:
            self._task.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._task
        await self.disconnect_all()
        self._tcp.close()
        self._mux.close()

    async def disconnect_all(self) -> None:
        """Tells every client to reconnect, and closes its connection."""
        connections = [c for runtime in self.rooms.values() for c in runtime.connections.values()]
        for runtime in self.rooms.values():
            runtime.close(DisconnectReason.SERVER_SHUTDOWN)
        for connection in connections:
            await connection.closed()

    async def _run(self) -> None:
        now = self.clock()
        upkeep_at = 0.0
        while True:
            if not (self.rooms or self.shedder.shed_level or self.shedder.late):
                await self._wait_for_room()
                now = self.clock()
            # Media are read during the upkeep too, so lag is measured from the last read.
            due_at = max(now, self._mux.caught_up) + TICK
            await asyncio.sleep(TICK)
            now = self.clock()
            lag = max(now - due_at, self._mux.behind(now))
            old_level = self.shedder.shed_level
            self._update_shedding(lag, now)
            is_overloaded = self.shedder.late and self.shedder.shed_level > ShedLevel.NONE
            is_throttled = is_overloaded and self.shedder.shed_level == old_level
            if is_throttled and now - upkeep_at < OVERLOADED_TICK:
                continue
            upkeep_at = now
            await self._tick_rooms(now)
            self._refresh_tokens_if_due(now)
            if self._gc_at is not None and now >= self._gc_at:
                self._gc_at = None
                gc.collect()

    async def _tick_rooms(self, now: float) -> None:
        rooms = list(self.rooms.values())
        for number, runtime in enumerate(rooms):
            try:
                await runtime.tick(now, self.shedder.for_room(number, len(rooms)))
            except Exception:
                log.exception("a room's upkeep failed")
            self._remove_if_abandoned(runtime, now)

    def _remove_if_abandoned(self, runtime: RoomRuntime, now: float) -> None:
        if self.rooms.get(runtime.name) is not runtime:  # it was deleted during the upkeep
            return
        if not runtime.connections and now - runtime.empty_since > runtime.linger:
            del self.rooms[runtime.name]
            self._permissions.forget(runtime.name)

    def _refresh_tokens_if_due(self, now: float) -> None:
        if now < self._next_tokens:
            return
        self._next_tokens = now + TOKEN_INTERVAL
        for runtime in self.rooms.values():
            for connection in runtime.connections.values():
                self.refresh_token(connection)

    async def _wait_for_room(self) -> None:
        self._room_opened.clear()
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(None if self._gc_at is None else IDLE_TICK):
                await self._room_opened.wait()

    def _update_shedding(self, behind: float, now: float) -> None:
        """Adapts video load shedding to the process's lag."""
        old_level = self.shedder.shed_level
        if (shed_level := self.shedder.update(behind, now)) > old_level:
            lag_ms = round(max(behind, self.shedder.behind) * 1000)
            log.warning(
                "media wait %s ms for a processor: pictures give way (%s)", lag_ms, shed_level
            )
        elif shed_level < old_level:
            log.info("pictures grow again (%s)", shed_level)
        connections = sum(len(runtime.connections) for runtime in self.rooms.values())
        self.shedder.crowded = connections >= CROWD
        many_rooms = self.shedder.crowded and len(self.rooms) >= MANY_ROOMS
        self._mux.adapt_polling(self.shedder.behind, many_rooms, now)
        self.overload.update(connections > 0 and shed_level >= ShedLevel.NO_HIGH_LAYER, now)

    def _schedule_gc(self) -> None:
        """Schedules a garbage collection after a participant has left.

        A connection and its transports form a reference cycle that holds some hundred kilobytes
        in C. Python sees only a few small objects, and would not collect them for hours.
        """
        if self._gc_at is None:
            self._gc_at = self.clock() + GC_DELAY

    # Rooms

    def create_room(
        self,
        name: str,
        metadata: str = "",
        empty_timeout: int = 0,
        departure_timeout: int = 0,
        max_participants: int = 0,
    ) -> RoomRuntime:
        """Returns the room of that name, creating it if needed."""
        runtime = self.rooms.get(name)
        if runtime is not None:
            return runtime
        config = self.config
        now_ms = int(time.time() * 1000)
        info = RoomInfo(
            sid=new_id("RM"),
            name=name,
            metadata=metadata,
            empty_timeout=empty_timeout or config.empty_timeout,
            departure_timeout=departure_timeout or config.departure_timeout,
            max_participants=max_participants or config.max_participants,
            creation_time=now_ms // 1000,
            creation_time_ms=now_ms,
        )
        room = Room(info, new_id, config.video_codecs, config.allow_encrypted_tracks)
        runtime = RoomRuntime(
            room,
            config,
            self.clock,
            self.work_queue,
            self.refresh_token,
            self._schedule_gc,
            info.empty_timeout,
            info.departure_timeout,
        )
        self.rooms[name] = runtime
        self._room_opened.set()
        return runtime

    def restore(self, lost: RoomSnapshot) -> None:
        """Restores a room's settings and permission changes after its worker was lost."""
        room_settings = lost.created
        if room_settings is not None:
            self.create_room(
                room_settings.name,
                room_settings.metadata,
                room_settings.empty_timeout,
                room_settings.departure_timeout,
                room_settings.max_participants,
            )
        for identity, changed, permission in lost.permissions:
            self._permissions.set(lost.room, identity, changed, permission)

    def delete_room(self, name: str) -> None:
        runtime = self.rooms.pop(name, None)
        if runtime is not None:
            self._permissions.forget(name)
            runtime.close(DisconnectReason.ROOM_DELETED)

    def authorise_join(self, token: str) -> Grants:
        """Verifies a join token and returns its grants. Raises Denied."""
        grants = tokens.join_grants(token, self.keys, time.time())
        if self.revocations.cover(grants):
            raise Denied("token has been revoked")
        runtime = self.rooms.get(grants.room)
        if runtime is None and not self.config.auto_create:
            raise Denied("room does not exist", 404)
        return grants

    def find(self, room: str, identity: str) -> tuple[RoomRuntime, Participant]:
        """Returns a room and its participant of that identity. Raises CallFailed (not_found)."""
        runtime = self.rooms.get(room)
        participant = runtime.state.by_identity(identity) if runtime is not None else None
        if runtime is None or participant is None:
            raise CallFailed("not_found", "participant does not exist")
        return runtime, participant

    # Joining

    def connect(
        self, grants: Grants, parameters: JoinParameters, send_queue: SendQueue
    ) -> Connection | None:
        """Joins or resumes a participant on a new socket; None if it was told to leave instead."""
        if parameters.reconnect:
            return self._resume(grants, parameters, send_queue)
        return self._join(grants, parameters, send_queue)

    def _join(
        self, grants: Grants, parameters: JoinParameters, send_queue: SendQueue
    ) -> Connection | None:
        runtime = self.create_room(grants.room)
        if _is_full_for(runtime.state, grants.identity):
            send_queue.send(leave(DisconnectReason.JOIN_FAILURE))
            return None
        now = self.clock()
        participant = self._new_participant(grants, parameters)
        feed = Feed() if parameters.feed and participant.permission.recorder else None
        connection = Connection(
            runtime, participant, parameters.single, self._mux, self._candidates, now, feed
        )
        connection.publisher.only_gcm = parameters.knows_gcm
        self._enter_room(runtime, connection, send_queue)
        if parameters.request is not None:
            for request in parameters.request.add_track_requests:
                runtime.execute(runtime.state.add_track(participant.sid, request))
        has_started = self._start_negotiation(runtime, connection, parameters)
        return connection if has_started else None

    def _new_participant(self, grants: Grants, parameters: JoinParameters) -> Participant:
        now_ms = int(time.time() * 1000)
        info = ParticipantInfo(
            sid=new_id("PA"),
            identity=grants.identity,
            name=grants.name,
            metadata=grants.metadata,
            attributes=dict(grants.attributes),
            state=ParticipantInfo.JOINING,
            joined_at=now_ms // 1000,
            joined_at_ms=now_ms,
            permission=self._permissions.of(grants),
        )
        if parameters.request is not None and info.permission.can_update_metadata:
            info.metadata = parameters.request.metadata or info.metadata
            info.attributes.update(dict(parameters.request.participant_attributes))
        return Participant(info, grants, parameters.auto_subscribe)

    def _enter_room(
        self, runtime: RoomRuntime, connection: Connection, send_queue: SendQueue
    ) -> None:
        """Adds the participant to the room, and sends the client its first messages."""
        participant = connection.participant
        runtime.execute(runtime.state.join(participant))
        runtime.connections[participant.sid] = connection
        connection.attach(send_queue)
        connection.send(self._join_response(runtime, connection))
        self.refresh_token(connection)
        self._send_speakers(runtime, connection)
        runtime.execute(runtime.state.enter(participant.sid))

    def _start_negotiation(
        self, runtime: RoomRuntime, connection: Connection, parameters: JoinParameters
    ) -> bool:
        """Starts the SDP exchange. Removes the client and returns False if its offer is bad."""
        if parameters.offer is not None:
            try:
                connection.negotiator.on_offer(parameters.offer)
            except MalformedMessage:
                runtime.remove(connection, DisconnectReason.JOIN_FAILURE, LeaveRequest.DISCONNECT)
                return False
        if connection.subscriber_primary:
            connection.negotiator.offer_now()
        return True

    def _join_response(self, runtime: RoomRuntime, connection: Connection) -> SignalResponse:
        return SignalResponse(
            join=JoinResponse(
                room=runtime.state.info,
                participant=connection.participant.info,
                other_participants=runtime.state.described_to(connection.participant),
                server_version=VERSION,
                server_info=self._server_info(),
                ice_servers=self._ice_servers(connection),
                subscriber_primary=connection.subscriber_primary,
                ping_interval=5,
                ping_timeout=15,
                fast_publish=connection.participant.permission.can_publish,
                enabled_publish_codecs=runtime.state.info.enabled_codecs,
            )
        )

    def _server_info(self) -> ServerInfo:
        return ServerInfo(
            edition=ServerInfo.Standard, version=VERSION, protocol=PROTOCOL, node_id=self.node_id
        )

    def _ice_servers(self, connection: Connection) -> list[ICEServer]:
        config = self.config
        identity = connection.participant.identity
        return turn.turn_servers(config.turn_urls, config.turn_secret, identity, time.time())

    def _send_speakers(self, runtime: RoomRuntime, connection: Connection) -> None:
        speaking = runtime.speakers.current()
        if speaking:
            infos = [SpeakerInfo(sid=s.sid, level=s.level, active=True) for s in speaking]
            message = SpeakersChanged(speakers=infos)
            connection.send(SignalResponse(speakers_changed=message))

    def _resume(
        self, grants: Grants, parameters: JoinParameters, send_queue: SendQueue
    ) -> Connection | None:
        runtime = self.rooms.get(grants.room)
        connection = runtime.connections.get(parameters.participant_sid) if runtime else None
        if (
            runtime is None
            or connection is None
            or connection.participant.identity != grants.identity
        ):
            send_queue.send(leave(DisconnectReason.STATE_MISMATCH, LeaveRequest.RECONNECT))
            return None
        connection.attach(send_queue)
        connection.failed_at = None
        connection.send(
            SignalResponse(
                reconnect=ReconnectResponse(
                    last_message_seq=connection.last_sequence,
                    server_info=self._server_info(),
                    ice_servers=self._ice_servers(connection),
                )
            )
        )
        everybody = [
            connection.participant.info,
            *runtime.state.described_to(connection.participant),
        ]
        connection.send(SignalResponse(update=ParticipantUpdate(participants=everybody)))
        connection.send(SignalResponse(room_update=RoomUpdate(room=runtime.state.info)))
        self.refresh_token(connection)
        runtime.forget_announced(connection)
        if not connection.single:
            connection.negotiator.offer_now(restart=True)
        return connection

    def refresh_token(self, connection: Connection) -> None:
        """Sends a token that will still be good when the client has to resume."""
        grants = connection.participant.grants.with_permission(connection.participant.permission)
        config = self.config
        token = tokens.refresh(grants, config.api_key, config.api_secret, time.time())
        connection.send(SignalResponse(refresh_token=token))

    def receive(self, connection: Connection, data: bytes) -> bool:
        """Handles one signalling message. Returns False if the socket must be closed."""
        if connection.room.connections.get(connection.sid) is not connection:
            return False
        try:
            if not connection.rate_limiter.allow(self.clock()):
                raise MalformedMessage("too many messages")
            return requests.dispatch(connection, data, int(time.time() * 1000))
        except MalformedMessage as error:
            log.info("bad signalling message: %s", error)
        except Exception:
            log.exception("a signalling message could not be handled")
        connection.room.remove(connection, DisconnectReason.STATE_MISMATCH, LeaveRequest.RECONNECT)
        return False

    def lost(self, connection: Connection, send_queue: SendQueue) -> None:
        """Detaches a closed signalling socket from its connection."""
        connection.detach(send_queue, self.clock())
