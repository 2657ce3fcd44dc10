"""Adds the files of notices, and the searchable text of papers."""

import json
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0073"
down_revision = "0072"

TIME = sa.DateTime(timezone=True)
ID = sa.String(length=40)


def _of(kind: Any, *names: str) -> list[sa.Column[Any]]:
    return [sa.Column(name, kind, nullable=False) for name in names]


def _texts(*names: str) -> list[sa.Column[Any]]:
    return [sa.Column(name, sa.Text(), server_default="", nullable=False) for name in names]


def _keys(table: str, **targets: str) -> list[sa.Constraint]:
    return [
        sa.PrimaryKeyConstraint(*targets, name=f"pk_{table}"),
        *(
            sa.ForeignKeyConstraint([name], [f"{to}.id"], name=f"fk_{table}_{name}_{to}")
            for name, to in targets.items()
        ),
    ]


def upgrade() -> None:
    files = op.create_table(
        "notice_file",
        *_of(ID, "id"),
        *_texts("name"),
        *_of(sa.Integer(), "pages", "size"),
        *_of(sa.String(length=64), "sha256"),
        *_of(TIME, "uploaded_at"),
        sa.Column("unsent_by", ID, nullable=True),
        sa.Column("unreadable", sa.Boolean(), server_default="0", nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_notice_file"),
    )
    enclosures = op.create_table(
        "notice_enclosure",
        *_of(ID, "notice_id", "file_id"),
        *_of(sa.Integer(), "number"),
        *_texts("name"),
        *_keys("notice_enclosure", notice_id="cell_notice", file_id="notice_file"),
    )
    op.create_index("ix_notice_enclosure_file_id", "notice_enclosure", ["file_id"])
    op.create_table(
        "notice_read_mark",
        *_of(ID, "document_id", "member_id"),
        *_of(sa.Integer(), "last_page"),
        *_of(TIME, "at"),
        *_keys("notice_read_mark", document_id="notice_file", member_id="member"),
    )
    op.create_table(
        "paper_passage",
        *_of(ID, "paper_id"),
        *_of(sa.Integer(), "number", "page"),
        *_texts("words", "text"),
        sa.PrimaryKeyConstraint("paper_id", "number", name="pk_paper_passage"),
    )
    _enclose_received(files, enclosures)


def _enclose_received(files: sa.Table, enclosures: sa.Table) -> None:
    """Lists the files that a committee with a newer release has already sent with its notices."""
    conn = op.get_bind()
    known = set[str]()
    notices = sa.text(
        "SELECT n.id, n.title, n.sent_at, d.body FROM cell_notice n"
        " JOIN dispatch d ON d.id = n.id WHERE n.withdrawn_at IS NULL"
    )
    for row in conn.execute(notices.columns(sent_at=TIME)).all():
        if not (sha256 := json.loads(row.body).get("file")):
            continue
        if (file_id := f"n{sha256[:39]}") not in known:
            known.add(file_id)
            file = {"id": file_id, "sha256": sha256, "uploaded_at": row.sent_at}
            conn.execute(files.insert().values(**file, pages=0, size=0))
        link = {"notice_id": row.id, "file_id": file_id, "name": row.title}
        conn.execute(enclosures.insert().values(**link, number=0))
