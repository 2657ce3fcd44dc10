"""Tables for officers' assignments and the access log."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from sqlalchemy import Index

from server.store.columns import Key, Sql, table


# The access log: an append-only hash chain for each session.
@dataclass(frozen=True, slots=True)
class AccessLineRow:
    session_id: Key
    seq: Annotated[int, Sql(primary_key=True)]
    prev: Annotated[str, Sql(64)]
    hash: Annotated[str, Sql(64)]
    body: Annotated[str, Sql(default=None)]  # canonical JSON, as hashed with `prev`
    at: dt.datetime | None  # the entry's time, for queries; null in older entries


access_line = table("access_line", AccessLineRow, Index("ix_access_line_at", "at"))


# The last entry of each access log, as long as none was lost.
@dataclass(frozen=True, slots=True)
class AccessHeadRow:
    session_id: Key
    seq: int
    head: Annotated[str, Sql(64)]


access_head = table("access_head", AccessHeadRow)


# Cell: the signed head of the committee's access log.
@dataclass(frozen=True, slots=True)
class HeldAccessHeadRow:
    session_id: Key
    body: str  # an AccessHead as JSON


held_access_head = table("held_access_head", HeldAccessHeadRow)
