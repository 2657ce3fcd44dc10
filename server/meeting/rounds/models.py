"""Response models for the summary of a round of party groups."""

from datetime import datetime
from typing import Literal

from server.base.interface_text import InterfaceText
from server.base.model import Model

GroupProgress = Literal["awaited", "convened", "running", "broken_off", "closed", "reported"]


class RoundAttendance(Model):
    expected: int
    attended: int
    excused: int
    kept_out: int = 0  # asked to take part, and were never counted


class RoundGroup(Model):
    name: str
    progress: GroupProgress  # `awaited`: no log of it is here
    session_id: str | None = None
    meets_at: datetime | None = None
    chair: str = ""
    attendance: RoundAttendance | None = None  # once it has closed


class RoundOpinion(Model):
    group: InterfaceText
    item: str  # its title
    source: InterfaceText  # who said it and what it is, in words
    text: str
    replaced: str = ""  # the words that `text` is to replace
    outcome: InterfaceText = ""  # of a proposal or a change


class GroupVote(Model):
    group: str
    approve: int
    base: int
    outcome: InterfaceText = ""  # whether the group's own majority approved


class RoundVote(Model):
    """The groups' votes on one text."""

    text: str
    groups: list[GroupVote]
    approve: int | None = None  # the sums, if the votes are added up
    base: int | None = None
    sentence: InterfaceText  # the sum, or why there is none


class RoundSummary(Model):
    month: str
    met: bool
    groups: list[RoundGroup]
    attendance: RoundAttendance  # of the groups that have closed, each member once
    cell_size: InterfaceText = ""  # with the day on which it was counted
    warnings: list[InterfaceText]
    votes: list[RoundVote]
    opinions: list[RoundOpinion]
