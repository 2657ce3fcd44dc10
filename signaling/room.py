"""A room as a state machine: commands in, effects out; no sockets, clock or randomness.

Effects are in the order in which they must happen: a track is announced before it is subscribed.
"""

import re
from collections.abc import Callable, Iterable

from livekit.protocol.models import (
    DataPacket,
    DisconnectReason,
    Encryption,
    ParticipantInfo,
    ParticipantPermission,
    ParticipantTracks,
    TrackInfo,
    TrackType,
)
from livekit.protocol.models import Room as RoomInfo
from livekit.protocol.rtc import (
    AddTrackRequest,
    MuteTrackRequest,
    ParticipantUpdate,
    RequestResponse,
    RoomUpdate,
    SignalResponse,
    SubscriptionPermission,
    SubscriptionPermissionUpdate,
    TrackPublishedResponse,
    TrackUnpublishedResponse,
    UpdateParticipantMetadata,
)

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
from signaling.participant import Participant, Publication, State, TrackRules

MAX_METADATA = 64_000  # bytes, LiveKit's limit for metadata and attributes together
MAX_TRACKS = 32  # publications of one participant
MAX_TEXT = 256  # characters of each text that describes a track
# A stream name is copied into others' SDP, where a line feed would inject a line.
STREAM = re.compile(r"[A-Za-z0-9_.+-]*")
RECORDED_VIDEO = ("vp8",)  # the codecs that the recorder can write
MAX_LISTED = 16  # layers, codecs or audio features of one track
RELIABLE = "_reliable"
LOSSY = "_lossy"


