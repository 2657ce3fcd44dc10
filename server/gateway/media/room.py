"""A call's place in the session's media room, as an ordinary client of the engine."""

from collections.abc import Callable, Sequence

from server.base.gateway_protocol import Admission
from server.gateway.media.sound import Mixer
from server.gateway.media.speaker import SpeakerChoice
from signaling.client.client import HeadlessClient
from signaling.client.interface import Participant, QuietHandler, RemoteTrack, rtp
from signaling.client.publication import Publication

CAMERA_SIZE = (640, 360)
SOUND_SOURCES = ("microphone", "screen_share_audio")


class Room(QuietHandler):
    """Joins while the application admits the call. Subscribes to all sound and one picture."""

    def __init__(self, url: str, mixer: Mixer, *, camera: bool) -> None:
        self._mixer = mixer
        self._token = ""
        self._watched = ""
        self._client = client = HeadlessClient(url, lambda: self._token, self, auto_subscribe=False)
        self._microphone = client.publish_live("microphone")
        self._camera = client.publish_live("camera", CAMERA_SIZE, muted=True) if camera else None
        self._camera_allowed = self._camera_works = False
        self.speakers = SpeakerChoice()
        # Takes the watched track's packets, and None when its stream begins anew.
        self.on_picture: Callable[[rtp.Packet | None], None] = lambda packet: None

    @property
    def joined(self) -> bool:
        return bool(self._token) and self._client.publishing

    @property
    def failure(self) -> str:
        """Why an admitted call is not in the room, if that is known."""
        return self._client.failure if self._token and not self._client.connected else ""

    @property
    def is_microphone_on(self) -> bool:
        return self.joined and not self._microphone.muted

    @property
    def camera_needs_keyframe(self) -> bool:
        return self._camera is not None and self._camera.keyframe_wanted

    async def apply(self, admission: Admission) -> None:
        self._token = admission.token
        self._set_muted(self._microphone, admission.muted)
        self._camera_allowed = not admission.camera_off
        self._update_camera()
        if self._token:
            await self._client.start()
            self._client.restart()
        else:
            self.on_closed("", True)
            await self._client.stop()

    def poll(self) -> None:
        self._client.poll()

    def watch(self, track: str) -> None:
        self._watched = track
        self._subscribe()

    def request_keyframe(self, track: str) -> None:
        self._client.request_keyframe(track)

    def send_sound(self, packet: bytes, level: int, at: float) -> None:
        self._client.send(self._microphone, packet, at, level)

    def send_picture(self, frame: bytes, at: float) -> None:
        if self._camera and self._token:
            self._client.send(self._camera, frame, at)

    def switch_camera(self, on: bool) -> None:
        if on != self._camera_works:
            self._camera_works = on
            self._update_camera()

    def _update_camera(self) -> None:
        if self._camera:
            self._set_muted(self._camera, not (self._camera_allowed and self._camera_works))

    def on_participants(self, participants: Sequence[Participant]) -> None:
        self.speakers.participants = participants if self._token else ()
        self._subscribe()

    def on_speakers(self, levels: Sequence[tuple[str, float]]) -> None:
        self.speakers.note_levels(levels)

    def on_track(self, track: RemoteTrack) -> None:
        if track.sid == self._watched:
            self.on_picture(None)

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        if not self._token or (parsed := rtp.parse(packet)) is None:
            return
        if track.kind == "audio":
            self._mixer.push(track.sid, parsed, rtp.audio_level(parsed, track.level_id))
        elif track.sid == self._watched:
            self.on_picture(parsed)

    def on_closed(self, reason: str, final: bool) -> None:
        self._mixer.forget_voices()
        self.speakers.participants = ()

    def _set_muted(self, publication: Publication, muted: bool) -> None:
        if publication.muted != muted:
            self._client.set_muted(publication, muted)

    def _subscribe(self) -> None:
        self._client.subscribe(
            frozenset(
                track
                for participant in self.speakers.participants
                for track, source, _ in participant.tracks
                if source in SOUND_SOURCES or track == self._watched
            )
        )
