"""The client's publishing peer connection: offers its publications and sends their packets."""

import asyncio
from collections.abc import Callable

from livekit.protocol.models import Encryption, TrackInfo, TrackType, VideoLayer, VideoQuality
from livekit.protocol.rtc import (
    AddTrackRequest,
    MuteTrackRequest,
    SessionDescription,
    SignalRequest,
)

from signaling.client import negotiation
from signaling.client.errors import ConnectionLost
from signaling.client.ice import Address
from signaling.client.publication import Publication
from signaling.client.roster import SOURCE_VALUES
from signaling.client.transport import MediaTransport, now_ns
from signaling.shared.tasks import spawn
from signaling.wire import rtcp, sdp


class Publisher:
    """Sends the client's tracks over one transport, created when the first is accepted.

    `epoch_ns` is the client's media epoch on the clock of `transport.now_ns`."""

    def __init__(
        self,
        host: str,
        epoch_ns: int,
        send: Callable[[SignalRequest], None],
        on_lost: Callable[[str], None],
    ) -> None:
        self._host = host
        self._epoch_ns = epoch_ns
        self._send = send
        self._on_lost = on_lost
        self._transport: MediaTransport | None = None
        self._asked: dict[str, Publication] = {}
        self._offered: list[Publication] = []
        self._early: list[Address] = []
        self._version = 0
        self._awaiting_answer = False
        self._connecting: asyncio.Task[None] | None = None
        self._pumps: dict[str, asyncio.TimerHandle] = {}

    @property
    def connected(self) -> bool:
        return self._transport is not None and self._transport.connected

    def publish(self, publication: Publication) -> None:
        publication.restart()
        self._asked[publication.cid] = publication
        asset = publication.asset
        video = asset.kind == "video"
        request = AddTrackRequest(
            cid=publication.cid,
            name=publication.source,
            type=TrackType.VIDEO if video else TrackType.AUDIO,
            source=SOURCE_VALUES[publication.source],
            muted=publication.muted,
            disable_red=True,
            encryption=Encryption.Type.NONE,
        )
        if video:
            request.width, request.height = asset.width, asset.height
            layer = VideoLayer(quality=VideoQuality.HIGH, width=asset.width, height=asset.height)
            request.layers.append(layer)
        self._send(SignalRequest(add_track=request))

    def published(self, cid: str, track: TrackInfo) -> None:
        """Sends an SDP offer for a track that the server has accepted."""
        publication = self._asked.pop(cid, None)
        if publication is None:
            return
        publication.sid = track.sid
        if track.muted != publication.muted:  # it changed while the server was being asked
            self._send(SignalRequest(mute=MuteTrackRequest(sid=track.sid, muted=publication.muted)))
        self._offered.append(publication)
        self._offer()

    def answer(self, message: SessionDescription) -> None:
        description = negotiation.parse(message.sdp)
        transport = self._transport
        if transport is None:
            raise ConnectionLost("an answer without an offer")
        transport.add_candidates(negotiation.udp_addresses(description))
        self._awaiting_answer = False
        if self._connecting is None:
            transport.add_candidates(self._early)
            server = description.transport()
            transport.set_remote(server.ufrag, server.password, lite=description.ice_lite)
            self._connecting = spawn(self._connect(transport, server))
        if len(description.sections) < len(self._offered):
            self._offer()
        self._start_pumps()

    def trickle(self, address: Address) -> None:
        if self._connecting is None:
            self._early.append(address)
        elif self._transport is not None:
            self._transport.add_candidates([address])

    def set_muted(self, publication: Publication, muted: bool) -> None:
        publication.set_muted(muted)
        if publication.sid:
            mute = MuteTrackRequest(sid=publication.sid, muted=muted)
            self._send(SignalRequest(mute=mute))
        if publication in self._offered and publication.cid in self._pumps:
            self._pumps.pop(publication.cid).cancel()
        self._start_pumps()

    def muted_by_server(self, sid: str, muted: bool) -> None:
        """Applies the server's request to mute a track; requests to unmute are ignored."""
        for publication in self._offered:
            if publication.sid == sid and muted:
                publication.set_muted(True)

    def send(self, publication: Publication, packets: list[bytes]) -> None:
        """Sends packets, and a sender report after a track's first."""
        assert self._transport is not None
        for packet in packets:
            self._transport.send_rtp(packet)
        if packets and len(packets) == publication.packets:
            self.report()

    def poll(self) -> None:
        if self._transport is not None:
            self._transport.poll()

    def report(self) -> None:
        """Sends sender reports for all tracks; call every few seconds."""
        if self._transport is None:
            return
        now = now_ns()
        ntp = rtcp.ntp_from_ns(now)
        media = (now - self._epoch_ns) / 1e9
        for publication in self._offered:
            if publication.packets:
                packet = publication.sender_report(media, ntp)
                cname = rtcp.source_description(publication.ssrc, "publisher")
                self._transport.send_rtcp(packet + cname)

    async def close(self) -> None:
        if self._connecting:
            self._connecting.cancel()
        for handle in self._pumps.values():
            handle.cancel()
        if self._transport is not None:
            await self._transport.close()

    def _offer(self) -> None:
        if self._awaiting_answer:
            return
        if self._transport is None:
            self._transport = MediaTransport(
                self._host,
                controlling=True,
                on_rtp=lambda data, arrival_ns: None,
                on_rtcp=self._rtcp,
                on_lost=self._on_lost,
            )
        self._awaiting_answer = True
        self._version += 1
        tracks = [
            negotiation.Outgoing(str(mid), p.asset.kind, p.cid, p.ssrc)
            for mid, p in enumerate(self._offered)
        ]
        text = negotiation.offer(tracks, self._transport.local, self._version)
        offer = SessionDescription(type="offer", sdp=text, id=self._version)
        self._send(SignalRequest(offer=offer))

    async def _connect(self, transport: MediaTransport, server: sdp.Section) -> None:
        try:
            await transport.connect(server.fingerprints, dtls_client=server.setup == "passive")
        except ConnectionLost as error:
            self._on_lost(str(error))
            return
        self._start_pumps()
        self.report()

    def _start_pumps(self) -> None:
        if self._transport is None or not self._transport.connected:
            return
        for publication in self._offered:
            if publication.cid not in self._pumps:
                self._pump(publication)

    def _pump(self, publication: Publication) -> None:
        self._pumps.pop(publication.cid, None)
        packets, next_due = publication.due((now_ns() - self._epoch_ns) / 1e9)
        self.send(publication, packets)
        if next_due is not None:
            delay = max(0.0, next_due - (now_ns() - self._epoch_ns) / 1e9)
            loop = asyncio.get_running_loop()
            self._pumps[publication.cid] = loop.call_later(delay, self._pump, publication)

    def _rtcp(self, data: bytes, arrival_ns: int) -> None:
        for message in rtcp.parse(data):
            if isinstance(message, rtcp.KeyframeRequest):
                for publication in self._offered:
                    publication.keyframe_wanted |= publication.ssrc == message.ssrc
            elif isinstance(message, rtcp.Nack) and self._transport is not None:
                self._resend(message, self._transport)

    def _resend(self, nack: rtcp.Nack, transport: MediaTransport) -> None:
        for publication in self._offered:
            if publication.ssrc != nack.ssrc:
                continue
            for packet in map(publication.resend, nack.seqs):
                if packet is not None:
                    transport.send_rtp(packet)
