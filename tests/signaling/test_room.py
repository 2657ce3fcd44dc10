"""Tests the media room's state machine and its messages, without sockets or a clock."""

import gc
import itertools
import time
from typing import Any

import pytest
from livekit.protocol.models import (
    AudioTrackFeature,
    DataPacket,
    DisconnectReason,
    Encryption,
    ParticipantInfo,
    ParticipantPermission,
    TrackSource,
    TrackType,
    UserPacket,
    VideoLayer,
)
from livekit.protocol.models import Room as RoomInfo
from livekit.protocol.rtc import (
    AddTrackRequest,
    RequestResponse,
    SignalResponse,
    SimulcastCodec,
    SubscriptionPermission,
    TrackPermission,
    UpdateParticipantMetadata,
)

from signaling.effects import (
    Deliver,
    Disconnect,
    Effect,
    Send,
    SetMuted,
    StopTrack,
    Subscribe,
    Unsubscribe,
)
from signaling.participant import TRANSITIONS, Participant, State
from signaling.room import Room
from signaling.tokens import Grants


@pytest.fixture
def room() -> Room:
    numbers = itertools.count(1)
    return Room(RoomInfo(name="r"), lambda prefix: f"{prefix}_{next(numbers)}", ("vp8",))


def enter(room: Room, identity: str, **grants: Any) -> Participant:
    claims = Grants(identity, identity, "", {}, 0, {"roomJoin": True, "room": "r"} | grants)
    info = ParticipantInfo(sid=f"PA_{identity}", identity=identity, permission=claims.permission)
    participant = Participant(info, claims)
    room.join(participant)
    room.enter(participant.sid)
    room.activate(participant.sid)
    return participant


def publish(room: Room, participant: Participant, **fields: Any) -> tuple[str, list[Effect]]:
    request = AddTrackRequest(
        **({"cid": "c", "type": TrackType.VIDEO, "source": TrackSource.CAMERA} | fields)
    )
    (answer,) = room.add_track(participant.sid, request)
    assert isinstance(answer, Send)
    sid = answer.message.track_published.track.sid
    return sid, room.track_live(participant.sid, sid, "7")


def messages(effects: list[Effect], sid: str, kind: str) -> list[SignalResponse]:
    return [
        e.message
        for e in effects
        if isinstance(e, Send) and e.sid == sid and e.message.WhichOneof("message") == kind
    ]


def test_a_track_is_announced_before_it_is_subscribed(room: Room) -> None:
    lan, minh = enter(room, "lan"), enter(room, "minh")
    sid, effects = publish(room, lan)
    kinds = [type(e).__name__ for e in effects if e.sid == minh.sid]
    assert kinds == ["Send", "Subscribe"]
    (update,) = messages(effects, minh.sid, "update")
    assert [t.sid for t in update.update.participants[0].tracks] == [sid]


def test_late_joiner_is_subscribed_to_existing_tracks(room: Room) -> None:
    lan = enter(room, "lan")
    sid, _ = publish(room, lan)
    grants = Grants("minh", "", "", {}, 0, {"roomJoin": True, "room": "r"})
    minh = Participant(
        ParticipantInfo(sid="PA_m", identity="minh", permission=grants.permission), grants
    )
    room.join(minh)
    assert [t.sid for p in room.described_to(minh) for t in p.tracks] == [sid]
    assert room.enter(minh.sid) == [Subscribe("PA_m", lan.sid, sid)]


def test_second_join_with_same_identity_disconnects_first(room: Room) -> None:
    lan = enter(room, "lan")
    grants = lan.grants
    again = Participant(
        ParticipantInfo(sid="PA_2", identity="lan", permission=grants.permission), grants
    )
    effects = room.join(again)
    assert Disconnect(lan.sid, DisconnectReason.DUPLICATE_IDENTITY) in effects
    assert list(room.participants) == ["PA_2"]


def test_hidden_recorder_is_not_announced_but_recording_is(room: Room) -> None:
    lan = enter(room, "lan")
    grants = Grants("rec", "", "", {}, 0, {"hidden": True, "recorder": True, "room": "r"})
    recorder = Participant(
        ParticipantInfo(sid="PA_r", identity="rec", permission=grants.permission), grants
    )
    effects = room.join(recorder) + room.activate("PA_r")
    assert not messages(effects, lan.sid, "update")
    assert messages(effects, lan.sid, "room_update")[0].room_update.room.active_recording
    assert room.described_to(lan) == []
    gone = room.leave("PA_r")
    assert not messages(gone, lan.sid, "update")
    assert not room.info.active_recording


