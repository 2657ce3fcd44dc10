"""Adds members' e-mail addresses and the outbox for e-mail and SMS."""

import sqlalchemy as sa
from alembic import op

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    op.add_column(
        "member", sa.Column("email", sa.String(length=254), server_default="", nullable=False)
    )
    op.create_table(
        "message",
        sa.Column("id", sa.String(length=40), nullable=False),
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("member_id", sa.String(length=40), nullable=False),
        sa.Column("kind", sa.String(length=10), nullable=False),
        sa.Column("way", sa.String(length=10), nullable=False),
        sa.Column("starts_at", time, nullable=False),
        sa.Column("state", sa.String(length=10), nullable=False),
        sa.Column("due_at", time, nullable=False),
        sa.Column("next_try_at", time, nullable=False),
        sa.Column("sent_at", time, nullable=True),
        sa.Column("error", sa.Text(), server_default="", nullable=False),
        sa.ForeignKeyConstraint(
            ["session_id"], ["session.id"], name="fk_message_session_id_session"
        ),
        sa.ForeignKeyConstraint(["member_id"], ["member.id"], name="fk_message_member_id_member"),
        sa.PrimaryKeyConstraint("id", name="pk_message"),
    )
    op.create_index("ix_message_session_id", "message", ["session_id"])
    op.create_index("ix_message_member_id", "message", ["member_id"])
    op.create_index("ix_message_state", "message", ["state", "next_try_at"])
