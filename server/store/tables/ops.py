"""Tables of background jobs, stored files and their disposal."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import JSON

from server.store.columns import Id, Key, Sql, ref, table

DisposalKind = Literal["documents", "papers"]


# Which process holds each lease; expires in database time.
@dataclass(frozen=True, slots=True)
class JobLeaseRow:
    name: Annotated[str, Sql(60, primary_key=True)]
    holder: Annotated[str, Sql(default=None)]
    expires_at: dt.datetime


job_lease = table("job_lease", JobLeaseRow)


# The status of each background job.
@dataclass(frozen=True, slots=True)
class JobStatus:
    name: Annotated[str, Sql(60, primary_key=True)]
    due_at: dt.datetime  # the next run, unless a change wakes the job earlier
    last_success_at: dt.datetime | None = None
    last_error_at: dt.datetime | None = None
    last_error: str = ""
    failures: int = 0  # in a row


job = table("job", JobStatus)


# State of the installation itself: one row per key, overwritten.
@dataclass(frozen=True, slots=True)
class UpkeepRow:
    name: Annotated[str, Sql(60, primary_key=True)]
    value: Any
    at: dt.datetime


upkeep = table("upkeep", UpkeepRow)


# Each administrator's latest list, removed after a week.
@dataclass(frozen=True, slots=True)
class ListImportRow:
    account_id: Annotated[str, ref("account", index=False, primary_key=True)]
    id: Id
    file_name: str
    kind: str  # of those whom the list calls neither official nor probationary
    state: Annotated[str, Sql(10)]
    summary: Any | None
    file: bytes | None  # encrypted; null once it is imported
    findings: bytes | None  # encrypted CSV
    changed_at: dt.datetime


list_import = table("list_import", ListImportRow)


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
    faults: list[str]  # sentences


archive_check = table("archive_check", ArchiveCheckRow)


# Each file of the blob store, as it was written.
@dataclass(frozen=True, slots=True)
class StoredFileRow:
    name: Annotated[str, Sql(300, primary_key=True)]
    sha256: Annotated[str, Sql(64)]
    checked_at: dt.datetime | None
    fault: str  # damaged, lost; empty: none was found


stored_file = table("stored_file", StoredFileRow)


# Holds and destruction of a session's attachments or documents.
@dataclass(frozen=True, slots=True)
class DisposalRow:
    session_id: Key
    kind: Annotated[DisposalKind, Sql(40, primary_key=True)]
    # Each of these three: who, when and why.
    hold: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    asked: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    approved: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    # Time, rule, blobs, documents; never taken back.
    destroyed: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    waits: str  # why an approved disposal is delayed, for display
    wiped_at: dt.datetime | None  # when the last file was gone


disposal = table("disposal", DisposalRow)
