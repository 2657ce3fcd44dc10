"""The table of the devices and media sources that worked during a rehearsal."""

from sqlalchemy import Column, Table

from server.store.tables.columns import BoundedString, ref
from server.store.tables.federation import metadata as metadata

rehearsal_device = Table(  # a person's device has reported that it sends from this source
    "rehearsal_device",
    metadata,
    ref("session_id", "session", primary_key=True),
    Column("person", BoundedString(12), primary_key=True),
    Column("source", BoundedString(12), primary_key=True),  # connection, camera, microphone
)
