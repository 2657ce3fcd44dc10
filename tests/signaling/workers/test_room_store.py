"""The control process's room store, and restoring its snapshots on a worker."""

import json

from livekit.protocol.models import ParticipantPermission
from livekit.protocol.models import Room as RoomInfo

from signaling.config import MediaConfig
from signaling.engine import Engine
from signaling.permissions import MAX_KEPT, Permissions, Revocations, RoomSnapshot
from signaling.tokens import Grants
from signaling.workers import channel
from signaling.workers.room_store import RoomStore

MUZZLED = ParticipantPermission(can_subscribe=True, can_publish=False)


def grants(issued: float, identity: str = "an", **video: object) -> Grants:
    return Grants(identity, identity, "", {}, issued, {"room": "r", "roomJoin": True, **video})


def through_the_channel(memory: RoomStore, room: str) -> list[RoomSnapshot]:
    """Returns the room's snapshots after sending them through a worker channel."""
    near, far = channel.pair()
    with near, far:
        sent = list(memory.restored(room))
        for part in sent:
            channel.send(near, channel.RESTORE, json.dumps(part.to_json()).encode())
        received = [channel.receive(far) for _ in sent]
    assert {kind for kind, _, _ in received} <= {channel.RESTORE}
    return [RoomSnapshot.from_json(json.loads(body)) for _, body, _ in received]


def test_room_settings_and_permissions_are_restored_on_another_worker() -> None:
    store = RoomStore()
    store.created(RoomInfo(name="r", metadata="m" * 60_000, empty_timeout=7, max_participants=9))
    for number in range(450):
        store.permissions.set("r", f"member {number}", 100.0, MUZZLED)
    engine = Engine(MediaConfig("key", "s" * 32))
    for part in through_the_channel(store, "r"):
        engine.restore(part)
    info = engine.rooms["r"].state.info
    assert (len(info.metadata), info.empty_timeout, info.max_participants) == (60_000, 7, 9)
    permissions = engine._permissions
    assert not permissions.of(grants(99, "member 449")).can_publish
    assert permissions.of(grants(99, "member 450")).can_publish


def test_forgotten_room_has_nothing_to_restore() -> None:
    memory = RoomStore()
    memory.created(RoomInfo(name="r"))
    memory.permissions.set("r", "an", 1, MUZZLED)
    memory.forget("r")
    assert list(memory.restored("r")) == []
    assert not memory.was_created("r")


def test_permission_change_applies_only_to_earlier_tokens() -> None:
    permissions = Permissions()
    permissions.set("r", "an", 100.0, MUZZLED)
    assert not permissions.of(grants(100)).can_publish
    assert permissions.of(grants(101)).can_publish
    assert permissions.of(grants(99, "binh")).can_publish


def test_permission_change_cannot_alter_hidden_or_recorder_flags() -> None:
    permissions = Permissions()
    permissions.set("r", "an", 100.0, ParticipantPermission(hidden=True, recorder=True))
    assert not permissions.of(grants(99)).hidden
    permissions.set("r", "an", 100.0, ParticipantPermission())
    effective = permissions.of(grants(99, hidden=True, recorder=True))
    assert effective.hidden
    assert effective.recorder


def test_revocation_covers_earlier_tokens_and_storage_is_bounded() -> None:
    revoked = Revocations()
    revoked.add("r", "an", 100.0)
    assert revoked.cover(grants(100))
    assert not revoked.cover(grants(101))
    assert not revoked.cover(grants(99, "binh"))
    for number in range(MAX_KEPT):
        revoked.add("r", f"member {number}", 100.0)
    assert not revoked.cover(grants(100)), "the oldest goes"
    permissions = Permissions()
    for number in range(MAX_KEPT + 5):
        permissions.set(f"room {number % 100}", f"member {number}", 100.0, MUZZLED)
    assert sum(len(list(permissions.of_room(f"room {n}"))) for n in range(100)) <= MAX_KEPT
