"""Tables of jobs' leases and status, installation state, stored files' hashes and disposals."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import JSON

from server.store.columns import Key, Sql, table

DisposalKind = Literal["documents", "papers", "ballots"]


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
    # The hold, request and approval each record who, when and why.
    hold: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    asked: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    approved: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    # Time, rule, blobs, documents; never taken back.
    destroyed: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    waits: str  # why an approved disposal is delayed, for display
    wiped_at: dt.datetime | None  # when the last file was gone


disposal = table("disposal", DisposalRow)
