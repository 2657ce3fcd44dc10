"""Tables of cells, their members and their offices."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Literal

from sqlalchemy import UniqueConstraint

from server.base.account_control import Control
from server.store.columns import Flag, Id, Key, Sql, ref, table

LeftReason = Literal["transferred", "died", "expelled", "unknown"]
Temporary = Literal["none", "elsewhere", "here"]
DatedField = Literal["membership", "kind", "temporary", "exempt", "suspended", "detained"]


@dataclass(frozen=True, slots=True)
class CellRow:
    id: Key
    name: str
    committee: str
    code: str
    created_at: dt.datetime


cell = table("cell", CellRow)


@dataclass(frozen=True, slots=True)
class MemberRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    account_id: Annotated[str | None, ref("account")]
    name: str
    phone: Annotated[str, Sql(20)]
    kind: Annotated[str, Sql(20)]
    exempt: Flag
    suspended: Flag
    detained: Flag
    temporary: Annotated[Temporary, Sql(20, default="none")]
    circumstance: Annotated[str, Sql(20, default="none")]
    honour: str
    email: Annotated[str, Sql(254, default="")]
    left_at: dt.date | None
    # Means nothing without `left_at`.
    left_reason: Annotated[LeftReason, Sql(20, default="transferred")]
    admitted_on: dt.date | None  # to the Party, as a probationary member
    official_on: dt.date | None
    transferred_to: str  # the Party organisation; empty unless they left by transfer
    created_at: dt.datetime
    control: Annotated[Control, Sql(10, default="manages")]
    # In place of `account_id`, while the account may not open this cell.
    waiting_account_id: Annotated[str | None, Sql(40, index=True)]

    @property
    def named_account(self) -> str:
        """The member's linked or pending account id. Never use it to grant access."""
        return self.account_id or self.waiting_account_id or ""


member = table("member", MemberRow, UniqueConstraint("cell_id", "phone"))


# A value that a member's field had before `until`. Today's value is in the member's row.
@dataclass(frozen=True, slots=True)
class MemberPeriodRow:
    member_id: Annotated[str, ref("member", index=False, primary_key=True)]
    field: Annotated[DatedField, Sql(20, primary_key=True)]
    until: Annotated[dt.date, Sql(primary_key=True)]
    value: Annotated[str, Sql(20)]


member_period = table("member_period", MemberPeriodRow, tag="deleted_with_member")


@dataclass(frozen=True, slots=True)
class RoleRow:
    id: Key
    account_id: Annotated[str, ref("account")]
    role: Annotated[str, Sql(20)]
    cell_id: Annotated[str | None, ref("cell")]
    granted_at: dt.datetime
    ended_at: dt.datetime | None
    body_id: Id | None  # of an officer or a body's administrator; null: the root


role = table("role", RoleRow)


@dataclass(frozen=True, slots=True)
class AuthorisationRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    issuer: str
    number: str
    date: dt.date
    valid_until: dt.date
    created_at: dt.datetime


authorisation = table("authorisation", AuthorisationRow)
