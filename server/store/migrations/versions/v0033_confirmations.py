"""Adds members' confirmations of reported sessions, and messages to people without accounts.

Members are not asked to confirm sessions reported before this migration.
"""

import sqlalchemy as sa
from alembic import op

revision = "0033"
down_revision = "0032"


def _text(name: str) -> sa.Column[str]:
    return sa.Column(name, sa.Text(), server_default="", nullable=False)


def _child_of_confirmation(table: str, *columns: sa.schema.SchemaItem) -> None:
    op.create_table(
        table,
        sa.Column("id", sa.String(40), nullable=False),
        sa.Column("confirmation_id", sa.String(40), nullable=False),
        *columns,
        sa.ForeignKeyConstraint(
            ["confirmation_id"],
            ["confirmation.id"],
            name=f"fk_{table}_confirmation_id_confirmation",
        ),
        sa.PrimaryKeyConstraint("id", name=f"pk_{table}"),
    )
    op.create_index(f"ix_{table}_confirmation_id", table, ["confirmation_id"])


def upgrade() -> None:
    word = sa.String(40)
    time = sa.DateTime(timezone=True)
    with op.batch_alter_table("message") as message:
        message.alter_column("session_id", existing_type=word, nullable=True)
        message.alter_column("member_id", existing_type=word, nullable=True)
        message.add_column(_text("recipient"))
    rounds = op.create_table(
        "confirmation_round",
        sa.Column("session_id", word, nullable=False),
        sa.Column("receipt_number", sa.Integer(), nullable=False),
        sa.Column("with_register", sa.Boolean(), nullable=False),
        sa.Column("asked_at", time, nullable=True),
        sa.Column("reminded_at", time, nullable=True),
        sa.Column("reminders", sa.Integer(), server_default="0", nullable=False),
        sa.PrimaryKeyConstraint("session_id", name="pk_confirmation_round"),
    )
    inbox = sa.table("inbox", sa.column("session_id"), sa.column("number"))
    earlier = sa.select(inbox.c.session_id, sa.func.max(inbox.c.number), sa.false())
    op.execute(
        rounds.insert().from_select(
            ["session_id", "receipt_number", "with_register"], earlier.group_by(inbox.c.session_id)
        )
    )
    op.create_table(
        "confirmation",
        sa.Column("id", word, nullable=False),
        sa.Column("session_id", word, nullable=False),
        sa.Column("person_id", word, nullable=False),
        sa.Column("person", sa.String(12), nullable=False),
        sa.Column("member_id", word, nullable=True),
        sa.Column("statement", sa.JSON(), nullable=False),
        sa.Column("sampled", sa.Boolean(), nullable=False),
        sa.Column("expires_at", time, nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_confirmation"),
        sa.UniqueConstraint("session_id", "person_id", name="uq_confirmation_session_id"),
    )
    op.create_index("ix_confirmation_member_id", "confirmation", ["member_id"])
    _child_of_confirmation(
        "confirmation_link",
        sa.Column("token_hash", sa.String(64), nullable=False),
        sa.Column("way", sa.String(20), nullable=False),
        sa.Column("expires_at", time, nullable=False),
        sa.UniqueConstraint("token_hash", name="uq_confirmation_link_token_hash"),
    )
    _child_of_confirmation(
        "confirmation_answer",
        sa.Column("answer", sa.String(10), nullable=False),
        sa.Column("way", sa.String(20), nullable=False),
        sa.Column("shown", sa.JSON(), nullable=False),
        sa.Column("about", sa.String(20), nullable=False),
        _text("words"),
        sa.Column("proof", sa.JSON(none_as_null=True), nullable=True),
        _text("entered_by"),
        sa.Column("at", time, nullable=False),
        sa.Column("released_at", time, nullable=True),
        sa.Column("outcome", sa.String(10), nullable=False),
        _text("outcome_note"),
        _text("settled_by"),
        sa.Column("settled_at", time, nullable=True),
        sa.Column("contact_changed_at", time, nullable=True),
    )
    op.create_index("ix_confirmation_answer_open", "confirmation_answer", ["answer", "outcome"])
