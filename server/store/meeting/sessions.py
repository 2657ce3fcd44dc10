"""Queries for running sessions besides the log: device keys, pairing, checkpoints."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Connection, and_, func, insert, select, update

from server.session.log.stages import ENDED, RUNNING, Stage
from server.store.rows import KEYS, fetch_all, fetch_first, fetch_grouped
from server.store.tables.accounts import account, sign_in
from server.store.tables.documents import report
from server.store.tables.federation import outbox
from server.store.tables.meeting import (
    DocumentRow,
    RoomDeviceRow,
    device_key,
    document,
    read_mark,
    room_device,
    session,
    summons,
)
from server.store.tables.people import member
from server.store.tables.recordings import CheckpointRow, checkpoint
from voting.kinds import ONE_ROOM

GOING_ON = tuple(str(stage) for stage in (*RUNNING, Stage.WAITING))
NOT_ENDED = tuple(str(stage) for stage in Stage if stage not in ENDED)

# Prebuilt: they run every second or so, and cost more to build than to run.
_EARLIER = checkpoint.alias()
_LAST_NUMBER = select(func.max(_EARLIER.c.n)).where(_EARLIER.c.session_id == session.c.id)
_LAST_CHECKPOINTS = select(checkpoint).where(
    checkpoint.c.n.in_(select(_LAST_NUMBER.scalar_subquery()).where(session.c.id.in_(KEYS)))
)
_ADD_CHECKPOINT = insert(checkpoint)
_STAGES = select(session.c.id, session.c.stage).where(session.c.id.in_(KEYS))
_CERTIFIED = select(*device_key.c["session_id", "sign_in_id", "key_id"]).where(
    device_key.c.session_id.in_(KEYS)
)
_EXCUSES = select(*summons.c["session_id", "person", "reason"]).where(
    summons.c.session_id.in_(KEYS), summons.c.reply == "absent", summons.c.answer != "refused"
)
_READ_MARKS = (
    select(read_mark.c.document_id, read_mark.c.member_id, read_mark.c.last_page)
    .join(document, document.c.id == read_mark.c.document_id)
    .where(document.c.session_id.in_(KEYS))
)
_DOCUMENTS = (
    select(document)
    .where(document.c.session_id.in_(KEYS))
    .order_by(document.c.uploaded_at, document.c.id)
)


def running(conn: Connection) -> list[str]:
    """Returns the ids of the sessions that are running or whose waiting room is open."""
    return list(conn.execute(select(session.c.id).where(session.c.stage.in_(GOING_ON))).scalars())


def last_close(conn: Connection, until: datetime) -> datetime | None:
    query = select(session.c.closed_at).where(session.c.closed_at <= until)
    closed_at: datetime | None = conn.scalar(query.order_by(session.c.closed_at.desc()).limit(1))
    return closed_at


def to_record(conn: Connection) -> list[str]:
    """Returns the ids of the active sessions to record: all except those held in one room."""
    query = select(session.c.id).where(session.c.stage.in_(GOING_ON), session.c.mode != ONE_ROOM)
    return list(conn.execute(query).scalars())


def titles(conn: Connection, stages: Sequence[str]) -> list[str]:
    """Returns the titles of the sessions in these stages, by start time."""
    query = select(session.c.title).where(session.c.stage.in_(stages))
    return list(conn.execute(query.order_by(session.c.starts_at)).scalars())


def due(conn: Connection, now: datetime) -> list[str]:
    """Returns the titles of the sessions that are active or due to start, by start time."""
    query = select(session.c.title).where(_is_due(now))
    return list(conn.execute(query.order_by(session.c.starts_at)).scalars())


def due_ids(conn: Connection, now: datetime) -> list[str]:
    return list(conn.execute(select(session.c.id).where(_is_due(now))).scalars())


def _is_due(now: datetime) -> ColumnElement[bool]:
    is_summoned = and_(session.c.stage == Stage.CONVENED, session.c.starts_at <= now)
    return session.c.stage.in_(GOING_ON) | is_summoned


def excuses(conn: Connection, session_ids: Sequence[str]) -> dict[str, dict[str, str]]:
    """Returns the reasons for unrefused absence requests, by session and person."""
    rows = fetch_grouped(conn, _EXCUSES, session_ids)
    return {session_id: dict(rows[session_id]) for session_id in session_ids}


def unanswered_absences(conn: Connection, session_id: str) -> frozenset[str]:
    """Returns the pseudonyms of those whose absence request no leader has answered."""
    rows = fetch_grouped(conn, _EXCUSES.where(summons.c.answer == "none"), [session_id])
    return frozenset(person for person, _ in rows[session_id])


def held_since(conn: Connection, when: datetime) -> list[str]:
    """Returns the titles of the sessions opened after that time, oldest first."""
    query = select(session.c.title).where(session.c.opened_at > when)
    return list(conn.execute(query.order_by(session.c.opened_at)).scalars())


def documents(conn: Connection, session_ids: Sequence[str]) -> list[DocumentRow]:
    return fetch_all(conn, DocumentRow, _DOCUMENTS, {"keys": session_ids})


@dataclass(frozen=True, slots=True)
class ReadMark:
    document_id: str
    member_id: str
    last_page: int


def read_marks(conn: Connection, session_ids: Sequence[str]) -> list[ReadMark]:
    """Returns how far each member has read each attachment that they opened in these sessions."""
    return fetch_all(conn, ReadMark, _READ_MARKS, {"keys": session_ids})


@dataclass(frozen=True, slots=True)
class ReportDelivery:
    """The outbox's progress with a session's report."""

    state: str
    attempts: int
    next_try_at: datetime
    error: str


def report_delivery(conn: Connection, session_id: str) -> ReportDelivery | None:
    """Returns the outbox row of the session's report, or None before it is sealed."""
    query = (
        select(outbox.c.state, outbox.c.attempts, outbox.c.next_try_at, outbox.c.error)
        .where(outbox.c.session_id == session_id, outbox.c.kind == "report")
        .order_by(outbox.c.created_at.desc())
    )
    return fetch_first(conn, ReportDelivery, query)


