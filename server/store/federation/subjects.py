"""Queries for the ids of records, such as sessions, that are synchronised with a peer."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Connection, Select, literal, select, union

from server.store.rows import one_of
from server.store.tables.federation import dispatch, outbox
from server.store.tables.oversight import followed, inbox

Ids = Select[Any]  # of one column


@dataclass(frozen=True, slots=True)
class Subjects:
    """The lower and upper server's queries for record ids to sync. Id order should be indexed."""

    below: Callable[[str], Ids]
    above: Callable[[str], Ids]
    are_sessions: bool = False
    created_above: bool = False  # the committee may name one that we do not have yet


def _delivered(kind: str) -> Callable[[str], Ids]:
    sessions = select(outbox.c.session_id).distinct().where(outbox.c.state != "waiting")
    return lambda peer_id: sessions.filter_by(peer_id=peer_id, kind=kind)


def _dispatches(peer_id: str) -> Ids:
    return select(dispatch.c.id).filter_by(peer_id=peer_id)


def _installation(_peer_id: str) -> Ids:
    return select(literal(INSTALLATION_ID))


INSTALLATION_ID = "installation"
INSTALLATION = Subjects(_installation, _installation)
DISPATCHES = Subjects(_dispatches, _dispatches, created_above=True)
REPORTED_SESSIONS = Subjects(
    _delivered("report"),
    lambda peer_id: select(inbox.c.session_id).filter_by(peer_id=peer_id),
    are_sessions=True,
)
SCHEDULED_SESSIONS = Subjects(
    _delivered("schedule"),
    lambda peer_id: select(followed.c.session_id).filter_by(peer_id=peer_id),
    are_sessions=True,
)


def among(conn: Connection, ids: Ids, candidates: Collection[str]) -> set[str]:
    return set(conn.scalars(ids.where(one_of(ids.selected_columns[0], candidates))))


def page_after(conn: Connection, queries: Sequence[Ids], cursor: str, size: int) -> list[str]:
    """Returns the next page of ids after `cursor` from the union of the queries."""

    def page(ids: Ids) -> Ids:
        column = ids.selected_columns[0].label("subject")
        return ids.with_only_columns(column).where(column > cursor).order_by(column).limit(size)

    together = union(*(select(page(ids).subquery()) for ids in queries))
    return list(conn.scalars(page(select(together.subquery()))))
