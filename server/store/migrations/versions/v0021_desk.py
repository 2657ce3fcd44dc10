"""Adds session statistics, search text, signed committee messages and revocable read grants."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0021"
down_revision = "0020"

TIME = sa.DateTime(timezone=True)
ID = sa.String(length=40)
FULL_TEXT = {
    "sqlite": (
        "CREATE VIRTUAL TABLE passage_words USING fts5"
        "(words, content=passage, content_rowid=n, tokenize=ascii, columnsize=0)",
        "CREATE TRIGGER passage_words_in AFTER INSERT ON passage BEGIN "
        "INSERT INTO passage_words(rowid, words) VALUES (new.n, new.words); END",
        "CREATE TRIGGER passage_words_out AFTER DELETE ON passage BEGIN "
        "INSERT INTO passage_words(passage_words, rowid, words) "
        "VALUES ('delete', old.n, old.words); END",
    ),
    "postgresql": (
        "CREATE INDEX passage_words ON passage USING gin (to_tsvector('simple', words))",
    ),
}


def _of(kind: Any, *names: str) -> list[sa.Column[Any]]:
    return [sa.Column(name, kind, nullable=False) for name in names]


def _texts(*names: str) -> list[sa.Column[Any]]:
    return [sa.Column(name, sa.Text(), server_default="", nullable=False) for name in names]


def upgrade() -> None:
    _derived()
    op.create_table(
        "dispatch",
        *_of(ID, "id", "peer_id", "cell_id", "session_id", "about"),
        *_of(sa.String(length=20), "kind"),
        *_of(TIME, "kept_at"),
        *_texts("body", "spki", "signature"),
        sa.PrimaryKeyConstraint("id", name="pk_dispatch"),
    )
    op.create_index("ix_dispatch_cell", "dispatch", ["peer_id", "cell_id"])
    op.create_index("ix_dispatch_session_id", "dispatch", ["session_id"])
    op.create_index("ix_dispatch_about", "dispatch", ["about"])
    op.create_table(
        "told_cell",
        *_of(ID, "peer_id", "cell_id"),
        *_texts("name"),
        sa.PrimaryKeyConstraint("peer_id", "cell_id", name="pk_told_cell"),
    )
    op.add_column("reading_grant", sa.Column("ended_at", TIME, nullable=True))
    op.create_index("ix_followed_session_id", "followed", ["session_id"])
    op.create_index("ix_inbox_session_id", "inbox", ["session_id"])


def _derived() -> None:
    op.create_table(
        "summary",
        *_of(ID, "session_id", "peer_id", "cell_id"),
        *_texts("cell_name", "title"),
        *_of(TIME, "starts_at"),
        *_of(sa.Integer(), "version", "reckoning"),
        sa.Column("figures", sa.JSON(), nullable=True),
        sa.PrimaryKeyConstraint("session_id", name="pk_summary"),
    )
    op.create_index("ix_summary_cell", "summary", ["peer_id", "cell_id", "starts_at"])
    op.create_index("ix_summary_starts_at", "summary", ["starts_at"])
    op.create_table(
        "passage",
        sa.Column("n", sa.Integer(), autoincrement=True, nullable=False),
        *_of(ID, "session_id"),
        *_of(sa.Boolean(), "told"),
        *_of(sa.String(length=20), "kind"),
        *_of(TIME, "at"),
        *_texts("name", "text", "words"),
        sa.PrimaryKeyConstraint("n", name="pk_passage"),
    )
    op.create_index("ix_passage_session_id", "passage", ["session_id"])
    op.create_index("ix_passage_at", "passage", ["at"])
    for statement in FULL_TEXT[op.get_bind().dialect.name]:
        op.execute(statement)
    op.create_table(
        "petition",
        *_of(ID, "session_id", "id"),
        *_texts("text"),
        sa.PrimaryKeyConstraint("session_id", "id", name="pk_petition"),
    )
