"""Tables of a session's report and issued documents."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import Index

from server.base.search_passage import Kind
from server.store.columns import Key, Sql, ref, table

FULL_TEXT = "passage_words"  # the index, and how the names of its parts begin


# Files rendered after the close, and the sealed report.
@dataclass(frozen=True, slots=True)
class ReportRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    kind: Annotated[str, Sql(20, primary_key=True)]  # minutes, report
    form: Annotated[str, Sql(8, primary_key=True)]  # json, html, pdf
    sha256: Annotated[str, Sql(64)]
    size: int
    blob: Annotated[str, Sql(120)]
    created_at: dt.datetime


report = table("report", ReportRow)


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


# Each version; its file only grows, by signatures and time stamps.
@dataclass(frozen=True, slots=True)
class IssuedDocumentRow:
    peer_id: Key  # who sent it; empty: issued here
    session_id: Key
    name: Key
    version: Annotated[int, Sql(primary_key=True)]
    sha256: Annotated[str, Sql(64)]
    sealed: str  # its record with the installation's signature, as JSON
    findings: list[dict[str, Any]]  # of the last check: level and sentence
    look_at: dt.datetime | None  # cell: to renew its stamp; committee: to check it again
    send_at: dt.datetime | None  # cell: since when it is to be sent
    attempts: Annotated[int, Sql(default="0")]  # committee: files taken
    received_at: dt.datetime | None


issued_document = table(
    "issued_document", IssuedDocumentRow, Index("ix_issued_document_due", "send_at", "look_at")
)


# Upper committee, for its board; follows from logs and findings.
@dataclass(frozen=True, slots=True)
class SignaturesOwedRow:
    session_id: Key
    owed: dict[str, int]  # by name, the least version
    sign_by: dt.datetime
    signatures: str  # broken, unchecked, missing; empty: nothing is amiss


signatures_owed = table("signatures_owed", SignaturesOwedRow)


# Personal keys, encrypted with the password, then the master key.
@dataclass(frozen=True, slots=True)
class SigningKeyRow:
    account_id: Key
    certificate: bytes
    locked: bytes


signing_key = table("signing_key", SigningKeyRow)


@dataclass(frozen=True, slots=True)
class SigningReminderRow:
    session_id: Key
    reminded_at: dt.datetime


signing_reminder = table("signing_reminder", SigningReminderRow)


# Derived from the logs; can be rebuilt. The full-text index on `words` is specific to each
# database, and is defined only in the migration.
@dataclass(frozen=True, slots=True)
class PassageRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    session_id: Annotated[str, Sql(40, index=True)]
    told: bool  # to the whole cell
    kind: Annotated[Kind, Sql(20)]
    name: str
    at: dt.datetime
    text: str
    words: str


passage = table("passage", PassageRow, Index("ix_passage_at", "at"))
