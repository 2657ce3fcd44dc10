"""Adds the tables that track the transfer of recordings to the upper committee."""

import sqlalchemy as sa
from alembic import op

revision = "0016"
down_revision = "0015"


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    op.create_table(
        "handed_file",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("name", sa.String(length=200), nullable=False),
        sa.Column("sha256", sa.String(length=64), nullable=False),
        sa.Column("bytes", sa.Integer(), nullable=False),
        sa.Column("turn", sa.Integer(), nullable=False),
        sa.Column("kept_at", time, nullable=True),
        sa.Column("refused_at", time, nullable=True),
        sa.PrimaryKeyConstraint("peer_id", "session_id", "name", name="pk_handed_file"),
    )
    op.create_index("ix_handed_file_missing", "handed_file", ["peer_id", "kept_at"])
    # Recordings that were finished before stay at the cell until an officer asks for them.
    op.create_table(
        "handover",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("state", sa.String(length=10), nullable=False),
        sa.Column("files_left", sa.Integer(), server_default="0", nullable=False),
        sa.Column("bytes_left", sa.BigInteger(), server_default="0", nullable=False),
        sa.Column("attempts", sa.Integer(), server_default="0", nullable=False),
        sa.Column("next_try_at", time, nullable=False),
        sa.Column("error", sa.Text(), server_default="", nullable=False),
        sa.Column("changed_at", time, nullable=False),
        sa.ForeignKeyConstraint(
            ["session_id"], ["session.id"], name="fk_handover_session_id_session"
        ),
        sa.PrimaryKeyConstraint("session_id", name="pk_handover"),
    )