def test_a_hidden_participant_cannot_publish(room: Room) -> None:
    ghost = enter(room, "ghost", hidden=True)
    (answer,) = room.add_track(ghost.sid, AddTrackRequest(cid="c", type=TrackType.VIDEO))
    assert isinstance(answer, Send)
    assert answer.message.request_response.reason == RequestResponse.NOT_ALLOWED


@pytest.mark.parametrize(
    "fields",
    [
        {"encryption": Encryption.GCM},
        {"source": TrackSource.SCREEN_SHARE},
        {"type": TrackType.DATA},
        {"cid": ""},
    ],
)
def test_a_track_that_is_not_allowed_is_refused_with_a_reason(room: Room, fields: dict[str, Any]):
    lan = enter(room, "lan", canPublishSources=["camera"])
    request = AddTrackRequest(
        **({"cid": "c", "type": TrackType.VIDEO, "source": TrackSource.CAMERA} | fields)
    )
    (answer,) = room.add_track(lan.sid, request)
    assert isinstance(answer, Send)
    response = answer.message.request_response
    assert response.reason == RequestResponse.NOT_ALLOWED
    assert response.message
    assert not lan.publications


def test_rooms_codec_overrides_publishers_preference(room: Room) -> None:
    lan = enter(room, "lan")
    sid, _ = publish(room, lan, simulcast_codecs=[SimulcastCodec(codec="h264", cid="c")])
    assert lan.publications[sid].info.mime_type == "video/VP8"


def test_revoking_publish_permission_unpublishes_track(room: Room) -> None:
    lan, minh = enter(room, "lan"), enter(room, "minh")
    sid, _ = publish(room, lan)
    effects = room.update_participant(lan.sid, permission=ParticipantPermission(can_subscribe=True))
    assert Unsubscribe(minh.sid, sid) in effects
    assert StopTrack(lan.sid, sid) in effects
    assert messages(effects, lan.sid, "track_unpublished")
    assert not messages(effects, minh.sid, "update")[0].update.participants[0].tracks


def test_permission_update_cannot_grant_hidden_or_recorder(room: Room) -> None:
    lan = enter(room, "lan")
    room.update_participant(lan.sid, permission=ParticipantPermission(hidden=True, recorder=True))
    assert not lan.permission.hidden
    assert not lan.permission.recorder


def test_subscription_permissions_restrict_members_but_not_recorder(room: Room) -> None:
    lan, minh = enter(room, "lan"), enter(room, "minh")
    recorder = enter(room, "rec", hidden=True, recorder=True)
    sid, _ = publish(room, lan)
    effects = room.restrict(lan.sid, SubscriptionPermission())
    assert Unsubscribe(minh.sid, sid) in effects
    assert Unsubscribe(recorder.sid, sid) not in effects
    (update,) = messages(effects, minh.sid, "subscription_permission_update")
    assert not update.subscription_permission_update.allowed
    allowing = TrackPermission(participant_identity="minh", track_sids=[sid])
    effects = room.restrict(lan.sid, SubscriptionPermission(track_permissions=[allowing]))
    assert Subscribe(minh.sid, lan.sid, sid) in effects


@pytest.mark.slow
def test_permission_list_cost_does_not_scale_with_room_size(room: Room) -> None:
    lan = enter(room, "lan")
    few = [enter(room, f"p{n}") for n in range(8)]
    sid, _ = publish(room, lan)
    rules = [TrackPermission(participant_identity=f"q{n}") for n in range(100_000)]
    rules.append(TrackPermission(participant_identity="p7", track_sids=[sid]))
    allowed = SubscriptionPermission(track_permissions=rules)

    def cost() -> float:
        gc.disable()  # one full collection in a large test process costs more than the call
        try:
            began = time.thread_time()
            room.restrict(lan.sid, allowed)
            return time.thread_time() - began
        finally:
            gc.enable()

    for_few = cost()
    others = [*few, *(enter(room, f"p{n}") for n in range(8, 100))]
    assert cost() < 4 * for_few  # it was twelve times as much
    assert [other.identity for other in others if sid in other.subscribed] == ["p7"]


@pytest.mark.parametrize(
    "fields",
    [
        {"name": "x" * 10_000},
        {"stream": "x" * 10_000},
        {"cid": "x" * 10_000},
        {"layers": [VideoLayer(width=n) for n in range(1000)]},
        {"audio_features": [AudioTrackFeature.TF_STEREO] * 1000},
    ],
)
def test_oversized_track_description_is_refused(room: Room, fields: dict[str, Any]) -> None:
    """Track descriptions are sent to every participant again with each change."""
    lan = enter(room, "lan")
    enter(room, "minh")
    request = AddTrackRequest(
        **({"cid": "c", "type": TrackType.VIDEO, "source": TrackSource.CAMERA} | fields)
    )
    (answer,) = room.add_track(lan.sid, request)
    assert isinstance(answer, Send)
    refused = answer.message.request_response
    assert refused.reason == RequestResponse.LIMIT_EXCEEDED
    assert answer.message.ByteSize() < 1000


