"""Tables for the archive."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Key, Sql, table


# Append-only.
@dataclass(frozen=True, slots=True)
class FilingRow:
    session_id: Key
    place: Key
    reference: Annotated[str, Sql(300, primary_key=True)]
    by: str
    at: dt.datetime


filing = table("filing", FilingRow)


@dataclass(frozen=True, slots=True)
class ArchiveCheckRow:
    session_id: Key
    checked_at: dt.datetime
    files: int
    damaged: Annotated[bool, Sql(index=True)]
    faults: list[str]  # readable descriptions


archive_check = table("archive_check", ArchiveCheckRow)
