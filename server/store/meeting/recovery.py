"""Queries that restore a session from its sealed report."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime

from sqlalchemy import Connection, delete, insert, select, update

from server.session.log.chain import Entry
from server.session.log.state import State
from server.store.meeting import convening, events
from server.store.tables.documents import issued_draft
from server.store.tables.federation import outbox
from server.store.tables.meeting import event, event_payload, session, summons
from server.store.tables.oversight import summary
from server.store.tables.people import cell, member
from server.store.tables.recordings import checkpoint


def put_session(conn: Connection, state: State, now: datetime) -> None:
    """Rebuilds a session's row, agenda and summonses from its state, skipping unknown members."""
    first, session_id = state.convened, state.session
    if conn.execute(select(cell.c.id).filter_by(id=first.cell_id)).first() is None:
        cell_row = {"id": first.cell_id, "name": first.cell_name, "committee": first.committee}
        conn.execute(insert(cell).values(**cell_row, created_at=now))
    values = {name: getattr(first, name) for name in ("cell_id", "title", "mode", "kind")}
    values |= {"starts_at": state.starts_at, "place": state.place}
    if convening.lock_session(conn, session_id) is None:
        convening.create_session(
            conn, values | {"id": session_id, "stage": "draft", "created_at": now}
        )
    else:
        convening.change_session(conn, session_id, values)
    undated = update(session).filter_by(id=session_id, convened_at=None)
    conn.execute(undated.values(convened_at=state.starts_at))
    convening.put_agenda(conn, session_id, [asdict(item) for item in first.items])
    people = {entry.line.member_id: person for person, entry in state.members.items()}
    here = set(conn.execute(select(member.c.id).filter_by(cell_id=first.cell_id)).scalars())
    summoned = conn.execute(select(summons).filter_by(session_id=session_id)).all()
    kept = {row.member_id for row in summoned if people.get(row.member_id) == row.person}
    conn.execute(
        delete(summons).filter_by(session_id=session_id).where(summons.c.member_id.not_in(kept))
    )
    for member_id in sorted(people.keys() & here - kept):
        row = {"session_id": session_id, "member_id": member_id, "person": people[member_id]}
        conn.execute(insert(summons).values(**row, sent_at=state.starts_at))


def replace_log(conn: Connection, state: State, entries: Sequence[Entry], common: int) -> None:
    """Keeps the first `common` entries, and continues with the rest of `entries`."""
    session_id = state.session
    for table in (event_payload, event):
        conn.execute(delete(table).filter_by(session_id=session_id).where(table.c.seq > common))
    head = {"head_seq": common, "head_hash": entries[common - 1].hash if common else ""}
    convening.change_session(conn, session_id, head)
    more = {"corrections": len(state.corrections), "witnessed_seq": state.witnessed_seq}
    times = state.opened_at, state.ended_at
    events.append(conn, session_id, entries[common:], state.stage.value, *times, more)
    conn.execute(delete(summary).filter_by(session_id=session_id))  # so that it is indexed again


def forget_reports(conn: Connection, session_id: str) -> None:
    conn.execute(delete(outbox).filter_by(session_id=session_id, kind="report"))


def forget_checkpoints(conn: Connection, session_id: str) -> None:
    conn.execute(delete(checkpoint).filter_by(session_id=session_id))


def number_draft(conn: Connection, session_id: str, name: str, number: int | None) -> None:
    """Sets a draft's document number, so that the next version keeps that number."""
    this = update(issued_draft).filter_by(session_id=session_id, name=name)
    conn.execute(this.values(number=number))
