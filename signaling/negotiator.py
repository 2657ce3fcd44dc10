"""Runs the SDP offer/answer exchanges with one client, and applies their results."""

import secrets
from collections.abc import Callable

from livekit.protocol.models import SubscriptionError
from livekit.protocol.rtc import (
    MediaSectionsRequirement,
    SessionDescription,
    SignalResponse,
    SubscriptionResponse,
)

from signaling.negotiation import Answerer, Bound, Sent
from signaling.offerer import Offerer
from signaling.published_tracks import PublishedTracks
from signaling.sfu.downlink import Downlink
from signaling.sfu.peer import Peer
from signaling.wire import sdp
from signaling.work_queue import WorkQueue

CHANNELS = ("_reliable", "_lossy")


class Negotiator:
    """Negotiates one client's transports and the tracks on them.

    In single-connection mode `publisher` is `subscriber`, and only the client makes offers.
    """

    def __init__(
        self,
        publisher: Peer,
        subscriber: Peer,
        candidates: tuple[str, ...],
        published: PublishedTracks,
        downlink: Downlink,
        send: Callable[[SignalResponse], None],
        work_queue: WorkQueue,
        clock: Callable[[], float],
    ) -> None:
        self._publisher = publisher
        self._subscriber = subscriber
        self._candidates = candidates
        self._published = published
        self._downlink = downlink
        self._send = send
        self._work_queue = work_queue
        self._clock = clock
        self._single = publisher is subscriber
        self._answerer = Answerer(secrets.randbits(62))
        self._offerer = Offerer(secrets.randbits(62))
        self._outgoing = self._answerer if self._single else self._offerer
        self._remote_ufrag: str | None = None  # of the client's last offer
        self._flush_planned = self._closed = False

    def on_offer(self, message: SessionDescription) -> None:
        """Answers the client's offer. Raises MalformedMessage."""
        offer = sdp.parse(message.sdp)
        peer = self._publisher
        first = offer.transport()
        if self._remote_ufrag not in (None, first.ufrag):
            peer.restart_ice()
            self._answerer.repeat_releases()
        self._remote_ufrag = first.ufrag
        answer = self._answerer.answer(offer, self._published.resolve, self._local(peer))
        self._published.configure(answer.received, answer.extensions)
        if any(s.kind == "application" and s.port for s in offer.sections):
            peer.enable_data()
        self._send(
            SignalResponse(
                answer=SessionDescription(
                    type="answer",
                    sdp=answer.text,
                    id=message.id,
                    mid_to_track_id=answer.tracks_by_mid,
                )
            )
        )
        peer.start(first.fingerprints, client=first.setup != "active")
        self._bind(answer.bound, answer.unsupported)
        self._published.announce()
        self._plan_flush()

    def on_answer(self, message: SessionDescription) -> None:
        """Applies the SDP answer for a separate receiving connection. Raises MalformedMessage."""
        if self._single or message.id not in (0, self._offerer.version):
            return
        answer = sdp.parse(message.sdp)
        transport = answer.transport()
        self._subscriber.enable_data()
        # A pion client answers setup:passive to an ICE-lite offer; then we are the DTLS client.
        self._subscriber.start(
            transport.fingerprints, client=transport.setup == "passive", channels=CHANNELS
        )
        bindings, unsupported_sids = self._offerer.answered(answer)
        for track_sid in unsupported_sids:
            self._offerer.remove(track_sid)
        self._bind(tuple(bindings), tuple(unsupported_sids))
        self._plan_flush()

    def offer_now(self, restart: bool = False) -> None:
        """Sends an SDP offer for the client's separate receiving connection.

        `restart` renews the ICE credentials.
        """
        if restart and self._subscriber.started:
            self._subscriber.restart_ice()
        offer = self._offerer.offer(self._local(self._subscriber))
        self._send(
            SignalResponse(
                offer=SessionDescription(
                    type="offer",
                    sdp=offer.text,
                    id=self._offerer.version,
                    mid_to_track_id=offer.tracks_by_mid,
                )
            )
        )

    def add(self, sent: Sent) -> None:
        """Schedules the negotiation of a track that the client is to receive."""
        self._outgoing.add(sent)
        self._plan_flush()

    def remove(self, track_sid: str) -> None:
        self._outgoing.remove(track_sid)
        self._plan_flush()

    def close(self) -> None:
        self._closed = True

    def _local(self, peer: Peer) -> sdp.Transport:
        ice = peer.ice
        return sdp.Transport(ice.ufrag, ice.password, peer.fingerprint, self._candidates)

    def _bind(self, bound: tuple[Bound, ...], unsupported: tuple[str, ...]) -> None:
        for item in bound:
            self._downlink.bind(
                item.track_sid, item.payload_type, item.extensions, item.redundant, item.rtx
            )
        for track_sid in unsupported:
            self._downlink.remove(track_sid)
            response = SubscriptionResponse(
                track_sid=track_sid, err=SubscriptionError.SE_CODEC_UNSUPPORTED
            )
            self._send(SignalResponse(subscription_response=response))
        if bound:
            self._downlink.choose(self._clock())

    def _plan_flush(self) -> None:
        """Queues one renegotiation for all changes made until it runs."""
        if not self._flush_planned:
            self._flush_planned = True
            self._work_queue.add(self._flush)

    def _flush(self) -> None:
        self._flush_planned = False
        if self._closed:
            return
        if not self._single:
            if self._offerer.dirty and not self._offerer.outstanding:
                self.offer_now()
            return
        section_counts = self._answerer.requirement()
        if section_counts is not None:
            audio_count, video_count = section_counts
            requirement = MediaSectionsRequirement(num_audios=audio_count, num_videos=video_count)
            self._send(SignalResponse(media_sections_requirement=requirement))