def report_kinds(conn: Connection, session_id: str) -> list[str]:
    """Returns the kinds of document rendered for a session, such as minutes and report."""
    query = select(report.c.kind).where(report.c.session_id == session_id).distinct()
    return sorted(conn.execute(query).scalars())


def add_device_key(conn: Connection, values: dict[str, Any]) -> None:
    """Records which sign-in holds a certified key. Certifying it again changes nothing."""
    existing_row = conn.execute(
        select(device_key.c.key_id).where(
            device_key.c.key_id == values["key_id"],
            device_key.c.session_id == values["session_id"],
        )
    ).first()
    if existing_row is None:
        conn.execute(insert(device_key).values(**values))


def certified_sign_ins(
    conn: Connection, session_ids: Sequence[str]
) -> Mapping[str, list[tuple[str, str]]]:
    """Returns the (sign-in, device key) pairs by session, including keys revoked in the log."""
    return fetch_grouped(conn, _CERTIFIED, session_ids)


@dataclass(frozen=True, slots=True)
class CertifiedKey:
    """A device key, with its holder."""

    session_id: str
    key_id: str
    sign_in_id: str
    person: str


def device_keys_of(
    conn: Connection, account_id: str, sign_in_id: str | None
) -> Sequence[CertifiedKey]:
    """Returns the device keys of an account, or of one sign-in, in unfinished sessions."""
    query = (
        select(
            device_key.c.session_id,
            device_key.c.key_id,
            device_key.c.sign_in_id,
            summons.c.person,
        )
        .join(session, session.c.id == device_key.c.session_id)
        .join(sign_in, sign_in.c.id == device_key.c.sign_in_id)
        .join(
            summons,
            and_(
                summons.c.session_id == device_key.c.session_id,
                summons.c.member_id == device_key.c.member_id,
            ),
        )
        .where(
            sign_in.c.account_id == account_id,
            session.c.stage.not_in([stage.value for stage in ENDED]),
        )
    )
    if sign_in_id is not None:
        query = query.where(device_key.c.sign_in_id == sign_in_id)
    return fetch_all(conn, CertifiedKey, query)


def add_checkpoint(conn: Connection, values: dict[str, Any]) -> None:
    conn.execute(_ADD_CHECKPOINT, values)