class Room:
    """A room's participants and tracks. Each command returns the effects to execute."""

    def __init__(
        self,
        info: RoomInfo,
        new_id: Callable[[str], str],
        video_codecs: tuple[str, ...],
        allow_encrypted: bool = False,
    ) -> None:
        self.info = info
        self.participants: dict[str, Participant] = {}
        self._new_id = new_id
        self._offer(video_codecs)
        self._allow_encrypted = allow_encrypted

    def _offer(self, video_codecs: tuple[str, ...]) -> None:
        """Sets the codecs that the room announces, and accepts for new tracks."""
        self.video_codecs = video_codecs
        mimes = "audio/opus", "audio/red", *(f"video/{name.upper()}" for name in video_codecs)
        del self.info.enabled_codecs[:]
        for mime in mimes:
            self.info.enabled_codecs.add(mime=mime)

    def by_identity(self, identity: str) -> Participant | None:
        for participant in self.participants.values():
            if participant.identity == identity:
                return participant
        return None

    def _visible(self) -> list[Participant]:
        return [participant for participant in self.participants.values() if not participant.hidden]

    def _other_participants(self, sid: str) -> list[Participant]:
        return [participant for participant in self.participants.values() if participant.sid != sid]

    # People

    def join(self, participant: Participant) -> list[Effect]:
        """Adds a participant, and disconnects any other with the same identity."""
        effects: list[Effect] = []
        duplicate = self.by_identity(participant.identity)
        if duplicate is not None:
            effects += self.leave(duplicate.sid, DisconnectReason.DUPLICATE_IDENTITY)
            effects.append(Disconnect(duplicate.sid, DisconnectReason.DUPLICATE_IDENTITY))
        # Every token of a session has this grant, so it does not matter who joins first.
        if participant.grants.allows("recorded"):
            self._offer(RECORDED_VIDEO)
        participant.move(State.JOINED)
        self.participants[participant.sid] = participant
        return effects + self._count()

    def described_to(self, participant: Participant) -> list[ParticipantInfo]:
        """Returns the descriptions of all other visible participants."""
        return [other.info for other in self._visible() if other.sid != participant.sid]

    def enter(self, sid: str) -> list[Effect]:
        """Subscribes a participant who has just joined to the existing tracks."""
        return self._subscribe_all(self.participants[sid])

    def activate(self, sid: str) -> list[Effect]:
        """Marks a participant active and announces it, once its media connection is up."""
        participant = self.participants.get(sid)
        if participant is None or not participant.move(State.ACTIVE):
            return []
        return self._announce(participant)

    def leave(
        self, sid: str, reason: DisconnectReason = DisconnectReason.UNKNOWN_REASON
    ) -> list[Effect]:
        """Removes a participant and tells the others."""
        participant = self.participants.pop(sid, None)
        if participant is None:
            return []
        effects: list[Effect] = []
        for publication in list(participant.publications.values()):
            effects += self._end(participant, publication)
        participant.move(State.DISCONNECTED)
        participant.info.disconnect_reason = reason
        participant.refresh_info()
        if not participant.hidden:
            effects += self._update(self.participants.values(), [participant.info])
        return effects + self._count()

    def _count(self) -> list[Effect]:
        """Updates the room's counters, and tells everybody when recording begins or ends."""
        visible = self._visible()
        self.info.num_participants = len(visible)
        self.info.num_publishers = sum(participant.info.is_publisher for participant in visible)
        recording = any(
            participant.permission.recorder for participant in self.participants.values()
        )
        if recording == self.info.active_recording:
            return []
        self.info.active_recording = recording
        return self._room_update()

    def _room_update(self) -> list[Effect]:
        message = SignalResponse(room_update=RoomUpdate(room=self.info))
        return [Send(sid, message) for sid in self.participants]

    def _update(
        self, receivers: Iterable[Participant], infos: Iterable[ParticipantInfo]
    ) -> list[Effect]:
        message = SignalResponse(update=ParticipantUpdate(participants=infos))
        return [Send(participant.sid, message) for participant in receivers]

    def _announce(self, participant: Participant) -> list[Effect]:
        """Sends a participant's state to everybody, or only to itself if it is hidden."""
        participant.refresh_info()
        receivers = [participant] if participant.hidden else list(self.participants.values())
        return self._update(receivers, [participant.info]) + self._count()

    def set_room_metadata(self, metadata: str) -> list[Effect]:
        self.info.metadata = metadata
        return self._room_update()

    def update_participant(
        self,
        sid: str,
        *,
        name: str = "",
        metadata: str = "",
        attributes: dict[str, str] | None = None,
        permission: ParticipantPermission | None = None,
    ) -> list[Effect]:
        """Updates the given fields; lost permissions end tracks and subscriptions at once."""
        participant = self.participants[sid]
        info = participant.info
        if name:
            info.name = name
        if metadata:
            info.metadata = metadata
        for key, value in (attributes or {}).items():
            if value:
                info.attributes[key] = value
            else:
                info.attributes.pop(key, None)
        effects: list[Effect] = []
        if permission is not None:
            was_hidden = participant.hidden
            info.permission.CopyFrom(permission)
            # A participant cannot be made a recorder, nor be hidden or shown, after it has joined.
            info.permission.hidden = was_hidden
            info.permission.recorder = participant.grants.permission.recorder
            for publication in list(participant.publications.values()):
                if not participant.may_publish(publication.info.source):
                    effects += self._revoke(participant, publication)
        effects = self._announce(participant) + effects
        if permission is not None:
            effects.append(RefreshToken(sid))
            effects += self._subscribe_all(participant)
        return effects

    def _revoke(self, participant: Participant, publication: Publication) -> list[Effect]:
        sid = publication.info.sid
        effects = self._end(participant, publication)
        message = SignalResponse(track_unpublished=TrackUnpublishedResponse(track_sid=sid))
        effects.append(Send(participant.sid, message))
        return effects

    def own_metadata(self, sid: str, request: UpdateParticipantMetadata) -> list[Effect]:
        """Applies a participant's change to its own name, metadata or attributes, if allowed."""
        participant = self.participants[sid]
        size = len(request.metadata.encode()) + sum(
            len(k.encode()) + len(v.encode()) for k, v in request.attributes.items()
        )
        if not participant.permission.can_update_metadata:
            reason = RequestResponse.NOT_ALLOWED
            text = "does not have permission to update own metadata"
        elif size > MAX_METADATA:
            reason = RequestResponse.LIMIT_EXCEEDED
            text = "metadata is too long"
        else:
            reason = RequestResponse.OK
            text = ""
        response = RequestResponse(
            request_id=request.request_id, reason=reason, message=text, update_metadata=request
        )
        effects: list[Effect] = [Send(sid, SignalResponse(request_response=response))]
        if reason == RequestResponse.OK:
            effects += self.update_participant(
                sid,
                name=request.name,
                metadata=request.metadata,
                attributes=dict(request.attributes),
            )
        return effects

    # Tracks

    def add_track(self, sid: str, request: AddTrackRequest) -> list[Effect]:
        """Answers a request to publish a track with a track sid, or with a refusal."""
        participant = self.participants[sid]
        if _too_long(request):  # not sent back with the answer either
            response = RequestResponse(
                reason=RequestResponse.LIMIT_EXCEEDED,
                message="the track's description is too long",
            )
            return [Send(sid, SignalResponse(request_response=response))]
        refusal = self._refusal(participant, request)
        if refusal:
            response = RequestResponse(
                reason=RequestResponse.NOT_ALLOWED, message=refusal, add_track=request
            )
            return [Send(sid, SignalResponse(request_response=response))]
        publication = next(
            (p for p in participant.publications.values() if p.cid == request.cid), None
        )
        if publication is None:
            info = self._track_info(request)
            publication = Publication(info, request.cid)
            participant.publications[info.sid] = publication
        answer = TrackPublishedResponse(cid=request.cid, track=publication.info)
        return [Send(sid, SignalResponse(track_published=answer))]

    def _refusal(self, participant: Participant, request: AddTrackRequest) -> str:
        if not participant.may_publish(request.source):
            return "does not have permission to publish this source"
        if request.encryption != Encryption.NONE and not self._allow_encrypted:
            return "encrypted tracks cannot be recorded and are refused"
        if request.type not in (TrackType.AUDIO, TrackType.VIDEO) or not request.cid:
            return "not a media track"
        if not STREAM.fullmatch(request.stream):
            return "the stream's name is no token"
        if len(participant.publications) >= MAX_TRACKS:
            return "too many tracks"
        return ""

    def _track_info(self, request: AddTrackRequest) -> TrackInfo:
        info = TrackInfo(
            sid=self._new_id("TR"),
            type=request.type,
            name=request.name,
            muted=request.muted,
            width=request.width,
            height=request.height,
            simulcast=len(request.layers) > 1,
            disable_dtx=request.disable_dtx,
            source=request.source,
            layers=request.layers,
            mime_type=self._mime_type(request),
            stereo=request.stereo,
            disable_red=request.disable_red,
            encryption=request.encryption,
            stream=request.stream,
            audio_features=request.audio_features,
        )
        codec = info.codecs.add(mime_type=info.mime_type, cid=request.cid)
        codec.layers.extend(request.layers)
        return info

    def _mime_type(self, request: AddTrackRequest) -> str:
        if request.type == TrackType.AUDIO:
            return "audio/opus"
        requested_codecs = [item.codec.lower() for item in request.simulcast_codecs]
        usable_codecs = [name for name in requested_codecs if name in self.video_codecs]
        return "video/" + (usable_codecs or self.video_codecs)[0].upper()

    def track_live(self, sid: str, track_sid: str, mid: str) -> list[Effect]:
        """Announces a track whose SDP negotiation has finished, and subscribes the others."""
        participant = self.participants.get(sid)
        publication = participant.publications.get(track_sid) if participant else None
        if participant is None or publication is None or publication.live:
            return []
        publication.live = True
        publication.info.mid = mid
        publication.info.codecs[0].mid = mid
        effects = self._announce(participant)
        for other in self._other_participants(sid):
            effects += self._subscribe(other, participant, publication)
        return effects

    def unpublish(self, sid: str, track_sid: str) -> list[Effect]:
        """Removes a track that its publisher has stopped, and announces the change."""
        participant = self.participants.get(sid)
        publication = participant.publications.get(track_sid) if participant else None
        if participant is None or publication is None:
            return []
        effects = self._end(participant, publication)
        return effects + self._announce(participant)

    def _end(self, participant: Participant, publication: Publication) -> list[Effect]:
        track_sid = publication.info.sid
        del participant.publications[track_sid]
        effects: list[Effect] = []
        for other in self._other_participants(participant.sid):
            other.choices.pop(track_sid, None)
            other.denied.discard(track_sid)
            if track_sid in other.subscribed:
                other.subscribed.discard(track_sid)
                effects.append(Unsubscribe(other.sid, track_sid))
        effects.append(StopTrack(participant.sid, track_sid))
        return effects

    def mute(self, sid: str, track_sid: str, muted: bool, by_server: bool = False) -> list[Effect]:
        """Mutes or unmutes; when the server does it, the publisher is told to comply."""
        participant = self.participants.get(sid)
        publication = participant.publications.get(track_sid) if participant else None
        if participant is None or publication is None:
            return []
        effects: list[Effect] = []
        if by_server:
            order = MuteTrackRequest(sid=track_sid, muted=muted)
            effects.append(Send(sid, SignalResponse(mute=order)))
        if publication.info.muted != muted:
            publication.info.muted = muted
            effects.append(SetMuted(sid, track_sid, muted))
            if publication.live:
                effects += self._announce(participant)
        return effects

    # Subscriptions

    def _subscribe_all(self, participant: Participant) -> list[Effect]:
        effects: list[Effect] = []
        for publisher in self._other_participants(participant.sid):
            for publication in publisher.publications.values():
                effects += self._subscribe(participant, publisher, publication)
        return effects

    def _subscribe(
        self, participant: Participant, publisher: Participant, publication: Publication
    ) -> list[Effect]:
        """Updates one subscription to match permissions and the subscriber's choice."""
        track_sid = publication.info.sid
        if not publication.live:
            return []
        effects: list[Effect] = []
        is_allowed = publisher.lets_subscribe(participant, track_sid)
        if is_allowed == (track_sid in participant.denied):
            (participant.denied.discard if is_allowed else participant.denied.add)(track_sid)
            update = SubscriptionPermissionUpdate(
                participant_sid=publisher.sid, track_sid=track_sid, allowed=is_allowed
            )
            message = SignalResponse(subscription_permission_update=update)
            effects.append(Send(participant.sid, message))
        should_subscribe = (
            is_allowed
            and participant.permission.can_subscribe
            and participant.choices.get(track_sid, participant.auto_subscribe)
        )
        if should_subscribe and track_sid not in participant.subscribed:
            participant.subscribed.add(track_sid)
            effects.append(Subscribe(participant.sid, publisher.sid, track_sid))
        elif not should_subscribe and track_sid in participant.subscribed:
            participant.subscribed.discard(track_sid)
            effects.append(Unsubscribe(participant.sid, track_sid))
        return effects

    def choose(
        self,
        sid: str,
        subscribe: bool,
        track_sids: Iterable[str],
        participant_tracks: Iterable[ParticipantTracks] = (),
    ) -> list[Effect]:
        """Subscribes to or unsubscribes from tracks at a participant's request. Idempotent."""
        participant = self.participants[sid]
        wanted = {*track_sids, *(t for group in participant_tracks for t in group.track_sids)}
        effects: list[Effect] = []
        for publisher in self._other_participants(sid):
            for track_sid, publication in publisher.publications.items():
                if track_sid in wanted:
                    participant.choices[track_sid] = subscribe
                    effects += self._subscribe(participant, publisher, publication)
        return effects

    def restrict(self, sid: str, rules: SubscriptionPermission) -> list[Effect]:
        """Applies a publisher's rules on who may subscribe to its tracks."""
        publisher = self.participants[sid]
        publisher.track_rules = TrackRules(rules)
        effects: list[Effect] = []
        for participant in self._other_participants(sid):
            for publication in publisher.publications.values():
                effects += self._subscribe(participant, publisher, publication)
        return effects

    # Data

    def data(self, sid: str, channel: str, packet: DataPacket) -> list[Effect]:
        """Stamps a data packet with its sender and forwards it, if the sender may send data."""
        participant = self.participants.get(sid)
        if participant is None or not participant.permission.can_publish_data:
            return []
        packet.participant_sid = "" if participant.hidden else sid
        packet.participant_identity = "" if participant.hidden else participant.identity
        if packet.HasField("user"):
            packet.user.participant_sid = packet.participant_sid
            packet.user.participant_identity = packet.participant_identity
        return self.deliver(channel, packet, exclude=sid)

    def deliver(self, channel: str, packet: DataPacket, exclude: str = "") -> list[Effect]:
        """Sends a data packet to its named recipients, or to everybody if it names none."""
        identities = {*packet.destination_identities, *packet.user.destination_identities}
        sids = set(packet.user.destination_sids)
        data = packet.SerializeToString()
        everybody = not identities and not sids
        return [
            Deliver(participant.sid, channel, data)
            for participant in self._other_participants(exclude)
            if everybody or participant.identity in identities or participant.sid in sids
        ]


def _too_long(request: AddTrackRequest) -> bool:
    """Returns whether a track's description, which is broadcast often, exceeds the limits."""
    texts = (request.cid, request.name, request.stream)
    lists = (request.layers, request.simulcast_codecs, request.audio_features)
    return any(len(text) > MAX_TEXT for text in texts) or any(
        len(listed) > MAX_LISTED for listed in lists
    )
