"""Derives from a room system's row which session holds it, and the status of its call. Pure."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from server.store.tables.meeting import RoomDeviceRow
from server.store.tables.room_systems import DialFailure, RoomSystemRow

RING_LIMIT = timedelta(seconds=90)  # a working gateway reports the outcome sooner
SILENCE_LIMIT = timedelta(seconds=15)  # three missed renewals of `call_at`
WAIT_LIMIT = timedelta(minutes=10)  # of a call for a session, and of a session for a call

HeldStatus = Literal["ringing", "expected", "joining", "connected", "dropped"]
CallStatus = Literal["idle", "waiting", "busy", HeldStatus, DialFailure]


@dataclass(frozen=True, slots=True)
class System:
    row: RoomSystemRow
    device: RoomDeviceRow | None  # None also if it was unpaired, or its session has ended

    def is_on_call(self, now: datetime) -> bool:
        answered = self.row.call_state in ("answered", "hearing")
        return answered and now - self.row.call_at < SILENCE_LIMIT

    def is_ringing(self, now: datetime) -> bool:
        return self.row.call_state in ("queued", "ringing") and now - self.row.call_at < RING_LIMIT

    def holder(self, now: datetime) -> RoomDeviceRow | None:
        """Returns the pairing with the session that a call of this system enters.

        A session whose first call fails does not hold the system: it may be the wrong one.
        """
        row = self.row
        device = self.device
        if device is None or now - row.call_at >= WAIT_LIMIT:
            return None
        is_first_call = row.call_at == device.paired_at
        dialled = row.call_state not in ("expected", "answered", "hearing", "ended")
        return None if is_first_call and dialled and not self.is_ringing(now) else device

    def status(self, session_id: str, now: datetime) -> CallStatus:
        """Returns the status as the chair of this session sees it."""
        state = self.row.call_state
        held = self.holder(now) is not None
        if self.row.device_id is None and self.is_on_call(now):
            return "waiting"
        if self.device is None or self.device.session_id != session_id:
            return "busy" if held else "idle"
        if self.is_on_call(now):
            return "connected" if state == "hearing" else "joining"
        match state:
            case "queued" | "ringing":
                return "ringing" if self.is_ringing(now) else "unreachable"
            case "expected":
                return "expected" if held else "idle"
            case "answered" | "hearing" | "ended":
                return "dropped" if held else "idle"
            case _:
                return state
