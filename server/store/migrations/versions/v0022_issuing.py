"""Adds issued and signed documents, chunked uploads, and the removal of peers."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0022"
down_revision = "0021"


def _table(name: str, key: dict[str, Any], *columns: sa.Column[Any]) -> None:
    keys = [sa.Column(column, kind, nullable=False) for column, kind in key.items()]
    op.create_table(name, *keys, *columns, sa.PrimaryKeyConstraint(*key, name=f"pk_{name}"))


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    word = sa.String(length=40)
    digest = sa.String(length=64)
    _table(
        "issued_draft",
        {"session_id": word, "name": word},
        sa.Column("revision", sa.Integer(), nullable=False),
        sa.Column("texts", sa.JSON(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=True),
    )
    _table(
        "issued_document",
        {"peer_id": word, "session_id": word, "name": word, "version": sa.Integer()},
        sa.Column("sha256", digest, nullable=False),
        sa.Column("sealed", sa.Text(), server_default="", nullable=False),
        sa.Column("findings", sa.JSON(), nullable=False),
        sa.Column("look_at", time, nullable=True),
        sa.Column("send_at", time, nullable=True),
        sa.Column("attempts", sa.Integer(), server_default="0", nullable=False),
        sa.Column("error", sa.Text(), server_default="", nullable=False),
        sa.Column("received_at", time, nullable=True),
    )
    op.create_index("ix_issued_document_due", "issued_document", ["send_at", "look_at"])
    _table(
        "signing_key",
        {"account_id": word},
        sa.Column("certificate", sa.LargeBinary(), nullable=False),
        sa.Column("locked", sa.LargeBinary(), nullable=False),
    )
    _table("signing_reminder", {"session_id": word}, sa.Column("reminded_at", time, nullable=False))
    _table(
        "parcel_piece",
        {"peer_id": word, "sha256": digest, "place": sa.Integer()},
        sa.Column("data", sa.LargeBinary(), nullable=False),
        sa.Column("received_at", time, nullable=False),
    )
    op.add_column("peer", sa.Column("removed_at", time, nullable=True))
