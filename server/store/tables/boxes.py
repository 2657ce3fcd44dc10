"""Tables for encrypted ballots, which the cell and the upper committee both use.

They have no foreign keys: the committee holds ballots before it holds their session.
"""

from sqlalchemy import Boolean, Column, LargeBinary, Table

from server.store.tables.columns import BoundedString, Id, at, text
from server.store.tables.federation import metadata as metadata


def _session() -> Column[str]:
    return Column("session_id", BoundedString(40), nullable=False, index=True)


box_ballot = Table(
    "box_ballot",
    metadata,
    Column("box", BoundedString(40), primary_key=True),
    Column("hash", BoundedString(64), primary_key=True),  # SHA-256 of `text`
    _session(),
    text("text"),
    at("received_at"),
    Column("counted", Boolean, nullable=False),  # part of a result
)

box_secret = Table(  # a trustee's key part and the messages of the key rounds; never backed up
    "box_secret",
    metadata,
    Column("box", BoundedString(40), primary_key=True),
    Column("name", BoundedString(100), primary_key=True),
    _session(),
    Column("encrypted", LargeBinary, nullable=False),
    at("stored_at"),
)

cell_box = Table(  # cell: a box whose work is unfinished
    "cell_box",
    metadata,
    Id(),
    _session(),
    text("problem"),  # what holds it up, as a sentence for the chair
    text("without_part"),  # board members whose device lacks their key part, separated by spaces
)
