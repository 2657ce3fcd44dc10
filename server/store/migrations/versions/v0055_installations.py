"""Adds pairing between committees' servers, the data that they exchange, and peer health."""

import sqlalchemy as sa
from alembic import op

revision = "0055"
down_revision = "0054"


def upgrade() -> None:
    op.add_column(
        "peer", sa.Column("witness", sa.Boolean(), server_default=sa.true(), nullable=False)
    )
    op.add_column(
        "enrolment_code",
        sa.Column("body_id", sa.String(length=40), server_default="", nullable=False),
    )
    op.create_table(
        "peer_health",
        _id("peer_id"),
        sa.Column("seen_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("reported_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("report", sa.JSON(), nullable=True),
        sa.PrimaryKeyConstraint("peer_id", name=op.f("pk_peer_health")),
    )
    op.create_table(
        "referral",
        *map(_id, ("id", "peer_id", "cell_id", "session_id", "about")),
        *map(_text, ("cell_name", "text")),
        sa.Column("steps", sa.JSON(), nullable=False),
        _id("body_id"),
        sa.Column("passed_at", sa.DateTime(timezone=True), nullable=False),
        *map(_text, ("answer", "answered_by", "answered_in")),
        sa.Column("answered_at", sa.DateTime(timezone=True), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_referral")),
    )
    op.create_index(op.f("ix_referral_session_id"), "referral", ["session_id"])
    key = ("dispatch_id", "peer_id", "cell_id")
    op.create_table(
        "forwarded_dispatch",
        *map(_id, key),
        sa.PrimaryKeyConstraint(*key, name=op.f("pk_forwarded_dispatch")),
    )


def _id(name: str) -> sa.Column[str]:
    return sa.Column(name, sa.String(length=40), nullable=False)


def _text(name: str) -> sa.Column[str]:
    return sa.Column(name, sa.Text(), server_default="", nullable=False)
