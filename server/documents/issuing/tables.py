"""Tables for issuing and signing documents."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from server.store.columns import Key, Sql, table


# The register of each cell: numbers by year and kind, no gap, no repeat.
@dataclass(frozen=True, slots=True)
class DocumentNumberRow:
    cell_id: Key
    year: Annotated[int, Sql(primary_key=True)]
    kind: Annotated[str, Sql(20, primary_key=True)]
    number: Annotated[int, Sql(primary_key=True)]
    session_id: Annotated[str, Sql(40, index=True)]


document_number = table("document_number", DocumentNumberRow)


# The secretary's text for the next version.
@dataclass(frozen=True, slots=True)
class IssuedDraftRow:
    session_id: Key
    name: Key
    revision: int  # detects concurrent edits
    texts: dict[str, Any]
    number: int | None  # from the register, for all its versions


issued_draft = table("issued_draft", IssuedDraftRow)


@dataclass(frozen=True, slots=True)
class SigningReminderRow:
    session_id: Key
    reminded_at: dt.datetime


signing_reminder = table("signing_reminder", SigningReminderRow)
