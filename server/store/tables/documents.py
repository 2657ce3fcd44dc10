"""Tables of a session's report and issued documents."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import Index

from server.store.columns import Key, Sql, ref, table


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


# One version of an issued document. Its file only grows, by signatures and time stamps.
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


# The signed documents that a session owes, for the committee's board. Derived from logs and checks.
@dataclass(frozen=True, slots=True)
class SignaturesOwedRow:
    session_id: Key
    owed: dict[str, int]  # by name, the least version
    sign_by: dt.datetime
    signatures: str  # broken, unchecked, missing; empty: nothing is amiss


signatures_owed = table("signatures_owed", SignaturesOwedRow)
