"""A party group's session, and its figures at the committee, can belong to a round."""

import sqlalchemy as sa
from alembic import op

revision = "0075"
down_revision = "0074"


def upgrade() -> None:
    op.add_column("session", sa.Column("round", sa.JSON()))
    op.add_column("session_figures", sa.Column("round", sa.JSON()))
