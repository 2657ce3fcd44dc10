"""Makes the transcripts and samples due again that FFmpeg's Opus decoder may have spoilt."""

import datetime as dt

import sqlalchemy as sa
from alembic import op

revision = "0089"
down_revision = "0088"

LONG_AGO = dt.datetime(2000, 1, 1, tzinfo=dt.UTC)


def upgrade() -> None:
    op.add_column(
        "transcript", sa.Column("remake_due", sa.Boolean(), server_default="0", nullable=False)
    )
    op.add_column(
        "transcript", sa.Column("remake_places", sa.JSON(), server_default="{}", nullable=False)
    )
    transcript = sa.table("transcript", sa.column("peer_id"), sa.column("remake_due", sa.Boolean()))
    op.execute(transcript.update().where(transcript.c.peer_id == "").values(remake_due=True))
    _sample_again()


def _sample_again() -> None:
    """Makes each sample due in which somebody's sound did not count as real."""
    sample = sa.table(
        "recording_sample",
        sa.column("peer_id"),
        sa.column("session_id"),
        sa.column("results", sa.JSON()),
        sa.column("retry_at", sa.DateTime(timezone=True)),
    )
    conn = op.get_bind()
    rows = conn.execute(sa.select(sample.c.peer_id, sample.c.session_id, sample.c.results)).all()
    for peer_id, session_id, results in rows:
        if set((results or {}).get("microphone", {}).values()) - {"real"}:
            row = sample.update().filter_by(peer_id=peer_id, session_id=session_id)
            conn.execute(row.values(retry_at=LONG_AGO))
