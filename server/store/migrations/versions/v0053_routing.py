"""The committee that a session reports to. Existing sessions keep the one they had."""

import sqlalchemy as sa
from alembic import op

revision = "0053"
down_revision = "0052"

_FIRST = """
SELECT id FROM peer WHERE kind = 'committee' AND confirmed_at IS NOT NULL
ORDER BY enrolled_at LIMIT 1
"""
_AUDIT_KEY = "UPDATE upkeep SET name = 'audit_key/' || :peer WHERE name = 'audit_key'"
_BIND = """
UPDATE session SET committee_id = COALESCE(
    (SELECT peer_id FROM outbox WHERE session_id = session.id AND kind = 'report'
     ORDER BY created_at DESC LIMIT 1),
    :peer
) WHERE convened_at IS NOT NULL OR opened_at IS NOT NULL
"""


def upgrade() -> None:
    column = sa.Column("committee_id", sa.String(length=40), server_default="", nullable=False)
    op.add_column("session", column)
    op.create_index("ix_session_committee_id", "session", ["committee_id", "cell_id"])
    if first := op.get_bind().scalar(sa.text(_FIRST)):
        for statement in (_BIND, _AUDIT_KEY):
            op.get_bind().execute(sa.text(statement), {"peer": first})
