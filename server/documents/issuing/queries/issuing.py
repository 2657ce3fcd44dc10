"""Queries for issued documents: drafts, versions, personal keys and reminders."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Connection, case, delete, select, update

from server.documents.issuing.queries import register
from server.documents.issuing.tables import IssuedDraftRow, issued_draft, signing_reminder
from server.store.accounts.permissions import MAY_SIGN
from server.store.federation.outbox import is_reported
from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent
from server.store.tables.documents import IssuedDocumentRow, SignaturesOwedRow, signatures_owed
from server.store.tables.documents import issued_document as document
from server.store.tables.meeting import event, event_payload, session, summons
from server.store.tables.messages import message, notice
from server.store.tables.people import LeftReason, member
from voting.kinds import REHEARSAL

OURS = ""  # the sender id of this installation's own documents
OUTBOX_KIND = "document"
KEY = ("peer_id", "session_id", "name", "version")


def drafts(conn: Connection, session_id: str) -> dict[str, IssuedDraftRow]:
    rows = fetch_all(conn, IssuedDraftRow, select(issued_draft).filter_by(session_id=session_id))
    return {row.name: row for row in rows}


def put_draft(conn: Connection, session_id: str, name: str, after: int, texts: Values) -> bool:
    """Saves a document draft. Returns False unless `after` is its current revision (0 if new)."""
    key = {"session_id": session_id, "name": name}
    values = {"revision": after + 1, "texts": texts}
    if after == 0:
        return insert_if_absent(conn, issued_draft, {**key, **values})
    changed = update(issued_draft).filter_by(**key, revision=after).values(**values)
    return conn.execute(changed).rowcount == 1


def number_of(
    conn: Connection, session_id: str, name: str, cell_id: str, years: range, kind: str
) -> int:
    """Returns a draft's document number, allocating it from the register on first use."""
    key = {"session_id": session_id, "name": name}
    query = select(issued_draft.c.number).filter_by(**key).with_for_update()
    number = conn.execute(query).scalar() or register.take(conn, session_id, cell_id, years, kind)
    conn.execute(update(issued_draft).filter_by(**key).values(number=number))
    return number


def versions(conn: Connection, peer_id: str, session_id: str) -> Sequence[IssuedDocumentRow]:
    query = select(document).filter_by(peer_id=peer_id, session_id=session_id)
    return fetch_all(conn, IssuedDocumentRow, query.order_by(document.c.name, document.c.version))


@dataclass(frozen=True, slots=True)
class DeliveredDocument:
    """The database key and hash of a document version that the committee has received."""

    peer_id: str
    session_id: str
    name: str
    version: int
    sha256: str


def put(
    conn: Connection, old: IssuedDocumentRow | DeliveredDocument | None, values: Values
) -> bool:
    """Inserts a document version or updates `old`. Returns False on a concurrent change."""
    if old is None:
        return insert_if_absent(conn, document, values)
    same = {name: getattr(old, name) for name in (*KEY, "sha256")}
    return conn.execute(update(document).filter_by(**same).values(**values)).rowcount == 1


def session_versions(conn: Connection, session_id: str) -> Sequence[IssuedDocumentRow]:
    return fetch_all(conn, IssuedDocumentRow, select(document).filter_by(session_id=session_id))


def unopened_with_documents(conn: Connection) -> Sequence[str]:
    issued = select(document.c.session_id).filter_by(peer_id=OURS)
    query = select(session.c.id).where(session.c.opened_at.is_(None), session.c.id.in_(issued))
    return conn.execute(query).scalars().all()


def drop(conn: Connection, peer_id: str, session_id: str, names: Sequence[str]) -> None:
    """Deletes the named documents' versions and drafts. Their numbers stay allocated."""
    versions = delete(document).filter_by(peer_id=peer_id, session_id=session_id)
    conn.execute(versions.where(document.c.name.in_(names)))
    drafts = delete(issued_draft).filter_by(session_id=session_id)
    conn.execute(drafts.where(issued_draft.c.name.in_(names)))


def to_send(conn: Connection, peer_id: str) -> Sequence[IssuedDocumentRow]:
    """Returns the signed documents to send to a committee that has their session's report."""
    query = select(document).where(
        document.c.send_at.is_not(None), is_reported(peer_id, document.c.session_id)
    )
    return fetch_all(conn, IssuedDocumentRow, query.order_by(document.c.send_at))


