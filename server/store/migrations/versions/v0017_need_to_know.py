"""Adds officers' assignments, temporary grants, stated purposes and access times."""

import sqlalchemy as sa
from alembic import op

revision = "0017"
down_revision = "0016"


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    word = sa.String(length=40)
    op.create_table(
        "cell_officer",
        sa.Column("peer_id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("account_id", word, nullable=False),
        sa.Column("assigned_at", time, nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "cell_id", "account_id", name="pk_cell_officer"),
    )
    op.create_table(
        "reading_grant",
        sa.Column("id", word, nullable=False),
        sa.Column("peer_id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("session_id", word, server_default="", nullable=False),
        sa.Column("account_id", word, nullable=False),
        sa.Column("purpose", sa.Text(), server_default="", nullable=False),
        sa.Column("asked_at", time, nullable=False),
        sa.Column("decided_by", word, nullable=True),
        sa.Column("decided_at", time, nullable=True),
        sa.Column("until", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(
            ["account_id"], ["account.id"], name="fk_reading_grant_account_id_account"
        ),
        sa.ForeignKeyConstraint(
            ["decided_by"], ["account.id"], name="fk_reading_grant_decided_by_account"
        ),
        sa.PrimaryKeyConstraint("id", name="pk_reading_grant"),
    )
    op.create_index("ix_reading_grant_account_id", "reading_grant", ["account_id"])
    op.create_index("ix_reading_grant_decided_by", "reading_grant", ["decided_by"])
    op.create_table(
        "stated_purpose",
        sa.Column("session_id", word, nullable=False),
        sa.Column("account_id", word, nullable=False),
        sa.Column("purpose", sa.Text(), server_default="", nullable=False),
        sa.Column("stated_at", time, nullable=False),
        sa.PrimaryKeyConstraint("session_id", "account_id", name="pk_stated_purpose"),
    )
    op.add_column("access_line", sa.Column("at", time, nullable=True))
    op.create_index("ix_access_line_at", "access_line", ["at"])
