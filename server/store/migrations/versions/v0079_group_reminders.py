"""Reminders stop asking for a party group's decision or notice, which nobody may sign any more."""

import sqlalchemy as sa
from alembic import op

revision = "0079"
down_revision = "0078"

CODES = ("to_sign", "to_sign_late", "turn_to_sign")
WITHDRAWN_TITLES = ("quyết định", "thông báo")

session = sa.table("session", sa.column("id"), sa.column("kind"))
notice = sa.table("notice", sa.column("id"), sa.column("code"), sa.column("params", sa.JSON()))


def upgrade() -> None:
    conn = op.get_bind()
    groups = conn.scalars(sa.select(session.c.id).where(session.c.kind == "group"))
    pages = {f"/phien/{session_id}" for session_id in groups}
    for row in conn.execute(sa.select(notice).where(notice.c.code.in_(CODES))).all():
        if row.params.get("link", "").rpartition("/")[0] not in pages:
            continue
        titles = row.params["documents"].split(", ")
        if kept := [title for title in titles if title not in WITHDRAWN_TITLES]:
            params = row.params | {"documents": ", ".join(kept)}
            conn.execute(notice.update().where(notice.c.id == row.id).values(params=params))
        else:
            conn.execute(notice.delete().where(notice.c.id == row.id))
