"""Records who issued a link or paired a room device, and keeps one open link per account."""

import sqlalchemy as sa
from alembic import op

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    op.add_column("one_time_link", sa.Column("given_by", sa.String(length=40), nullable=True))
    op.add_column("room_device", sa.Column("person", sa.String(length=12), nullable=True))
    op.add_column("room_device", sa.Column("ended_at", sa.DateTime(timezone=True), nullable=True))
    # An invitation could outlive the reset that came after it.
    op.execute(
        "UPDATE one_time_link SET used_at = created_at WHERE used_at IS NULL AND EXISTS ("
        "SELECT 1 FROM one_time_link AS newer WHERE newer.account_id = one_time_link.account_id"
        " AND newer.created_at > one_time_link.created_at)"
    )
