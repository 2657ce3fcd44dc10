"""Adds monthly statistics and signed summaries, backfilling from already indexed sessions."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0056"
down_revision = "0055"

BATCH = 1000
COPIED = {
    "expected": "expected",
    "attended": "attended",
    "score": "score_reckoned",
    "tasks_due": "tasks_due",
    "tasks_done": "tasks_done",
}


def upgrade() -> None:
    figures = op.create_table(
        "session_figures",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("kind", sa.String(length=20), nullable=False),
        sa.Column("expected", sa.Integer(), nullable=False),
        sa.Column("attended", sa.Integer(), nullable=False),
        sa.Column("score", sa.Integer(), nullable=True),
        sa.Column("tasks_due", sa.Integer(), nullable=True),
        sa.Column("tasks_done", sa.Integer(), nullable=True),
        sa.PrimaryKeyConstraint("session_id", name=op.f("pk_session_figures")),
    )
    op.create_table(
        "petition_topic",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("petition_id", sa.String(length=40), nullable=False),
        sa.Column("topic", sa.String(length=20), nullable=False),
        sa.PrimaryKeyConstraint("session_id", "petition_id", name=op.f("pk_petition_topic")),
    )
    op.create_table(
        "monthly_draft",
        sa.Column("body_id", sa.String(length=40), nullable=False),
        sa.Column("month", sa.String(length=7), nullable=False),
        sa.Column("written", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("body_id", "month", name=op.f("pk_monthly_draft")),
    )
    op.create_table(
        "monthly_summary",
        sa.Column("id", sa.String(length=64), nullable=False),
        sa.Column("body_id", sa.String(length=40), nullable=False),
        sa.Column("month", sa.String(length=7), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("number", sa.Text(), server_default="", nullable=False),
        sa.Column("signer", sa.Text(), server_default="", nullable=False),
        sa.Column("position", sa.String(length=20), nullable=False),
        sa.Column("signed_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("digest", sa.String(length=64), nullable=False),
        sa.Column("counts", sa.JSON(), nullable=False),
        sa.Column("cells", sa.JSON(), nullable=False),
        sa.Column("findings", sa.JSON(), nullable=False),
        sa.Column("received_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("received_by", sa.String(length=40), nullable=False),
        sa.Column("receipt", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_monthly_summary")),
    )
    op.create_index("ix_monthly_summary_month", "monthly_summary", ["month", "body_id"])
    op.create_index("ix_followed_starts_at", "followed", ["starts_at"])
    _copy_figures(figures)


def _copy_figures(target: sa.Table) -> None:
    summary = sa.table(
        "summary", sa.column("session_id"), sa.column("peer_id"), sa.column("figures", sa.JSON)
    )
    reported = sa.select(summary).where(summary.c.peer_id != "", summary.c.figures.is_not(None))
    query = reported.order_by(summary.c.session_id).limit(BATCH)
    conn = op.get_bind()
    after = ""
    while batch := conn.execute(query.where(summary.c.session_id > after)).all():
        if rows := [row for source in batch if (row := _row(*source))]:
            conn.execute(target.insert(), rows)
        after = batch[-1].session_id


def _row(session_id: str, peer_id: str, stored: dict[str, Any]) -> dict[str, Any] | None:
    numbers = {name: stored.get("figures", {}).get(key) for name, key in COPIED.items()}
    if numbers["expected"] is None or not all(0 <= (n or 0) <= 10_000 for n in numbers.values()):
        return None
    kind = (stored.get("roll") or {}).get("kind", "")
    return {"session_id": session_id, "peer_id": peer_id, "kind": kind, **numbers}
