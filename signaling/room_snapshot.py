"""A snapshot of a room's settings and permissions, for restoring it on another worker. Pure."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from livekit.protocol.models import ParticipantPermission
from livekit.protocol.room import CreateRoomRequest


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
