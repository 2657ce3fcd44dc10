"""Marks existing attachments as not to be sent to the committee.

Their uploaders were not told that attachments are forwarded, and may not have been asked whether
they concern individuals.
"""

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"


def upgrade() -> None:
    op.add_column("document", sa.Column("stays", sa.Boolean(), nullable=False, server_default="0"))
    op.execute(sa.table("document", sa.column("stays", sa.Boolean())).update().values(stays=True))
