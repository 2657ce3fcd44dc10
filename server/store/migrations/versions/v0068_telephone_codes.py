"""Members get codes for attending a session by telephone."""

import sqlalchemy as sa
from alembic import op

revision = "0068"
down_revision = "0067"


def upgrade() -> None:
    op.create_table(
        "telephone_code",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("member_id", sa.String(length=40), nullable=False),
        sa.Column("code_hash", sa.String(length=64), nullable=False),
        sa.Column("device", sa.String(length=40), nullable=True),
        sa.Column("socket_id", sa.String(length=40), nullable=True),
        sa.Column("unmuted_seq", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["session_id"], ["session.id"], name=op.f("fk_telephone_code_session_id_session")
        ),
        sa.ForeignKeyConstraint(
            ["member_id"], ["member.id"], name=op.f("fk_telephone_code_member_id_member")
        ),
        sa.PrimaryKeyConstraint("session_id", "member_id", name=op.f("pk_telephone_code")),
        sa.UniqueConstraint("code_hash", name=op.f("uq_telephone_code_code_hash")),
    )
