"""The control process's store of room state, for restoring a lost worker's rooms. Pure."""

from collections.abc import Iterator

from livekit.protocol.models import Room as RoomInfo
from livekit.protocol.room import CreateRoomRequest

from signaling.permissions import Permissions, Revocations, RoomSnapshot

PERMISSIONS_PER_MESSAGE = 200  # keeps a snapshot far below the channel's message size


class RoomStore:
    """RoomService's rooms, permission changes and revocations, kept to restore a lost worker."""

    def __init__(self) -> None:
        self.revocations = Revocations()
        self.permissions = Permissions()
        self._created: dict[str, CreateRoomRequest] = {}

    def created(self, info: RoomInfo) -> None:
        """Stores the settings of a room that RoomService has created or changed."""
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
        """Drops an ended room's settings and permissions. Revoked tokens stay revoked."""
        self._created.pop(room, None)
        self.permissions.forget(room)

    def restored(self, room: str) -> Iterator[RoomSnapshot]:
        """Yields the snapshots with which a new worker restores a lost room."""
        people = list(self.permissions.of_room(room))
        created = self._created.get(room)
        if created is not None:
            yield RoomSnapshot(room, created, ())
        for start in range(0, len(people), PERMISSIONS_PER_MESSAGE):
            yield RoomSnapshot(room, None, tuple(people[start : start + PERMISSIONS_PER_MESSAGE]))
