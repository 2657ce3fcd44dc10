"""Tables of officers' access to cells, and of the access log."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Id, Key, Sql, ref, table


# An officer's assignment to a cell. A cell without any is open to all officers of its Party body.
@dataclass(frozen=True, slots=True)
class CellOfficerRow:
    peer_id: Key
    cell_id: Key
    account_id: Key
    assigned_at: dt.datetime
    body_id: Annotated[str, Sql(40, default="")]  # empty: the root


cell_officer = table("cell_officer", CellOfficerRow)


# An unassigned officer's request for access to a cell, and the decision. Never deleted.
@dataclass(frozen=True, slots=True)
class ReadingGrantRow:
    id: Key
    peer_id: Id
    cell_id: Id
    session_id: Annotated[str, Sql(40, default="")]  # empty: all of the cell
    account_id: Annotated[str, ref("account")]
    purpose: str
    asked_at: dt.datetime
    decided_by: Annotated[str | None, ref("account")]
    decided_at: dt.datetime | None
    until: dt.date | None  # the last day; null when decided: refused
    ended_at: dt.datetime | None  # set if revoked early


reading_grant = table("reading_grant", ReadingGrantRow)


# The purpose that an officer last stated for opening a recording.
@dataclass(frozen=True, slots=True)
class StatedPurposeRow:
    session_id: Key
    account_id: Key
    purpose: str
    stated_at: dt.datetime


stated_purpose = table("stated_purpose", StatedPurposeRow)
