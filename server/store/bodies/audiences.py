"""Queries for the accounts that a body's decision concerns."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import Connection, func, select

from server.store.bodies.administration import BODY_ADMINISTRATOR
from server.store.bodies.tree import OWN_BODY, on_day
from server.store.tables.bodies import cell_body
from server.store.tables.people import role


def leaders_and_administrators(conn: Connection, bodies: Collection[str], day: date) -> list[str]:
    """Returns the leaders of these bodies' cells, their administrators, and the installation's."""
    placed = select(cell_body.c.body_id).filter_by(peer_id="", cell_id=role.c.cell_id)
    body_id = func.coalesce(placed.where(on_day(cell_body, day)).scalar_subquery(), OWN_BODY)
    concerned = (
        (role.c.role.in_(("secretary", "deputy")) & body_id.in_(bodies))
        | ((role.c.role == BODY_ADMINISTRATOR) & role.c.body_id.in_(bodies))
        | (role.c.role == "administrator")
    )
    query = select(role.c.account_id).where(concerned, role.c.ended_at.is_(None)).distinct()
    return list(conn.scalars(query.order_by(role.c.account_id)))
