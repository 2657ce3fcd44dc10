"""The view model of an encrypted vote's progress. Options and result are in `Motion.paper`."""

from typing import Literal

from server.base.interface_text import InterfaceText
from server.base.model import Model


class BoxVote(Model):
    """A void leaves `stage` as it was: `Motion.state` says that it is void."""

    id: str
    stage: Literal["keying", "ready", "open", "closed", "counting", "counted"]
    board: list[str]
    threshold: int  # so many of the board open it
    opened_by: list[str]
    board_away: list[str]  # yet to open it, and absent, offline or signed out
    without_part: list[str]  # yet to open it, and on a device that lacks their part of the key
    voted: int
    voters: list[str]  # who voted: to all once closed; to chair and secretary while open
    minimum: int  # fewer ballots are never counted
    marking: list[str]  # who have the slip open, with camera and microphone paused
    without_device: list[str]  # in the base and present, with no device to vote on
    opens_when_ready: bool  # the chair has already ordered the opening
    exposure_warning: (
        InterfaceText  # for chair and secretary: a repeat could reveal somebody's choice
    )
    my_ballot: str | None = None  # hash of the viewer's encrypted ballot that counts
    my_slip_shown: bool = False
