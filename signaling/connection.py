"""One participant's connection on the server: its socket, transports and subscriptions."""

import asyncio
from collections.abc import Callable
from typing import Protocol

from google.protobuf.message import DecodeError
from livekit.protocol.models import DataPacket, DisconnectReason, VideoQuality
from livekit.protocol.rtc import (
    LeaveRequest,
    SignalResponse,
    StreamState,
    StreamStateInfo,
    StreamStateUpdate,
    UpdateTrackSettings,
)

from signaling.load_shedding import LoadState
from signaling.messages import leave
from signaling.negotiation import Sent
from signaling.negotiator import CHANNELS, Negotiator
from signaling.participant import Participant
from signaling.published_tracks import PublishedTracks, PublisherRoom
from signaling.rate_limit import RateLimiter
from signaling.send_queue import MAX_QUEUE, SendQueue
from signaling.sfu.allocator import VideoPreference
from signaling.sfu.downlink import Downlink
from signaling.sfu.feed import MAX_QUEUED_BATCHES, Feed
from signaling.sfu.mux import Mux
from signaling.sfu.peer import Peer
from signaling.shared.tasks import spawn
from signaling.wire import rtcp
from signaling.work_queue import WorkQueue

ABOUT_TRACKS = ("offer", "update", "leave")  # messages that may end a track
JOIN_TIMEOUT = 60.0  # seconds from joining to a standing media connection
LAGGING_NACK_DELAY = 0.5  # seconds added between NACKs while the packet may be queued at our port
RESUME_TIMEOUT = 5.0  # seconds a client may take to resume after its media connection has failed


class RoomContext(PublisherRoom, Protocol):
    """The interface of the room that a connection belongs to."""

    clock: Callable[[], float]
    work_queue: WorkQueue
    connections: dict[str, Connection]

    def remove(
        self,
        connection: Connection,
        reason: DisconnectReason,
        action: LeaveRequest.Action | None = None,
    ) -> None: ...
    def owner_of(self, track_sid: str) -> str: ...
    def plan_quality(self) -> None: ...


