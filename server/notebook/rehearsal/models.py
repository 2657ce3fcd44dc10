"""Response models of the rehearsal."""

from datetime import datetime

from server.base.model import Model


class Tried(Model):
    """What one member has done. Camera and microphone are as their device reported them."""

    name: str
    joined: bool
    camera: bool
    microphone: bool
    may_vote: bool
    voted: bool


class Rehearsal(Model):
    id: str
    ends_at: datetime  # the time limit or, once ended, the actual end
    over: bool
    end_reason: str
    i_chair: bool
    people: list[Tried]  # all for a leader, else only the caller


class LatestRehearsal(Model):
    rehearsal: Rehearsal | None
