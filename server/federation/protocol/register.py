"""The messages with which a cell sends its members and leaders to its committee."""

import hashlib
from datetime import UTC, datetime
from typing import Annotated, Literal

from pydantic import AwareDatetime, Field, field_validator

from server.base.model import Model
from server.base.names import is_generated_number
from server.base.user_text import OneLine

MAX_CELLS = 5000  # of one installation
MAX_MEMBERS = 2000  # of one cell
MAX_ROSTER_BYTES = 2 * 1024 * 1024
RowId = Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,40}$")]
RecoveryTime = Annotated[AwareDatetime, Field(gt=datetime(2000, 1, 1, tzinfo=UTC))]


class RosterStanding(Model):
    """What decides whether a member counts and votes, named as in a session's roster."""

    official: bool
    exempt: bool = False
    suspended: bool = False
    prosecuted: bool = False
    temporary: Literal["none", "elsewhere", "here"] = "none"


class RosterMember(Model):
    """`email` and `phone` are for messages, and empty if the member has none."""

    id: RowId
    name: OneLine = Field(max_length=200)
    standing: RosterStanding
    email: OneLine = Field(default="", max_length=254)
    phone: OneLine = Field(default="", max_length=20)

    @field_validator("phone")
    @classmethod
    def _without_sign_in_number(cls, phone: str) -> str:
        return "" if is_generated_number(phone) else phone


class CellRoster(Model):
    """A cell's current members, in the order of their ids."""

    cell_id: RowId
    name: OneLine = Field(max_length=500)
    members: list[RosterMember] = Field(max_length=MAX_MEMBERS)

    @field_validator("members")
    @classmethod
    def _each_once_in_order(cls, members: list[RosterMember]) -> list[RosterMember]:
        if len({member.id for member in members}) < len(members):
            raise ValueError("two members have one id")
        return sorted(members, key=lambda member: member.id)

    @property
    def is_empty(self) -> bool:
        return not self.members

    @property
    def digest(self) -> str:
        return hashlib.sha256(self.model_dump_json().encode()).hexdigest()


class RosterBody(Model):
    """`after` is the number of the last entry that the sender remembers; a backup has a lower."""

    roster: CellRoster
    after: int = Field(ge=0, lt=2**31)


class RosterHeld(Model):
    digest: str
    entries: int


class RostersHeld(Model):
    """What the register holds of the caller's cells, by cell id."""

    cells: dict[str, RosterHeld]


class OfficeHolder(Model):
    id: RowId  # as in the roster
    name: OneLine = Field(max_length=200)
    role: Literal["secretary", "deputy"]
    document: OneLine = Field(max_length=400)  # the approving one; empty if the cell cited none


class CellOffices(Model):
    cell_id: RowId
    holders: list[OfficeHolder] = Field(max_length=50)

    @property
    def is_empty(self) -> bool:
        return not self.holders

    @property
    def digest(self) -> str:
        return hashlib.sha256(self.model_dump_json().encode()).hexdigest()


class OfficesHeld(Model):
    """The digest of the offices that the register holds, by the caller's cell id."""

    cells: dict[str, str]


class CellRecoveries(Model):
    """When each of a cell's members was last let back into their account, by member id."""

    cell_id: RowId
    members: dict[RowId, RecoveryTime] = Field(max_length=MAX_MEMBERS)
