"""The texts of agenda items before the convening."""

import sqlalchemy as sa
from alembic import op

revision = "0092"
down_revision = "0091"


def upgrade() -> None:
    word = sa.String(length=40)
    op.create_table(
        "item_text",
        sa.Column("session_id", word, nullable=False),
        sa.Column("item_id", word, nullable=False),
        sa.Column("parts", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(
            ["session_id"], ["session.id"], name="fk_item_text_session_id_session"
        ),
        sa.PrimaryKeyConstraint("session_id", "item_id", name="pk_item_text"),
    )
