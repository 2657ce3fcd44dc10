"""Notices to members with read receipts, and members' questions and opinions."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0046"
down_revision = "0045"

WORD = sa.String(length=40)
TIME = sa.DateTime(timezone=True)


def _texts(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.Text(), server_default="", nullable=False) for name in names]


def _create(name: str, key: list[str], refs: dict[str, str], *columns: Any) -> None:
    foreign = [
        sa.ForeignKeyConstraint([column], [f"{to}.id"], name=f"fk_{name}_{column}_{to}")
        for column, to in refs.items()
    ]
    op.create_table(name, *columns, *foreign, sa.PrimaryKeyConstraint(*key, name=f"pk_{name}"))
    for column in refs:
        op.create_index(f"ix_{name}_{column}", name, [column])


def _words(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, WORD, nullable=False) for name in names]


def _exchange() -> list[sa.Column[Any]]:
    times = [sa.Column("sent_at", TIME, nullable=False), sa.Column("answered_at", TIME)]
    return [*_words("id", "member_id"), *_texts("text", "answer", "answered_by"), *times]


def upgrade() -> None:
    _create(
        "cell_notice",
        ["id"],
        {"cell_id": "cell"},
        *_words("id", "cell_id", "peer_id"),
        *_texts("issuer", "author", "title", "text"),
        sa.Column("sent_at", TIME, nullable=False),
        sa.Column("reminded_at", TIME),
        sa.Column("withdrawn_at", TIME),
        sa.Column("reported", sa.Integer()),
    )
    _create(
        "notice_recipient",
        ["notice_id", "member_id"],
        {"notice_id": "cell_notice", "member_id": "member"},
        *_words("notice_id", "member_id"),
        sa.Column("read_at", TIME),
    )
    _create(
        "notice_report",
        ["dispatch_id"],
        {},
        *_words("dispatch_id"),
        sa.Column("recipients", sa.JSON(), nullable=False),
        sa.Column("reported_at", TIME, nullable=False),
    )
    _create("cell_opinion", ["id"], {"member_id": "member"}, *_exchange())
    _create(
        "committee_opinion",
        ["id"],
        {"member_id": "registered_member", "device_id": "member_device"},
        *_exchange(),
        *_texts("member_name"),
        sa.Column("device_id", WORD),
    )
    _create(
        "opinion_link",
        ["id"],
        {"member_id": "registered_member"},
        *_words("id", "member_id"),
        sa.Column("token_hash", sa.String(length=64), nullable=False),
        sa.Column("sent_at", TIME, nullable=False),
        sa.UniqueConstraint("token_hash", name="uq_opinion_link_token_hash"),
    )
