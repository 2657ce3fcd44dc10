"""Tables for the exchange between installations."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import UniqueConstraint

from server.store.columns import Id, Key, Sql, table


# Device keys as each cell sent them while its session ran; never changed.
@dataclass(frozen=True, slots=True)
class KeyDirectoryRow:
    peer_id: Key
    session_id: Key
    seq: Annotated[int, Sql(primary_key=True)]
    type: Annotated[str, Sql(30)]  # of the event: device-certified, …-revoked
    person: Annotated[str, Sql(12)]
    key_id: Annotated[str, Sql(40, index=True)]
    spki: Annotated[str, Sql(default=None)]
    told_at: dt.datetime


key_directory = table("key_directory", KeyDirectoryRow)


# Attachments received by the committee. A row stays when its attachment is destroyed.
@dataclass(frozen=True, slots=True)
class ReceivedPaperRow:
    peer_id: Key
    session_id: Key
    sha256: Annotated[str, Sql(64, primary_key=True)]
    blob: Annotated[str, Sql(300)]


received_paper = table("received_paper", ReceivedPaperRow)


# Upper committee: the last decision about each version of a report.
@dataclass(frozen=True, slots=True)
class SignedDecision:
    session_id: Key
    sha256: Annotated[str, Sql(64, primary_key=True)]
    body: str  # JSON, exactly as signed; all three are empty for a decision before 0.3.0
    key_id: str
    signature: str


signed_decision = table("signed_decision", SignedDecision)


# Upper committee: where its database differed from the signed records.
@dataclass(frozen=True, slots=True)
class DatabaseFaultRow:
    session_id: Key
    part: Annotated[str, Sql(20, primary_key=True)]
    found_at: dt.datetime


database_fault = table("database_fault", DatabaseFaultRow)


@dataclass(frozen=True, slots=True)
class RegisteredCell:
    peer_id: Key
    cell_id: Key
    body_id: Annotated[str, Sql(40, index=True)]  # at its last entry
    name: str
    digest: Annotated[str, Sql(64)]  # of the roster that the cell sent last
    entries: int  # number of entries in the cell's register history
    registered_at: dt.datetime
    changed_at: dt.datetime


registered_cell = table("registered_cell", RegisteredCell)


# Never deleted.
@dataclass(frozen=True, slots=True)
class RegisteredMember:
    """A member in the committee's register, with any e-mail and phone that the cell supplied."""

    id: Key
    body_id: Id
    peer_id: Id
    cell_id: Id
    person_id: Id  # `member_id` in a session's roster
    name: str
    standing: dict[str, Any]  # the fields of a roster line that decide who counts and votes
    email: str
    phone: str
    identity_since: dt.datetime  # when the id was entered, entered again, or given another name
    left_at: dt.datetime | None


registered_member = table(
    "registered_member", RegisteredMember, UniqueConstraint("peer_id", "cell_id", "person_id")
)


# One hash chain for each cell; never changed. The signed history, from which the two tables above
# follow.
@dataclass(frozen=True, slots=True)
class RegisterEntryRow:
    peer_id: Key
    cell_id: Key
    n: Annotated[int, Sql(primary_key=True, autoincrement=False)]
    body: str  # JSON, exactly as signed
    signature: str


register_entry = table("register_entry", RegisterEntryRow)


@dataclass(frozen=True, slots=True)
class ParcelPieceRow:
    peer_id: Key
    sha256: Annotated[str, Sql(64, primary_key=True)]  # of the whole file
    place: Annotated[int, Sql(primary_key=True)]
    data: bytes
    received_at: dt.datetime


parcel_piece = table("parcel_piece", ParcelPieceRow)
