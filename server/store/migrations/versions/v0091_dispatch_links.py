"""Notices of a committee's dispatch link to the page that shows it, instead of to a redirect."""

import re

import sqlalchemy as sa
from alembic import op

revision = "0091"
down_revision = "0090"

REDIRECT = re.compile(r"/chi-bo/([^/?]+)\?phan=above")

notice = sa.table("notice", sa.column("id"), sa.column("code"), sa.column("params", sa.JSON()))


def upgrade() -> None:
    conn = op.get_bind()
    for row in conn.execute(sa.select(notice).where(notice.c.code.startswith("dispatch"))).all():
        if found := REDIRECT.fullmatch(row.params.get("link", "")):
            params = row.params | {"link": f"/thong-bao/cap-tren?chi-bo={found[1]}"}
            conn.execute(notice.update().where(notice.c.id == row.id).values(params=params))
