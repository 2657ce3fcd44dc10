"""Tables for what a committee above has sent about its tree of bodies and its binding rulings."""

from sqlalchemy import JSON, Column, Date, Table, Text

from server.store.tables.columns import BoundedString, text
from server.store.tables.federation import metadata

body_link = Table(  # what one of our bodies is at the committee
    "body_link",
    metadata,
    Column("body_id", BoundedString(40), primary_key=True),
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("remote_id", BoundedString(40), nullable=False),  # empty: it knows no such body
    Column("described", JSON, nullable=False),  # its name, code and parent there
    Column("bound_by", JSON, nullable=False),  # ids of its bodies, the highest first
)

received_placement = Table(  # one row for each cell that the committee has answered for
    "received_placement",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), primary_key=True),
    Column("remote_id", BoundedString(40), nullable=False),  # empty: it has not placed the cell
)

received_ruling = Table(
    "received_ruling",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("id", BoundedString(40), primary_key=True),
    Column("remote_id", BoundedString(40), nullable=False),  # of the body that made it
    text("body_name"),
    Column("key", BoundedString(80), nullable=False),
    Column("value", JSON, nullable=False),
    Column("effective_from", Date, nullable=False),
    Column("until", Date),  # the first day of that body's next ruling on the rule
    text("source"),
    Column("withdrawn", Text),  # the reason
)