class Connection:
    """One participant's I/O: executes the room's decisions and reports the client's actions."""

    def __init__(
        self,
        room: RoomContext,
        participant: Participant,
        single: bool,
        mux: Mux,
        candidates: tuple[str, ...],
        now: float,
        feed: Feed | None = None,
    ) -> None:
        self.room = room
        self.feed = feed
        self.participant = participant
        self.single = single
        self.subscriber_primary = not single and participant.grants.permission.can_subscribe
        self.send_queue: SendQueue | None = None
        self.joined_at = now
        self.detached_at: float | None = None
        self.failed_at: float | None = None
        self.last_sequence = 0
        self.rate_limiter = RateLimiter()
        self._closing: asyncio.Task[None] | None = None
        self.publisher = self._new_peer(mux)
        self.subscriber = self.publisher if single else self._new_peer(mux)
        self.published = PublishedTracks(room, participant, self.publisher)
        self._uplink = self.published.uplink
        sender = feed or self.subscriber
        self.downlink = Downlink(sender.send_rtp, sender.send_rtcp)
        self.downlink.on_paused = self._on_paused
        self.downlink.unlimited = participant.permission.recorder
        if self.subscriber.native is not None:
            self.subscriber.native.state.records = self.downlink.unlimited
        self.negotiator = Negotiator(
            self.publisher,
            self.subscriber,
            candidates,
            self.published,
            self.downlink,
            self.send,
            room.work_queue,
            room.clock,
        )

    @property
    def sid(self) -> str:
        return self.participant.sid

    @property
    def primary(self) -> Peer:
        """The media transport that must connect before the participant counts as active."""
        return self.subscriber if self.subscriber_primary else self.publisher

    @property
    def peers(self) -> tuple[Peer, ...]:
        return (self.publisher,) if self.single else (self.publisher, self.subscriber)

    def _new_peer(self, mux: Mux) -> Peer:
        peer = Peer(mux)
        peer.on_rtcp = self._on_rtcp
        peer.on_message = self._on_message
        peer.on_connected = lambda: self._on_connected(peer)
        peer.on_closed = lambda: self._on_failed(peer)
        return peer

    # Signalling socket

    def attach(self, send_queue: SendQueue) -> None:
        if self.send_queue is not None:
            self.send_queue.close()
        self.send_queue = send_queue
        self.detached_at = None

    def detach(self, send_queue: SendQueue, now: float) -> None:
        """Notes that the socket has closed; the participant may still resume for a while."""
        if self.send_queue is send_queue:
            self.send_queue = None
            self.detached_at = now

    def send(self, message: SignalResponse) -> None:
        if self.send_queue is not None:
            if self.feed is not None and message.WhichOneof("message") in ABOUT_TRACKS:
                self.flush_feed(MAX_QUEUE)  # a track's last packets precede the news of its end
            self.send_queue.send(message)

    def flush_feed(self, max_queued: int = MAX_QUEUED_BATCHES) -> None:
        """Sends a local recorder its next packet batch, unless `max_queued` are still unsent."""
        socket = self.send_queue
        if self.feed is None or socket is None or socket.queue.qsize() >= max_queued:
            return
        if (batch := self.feed.take()) is not None:
            socket.send_bytes(batch)

    def dismiss(
        self,
        reason: DisconnectReason,
        action: LeaveRequest.Action = LeaveRequest.DISCONNECT,
    ) -> None:
        """Sends a leave message with the reason, then closes."""
        self.send(leave(reason, action))
        self.close()

    def close(self) -> None:
        if self._closing is not None:
            return
        if self.send_queue is not None:
            self.send_queue.close()
            self.send_queue = None
        self.downlink.close()
        self.published.close()
        self.negotiator.close()
        self._closing = spawn(self._close_peers())

    async def _close_peers(self) -> None:
        for peer in self.peers:
            await peer.close()

    async def closed(self) -> None:
        if self._closing is not None:
            await self._closing

    # Media

    def subscribe(self, publisher: Connection, track_sid: str) -> None:
        track = publisher.published.tracks.get(track_sid)
        publication = publisher.participant.publications.get(track_sid)
        if track is None or publication is None:
            return
        info = publication.info
        layers = sorted(info.layers, key=lambda layer: layer.quality)
        sizes = tuple((layer.width, layer.height) for layer in layers)
        down = self.downlink.add(track, sizes)
        sent = Sent(
            track_sid,
            track.kind,
            track.codec,
            track.fmtp,
            down.ssrc,
            f"{publisher.sid}|{info.stream or track_sid}",
            publisher.sid,
            track.red.inner if track.red is not None else 0,
            down.rtx_ssrc,
        )
        self.negotiator.add(sent)

    def unsubscribe(self, track_sid: str) -> None:
        self.downlink.remove(track_sid)
        self.negotiator.remove(track_sid)

    def on_track_setting(self, settings: UpdateTrackSettings) -> None:
        preference = VideoPreference(
            settings.disabled or settings.quality == VideoQuality.OFF,
            None if settings.width else settings.quality,
            settings.width,
            settings.height,
            settings.priority,
            settings.fps,
        )
        for track_sid in settings.track_sids:
            self.downlink.set_preference(track_sid, preference)
        self.downlink.choose(self.room.clock())
        self.room.plan_quality()

    def _on_paused(self, track_sid: str, paused: bool) -> None:
        state = StreamState.PAUSED if paused else StreamState.ACTIVE
        owner = self.room.owner_of(track_sid)
        info = StreamStateInfo(participant_sid=owner, track_sid=track_sid, state=state)
        self.send(SignalResponse(stream_state_update=StreamStateUpdate(stream_states=[info])))

    def _on_rtcp(self, data: bytes, now: float) -> None:
        for item in rtcp.parse(data):
            if isinstance(item, rtcp.SenderReport):
                self._uplink.on_sender_report(item, now)
            else:
                self.downlink.on_rtcp(item, now)

    def _on_message(self, label: str, data: bytes) -> None:
        if label not in CHANNELS:
            return
        try:
            packet = DataPacket.FromString(data)
        except DecodeError:
            return
        if packet.sequence:
            self.last_sequence = packet.sequence
        self.room.execute(self.room.state.data(self.sid, label, packet))

    def deliver(self, channel: str, data: bytes) -> None:
        self.subscriber.send_message(channel, data)

    # Lifecycle

    def _on_connected(self, peer: Peer) -> None:
        if peer is self.primary:
            self.room.execute(self.room.state.activate(self.sid))
        if peer is self.subscriber:
            self.downlink.begin(peer.round_trip, self.room.clock())

    def _on_failed(self, peer: Peer) -> None:
        if self._closing is None:
            self.failed_at = self.room.clock()

    def loss(self) -> float:
        """Returns the worst packet loss on any stream from or to this client, as a fraction."""
        return max([self.downlink.worst_loss, *(t.loss for t in self._uplink.tracks)])

    def tick_if_steady(self, now: float) -> bool:
        """Does a steady connection's routine upkeep, and returns whether `tick` can be skipped."""
        return now < self.downlink.idle_until and self._uplink.tick_if_steady(now)

    def tick(self, now: float, load_state: LoadState) -> DisconnectReason | None:
        """Runs upkeep; call every 50 ms. Returns why the connection has to end, if it has to."""
        wait = self.downlink.round_trip + (LAGGING_NACK_DELAY if load_state.late else 0.0)
        self._uplink.overrun = load_state.overrun
        self._uplink.crowded = self.downlink.crowded = load_state.crowded
        self._uplink.join_samples = load_state.shed_level.audio_samples
        self._uplink.tick(now, wait)
        self.downlink.set_load(load_state.shed_level, load_state.late, now)
        self.downlink.tick(now)
        grace = self.room.config.resume_grace
        if self.detached_at is not None and now - self.detached_at > grace:
            return DisconnectReason.SIGNAL_CLOSE
        if self.failed_at is not None and (
            self.detached_at is not None or now - self.failed_at > RESUME_TIMEOUT
        ):
            return DisconnectReason.MEDIA_FAILURE
        if not (self.publisher.ice.check_consent(now) and self.subscriber.ice.check_consent(now)):
            return DisconnectReason.CONNECTION_TIMEOUT
        if not self.primary.connected and now - self.joined_at > JOIN_TIMEOUT:
            return DisconnectReason.JOIN_FAILURE
        return None
