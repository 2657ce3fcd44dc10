"""Queries for members' questions and opinions, and for the links to the committee's page."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import Connection, Table, delete, func, insert, select, update

from server.base.access_scope import AccessScope
from server.federation.tables import registered_member
from server.notebook.opinions.tables import (
    CellOpinionRow,
    CommitteeOpinionRow,
    NamedOpinion,
    OpinionLinkRow,
    cell_opinion,
    committee_opinion,
    opinion_link,
)
from server.oversight.enrolment.tables import verified_contact
from server.store.accounts.scopes import cell_filter
from server.store.rows import fetch_all, fetch_first
from server.store.tables.messages import message
from server.store.tables.people import member


@dataclass(frozen=True, slots=True)
class OpinionOfCell:
    """The cell and times of an opinion sent to the committee, without its author or text."""

    id: str
    peer_id: str
    cell_id: str
    sent_at: datetime
    answered_at: datetime | None


def _table(row: CellOpinionRow) -> Table:
    return committee_opinion if isinstance(row, CommitteeOpinionRow) else cell_opinion


def create(conn: Connection, row: CellOpinionRow) -> None:
    conn.execute(insert(_table(row)).values(**asdict(row)))


def put_answer(conn: Connection, row: CellOpinionRow, text: str, by: str, now: datetime) -> bool:
    """Stores the answer to a member's opinion. Returns False if it was already answered."""
    query = update(_table(row)).filter_by(id=row.id, answered_at=None)
    return conn.execute(query.values(answer=text, answered_by=by, answered_at=now)).rowcount == 1


def at_cell(conn: Connection, cell_id: str, /, **having: str | None) -> list[NamedOpinion]:
    """Returns the matching opinions that members sent to their cell, newest first."""
    query = select(cell_opinion).filter_by(**having).join(member)
    query = query.add_columns(member.c.name.label("member_name"))
    query = query.where(member.c.cell_id == cell_id).order_by(cell_opinion.c.sent_at.desc())
    return fetch_all(conn, NamedOpinion, query)


def at_committee(conn: Connection, /, **having: str) -> list[CommitteeOpinionRow]:
    """Returns the matching opinions that members sent to the committee, newest first."""
    query = (
        select(committee_opinion).filter_by(**having).order_by(committee_opinion.c.sent_at.desc())
    )
    return fetch_all(conn, CommitteeOpinionRow, query)


def of_cells(conn: Connection, scope: AccessScope) -> list[OpinionOfCell]:
    """Lists the opinions from the officer's cells, without author or text, oldest first."""
    columns = (
        *committee_opinion.c["id", "sent_at", "answered_at"],
        *registered_member.c["peer_id", "cell_id"],
    )
    query = select(*columns).join_from(committee_opinion, registered_member)
    query = query.where(cell_filter(scope, registered_member, scope.assigned_to))
    return fetch_all(conn, OpinionOfCell, query.order_by(committee_opinion.c.sent_at))


def lock_registered_member(conn: Connection, member_id: str) -> None:
    conn.execute(select(registered_member.c.id).filter_by(id=member_id).with_for_update())


def members_with_contact(conn: Connection, email: str, phone: str) -> Sequence[str]:
    """Returns the ids of the members with this verified e-mail or phone. Pass the other as ""."""
    query = select(verified_contact.c.member_id).where(
        func.lower(verified_contact.c.email) == email.lower(), verified_contact.c.phone == phone
    )
    return conn.scalars(query).all()


def put_link(conn: Connection, row: OpinionLinkRow) -> None:
    conn.execute(insert(opinion_link).values(**asdict(row)))


def link_by_token(conn: Connection, token_hash: str) -> OpinionLinkRow | None:
    return fetch_first(conn, OpinionLinkRow, select(opinion_link).filter_by(token_hash=token_hash))


def links_since(conn: Connection, member_id: str, since: datetime) -> int:
    query = select(func.count()).where(
        opinion_link.c.member_id == member_id, opinion_link.c.sent_at > since
    )
    return conn.scalar(query) or 0


def erase(conn: Connection, answered_before: datetime, linked_before: datetime) -> None:
    """Deletes old answered opinions and expired access links.

    The messages that carried the links are deleted too, because they reveal who wrote.
    """
    for table in (cell_opinion, committee_opinion):
        conn.execute(delete(table).where(table.c.answered_at < answered_before))
    expired = opinion_link.c.sent_at < linked_before
    conn.execute(delete(message).where(message.c.id.in_(select(opinion_link.c.id).where(expired))))
    conn.execute(delete(opinion_link).where(expired))