def next_due_for_check(conn: Connection, now: datetime) -> IssuedDocumentRow | None:
    query = select(document).where(document.c.send_at.is_(None), document.c.look_at <= now)
    return fetch_first(conn, IssuedDocumentRow, query.order_by(document.c.look_at).limit(1))


def put_owed(conn: Connection, session_id: str, names: Values, due: datetime) -> None:
    conn.execute(delete(signatures_owed).filter_by(session_id=session_id))
    insert_if_absent(
        conn, signatures_owed, {"session_id": session_id, "owed": names, "sign_by": due}
    )


def owed(conn: Connection, session_id: str) -> SignaturesOwedRow | None:
    query = select(signatures_owed).filter_by(session_id=session_id).with_for_update()
    return fetch_first(conn, SignaturesOwedRow, query)


def set_signature_status(conn: Connection, session_id: str, word: str) -> None:
    conn.execute(update(signatures_owed).filter_by(session_id=session_id).values(signatures=word))


@dataclass(frozen=True, slots=True)
class RosterSigner:
    """A summoned person's current membership status, which decides whether they may sign."""

    person: str
    account_id: str | None
    left_reason: LeftReason | None  # None: still in the cell
    barred: bool  # suspended or detained
    may_sign: bool


def roster_of(conn: Connection, session_id: str) -> Sequence[RosterSigner]:
    left_reason = case((member.c.left_at.is_not(None), member.c.left_reason))
    query = (
        select(summons.c.person, member.c.account_id, left_reason.label("left_reason"))
        .add_columns((member.c.suspended | member.c.detained).label("barred"))
        .add_columns(MAY_SIGN.label("may_sign"))
        .join(member, member.c.id == summons.c.member_id)
        .where(summons.c.session_id == session_id)
    )
    return fetch_all(conn, RosterSigner, query)


def sessions_of(conn: Connection, member_id: str) -> list[tuple[str, str, int]]:
    """Returns (id, member's pseudonym, corrections) of the member's sessions, newest first."""
    query = (
        select(session.c.id, summons.c.person, session.c.corrections)
        .join(summons, summons.c.session_id == session.c.id)
        .where(summons.c.member_id == member_id, session.c.head_seq > 0)
        .where(session.c.stage != REHEARSAL)
        .order_by(session.c.starts_at.desc())
    )
    return [(row.id, row.person, row.corrections) for row in conn.execute(query)]


def held_office(conn: Connection, session_id: str, person: str) -> bool:
    """Returns whether the person may have chaired, minuted or corrected the session."""
    same = (event_payload.c.session_id == event.c.session_id) & (event_payload.c.seq == event.c.seq)
    types = ("opened", "secretary-named", "chair-handed", "chair-taken", "report-corrected")
    query = (
        select(event.c.seq)
        .join(event_payload, same)
        .where(event.c.session_id == session_id, event.c.type.in_(types))
        .where((event.c.actor == person) | event_payload.c.body.contains(f'"{person}"'))
    )
    return conn.execute(query.limit(1)).first() is not None


def last_reminders(conn: Connection, since: datetime) -> list[tuple[str, str, datetime]]:
    """Returns (session id, cell id, last signing reminder's time) for sessions ended `since`.

    Before the first reminder, the time is the session's end.
    """
    query = (
        select(*session.c["id", "cell_id", "closed_at"], signing_reminder.c.reminded_at)
        .outerjoin(signing_reminder, signing_reminder.c.session_id == session.c.id)
        .where(session.c.opened_at.is_not(None), session.c.closed_at >= since)
    )
    return [(row.id, row.cell_id, row.reminded_at or row.closed_at) for row in conn.execute(query)]


def mark_reminded(conn: Connection, session_id: str, now: datetime) -> None:
    conn.execute(delete(signing_reminder).filter_by(session_id=session_id))
    insert_if_absent(conn, signing_reminder, {"session_id": session_id, "reminded_at": now})


def replace_notices(conn: Connection, ids: Sequence[str], notices: Sequence[Values]) -> None:
    conn.execute(delete(notice).where(notice.c.id.in_(ids)))
    for row in notices:
        insert_if_absent(conn, notice, row)


def drop_messages(conn: Connection, session_id: str, but: Sequence[str]) -> None:
    """Deletes a session's unsent signing reminders, except those to the members in `but`."""
    unsent = delete(message).filter_by(session_id=session_id, kind="sign", state="waiting")
    conn.execute(unsent.where(message.c.member_id.not_in(but)))
