"""Tables for members' personal records."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Key, Sql, ref, table


# A commendation or sanction that a document decided.
@dataclass(frozen=True, slots=True)
class RecordEntryRow:
    id: Key
    member_id: Annotated[str, ref("member")]
    kind: Annotated[str, Sql(20)]
    title: str
    issuer: str
    number: str
    date: dt.date
    entered_by: Annotated[str, ref("account")]
    entered_at: dt.datetime
    withdrawn_by: Annotated[str | None, ref("account")]
    withdrawn_at: dt.datetime | None


record_entry = table("record_entry", RecordEntryRow, tag="private")


@dataclass(frozen=True, slots=True)
class RecordRequestRow:
    id: Key
    member_id: Annotated[str, ref("member")]
    text: str
    asked_at: dt.datetime
    answer: str
    answered_by: Annotated[str | None, ref("account")]
    answered_at: dt.datetime | None


record_request = table("record_request", RecordRequestRow, tag="private")


# Who read a record. Kept out of `access_line`, which administrators and peers can see.
@dataclass(frozen=True, slots=True)
class RecordReadingRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    # No foreign key: a look at a member entered by mistake must not keep them from being deleted.
    member_id: Annotated[str, Sql(40, index=True)]
    account_id: Annotated[str, ref("account")]
    read_at: dt.datetime


record_reading = table("record_reading", RecordReadingRow, tag="deleted_with_member")
