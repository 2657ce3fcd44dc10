"""Adds decisions on proposed roster changes, party groups, and registered members' offices."""

import sqlalchemy as sa
from alembic import op

revision = "0044"
down_revision = "0043"


def _text(name: str) -> sa.Column[str]:
    return sa.Column(name, sa.Text(), server_default="", nullable=False)


def upgrade() -> None:
    word = sa.String(length=40)
    time = sa.DateTime(timezone=True)
    op.create_table(
        "roster_change",
        sa.Column("id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("proposal", sa.String(length=100)),
        sa.Column("kind", sa.String(length=20), nullable=False),
        sa.Column("member_id", word),
        _text("issuer"),
        _text("number"),
        sa.Column("date", sa.Date()),
        _text("reason"),
        sa.Column("entered_by", word, nullable=False),
        sa.Column("entered_at", time, nullable=False),
        sa.ForeignKeyConstraint(["cell_id"], ["cell.id"], name="fk_roster_change_cell_id_cell"),
        sa.ForeignKeyConstraint(
            ["entered_by"], ["account.id"], name="fk_roster_change_entered_by_account"
        ),
        sa.PrimaryKeyConstraint("id", name="pk_roster_change"),
        sa.UniqueConstraint("proposal", name="uq_roster_change_proposal"),
    )
    for name in ("cell_id", "entered_by"):
        op.create_index(f"ix_roster_change_{name}", "roster_change", [name])
    op.create_table(
        "party_group",
        sa.Column("id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        _text("name"),
        sa.Column("head_id", word, nullable=False),
        sa.Column("member_ids", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(["cell_id"], ["cell.id"], name="fk_party_group_cell_id_cell"),
        sa.PrimaryKeyConstraint("id", name="pk_party_group"),
    )
    op.create_index("ix_party_group_cell_id", "party_group", ["cell_id"])
    op.create_table(
        "registered_offices",
        sa.Column("peer_id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("n", sa.Integer(), autoincrement=False, nullable=False),
        _text("body"),
        sa.Column("received_at", time, nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "cell_id", "n", name="pk_registered_offices"),
    )
