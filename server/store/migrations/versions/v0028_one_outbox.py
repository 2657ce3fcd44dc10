"""The outbox holds the failures of every kind of message, and a backoff for each peer.

Whatever was waiting for its next attempt is tried at once after the upgrade.
"""

import sqlalchemy as sa
from alembic import op

revision = "0028"
down_revision = "0027"


def upgrade() -> None:
    with op.batch_alter_table("outbox") as outbox:
        outbox.alter_column("session_id", existing_type=sa.String(40), nullable=True)
        outbox.add_column(sa.Column("fault", sa.Boolean(), nullable=False, server_default="0"))
    op.create_table(
        "peer_backoff",
        sa.Column("peer_id", sa.String(40), nullable=False),
        sa.Column("failures", sa.Integer(), nullable=False),
        sa.Column("since", sa.DateTime(timezone=True), nullable=False),
        sa.Column("retry_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", name="pk_peer_backoff"),
        sa.ForeignKeyConstraint(["peer_id"], ["peer.id"], name="fk_peer_backoff_peer_id_peer"),
    )
    with op.batch_alter_table("handover") as handover:
        for name in ("attempts", "next_try_at", "error"):
            handover.drop_column(name)
    with op.batch_alter_table("issued_document") as document:
        document.drop_column("error")
