"""The runtime of one room: executes its state machine's effects on its connections."""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Iterable

from livekit.protocol.models import ConnectionQuality, DisconnectReason, SpeakerInfo
from livekit.protocol.rtc import (
    ConnectionQualityInfo,
    ConnectionQualityUpdate,
    LeaveRequest,
    SignalResponse,
    SpeakersChanged,
)

from signaling.config import MediaConfig
from signaling.connection import Connection
from signaling.dynacast import Dynacast, announcement
from signaling.effects import (
    Deliver,
    Disconnect,
    Effect,
    RefreshToken,
    Send,
    SetMuted,
    StopTrack,
    Subscribe,
    Unsubscribe,
)
from signaling.load_shedding import LoadState, ShedLevel
from signaling.room import Room
from signaling.sfu.feed import CROWDED_FEED_INTERVAL, FEED_INTERVAL
from signaling.sfu.polling import next_aligned
from signaling.sfu.speakers import Speaker, Speakers
from signaling.work_queue import WorkQueue

log = logging.getLogger(__name__)

QUALITY_INTERVAL = 0.5  # seconds between checks of which layers are wanted
CROWDED_QUALITY_INTERVAL = 2.0  # a new subscription or preference is still checked at once
CONNECTION_INTERVAL = 5.0
GOOD_LOSS = 0.02
POOR_LOSS = 0.08
NO_LOAD = LoadState()
BATCH = 10  # connections served before the event loop may forward media again
QUALITY_SCORES = {
    ConnectionQuality.EXCELLENT: 5.0,
    ConnectionQuality.GOOD: 4.0,
    ConnectionQuality.POOR: 2.0,
    ConnectionQuality.LOST: 0.0,
}


