"""Adds tables for encrypted ballots, decryption key parts and unfinished secret votes."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0047"
down_revision = "0046"


def _word(name: str, length: int = 40) -> sa.Column[str]:
    return sa.Column(name, sa.String(length=length), nullable=False)


def _create(name: str, key: list[str], *columns: Any) -> None:
    primary = sa.PrimaryKeyConstraint(*key, name=f"pk_{name}")
    op.create_table(name, *columns, _word("session_id"), primary)
    op.create_index(f"ix_{name}_session_id", name, ["session_id"])


def upgrade() -> None:
    _create(
        "box_ballot",
        ["box", "hash"],
        _word("box"),
        _word("hash", 64),
        sa.Column("text", sa.Text(), server_default="", nullable=False),
        sa.Column("received_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("counted", sa.Boolean(), nullable=False),
    )
    _create(
        "box_secret",
        ["box", "name"],
        _word("box"),
        _word("name", 100),
        sa.Column("encrypted", sa.LargeBinary(), nullable=False),
        sa.Column("stored_at", sa.DateTime(timezone=True), nullable=False),
    )
    _create(
        "cell_box",
        ["id"],
        _word("id"),
        sa.Column("problem", sa.Text(), server_default="", nullable=False),
    )
