"""The record of Party dues, and the points prepared for a session's score."""

import sqlalchemy as sa
from alembic import op

revision = "0040"
down_revision = "0039"


def upgrade() -> None:
    word = sa.String(length=40)
    op.create_table(
        "dues_mark",
        sa.Column("member_id", word, nullable=False),
        sa.Column("month", sa.String(length=7), nullable=False),
        sa.Column("mark", sa.String(length=10), nullable=False),
        sa.Column("recorded_by", word, nullable=False),
        sa.Column("recorded_at", sa.DateTime(timezone=True), nullable=False),
        sa.ForeignKeyConstraint(["member_id"], ["member.id"], name="fk_dues_mark_member_id_member"),
        sa.ForeignKeyConstraint(
            ["recorded_by"], ["account.id"], name="fk_dues_mark_recorded_by_account"
        ),
        sa.PrimaryKeyConstraint("member_id", "month", name="pk_dues_mark"),
    )
    for name in ("member_id", "recorded_by"):
        op.create_index(f"ix_dues_mark_{name}", "dues_mark", [name])
    op.create_table(
        "prepared_score",
        sa.Column("session_id", word, nullable=False),
        sa.Column("points", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(
            ["session_id"], ["session.id"], name="fk_prepared_score_session_id_session"
        ),
        sa.PrimaryKeyConstraint("session_id", name="pk_prepared_score"),
    )
    op.create_index("ix_prepared_score_session_id", "prepared_score", ["session_id"])
