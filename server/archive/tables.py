"""Tables for the archive."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from sqlalchemy import UniqueConstraint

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


# The year and the serial number in a dossier's code. Never changed.
@dataclass(frozen=True, slots=True)
class DossierNumberRow:
    session_id: Key
    year: int
    number: int


dossier_number = table("dossier_number", DossierNumberRow, UniqueConstraint("year", "number"))


# Upper committee: what was written to the report folder. Append-only.
@dataclass(frozen=True, slots=True)
class FolderEntryRow:
    source: Annotated[str, Sql(120, primary_key=True)]  # a report's hash or a decision's signature
    name: Annotated[str, Sql(255, index=True)]
    written_at: dt.datetime


folder_entry = table("folder_entry", FolderEntryRow)
