"""API models for officers' assignments, temporary grants and stated purposes."""

from datetime import date, datetime

from pydantic import Field

from server.base.access_scope import State
from server.base.model import Model
from server.base.revisions import Edit
from server.base.user_text import OneLine


class OfficerListed(Model):
    account_id: str
    name: str
    officer: bool = True  # whether the account still holds the officer role
    body_ids: list[str] = Field(default=[])  # in the list of those who can be assigned


class CellFollowed(Model):
    """Without officers every officer of its body follows it."""

    peer_id: str
    cell_id: str
    name: str
    officers: list[OfficerListed]
    revision: str
    body_id: str = ""
    body_name: str = ""


class Followers(Model):
    cells: list[CellFollowed]
    officers: list[OfficerListed]  # everybody who can be assigned
    awaits_approval: bool = False  # the change takes effect once a second person has agreed


class FollowersBody(Edit):
    """These officers, and nobody else, follow the cell from now on; none: every officer."""

    peer_id: str
    cell_id: str
    officers: list[str] = Field(max_length=200)


class Grant(Model):
    id: str
    cell_name: str
    session_id: str  # empty: all of the cell's sessions
    title: str
    starts_at: datetime | None
    name: str
    purpose: str
    asked_at: datetime
    state: State
    until: date | None
    decided_by: str
    to_decide: bool  # whether the caller may decide it
    to_end: bool = False
    ended_at: datetime | None = None  # if somebody ended it early
    from_body: str = ""  # name of the requester's body, if it is not the cell's


class Grants(Model):
    grants: list[Grant]
    most_days: int


class AskBody(Model):
    """For one session, or for a whole cell."""

    purpose: OneLine = Field(max_length=500)
    session_id: str = ""
    peer_id: str = ""
    cell_id: str = ""


class DecisionBody(Model):
    until: date | None  # the last day; None refuses


class PurposeBody(Model):
    purpose: OneLine = Field(max_length=500)
