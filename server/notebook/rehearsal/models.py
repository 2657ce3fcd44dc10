"""Models of the rehearsal and the device test."""

from datetime import datetime
from typing import Literal

from server.base.model import Model

# The first thing that failed in a device test.
Outcome = Literal[
    "no_webrtc", "no_engine", "no_mic", "no_sound", "no_camera", "no_picture", "slow", "passed"
]


class DeviceTestRoom(Model):
    """Two tokens for a private media room, in which a device sends to itself."""

    url: str
    sender: str
    receiver: str


class DeviceTestResult(Model):
    outcome: Outcome


class Tried(Model):
    """What one member has done. Camera and microphone are as their device reported them."""

    name: str
    joined: bool
    camera: bool
    microphone: bool
    may_vote: bool
    voted: bool
    device_test: Outcome | None = None  # the latest that ran to its end


class Rehearsal(Model):
    id: str
    ends_at: datetime  # the time limit or, once ended, the actual end
    over: bool
    end_reason: str
    i_chair: bool
    people: list[Tried]  # all for a leader, else only the caller


class LatestRehearsal(Model):
    rehearsal: Rehearsal | None
