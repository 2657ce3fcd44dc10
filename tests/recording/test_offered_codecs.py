"""Tests that a session's room takes only video that the recorder can write."""

from collections.abc import AsyncIterator
from types import SimpleNamespace

import pytest
from livekit import api
from livekit.protocol.models import ParticipantInfo, TrackInfo, TrackSource, TrackType
from livekit.protocol.rtc import AddTrackRequest, SessionDescription, SignalRequest, SignalResponse

from server.meeting.live.media import member_token
from signaling.client.negotiation import RECEIVED
from signaling.client.roster import Roster
from signaling.config import VIDEO_CODECS, MediaConfig
from signaling.engine import Engine
from signaling.messages import JoinParameters
from signaling.send_queue import SendQueue
from signaling.wire import sdp
from tests.signaling.offers import OFFER

KEY, SECRET = "key", "a-secret-for-tests-of-32-bytes-or-more"
CONFIG = SimpleNamespace(livekit_api_key=KEY, livekit_api_secret=SimpleNamespace(value=SECRET))
WRITTEN = RECEIVED["video"]

pytestmark = pytest.mark.parametrize("codec", VIDEO_CODECS)


@pytest.fixture
async def engine(codec: str) -> AsyncIterator[Engine]:
    running = Engine(MediaConfig(KEY, SECRET, udp_port=0, tcp_port=0, video_codecs=(codec,)))
    await running.start()
    yield running
    await running.stop()


def publish(
    engine: Engine, token: str, codecs: tuple[str, ...], offer_first: bool = False
) -> SimpleNamespace:
    """Joins with a camera that has `codecs` and asks for the first; returns the replies."""
    queue = SendQueue()
    connection = engine.connect(engine.authorise_join(token), JoinParameters(single=True), queue)
    track = AddTrackRequest(cid="mic", type=TrackType.VIDEO, source=TrackSource.CAMERA)
    track.simulcast_codecs.add(codec=codecs[0])
    numbered = dict(enumerate(codecs, 96))
    text = OFFER.partition("a=rtpmap")[0].replace("m=audio", "m=video")
    text = text.replace("111", " ".join(map(str, numbered)))
    text += "".join(f"a=rtpmap:{n} {name.upper()}/90000\n" for n, name in numbered.items())
    offer = SessionDescription(type="offer", sdp=text)
    requests = [SignalRequest(add_track=track), SignalRequest(offer=offer)]
    ordered_requests = reversed(requests) if offer_first else requests
    for request in ordered_requests:
        assert engine.receive(connection, request.SerializeToString())
    replies = SimpleNamespace()
    while not queue.queue.empty():
        message = SignalResponse.FromString(queue.queue.get_nowait())
        setattr(replies, name := message.WhichOneof("message"), getattr(message, name))
    return replies


def accepted(replies: SimpleNamespace) -> set[str]:
    (section,) = sdp.parse(replies.answer.sdp).sections
    return {codec.name for codec in section.codecs.values() if section.direction == "recvonly"}


def offered(replies: SimpleNamespace) -> set[str]:
    listed = [*replies.join.enabled_publish_codecs, *replies.join.room.enabled_codecs]
    mimes = [replies.track_published.track.mime_type, *(codec.mime for codec in listed)]
    return {mime.lower().removeprefix("video/") for mime in mimes if mime.startswith("video/")}


@pytest.mark.parametrize("offer_first", [False, True])
async def test_session_gets_recordable_codec_without_recorder_and_in_recreated_room(
    engine: Engine, codec: str, offer_first: bool
) -> None:
    token = member_token(CONFIG, "session", "an")
    for _ in range(2):
        replies = publish(engine, token, (codec, *VIDEO_CODECS), offer_first)
        assert offered(replies) == accepted(replies) == {WRITTEN}
        engine.delete_room("session")  # as a restart does
        token = replies.refresh_token


async def test_other_codec_is_refused_in_session_and_works_in_other_room(
    engine: Engine, codec: str
) -> None:
    engine.create_room("session")
    replies = publish(engine, member_token(CONFIG, "session", "an"), (codec,))
    assert accepted(replies) == {codec} & {WRITTEN}
    grants = api.VideoGrants(room_join=True, room="other")
    token = api.AccessToken(KEY, SECRET).with_identity("an").with_grants(grants).to_jwt()
    replies = publish(engine, token, (codec,))
    assert offered(replies) == accepted(replies) == {codec}


def test_track_that_cannot_be_recorded_is_logged_once(
    codec: str, caplog: pytest.LogCaptureFixture
) -> None:
    roster = Roster("PA_recorder")
    for mime in ("", f"video/{codec.upper()}", f"video/{codec.upper()}"):
        tracks = [TrackInfo(sid="TR_1", mime_type=mime), TrackInfo(mime_type="audio/red")]
        roster.update([ParticipantInfo(sid="PA_1", identity="an", tracks=tracks)])
    assert caplog.text.count("cannot be recorded") == (codec != WRITTEN)
