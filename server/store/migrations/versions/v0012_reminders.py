"""Records when each person was last reminded to vote."""

import sqlalchemy as sa
from alembic import op

revision = "0012"
down_revision = "0011"


def upgrade() -> None:
    op.create_table(
        "reminder",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("person", sa.String(length=12), nullable=False),
        sa.Column("reminded_at", sa.DateTime(timezone=True), nullable=False),
        sa.ForeignKeyConstraint(
            ["session_id"], ["session.id"], name="fk_reminder_session_id_session"
        ),
        sa.PrimaryKeyConstraint("session_id", "person", name="pk_reminder"),
    )
