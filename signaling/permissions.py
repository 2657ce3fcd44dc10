"""Token revocations, permission changes and room snapshots, which apply on rejoining. Pure."""

import base64
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from livekit.protocol.models import ParticipantPermission
from livekit.protocol.room import CreateRoomRequest

from signaling.tokens import Grants

MAX_KEPT = 10_000  # entries of each kind; the oldest is evicted


class Revocations:
    """The revoked join tokens of removed participants."""

    def __init__(self) -> None:
        self._revoked_until: dict[tuple[str, str], float] = {}

    def add(self, room: str, identity: str, until: float) -> None:
        """Refuses tokens of that participant issued up to `until` (Unix seconds)."""
        if len(self._revoked_until) >= MAX_KEPT:
            del self._revoked_until[next(iter(self._revoked_until))]
        self._revoked_until[room, identity] = until

    def cover(self, grants: Grants) -> bool:
        return grants.issued <= self._revoked_until.get((grants.room, grants.identity), -1.0)


class _Change(NamedTuple):
    at: float  # Unix seconds
    permission: ParticipantPermission


class Permissions:
    """Permissions set by UpdateParticipant, kept in case the room's worker is lost.

    They override only tokens that were issued before the change.
    """

    def __init__(self) -> None:
        self._rooms: dict[str, dict[str, _Change]] = {}
        self._count = 0

    def set(
        self, room: str, identity: str, changed: float, permission: ParticipantPermission
    ) -> None:
        """Stores a participant's new permissions; `changed` is in Unix seconds."""
        people = self._rooms.setdefault(room, {})
        if identity not in people:
            if self._count >= MAX_KEPT:
                self.forget(next(iter(self._rooms)))
                people = self._rooms.setdefault(room, {})
            self._count += 1
        people[identity] = _Change(changed, permission)

    def of(self, grants: Grants) -> ParticipantPermission:
        """Returns a joining participant's permissions: the token's, or a later change."""
        token_permission = grants.permission
        change = self._rooms.get(grants.room, {}).get(grants.identity)
        if change is None or grants.issued > change.at:
            return token_permission
        permission = ParticipantPermission()
        permission.CopyFrom(change.permission)
        permission.hidden = token_permission.hidden  # fixed at joining
        permission.recorder = token_permission.recorder  # fixed at joining
        return permission

    def of_room(self, room: str) -> Iterator[tuple[str, float, ParticipantPermission]]:
        """Yields (identity, time of change, permissions) for each change in a room."""
        for identity, (changed_at, permission) in self._rooms.get(room, {}).items():
            yield identity, changed_at, permission

    def forget(self, room: str) -> None:
        self._count -= len(self._rooms.pop(room, {}))


@dataclass(frozen=True, slots=True)
class RoomSnapshot:
    """A room's settings and changed permissions, for restoring it after its worker is lost."""

    room: str
    created: CreateRoomRequest | None
    permissions: tuple[tuple[str, float, ParticipantPermission], ...]

    def to_json(self) -> dict[str, Any]:
        return {
            "room": self.room,
            "created": _to_base64(self.created.SerializeToString()) if self.created else None,
            "permissions": [
                [identity, changed_at, _to_base64(permission.SerializeToString())]
                for identity, changed_at, permission in self.permissions
            ],
        }

    @classmethod
    def from_json(cls, value: Mapping[str, Any]) -> RoomSnapshot:
        encoded_settings = value["created"]
        return cls(
            value["room"],
            CreateRoomRequest.FromString(_from_base64(encoded_settings))
            if encoded_settings is not None
            else None,
            tuple(
                (identity, changed_at, ParticipantPermission.FromString(_from_base64(permission)))
                for identity, changed_at, permission in value["permissions"]
            ),
        )


def _to_base64(data: bytes) -> str:
    return base64.b64encode(data).decode()


def _from_base64(text: str) -> bytes:
    return base64.b64decode(text)
