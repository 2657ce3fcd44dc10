"""The committee's register of cells and members."""

import sqlalchemy as sa
from alembic import op

revision = "0031"
down_revision = "0030"


def upgrade() -> None:
    word = sa.String(length=40)
    time = sa.DateTime(timezone=True)
    op.create_table(
        "registered_cell",
        sa.Column("peer_id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("body_id", word, nullable=False),
        sa.Column("name", sa.Text(), server_default="", nullable=False),
        sa.Column("digest", sa.String(length=64), nullable=False),
        sa.Column("entries", sa.Integer(), nullable=False),
        sa.Column("registered_at", time, nullable=False),
        sa.Column("changed_at", time, nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "cell_id", name="pk_registered_cell"),
    )
    op.create_index("ix_registered_cell_body_id", "registered_cell", ["body_id"])
    op.create_table(
        "registered_member",
        sa.Column("id", word, nullable=False),
        sa.Column("body_id", word, nullable=False),
        sa.Column("peer_id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("person_id", word, nullable=False),
        sa.Column("name", sa.Text(), server_default="", nullable=False),
        sa.Column("standing", sa.JSON(), nullable=False),
        sa.Column("email", sa.Text(), server_default="", nullable=False),
        sa.Column("phone", sa.Text(), server_default="", nullable=False),
        sa.Column("identity_since", time, nullable=False),
        sa.Column("left_at", time, nullable=True),
        sa.PrimaryKeyConstraint("id", name="pk_registered_member"),
        sa.UniqueConstraint("peer_id", "cell_id", "person_id", name="uq_registered_member_peer_id"),
    )
    op.create_table(
        "register_entry",
        sa.Column("peer_id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("n", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("body", sa.Text(), server_default="", nullable=False),
        sa.Column("signature", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "cell_id", "n", name="pk_register_entry"),
    )
