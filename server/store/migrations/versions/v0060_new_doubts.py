"""Schedules reports for re-verification, and undecided ones for a new sample of witnesses."""

from alembic import op

revision = "0060"
down_revision = "0059"


def upgrade() -> None:
    # Overdue summaries stay on the board, and are checked after new reports.
    op.execute("UPDATE verdict_summary SET due_at = checked_at WHERE due_at > checked_at")
    # No receipt has the number 0. Members whose statement is unchanged get no second message.
    op.execute(
        "UPDATE confirmation_round SET receipt_number = 0 "
        "WHERE with_register AND asked_at IS NOT NULL "
        "AND session_id IN (SELECT session_id FROM inbox WHERE state = 'received')"
    )