class RoomRuntime:
    """Executes a room's effects on its connections. Lives on the event loop."""

    def __init__(
        self,
        state: Room,
        config: MediaConfig,
        clock: Callable[[], float],
        work_queue: WorkQueue,
        refresh_token: Callable[[Connection], None],
        departed: Callable[[], None],
        empty_timeout: float,
        departure_timeout: float,
    ) -> None:
        self.state = state
        self.config = config
        self.clock = clock
        self.work_queue = work_queue
        self._load_state = NO_LOAD  # as the connections know it
        self.connections: dict[str, Connection] = {}
        self.speakers = Speakers()
        self.empty_since = clock()
        self.linger = empty_timeout
        self._departure_timeout = departure_timeout
        self._refresh_token = refresh_token
        self._on_departure = departed
        self._next_quality = self._next_connection = self._next_feed = 0.0
        self._dynacast = Dynacast()
        self._qualities: dict[str, ConnectionQuality] = {}

    @property
    def name(self) -> str:
        return self.state.info.name

    def owner_of(self, track_sid: str) -> str:
        for participant in self.state.participants.values():
            if track_sid in participant.publications:
                return participant.sid
        return ""

    def execute(self, effects: Iterable[Effect]) -> None:
        """Executes the room's effects on its connections, in order."""
        for effect in effects:
            connection = self.connections.get(effect.sid)
            if connection is None:
                continue
            match effect:
                case Send():
                    connection.send(effect.message)
                case Subscribe():
                    publisher = self.connections.get(effect.publisher)
                    if publisher is not None:
                        connection.subscribe(publisher, effect.track_sid)
                        if self._load_state.crowded:
                            self.plan_quality()
                case Unsubscribe():
                    connection.unsubscribe(effect.track_sid)
                case StopTrack():
                    connection.published.stop_track(effect.track_sid)
                    self._dynacast.forget(effect.track_sid)
                case SetMuted():
                    track = connection.published.tracks.get(effect.track_sid)
                    if track is not None:
                        track.set_muted(effect.muted, self.clock())
                case Deliver():
                    connection.deliver(effect.channel, effect.data)
                case RefreshToken():
                    self._refresh_token(connection)
                case Disconnect():
                    del self.connections[effect.sid]
                    self.speakers.forget(effect.sid)
                    connection.dismiss(effect.reason)
                    self._note_departure()
                case _:
                    raise AssertionError(f"unknown effect {effect!r}")

    def remove(
        self,
        connection: Connection,
        reason: DisconnectReason,
        action: LeaveRequest.Action | None = None,
    ) -> None:
        """Removes a participant, and sends it a leave message if `action` is given."""
        if self.connections.get(connection.sid) is not connection:
            return
        effects = self.state.leave(connection.sid, reason)
        del self.connections[connection.sid]
        self.speakers.forget(connection.sid)
        self._qualities.pop(connection.sid, None)
        if action is None:
            connection.close()
        else:
            connection.dismiss(reason, action)
        self.execute(effects)
        self._note_departure()

    def _note_departure(self) -> None:
        self._on_departure()
        if not self.connections:
            self.empty_since = self.clock()
            self.linger = self._departure_timeout

    def close(self, reason: DisconnectReason) -> None:
        for connection in list(self.connections.values()):
            action = (
                LeaveRequest.RECONNECT
                if reason == DisconnectReason.SERVER_SHUTDOWN
                else LeaveRequest.DISCONNECT
            )
            self.remove(connection, reason, action)

    async def _in_batches(self, connections: list[Connection]) -> AsyncIterator[Connection]:
        """Yields the connections, and lets the event loop run after each batch.

        Handling a hundred at once would hold media up for many milliseconds. There are no pauses
        while load is being shed, because each pause would delay the shedding by a slow iteration
        of the event loop.
        """
        shed_level, is_late, *_ = self._load_state
        for number, connection in enumerate(connections):
            if number and number % BATCH == 0 and not (shed_level and is_late):
                await asyncio.sleep(0)
            if self.connections.get(connection.sid) is connection:
                yield connection

    async def tick(self, now: float, load_state: LoadState = NO_LOAD) -> None:
        """Runs media upkeep, timeouts and periodic announcements; call every 50 ms."""
        old_load_state = self._load_state
        self._load_state = load_state
        load_changed = old_load_state != self._load_state
        due_connections = [
            c for c in self.connections.values() if load_changed or not c.tick_if_steady(now)
        ]
        async for connection in self._in_batches(due_connections):
            reason = connection.tick(now, load_state)
            if reason is not None:
                log.info("connection ended", extra={"reason": DisconnectReason.Name(reason)})
                self.remove(connection, reason, LeaveRequest.RECONNECT)
        if now >= self._next_feed:
            self._flush_feeds(load_state, now)
        speaker_changes = self.speakers.changes(now)
        if speaker_changes:
            await self._announce_speakers(speaker_changes)
        if now >= self._next_quality or load_state.shed_level != old_load_state.shed_level:
            can_wait_longer = load_state.crowded and load_state.shed_level < ShedLevel.NO_HIGH_LAYER
            self._next_quality = now + (
                CROWDED_QUALITY_INTERVAL if can_wait_longer else QUALITY_INTERVAL
            )
            self._announce_needed_layers(now)
        if now >= self._next_connection:
            self._next_connection = now + CONNECTION_INTERVAL
            self._announce_connections(now)

    def _flush_feeds(self, load_state: LoadState, now: float) -> None:
        interval = CROWDED_FEED_INTERVAL if load_state.crowded else FEED_INTERVAL
        self._next_feed = next_aligned(now, interval)
        for connection in self.connections.values():
            if connection.feed is not None:
                connection.flush_feed()

    async def _announce_speakers(self, speakers: list[Speaker]) -> None:
        infos = [SpeakerInfo(sid=s.sid, level=s.level, active=s.active) for s in speakers]
        message = SignalResponse(speakers_changed=SpeakersChanged(speakers=infos))
        speaker_connections = (
            self.connections.get(speaker.sid) for speaker in self.speakers.current()
        )
        tracks = frozenset(
            sid
            for connection in speaker_connections
            if connection
            for sid in connection.published.tracks
        )
        async for connection in self._in_batches(list(self.connections.values())):
            connection.send(message)
            connection.downlink.speaking(tracks)

    def plan_quality(self) -> None:
        """Makes the next tick recompute which video layers publishers must send."""
        self._next_quality = 0.0

    def _announce_needed_layers(self, now: float) -> None:
        """Tells publishers which video layers subscribers need; reductions are delayed."""
        for publisher in self.connections.values():
            for track_sid, track in publisher.published.tracks.items():
                if track.kind != "video":
                    continue
                requested_layers = (
                    other.downlink.wanted(track_sid)
                    for other in self.connections.values()
                    if other is not publisher
                )
                top_layer = self._dynacast.update(
                    track_sid, requested_layers, now, self._load_state.shed_level
                )
                if top_layer is not None:
                    layers = len(track.layers)
                    publisher.send(announcement(track_sid, track.codec, top_layer, layers))

    def forget_announced(self, connection: Connection) -> None:
        """Has a resumed client told again which video layers to send, in case it missed that."""
        for track_sid in connection.published.tracks:
            self._dynacast.forget(track_sid)

    def _announce_connections(self, now: float) -> None:
        quality_changes = []
        for sid, connection in self.connections.items():
            quality = _connection_quality(connection)
            if self._qualities.get(sid) != quality and connection.primary.connected:
                self._qualities[sid] = quality
                score = QUALITY_SCORES[quality]
                quality_changes.append(
                    ConnectionQualityInfo(participant_sid=sid, quality=quality, score=score)
                )
        for connection in self.connections.values():
            visible_changes = [
                info
                for info in quality_changes
                if info.participant_sid == connection.sid
                or not self.state.participants[info.participant_sid].hidden
            ]
            if visible_changes:
                update = ConnectionQualityUpdate(updates=visible_changes)
                connection.send(SignalResponse(connection_quality=update))


def _connection_quality(connection: Connection) -> ConnectionQuality:
    loss = connection.loss()
    if connection.detached_at is not None:
        return ConnectionQuality.LOST
    if loss > POOR_LOSS:
        return ConnectionQuality.POOR
    if loss > GOOD_LOSS:
        return ConnectionQuality.GOOD
    return ConnectionQuality.EXCELLENT
