"""The control process's store of room state, from which a lost worker's rooms are restored.
Pure."""

from __future__ import annotations

from collections.abc import Iterator

from livekit.protocol.models import Room as RoomInfo
from livekit.protocol.room import CreateRoomRequest

from signaling.permissions import Permissions, Revocations
from signaling.room_snapshot import RoomSnapshot

PERMISSIONS_PER_MESSAGE = 200  # keeps a snapshot far below the channel's message size


class RoomStore:
    """Rooms made or changed by RoomService, rights changed by it, tokens revoked by it."""

    def __init__(self) -> None:
        self.revocations = Revocations()
        self.permissions = Permissions()
        self._created: dict[str, CreateRoomRequest] = {}

    def created(self, info: RoomInfo) -> None:
        """RoomService has made this room, or changed its metadata."""
        self._created[info.name] = CreateRoomRequest(
            name=info.name,
            metadata=info.metadata,
            empty_timeout=info.empty_timeout,
            departure_timeout=info.departure_timeout,
            max_participants=info.max_participants,
        )

    def was_created(self, room: str) -> bool:
        return room in self._created

    def forget(self, room: str) -> None:
        """The room has ended. Revoked tokens stay revoked."""
        self._created.pop(room, None)
        self.permissions.forget(room)

    def restored(self, room: str) -> Iterator[RoomSnapshot]:
        """What a worker must know before people come to a room that another has lost."""
        people = list(self.permissions.of_room(room))
        created = self._created.get(room)
        if created is not None:
            yield RoomSnapshot(room, created, ())
        for start in range(0, len(people), PERMISSIONS_PER_MESSAGE):
            yield RoomSnapshot(room, None, tuple(people[start : start + PERMISSIONS_PER_MESSAGE]))
