"""Adds records of restores from backup, signed decisions and access logs' latest hashes."""

import sqlalchemy as sa
from alembic import op

revision = "0037"
down_revision = "0036"


def _word(name: str, length: int = 40) -> sa.Column[str]:
    return sa.Column(name, sa.String(length=length), nullable=False)


def _text(name: str) -> sa.Column[str]:
    return sa.Column(name, sa.Text(), server_default="", nullable=False)


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    op.create_table(
        "restore_statement",
        _word("peer_id"),
        _word("restored", 32),
        _word("backup", 32),
        _text("signature"),
        sa.Column("received_at", time, nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "restored", name="pk_restore_statement"),
    )
    op.create_table(
        "recovered_session",
        _word("session_id"),
        sa.Column("recording_lost", sa.Boolean(), nullable=False),
        sa.Column("recovered_at", time, nullable=False),
        sa.PrimaryKeyConstraint("session_id", name="pk_recovered_session"),
    )
    op.create_table(
        "signed_decision",
        _word("session_id"),
        _word("sha256", 64),
        _text("body"),
        _text("key_id"),
        _text("signature"),
        sa.PrimaryKeyConstraint("session_id", "sha256", name="pk_signed_decision"),
    )
    op.create_table(
        "access_head",
        _word("session_id"),
        sa.Column("seq", sa.Integer(), nullable=False),
        _word("head", 64),
        sa.PrimaryKeyConstraint("session_id", name="pk_access_head"),
    )
    op.create_table(
        "held_access_head",
        _word("session_id"),
        _text("body"),
        sa.PrimaryKeyConstraint("session_id", name="pk_held_access_head"),
    )
    op.create_table(
        "database_fault",
        _word("session_id"),
        _word("part", 20),
        sa.Column("found_at", time, nullable=False),
        sa.PrimaryKeyConstraint("session_id", "part", name="pk_database_fault"),
    )
    # Earlier decisions were not signed when they were made. Signing them now proves nothing.
    op.execute(
        "INSERT INTO signed_decision (session_id, sha256) "
        "SELECT session_id, sha256 FROM inbox WHERE state != 'received' "
        "UNION SELECT session_id, sha256 FROM inbox_former"
    )
    op.execute(
        "INSERT INTO access_head (session_id, seq, head) "
        "SELECT session_id, seq, hash FROM access_line AS line WHERE seq = "
        "(SELECT max(seq) FROM access_line WHERE session_id = line.session_id)"
    )
