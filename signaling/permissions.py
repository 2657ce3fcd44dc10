"""Token revocations, permission changes and room snapshots, which apply on rejoining. Pure."""

from __future__ import annotations

import base64
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from livekit.protocol.models import ParticipantPermission
from livekit.protocol.room import CreateRoomRequest

from signaling.tokens import Grants

MAX_KEPT = 10_000  # entries of each kind; the oldest is evicted


class Revocations:
    """The revoked join tokens of removed participants."""

    def __init__(self) -> None:
        self._until: dict[tuple[str, str], float] = {}

    def add(self, room: str, identity: str, until: float) -> None:
        """Refuses tokens of that participant issued up to `until` (Unix seconds)."""
        if len(self._until) >= MAX_KEPT:
            del self._until[next(iter(self._until))]
        self._until[room, identity] = until

    def cover(self, grants: Grants) -> bool:
        return grants.issued <= self._until.get((grants.room, grants.identity), -1.0)


class Permissions:
    """Permissions set by UpdateParticipant, kept in case the room's worker is lost.

    They override only tokens that were issued before the change.
    """

    def __init__(self) -> None:
        self._rooms: dict[str, dict[str, tuple[float, ParticipantPermission]]] = {}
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
        people[identity] = changed, permission

    def of(self, grants: Grants) -> ParticipantPermission:
        """Returns a joining participant's permissions: the token's, or a later change."""
        own = grants.permission
        changed, permission = self._rooms.get(grants.room, {}).get(grants.identity, (-1.0, own))
        if grants.issued > changed:
            return own
        bound = ParticipantPermission()
        bound.CopyFrom(permission)
        bound.hidden = own.hidden  # fixed at joining
        bound.recorder = own.recorder  # fixed at joining
        return bound

    def of_room(self, room: str) -> Iterator[tuple[str, float, ParticipantPermission]]:
        """Yields (identity, time of change, permissions) for each change in a room."""
        for identity, (changed, permission) in self._rooms.get(room, {}).items():
            yield identity, changed, permission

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
            "created": _text(self.created.SerializeToString()) if self.created else None,
            "permissions": [
                [identity, changed, _text(permission.SerializeToString())]
                for identity, changed, permission in self.permissions
            ],
        }

    @classmethod
    def from_json(cls, value: Mapping[str, Any]) -> RoomSnapshot:
        created = value["created"]
        return cls(
            value["room"],
            CreateRoomRequest.FromString(_bytes(created)) if created is not None else None,
            tuple(
                (identity, changed, ParticipantPermission.FromString(_bytes(permission)))
                for identity, changed, permission in value["permissions"]
            ),
        )


def _text(data: bytes) -> str:
    return base64.b64encode(data).decode()


def _bytes(text: str) -> bytes:
    return base64.b64decode(text)
