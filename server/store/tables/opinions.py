"""Tables for members' questions and opinions, at the cell and at the upper committee."""

from typing import Any

from sqlalchemy import Column, Table

from server.store.tables.columns import BoundedString, Id, at, ref, text
from server.store.tables.federation import metadata as metadata


def _exchange() -> list[Column[Any]]:
    answer = [text("answer"), text("answered_by"), at("answered_at", nullable=True)]
    return [Id(), text("text"), at("sent_at"), *answer]


cell_opinion = Table("cell_opinion", metadata, *_exchange(), ref("member_id", "member"))

committee_opinion = Table(
    "committee_opinion",
    metadata,
    *_exchange(),
    ref("member_id", "registered_member"),
    text("member_name"),  # at that time: the cell can change the register's
    ref("device_id", "member_device", nullable=True),  # null: sent through a link
)

opinion_link = Table(  # upper committee: sent to a verified contact
    "opinion_link",
    metadata,
    Id(),  # of the message that carries it
    ref("member_id", "registered_member"),
    Column("token_hash", BoundedString(64), nullable=False, unique=True),
    at("sent_at"),
)
