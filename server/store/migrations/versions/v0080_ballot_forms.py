"""Adds the form of a counted ballot's slip, which decides whether destroying it needs approval."""

import json
from collections.abc import Iterator

import sqlalchemy as sa
from alembic import op

revision = "0080"
down_revision = "0079"

FORMS = ("election", "classes", "question")

ballot = sa.table("box_ballot", sa.column("box"), sa.column("session_id"), sa.column("form"))
committee_box = sa.table("committee_box", sa.column("id"), sa.column("slip"))
event = sa.table("event", sa.column("session_id"), sa.column("seq"), sa.column("type"))
payload = sa.table("event_payload", sa.column("session_id"), sa.column("seq"), sa.column("body"))


def upgrade() -> None:
    op.add_column("box_ballot", sa.Column("form", sa.String(20), server_default="", nullable=False))
    conn = op.get_bind()
    for box, form in (*_forms_at_committee(conn), *_forms_at_cell(conn)):
        if form in FORMS:
            conn.execute(ballot.update().where(ballot.c.box == box).values(form=form))


def _forms_at_committee(conn: sa.Connection) -> Iterator[tuple[str, str]]:
    for row in conn.execute(sa.select(committee_box)).all():
        try:
            yield row.id, json.loads(row.slip)["form"]
        except ValueError, LookupError, TypeError:
            continue  # ballots of an unknown form wait for an approval


def _forms_at_cell(conn: sa.Connection) -> Iterator[tuple[str, str]]:
    requests = sa.select(payload.c.body).where(
        event.c.session_id == payload.c.session_id,
        event.c.seq == payload.c.seq,
        event.c.type == "box-requested",
        event.c.session_id.in_(sa.select(ballot.c.session_id)),
    )
    for body in conn.scalars(requests).all():
        try:
            request = json.loads(body)["data"]
            yield request["box"], request["slip"]["form"]
        except ValueError, LookupError, TypeError:
            continue  # ballots of an unknown form wait for an approval