@pytest.mark.parametrize("stream", ["x\r\na=candidate:1 1 udp 1 192.0.2.1 9 typ host", "a b", "ơ"])
def test_stream_id_cannot_inject_sdp_lines(room: Room, stream: str) -> None:
    """A track's stream id is written into the SDP offers to all other participants."""
    lan = enter(room, "lan")
    request = {"cid": "c", "type": TrackType.VIDEO, "source": TrackSource.CAMERA}
    (answer,) = room.add_track(lan.sid, AddTrackRequest(**request, stream=stream))
    assert isinstance(answer, Send)
    assert answer.message.request_response.reason == RequestResponse.NOT_ALLOWED
    publish(room, lan, stream="camera_1.a+b")


def test_subscription_changes_are_idempotent(room: Room) -> None:
    lan, minh = enter(room, "lan"), enter(room, "minh")
    sid, _ = publish(room, lan)
    assert room.choose(minh.sid, True, [sid]) == []
    assert room.choose(minh.sid, False, [sid]) == [Unsubscribe(minh.sid, sid)]
    assert room.choose(minh.sid, False, [sid]) == []


def test_publisher_is_not_notified_of_own_unpublish(room: Room) -> None:
    lan = enter(room, "lan")
    sid, _ = publish(room, lan)
    effects = room.unpublish(lan.sid, sid)
    assert not messages(effects, lan.sid, "track_unpublished")
    assert room.unpublish(lan.sid, sid) == []


def test_a_mute_stops_media_and_is_announced(room: Room) -> None:
    lan, minh = enter(room, "lan"), enter(room, "minh")
    sid, _ = publish(room, lan)
    effects = room.mute(lan.sid, sid, True, by_server=True)
    assert SetMuted(lan.sid, sid, True) in effects
    assert messages(effects, lan.sid, "mute")
    assert messages(effects, minh.sid, "update")[0].update.participants[0].tracks[0].muted


def test_updating_own_metadata_requires_permission(room: Room) -> None:
    lan = enter(room, "lan")
    request = UpdateParticipantMetadata(metadata="m", name="N", request_id=4)
    (answer,) = room.own_metadata(lan.sid, request)
    assert isinstance(answer, Send)
    assert answer.message.request_response.reason == RequestResponse.NOT_ALLOWED
    assert answer.message.request_response.request_id == 4
    minh = enter(room, "minh", canUpdateOwnMetadata=True)
    effects = room.own_metadata(minh.sid, request)
    assert minh.info.metadata == "m"
    assert messages(effects, lan.sid, "update")


def test_data_packet_names_real_sender_and_reaches_only_recipients(room: Room) -> None:
    lan, minh = enter(room, "lan"), enter(room, "minh")
    hoa = enter(room, "hoa", canPublishData=False)
    packet = DataPacket(user=UserPacket(payload=b"x"), participant_identity="minh")
    effects = room.data(lan.sid, "_reliable", packet)
    assert {e.sid for e in effects} == {minh.sid, hoa.sid}
    assert isinstance(effects[0], Deliver)
    assert DataPacket.FromString(effects[0].data).participant_identity == "lan"
    named = DataPacket(user=UserPacket(payload=b"x"), destination_identities=["hoa"])
    assert {e.sid for e in room.data(lan.sid, "_reliable", named)} == {hoa.sid}
    assert room.data(hoa.sid, "_reliable", packet) == []


def test_repeated_activation_is_noop_and_departed_participant_state_is_final(room: Room) -> None:
    lan = enter(room, "lan")
    assert lan.info.state == State.ACTIVE
    assert room.activate(lan.sid) == []
    room.leave(lan.sid)
    for state in TRANSITIONS:
        assert not lan.move(state)


def test_room_operations_on_unknown_participant_have_no_effect(room: Room) -> None:
    assert room.leave("PA_none") == []
    assert room.activate("PA_none") == []
    assert room.track_live("PA_none", "TR_x", "0") == []
    assert room.unpublish("PA_none", "TR_x") == []
    assert room.mute("PA_none", "TR_x", True) == []
    assert room.data("PA_none", "_lossy", DataPacket()) == []
