"""Adds the yearly review, and the record of which devices worked in a rehearsal."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    short = sa.String(length=12)
    year = ("year", sa.Integer())
    _create(
        "yearly_review",
        "cell",
        [year],
        sa.Column("due_on", sa.Date(), nullable=False),
        sa.Column("opened_at", time, nullable=False),
    )
    _create("year_summary", "cell", [year], sa.Column("sections", sa.JSON(), nullable=False))
    _create(
        "self_assessment",
        "member",
        [year],
        sa.Column("draft", sa.JSON(), nullable=False),
        sa.Column("handed", sa.JSON(), nullable=False),
        sa.Column("handed_at", time, nullable=True),
        sa.Column("on_paper", sa.Boolean(), nullable=False),
    )
    _create("rehearsal_device", "session", [("person", short), ("source", short)])


def _create(name: str, owner: str, key: list[tuple[str, Any]], *columns: sa.Column[Any]) -> None:
    """Creates a table whose primary key is a reference to `owner` plus the `key` columns."""
    ref = f"{owner}_id"
    op.create_table(
        name,
        sa.Column(ref, sa.String(length=40), nullable=False),
        *(sa.Column(column, kind, nullable=False) for column, kind in key),
        *columns,
        sa.ForeignKeyConstraint([ref], [f"{owner}.id"], name=f"fk_{name}_{ref}_{owner}"),
        sa.PrimaryKeyConstraint(ref, *(column for column, _ in key), name=f"pk_{name}"),
    )
    op.create_index(f"ix_{name}_{ref}", name, [ref])
