"""Replaces "already sent" flags with tables for syncing by comparing data with each peer."""

import sqlalchemy as sa
from alembic import op

revision = "0061"
down_revision = "0060"


def upgrade() -> None:
    op.create_table(
        "changed_subject",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("subject", sa.String(length=64), nullable=False),
        sa.Column("stamp", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "subject", name=op.f("pk_changed_subject")),
    )
    op.create_index("ix_changed_subject_stamp", "changed_subject", ["peer_id", "stamp"])
    op.create_table(
        "peer_destruction",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("item", sa.String(length=40), nullable=False),
        sa.Column("sealed", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("session_id", "item", name=op.f("pk_peer_destruction")),
    )
    op.add_column("outbox", sa.Column("subject", sa.String(length=64)))
    op.create_index("ix_outbox_sessions", "outbox", ["peer_id", "kind", "session_id", "state"])
    op.create_index("ix_outbox_pending", "outbox", ["peer_id", "kind", "state", "session_id"])
    op.create_index("ix_handover_state", "handover", ["state"])
    op.create_index("ix_dispatch_peer", "dispatch", ["peer_id", "id"])
    # Rows of other kinds hold only failures, and some of those kinds no longer exist.
    op.execute(
        "DELETE FROM outbox WHERE kind NOT IN ('report', 'schedule', 'document', 'recording')"
    )
    op.add_column("recovered_session", sa.Column("missing_files", sa.JSON()))
    op.execute("ALTER TABLE kept_recording RENAME COLUMN escorted TO deposited_for")
    op.execute("UPDATE kept_recording SET deposited_for = ''")
    op.execute("ALTER TABLE transcript RENAME COLUMN hand_at TO revised_at")
    op.execute(
        "UPDATE transcript SET revised_at = held_at"
        " WHERE revised_at IS NULL AND sealed IS NOT NULL AND stage = 'logged'"
    )
