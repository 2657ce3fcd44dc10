"""Disputed sessions are judged again, because an open dispute no longer counts as a fault."""

from alembic import op

revision = "0064"
down_revision = "0063"


def upgrade() -> None:
    op.execute(
        "UPDATE verdict_summary SET due_at = checked_at, verdict = '', mac = '' "
        "WHERE checked_at IS NOT NULL AND session_id IN ("
        "SELECT c.session_id FROM confirmation c "
        "JOIN confirmation_answer a ON a.confirmation_id = c.id WHERE a.answer = 'disputed')"
    )
