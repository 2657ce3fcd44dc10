"""Adds dossier numbers, the report folder's entries, replaced decisions and index seals."""

import sqlalchemy as sa
from alembic import op

revision = "0088"
down_revision = "0087"


def upgrade() -> None:
    op.create_table(
        "dossier_number",
        sa.Column("session_id", sa.String(40), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("session_id", name="pk_dossier_number"),
        sa.UniqueConstraint("year", "number", name="uq_dossier_number_year"),
    )
    op.create_table(
        "folder_entry",
        sa.Column("source", sa.String(120), nullable=False),
        sa.Column("name", sa.String(255), nullable=False),
        sa.Column("written_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("source", name="pk_folder_entry"),
    )
    op.create_index("ix_folder_entry_name", "folder_entry", ["name"])
    op.create_table(
        "former_decision",
        sa.Column("signature", sa.String(120), nullable=False),
        sa.Column("session_id", sa.String(40), nullable=False),
        sa.Column("sha256", sa.String(64), nullable=False),
        sa.Column("body", sa.Text(), server_default="", nullable=False),
        sa.Column("key_id", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("signature", name="pk_former_decision"),
    )
    op.create_table(
        "index_seal",
        sa.Column("session_id", sa.String(40), nullable=False),
        sa.Column("mac", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("session_id", name="pk_index_seal"),
    )
