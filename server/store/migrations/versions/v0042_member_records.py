"""Adds task progress reports, and members' records with correction requests and a read log."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0042"
down_revision = "0041"

WORD = sa.String(length=40)
TIME = sa.DateTime(timezone=True)


def upgrade() -> None:
    _create(
        "task_report",
        {"member_id": "member"},
        sa.Column("n", sa.Integer(), autoincrement=True, nullable=False),
        sa.Column("member_id", WORD, nullable=False, index=True),
        sa.Column("task_id", sa.String(length=60), nullable=False),
        sa.Column("state", sa.String(length=10), nullable=False),
        _text("text"),
        sa.Column("reported_at", TIME, nullable=False),
    )
    _create(
        "record_entry",
        {"member_id": "member", "entered_by": "account", "withdrawn_by": "account"},
        sa.Column("id", WORD, nullable=False),
        sa.Column("member_id", WORD, nullable=False, index=True),
        sa.Column("kind", sa.String(length=20), nullable=False),
        *map(_text, ("title", "issuer", "number")),
        sa.Column("date", sa.Date(), nullable=False),
        sa.Column("entered_by", WORD, nullable=False, index=True),
        sa.Column("entered_at", TIME, nullable=False),
        sa.Column("withdrawn_by", WORD, index=True),
        sa.Column("withdrawn_at", TIME),
    )
    _create(
        "record_request",
        {"member_id": "member", "answered_by": "account"},
        sa.Column("id", WORD, nullable=False),
        sa.Column("member_id", WORD, nullable=False, index=True),
        _text("text"),
        sa.Column("asked_at", TIME, nullable=False),
        _text("answer"),
        sa.Column("answered_by", WORD, index=True),
        sa.Column("answered_at", TIME),
    )
    _create(
        "record_reading",
        {"account_id": "account"},
        sa.Column("n", sa.Integer(), autoincrement=True, nullable=False),
        sa.Column("member_id", WORD, nullable=False, index=True),
        sa.Column("account_id", WORD, nullable=False, index=True),
        sa.Column("read_at", TIME, nullable=False),
    )


def _text(name: str) -> sa.Column[str]:
    return sa.Column(name, sa.Text(), server_default="", nullable=False)


def _create(table: str, references: dict[str, str], *columns: sa.Column[Any]) -> None:
    """Creates a table with foreign keys, whose first column is the primary key."""
    keys = [
        sa.ForeignKeyConstraint([name], [f"{target}.id"], name=f"fk_{table}_{name}_{target}")
        for name, target in references.items()
    ]
    primary = sa.PrimaryKeyConstraint(columns[0].name, name=f"pk_{table}")
    op.create_table(table, *columns, *keys, primary)
