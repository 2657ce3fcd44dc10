"""Tables for cells, members and rulings."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Literal

from sqlalchemy import UniqueConstraint

from server.store.columns import Id, Key, Sql, ref, table

OfficeKind = Literal["secretary", "deputy", "removal"]
ChangeKind = Literal["admission", "official", "strike", "expulsion"] | OfficeKind


# Members are named without a foreign key, so that one entered by mistake can still be deleted.
# Rows are never updated.
@dataclass(frozen=True, slots=True)
class RosterChangeRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    proposal: Annotated[str | None, Sql(100)]  # "<session>.<motion>"; null for a handover
    kind: Annotated[ChangeKind, Sql(20)]
    member_id: Id | None
    entered_by: Annotated[str, ref("account")]
    entered_at: dt.datetime
    issuer: str = ""  # of the approving document
    number: str = ""
    date: dt.date | None = None  # null: the proposal was dismissed
    reason: str = ""  # why it was dismissed


roster_change = table("roster_change", RosterChangeRow, UniqueConstraint("proposal"))


@dataclass(frozen=True, slots=True)
class PartyGroupRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    name: str
    head_id: Id
    member_ids: list[str]  # without the head


party_group = table("party_group", PartyGroupRow)


# At the committee: who leads a cell, as it reported; never changed.
@dataclass(frozen=True, slots=True)
class RegisteredOfficesRow:
    peer_id: Key
    cell_id: Key
    n: Annotated[int, Sql(primary_key=True, autoincrement=False)]
    body: str  # JSON
    received_at: dt.datetime


registered_offices = table("registered_offices", RegisteredOfficesRow)
