"""The table of devices on which somebody chose push messages or offline reading."""

from sqlalchemy import Column, Table, Text

from server.store.tables.columns import BoundedString, at, ref
from server.store.tables.federation import metadata as metadata

app_device = Table(  # outlasts the expiry of its sign-in, but not its end
    "app_device",
    metadata,
    Column("id", BoundedString(64), primary_key=True),  # hash of the key that the browser keeps
    ref("sign_in_id", "sign_in"),  # the latest on this device
    Column("endpoint", Text),  # of its push subscription; null: it only reads offline
    Column("p256dh", Text),
    Column("auth", Text),
    at("seen_at"),
)
