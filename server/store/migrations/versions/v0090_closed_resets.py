"""Adds when a request for a reset was closed, and closes those that a later one has overtaken."""

import sqlalchemy as sa
from alembic import op

revision = "0090"
down_revision = "0089"


def upgrade() -> None:
    op.add_column("reset", sa.Column("closed_at", sa.DateTime(timezone=True), nullable=True))
    op.execute(
        "UPDATE reset SET closed_at = (SELECT min(later.approved_at) FROM reset AS later"
        " WHERE later.account_id = reset.account_id AND later.approved_at > reset.requested_at"
        " AND later.administrator_id IS NOT NULL) WHERE approved_at IS NULL"
    )
    reset = sa.table("reset", sa.column("id"), sa.column("closed_at"))
    notice = sa.table(
        "notice", sa.column("code"), sa.column("params", sa.JSON()), sa.column("seen_at")
    )
    closed_at = (
        sa.select(reset.c.closed_at)
        .where(reset.c.id == notice.c.params["request"].as_string())
        .scalar_subquery()
    )
    op.execute(
        notice.update().filter_by(code="reset_waits", seen_at=None).values(seen_at=closed_at)
    )
