"""An uploaded list keeps the importer's answers about unclear offices."""

import sqlalchemy as sa
from alembic import op

revision = "0066"
down_revision = "0065"


def upgrade() -> None:
    op.add_column("list_import", sa.Column("offices", sa.JSON()))
