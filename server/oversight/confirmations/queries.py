"""Queries for members' confirmations and disputes."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import asdict, dataclass, fields
from datetime import datetime

from sqlalchemy import Connection, delete, exists, func, insert, or_, select, update

from server.base.access_scope import AccessScope
from server.federation.tables import registered_member
from server.oversight.confirmations.tables import (
    ConfirmationAnswerRow,
    ConfirmationLinkRow,
    ConfirmationRoundRow,
    ConfirmationRow,
    LinkWay,
    confirmation,
)
from server.oversight.confirmations.tables import confirmation_answer as answer
from server.oversight.confirmations.tables import confirmation_link as link
from server.oversight.confirmations.tables import confirmation_round as round_
from server.store.accounts.scopes import work_filter
from server.store.rows import Values, fetch_all, fetch_first
from server.store.tables.meeting import meets_at
from server.store.tables.messages import message
from server.store.tables.oversight import followed, inbox


@dataclass(frozen=True, slots=True)
class ReportToConfirm:
    session_id: str
    peer_id: str
    cell_id: str
    number: int
    blob: str


def reports_to_confirm(conn: Connection, asked_since: datetime) -> Sequence[ReportToConfirm]:
    """Returns reports for members to confirm: new, corrected, or with newly registered members."""
    registered = exists().where(
        registered_member.c.peer_id == followed.c.peer_id,
        registered_member.c.cell_id == followed.c.cell_id,
    )
    newly_registered = registered.where(
        confirmation.c.session_id == followed.c.session_id,
        confirmation.c.person_id == registered_member.c.person_id,
        confirmation.c.member_id.is_(None),
    )
    known_better = (~round_.c.with_register & registered) | newly_registered
    same = (followed.c.peer_id == inbox.c.peer_id) & (followed.c.session_id == inbox.c.session_id)
    query = (
        select(*followed.c["session_id", "peer_id", "cell_id"], *inbox.c["number", "blob"])
        .join_from(inbox, followed, same)
        .outerjoin(round_, round_.c.session_id == inbox.c.session_id)
        .where(
            or_(
                round_.c.session_id.is_(None),
                round_.c.receipt_number != inbox.c.number,
                (round_.c.asked_at > asked_since) & known_better,
            )
        )
    )
    return fetch_all(conn, ReportToConfirm, query.order_by(inbox.c.number))


def round_of(conn: Connection, session_id: str, lock: bool = False) -> ConfirmationRoundRow | None:
    query = select(round_).filter_by(session_id=session_id)
    return fetch_first(conn, ConfirmationRoundRow, query.with_for_update() if lock else query)


def put_round(conn: Connection, session_id: str, values: Values) -> None:
    if conn.execute(update(round_).filter_by(session_id=session_id).values(**values)).rowcount == 0:
        conn.execute(insert(round_).values(session_id=session_id, **values))


def of_session(conn: Connection, session_id: str) -> Sequence[ConfirmationRow]:
    """Returns a session's confirmation requests in roster order, unsummoned members last."""
    query = select(confirmation).filter_by(session_id=session_id)
    rows = fetch_all(conn, ConfirmationRow, query)
    return sorted(rows, key=lambda row: (not row.person, len(row.person), row.person, row.id))


def of_member(conn: Connection, member_id: str, now: datetime) -> Sequence[ConfirmationRow]:
    """Returns a member's unexpired confirmation requests, newest first."""
    query = select(confirmation).filter_by(member_id=member_id)
    query = query.where(confirmation.c.expires_at > now).order_by(confirmation.c.expires_at.desc())
    return fetch_all(conn, ConfirmationRow, query)


def get(conn: Connection, confirmation_id: str, lock: bool = False) -> ConfirmationRow | None:
    query = select(confirmation).filter_by(id=confirmation_id)
    return fetch_first(conn, ConfirmationRow, query.with_for_update() if lock else query)


def add(conn: Connection, rows: Sequence[ConfirmationRow]) -> None:
    if rows:
        conn.execute(insert(confirmation), list(map(_values, rows)))


def put(conn: Connection, row: ConfirmationRow) -> None:
    if not conn.execute(update(confirmation).filter_by(id=row.id).values(_values(row))).rowcount:
        add(conn, [row])


def _values(row: ConfirmationRow) -> dict[str, object]:
    """Like `asdict`, without its deep copy of the statement."""
    return {field.name: getattr(row, field.name) for field in fields(row)}


