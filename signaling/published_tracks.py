"""The tracks that one client publishes: matches its SDP sections to its publications."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Protocol

from livekit.protocol.models import TrackInfo, TrackSource, TrackType

from signaling.config import MediaConfig
from signaling.effects import Effect
from signaling.negotiation import Published, Received
from signaling.participant import Participant, Publication
from signaling.room import Room
from signaling.sfu.peer import Peer
from signaling.sfu.speakers import Speakers
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink

# The positions of simulcast layers from the smallest to the largest, by their RTP stream id.
RID_ORDER = {"q": 0, "h": 1, "f": 2, "2": 0, "1": 1, "0": 2}
UNKNOWN_RID_POSITION = 3


class PublisherRoom(Protocol):
    """The part of a room's runtime that a publisher's tracks use."""

    state: Room
    config: MediaConfig
    speakers: Speakers

    def execute(self, effects: Iterable[Effect]) -> None: ...


class PublishedTracks:
    """Owns a client's uplink and tracks. Its offer and `add_track` may come in either order."""

    def __init__(self, room: PublisherRoom, participant: Participant, peer: Peer) -> None:
        self._room = room
        self._participant = participant
        self._sid = participant.sid
        self.tracks: dict[str, UpTrack] = {}
        self.uplink = Uplink(peer.ssrc, peer.send_rtcp, peer.native)
        peer.on_rtp = self.uplink.on_rtp
        self._sid_by_mid: dict[str, str] = {}
        self._sections: list[Received] = []
        self._extensions: dict[str, int] = {}

    def resolve(self, kind: str, mid: str, cid: str) -> Published | None:
        """Finds the publication that a sending section of the client's offer carries."""
        publications = self._participant.publications
        publication = next((p for p in publications.values() if p.cid == cid), None)
        if publication is None:
            mid_publication = publications.get(self._sid_by_mid.get(mid, ""))
            # Firefox writes its own track ids: take the first one waiting, as LiveKit does.
            publication = mid_publication or next(
                (p for p in publications.values() if not p.live and _kind(p.info) == kind), None
            )
        if publication is None or _kind(publication.info) != kind:
            return self._accept_unclaimed(kind)
        self._sid_by_mid[mid] = publication.info.sid
        info = publication.info
        codec = info.mime_type.partition("/")[2].lower()
        uses_red = kind == "audio" and not info.disable_red
        return Published(info.sid, codec, not info.disable_dtx, info.stereo, uses_red)

    def configure(self, received: Iterable[Received], extensions: dict[str, int]) -> None:
        """Starts receiving the client's tracks that our SDP answer has accepted."""
        self._sections = list(received)
        self._extensions = extensions
        self._configure_uplink()

    def announce(self) -> None:
        """Tells the room which tracks the last offer has removed, and which it has added."""
        for track_sid in set(self.tracks) - {section.track_sid for section in self._sections}:
            self._room.execute(self._room.state.unpublish(self._sid, track_sid))
        self._go_live()

    def claim_sections(self) -> None:
        """Matches newly added tracks to SDP sections that were offered before `add_track`."""
        has_claimed = False
        for index, section in enumerate(self._sections):
            if not section.track_sid:
                description = self.resolve(section.kind, section.mid, section.cid)
                if description is not None and description.track_sid:
                    self._sections[index] = replace(section, track_sid=description.track_sid)
                    has_claimed = True
        if has_claimed:
            self._configure_uplink()
            self._go_live()

    def stop_track(self, track_sid: str) -> None:
        track = self.tracks.pop(track_sid, None)
        if track is not None:
            track.close()
        self._room.speakers.forget(self._sid)

    def close(self) -> None:
        for track in self.tracks.values():
            track.close()
        self.tracks.clear()

    def _go_live(self) -> None:
        for section in self._sections:
            if section.track_sid:
                self._room.execute(
                    self._room.state.track_live(self._sid, section.track_sid, section.mid)
                )

    def _accept_unclaimed(self, kind: str) -> Published | None:
        """Accepts an SDP section offered before `add_track`; drops its packets until then."""
        if not self._participant.permission.can_publish or self._participant.hidden:
            return None
        return Published("", "opus" if kind == "audio" else self._room.state.video_codecs[0])

    def _configure_uplink(self) -> None:
        sources = []
        for section in self._sections:
            publication = self._participant.publications.get(section.track_sid)
            if publication is None:  # not claimed yet, or ended by the server
                continue
            track = self.tracks.get(section.track_sid) or self._new_track(section, publication)
            if section.red is not None:
                track.take_red(section.red, section.codec.payload_type)
            sources.append(
                Source(
                    section.mid,
                    track,
                    section.codec.payload_type,
                    section.rtx,
                    list(section.ssrcs),
                    section.repairs,
                )
            )
        self.uplink.configure(sources, self._extensions)

    def _new_track(self, section: Received, publication: Publication) -> UpTrack:
        rids = sorted(section.rids, key=lambda rid: RID_ORDER.get(rid, UNKNOWN_RID_POSITION))
        track = UpTrack(
            section.track_sid,
            section.kind,
            section.codec.name,
            section.codec.fmtp,
            section.codec.clock,
            rids,
        )
        track.muted = publication.info.muted
        track.screen = publication.info.source == TrackSource.SCREEN_SHARE
        codec = "opus" if section.kind == "audio" else track.codec.upper()
        publication.info.mime_type = f"{section.kind}/{codec}"
        if section.kind == "audio" and publication.info.source != TrackSource.SCREEN_SHARE_AUDIO:
            speakers = self._room.speakers
            sid = self._sid
            track.on_level = lambda level, now: speakers.level(sid, level)
        self.tracks[section.track_sid] = track
        return track


def _kind(info: TrackInfo) -> str:
    return "audio" if info.type == TrackType.AUDIO else "video"
