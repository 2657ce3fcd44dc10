"""Tables of recordings, their handover to the committee and their retention."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import JSON, BigInteger, Index

from server.store.columns import Id, Key, Sql, ref, table


@dataclass(frozen=True, slots=True)
class RecordingRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    started_at: dt.datetime
    finished_at: dt.datetime | None
    head: Annotated[str, Sql(64, default="")]
    duration_ms: Annotated[int, Sql(default="0")]
    segments: Annotated[int, Sql(default="0")]
    bytes: Annotated[int, Sql(type=BigInteger(), default="0")]


recording = table("recording", RecordingRow)


# Every signed statement of the recorder, stored as posted.
@dataclass(frozen=True, slots=True)
class CheckpointRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    session_id: Annotated[str, ref("session")]
    received_at: dt.datetime
    seq: int
    head: Annotated[str, Sql(64)]
    body: Annotated[str, Sql(default=None)]
    key_id: Id
    signature: Annotated[str, Sql(default=None)]


checkpoint = table("checkpoint", CheckpointRow)


# Cell: each finished recording on its way to the upper committee.
@dataclass(frozen=True, slots=True)
class HandoverRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    state: Annotated[str, Sql(10, index=True)]  # waiting, done
    files_left: Annotated[int, Sql(default="0")]
    bytes_left: Annotated[int, Sql(type=BigInteger(), default="0")]
    changed_at: dt.datetime


handover = table("handover", HandoverRow)


# The recording files that each cell has sent; append-only.
@dataclass(frozen=True, slots=True)
class ReceivedFileRow:
    peer_id: Key
    session_id: Key
    name: Annotated[str, Sql(200, primary_key=True)]  # as the manifest names it, or the manifest
    sha256: Annotated[str, Sql(64, primary_key=True)]  # empty: the cell had no such file
    received_at: dt.datetime  # the last time


received_file = table("received_file", ReceivedFileRow)


# Upper committee: each file of a recording that it wants to have itself.
@dataclass(frozen=True, slots=True)
class HandedFileRow:
    peer_id: Key
    session_id: Key
    # A segment's base name, or the manifest's name.
    name: Annotated[str, Sql(200, primary_key=True)]
    sha256: Annotated[str, Sql(64)]  # for the manifest: its final head, as the cell reported it
    bytes: int
    turn: int  # transfer priority, lowest first
    kept_at: dt.datetime | None  # null: it is not here
    refused_at: dt.datetime | None  # the cell gave another one, or had none
    damaged_at: dt.datetime | None  # it had come intact, and our copy no longer is


handed_file = table(
    "handed_file", HandedFileRow, Index("ix_handed_file_missing", "peer_id", "kept_at")
)


@dataclass(frozen=True, slots=True)
class KeptRecordingRow:
    session_id: Key
    end_statement: str  # cell: the recorder's signed statement that it has finished, as JSON
    deposited_for: str  # committee: the cell's and its own public key at the last deposit
    uploaded: Annotated[int, Sql(default="0")]  # lines of the manifest
    moved_at: dt.datetime | None  # since when its segments are only in the blob store
    # The hold, request and approval each record who, when and why.
    hold: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    asked: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    approved: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    waits: str  # why an approved destruction is delayed, for display
    certificate: str  # of destruction, as JSON; never taken back
    wiped_at: dt.datetime | None  # when the last file was gone
    cells_certificate: str  # committee: of the cell's own copy, with our consent


kept_recording = table("kept_recording", KeptRecordingRow)