def put_link(conn: Connection, row: ConfirmationLinkRow) -> None:
    conn.execute(insert(link).values(asdict(row)))


def link_by_token(conn: Connection, token_hash: str) -> ConfirmationLinkRow | None:
    return fetch_first(conn, ConfirmationLinkRow, select(link).filter_by(token_hash=token_hash))


@dataclass(frozen=True, slots=True)
class SentLink(ConfirmationLinkRow):
    state: str
    error: str


def links_of_session(conn: Connection, session_id: str) -> Sequence[SentLink]:
    """Returns a session's confirmation links with their delivery state, oldest first."""
    query = (
        select(link, *message.c["state", "error"])
        .join_from(link, confirmation)
        .join(message, message.c.id == link.c.id)
        .where(confirmation.c.session_id == session_id)
    )
    return fetch_all(conn, SentLink, query.order_by(link.c.expires_at, link.c.id))


def end_links(conn: Connection, confirmation_id: str, way: LinkWay, now: datetime) -> bool:
    """Expires a member's confirmation links to this kind of contact. True if any was valid."""
    query = update(link).filter_by(confirmation_id=confirmation_id, way=way)
    return conn.execute(query.where(link.c.expires_at > now).values(expires_at=now)).rowcount > 0


def note_contact_changed(conn: Connection, confirmation_id: str, now: datetime) -> bool:
    """Flags answers given through a verified contact that has changed. True if there were any."""
    query = update(answer).filter_by(
        confirmation_id=confirmation_id, way="verified_contact", contact_changed_at=None
    )
    return conn.execute(query.values(contact_changed_at=now)).rowcount > 0


def messages_since(conn: Connection, peer_id: str, cell_id: str, since: datetime) -> Counter[str]:
    """Counts the confirmation messages queued for a cell's sessions since then, by recipient."""
    query = (
        select(message.c.recipient)
        .join_from(link, confirmation)
        .join(message, message.c.id == link.c.id)
        .join(followed, followed.c.session_id == confirmation.c.session_id)
        .where(followed.c.peer_id == peer_id, followed.c.cell_id == cell_id)
    )
    return Counter(conn.scalars(query.where(message.c.due_at > since)))


def drop_waiting_messages(conn: Connection, confirmation_id: str) -> None:
    links = select(link.c.id).filter_by(confirmation_id=confirmation_id)
    conn.execute(delete(message).where(message.c.id.in_(links), message.c.state == "waiting"))


def add_answer(conn: Connection, values: Values) -> None:
    conn.execute(insert(answer).values(**values))


def change_answer(conn: Connection, answer_id: str, values: Values) -> None:
    conn.execute(update(answer).filter_by(id=answer_id).values(**values))


def answers_to(conn: Connection, confirmation_id: str) -> Sequence[ConfirmationAnswerRow]:
    """Returns a member's answers to one confirmation request, oldest first."""
    query = select(answer).filter_by(confirmation_id=confirmation_id)
    return fetch_all(conn, ConfirmationAnswerRow, query.order_by(answer.c.at, answer.c.id))


def answers_of_session(conn: Connection, session_id: str) -> Sequence[ConfirmationAnswerRow]:
    """Returns all members' confirmations and disputes of a session, oldest first."""
    query = select(answer).join(confirmation).where(confirmation.c.session_id == session_id)
    return fetch_all(conn, ConfirmationAnswerRow, query.order_by(answer.c.at, answer.c.id))


@dataclass(frozen=True, slots=True)
class OpenDisputes:
    """How many members' disputes of a session wait for an officer."""

    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    starts_at: datetime
    meets_at: datetime
    count: int


def open_disputes(conn: Connection, scope: AccessScope) -> Sequence[OpenDisputes]:
    """Counts the unresolved disputes per session, even of accepted dossiers, oldest first."""
    named = followed.c["session_id", "peer_id", "cell_id", "cell_name", "starts_at"]
    keys = *named, meets_at(followed)
    query = (
        select(*keys, func.count(confirmation.c.id.distinct()).label("count"))
        .join_from(answer, confirmation)
        .join(followed, followed.c.session_id == confirmation.c.session_id)
        .where(answer.c.answer == "disputed", answer.c.outcome == "", work_filter(scope, followed))
    )
    return fetch_all(conn, OpenDisputes, query.group_by(*keys).order_by(followed.c.starts_at))
