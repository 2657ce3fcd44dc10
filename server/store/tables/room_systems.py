"""The table of registered room systems."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Literal

from server.store.columns import Flag, Id, Key, Sql, ref, table

DialFailure = Literal["unreachable", "certificate", "no_answer", "declined", "unsupported", "full"]
# queued: not yet given to the gateway. expected: it has no address and must dial in.
CallState = Literal["ended", "queued", "ringing", "expected", "answered", "hearing", DialFailure]


# A system has at most one call, which its row describes.
@dataclass(frozen=True, slots=True)
class RoomSystemRow:
    id: Key
    name: str
    body_id: Annotated[str, ref("body")]
    address: str
    sip_user: Annotated[str, Sql(40, unique=True)]
    password_digest: Annotated[str, Sql(32)]
    call_at: dt.datetime  # of the last change of state; renewed while the call lasts
    call_id: Id = ""
    call_state: Annotated[CallState, Sql(20)] = "ended"
    device_id: Id | None = None  # its row in `room_device`
    muted: Flag = False  # stored, because a session's state has only the last "mute all"
    mute_seq: int = 0  # the chair's mutes up to this log entry no longer apply
    fingerprint: str = ""  # SHA-256 in hex of the certificate at `address`, if it is pinned


room_system = table("room_system", RoomSystemRow)