def last_checkpoints(conn: Connection, session_ids: Sequence[str]) -> list[CheckpointRow | None]:
    rows = fetch_all(conn, CheckpointRow, _LAST_CHECKPOINTS, {"keys": session_ids})
    by_session = {row.session_id: row for row in rows}
    return [by_session.get(session_id) for session_id in session_ids]


def last_checkpoint(conn: Connection, session_id: str) -> CheckpointRow | None:
    return last_checkpoints(conn, [session_id])[0]


def checkpoints(conn: Connection, session_id: str) -> list[CheckpointRow]:
    query = select(checkpoint).where(checkpoint.c.session_id == session_id)
    return fetch_all(conn, CheckpointRow, query.order_by(checkpoint.c.n))


def add_pairing(conn: Connection, values: dict[str, Any], now: datetime) -> None:
    """Stores a pairing code for a room device, invalidating the session's unused codes."""
    is_same_session = room_device.c.session_id == values["session_id"]
    is_unused = room_device.c.paired_at.is_(None)
    conn.execute(
        update(room_device).where(is_same_session, is_unused, _active()).values(ended_at=now)
    )
    conn.execute(insert(room_device).values(**values))


def use_pairing(conn: Connection, code_hash: str, now: datetime) -> RoomDeviceRow | None:
    """Consumes a valid, unused room pairing code and returns its row, or else None."""
    row = fetch_first(
        conn,
        RoomDeviceRow,
        select(room_device).where(
            room_device.c.code_hash == code_hash,
            room_device.c.expires_at > now,
            room_device.c.paired_at.is_(None),
            _active(),
        ),
    )
    if row is None:
        return None
    used = conn.execute(
        update(room_device)
        .where(room_device.c.id == row.id, room_device.c.paired_at.is_(None))
        .values(paired_at=now)
    )
    return row if used.rowcount == 1 else None


def active_sign_ins(
    conn: Connection, session_ids: Sequence[str], now: datetime
) -> Mapping[str, list[tuple[str, str]]]:
    """Returns, by session, the (person, sign-in id) pairs of signed-in summoned members."""
    query = (
        select(summons.c.session_id, summons.c.person, sign_in.c.id)
        .join(member, member.c.id == summons.c.member_id)
        .join(account, account.c.id == member.c.account_id)
        .join(sign_in, sign_in.c.account_id == account.c.id)
        .where(
            summons.c.session_id.in_(KEYS),
            member.c.left_at.is_(None),
            account.c.disabled.is_(False),
            sign_in.c.factor_at.is_not(None),
            sign_in.c.revoked_at.is_(None),
            sign_in.c.expires_at > now,
        )
    )
    return fetch_grouped(conn, query, session_ids)


def paired_rooms(conn: Connection, *session_ids: str) -> Sequence[RoomDeviceRow]:
    """Returns the meeting room's devices that are paired to these sessions, the oldest first."""
    query = select(room_device).where(
        room_device.c.session_id.in_(session_ids), room_device.c.paired_at.is_not(None), _active()
    )
    return fetch_all(conn, RoomDeviceRow, query.order_by(room_device.c.paired_at))


def paired_room(conn: Connection, device: str) -> RoomDeviceRow | None:
    query = select(room_device).where(
        room_device.c.id == device, room_device.c.paired_at.is_not(None), _active()
    )
    return fetch_first(conn, RoomDeviceRow, query)


def end_pairing(conn: Connection, session_id: str, device: str, now: datetime) -> bool:
    """Unpairs a meeting room's device. Returns False if there is no such pairing."""
    result = conn.execute(
        update(room_device)
        .where(room_device.c.id == device, room_device.c.session_id == session_id, _active())
        .values(ended_at=now)
    )
    return result.rowcount == 1


def _active() -> Any:
    return room_device.c.ended_at.is_(None)


def stages(conn: Connection, session_ids: Sequence[str]) -> list[str | None]:
    by_id = {row.id: row.stage for row in conn.execute(_STAGES, {"keys": session_ids})}
    return [by_id.get(session_id) for session_id in session_ids]


def stage(conn: Connection, session_id: str) -> str | None:
    return stages(conn, [session_id])[0]
