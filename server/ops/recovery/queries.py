"""Queries that put back lost sessions and apply revocations again after a restore.

A revocation only ever withdraws access, so their order does not matter. One may arrive after people
have signed in. It then also ends what they have added with the revoked credential.
"""

from collections.abc import Callable, Sequence
from dataclasses import asdict
from datetime import date, datetime
from functools import partial
from typing import Any

from sqlalchemy import Connection, delete, insert, select, union, update

from server.accounts.identity.queries import approvals, factors
from server.accounts.messages import member_notices
from server.accounts.messages.queries import notices
from server.base.keys import new_id
from server.base.texts import say
from server.base.times import vietnam_day
from server.documents.issuing.tables import issued_draft
from server.federation.queries import register
from server.meeting.calls.room_systems import queries as room_systems
from server.meeting.convening.preparation import TITLES
from server.meeting.convening.queries import item_texts
from server.ops.recovery import restrictions
from server.ops.recovery.outcomes import Outcome
from server.oversight.enrolment.queries import devices
from server.oversight.enrolment.tables import member_device, verified_contact
from server.session.log.chain import Entry
from server.session.log.item_texts import parts_hash
from server.session.log.state import State
from server.store.accounts import accounts, people, sign_ins
from server.store.federation import peer_keys, peers, verdicts
from server.store.meeting import convening, events
from server.store.tables.access import reading_grant
from server.store.tables.accounts import account, factor, outside_identity, recovery_code, reset
from server.store.tables.bodies import body
from server.store.tables.federation import (
    RevocationKind,
    RevocationRow,
    outbox,
    peer,
    recovered_session,
)
from server.store.tables.meeting import event, event_payload, meets_at, session, summons
from server.store.tables.oversight import followed, inbox, summary
from server.store.tables.papers import NoticeFileRow
from server.store.tables.people import cell, member, role
from server.store.tables.recordings import checkpoint


def _member(conn: Connection, revocation: RevocationRow, now: datetime) -> Outcome | None:
    member = people.member_by_id(conn, revocation.subject)
    if member is None or member.left_at:
        return None
    if "day" in revocation.detail:
        day = date.fromisoformat(revocation.detail["day"])
    else:
        day = vietnam_day(revocation.at)
    departure = {"left_at": day, "left_reason": revocation.detail.get("reason", "unknown")}
    people.change_member(conn, member.id, departure)
    offices = update(role).filter_by(account_id=member.account_id, cell_id=member.cell_id)
    conn.execute(offices.filter_by(ended_at=None).values(ended_at=now))
    for request in approvals.find(conn, account_id=member.named_account, state="waiting"):
        if request.change.get("member_id") == member.id:
            approvals.settle(conn, request.id, "replaced", None, now)
    # A departure that was read from the committee's register has a day and no reason.
    outcome_code = "unregistered" if revocation.detail.keys() == {"day"} else "left"
    return Outcome(outcome_code, member.name, (member.cell_id,))


def _role(conn: Connection, revocation: RevocationRow, _now: datetime) -> Outcome | None:
    row = conn.execute(select(role).filter_by(id=revocation.subject, ended_at=None)).first()
    if row is None:
        return None
    conn.execute(update(role).filter_by(id=row.id).values(ended_at=revocation.at))
    cell_ids = (row.cell_id,) if row.cell_id else ()
    return Outcome("role", accounts.name_of(conn, row.account_id), cell_ids)


def _password(conn: Connection, revocation: RevocationRow, now: datetime) -> Outcome | None:
    if _was_reset_since(conn, revocation.subject, revocation.at):
        return None
    _end_additions(conn, revocation.subject, revocation.at, now)
    return _require_reset(conn, revocation.subject, now)


def _reset(conn: Connection, revocation: RevocationRow, now: datetime) -> Outcome | None:
    update_factors = update(factor).filter_by(account_id=revocation.subject, revoked_at=None)
    if _was_reset_since(conn, revocation.subject, revocation.at):
        # A recovery may have kept an older card.
        conn.execute(
            update_factors.where(factor.c.created_at <= revocation.at).values(revoked_at=now)
        )
        return None
    conn.execute(update_factors.values(revoked_at=now))
    conn.execute(delete(outside_identity).filter_by(account_id=revocation.subject))
    return _password(conn, revocation, now)


def _factor(conn: Connection, revocation: RevocationRow, now: datetime) -> Outcome | None:
    account_id = conn.scalar(select(factor.c.account_id).filter_by(id=revocation.subject))
    conn.execute(update(factor).filter_by(id=revocation.subject).values(revoked_at=revocation.at))
    if account_id is None or _was_reset_since(conn, account_id, revocation.at):
        return None
    _end_additions(conn, account_id, revocation.at, now)
    # Without any factor, the password alone would enrol a new one.
    return None if factors.confirmed(conn, account_id) else _require_reset(conn, account_id, now)


def _recovery_code(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    conn.execute(
        update(recovery_code).filter_by(id=revocation.subject).values(used_at=revocation.at)
    )


def _outside_identity(conn: Connection, revocation: RevocationRow, now: datetime) -> None:
    delete_links = delete(outside_identity).filter_by(account_id=revocation.subject)
    if _was_reset_since(conn, revocation.subject, revocation.at):
        return
    if conn.execute(delete_links).rowcount:
        sign_ins.revoke_all(conn, revocation.subject, now)


def _was_reset_since(conn: Connection, account_id: str, since: datetime) -> bool:
    """Returns whether an approved reset has voided the account's credentials after `since`."""
    conditions = reset.c.approved_at > since, reset.c.administrator_id.is_not(None)
    return bool(conn.scalar(select(reset.c.id).filter_by(account_id=account_id).where(*conditions)))


def _end_additions(conn: Connection, account_id: str, since: datetime, now: datetime) -> None:
    """Revokes an account's sign-ins, and second factors or SSO links added after `since`."""
    sign_ins.revoke_all(conn, account_id, now)
    update_factors = update(factor).filter_by(account_id=account_id, revoked_at=None)
    conn.execute(update_factors.where(factor.c.created_at > since).values(revoked_at=now))
    delete_links = delete(outside_identity).filter_by(account_id=account_id)
    conn.execute(delete_links.where(outside_identity.c.linked_at > since))


def _require_reset(conn: Connection, account_id: str, now: datetime) -> Outcome | None:
    """Locks an account by clearing its password and recording a credential reset.

    The record prevents one leader alone from inviting its owner again.
    """
    owner = accounts.by_id(conn, account_id)
    if owner is None or owner.password_hash is None:
        return None
    conn.execute(update(account).filter_by(id=account_id).values(password_hash=None))
    reset_fields = {"reason": say("recovery.reset_reason"), "requested_at": now, "approved_at": now}
    accounts.request_reset(conn, {"id": new_id(), "account_id": account_id, **reset_fields})
    cell_ids = tuple(member.cell_id for member in people.members_of_account(conn, account_id))
    return Outcome("locked", owner.name, cell_ids)


def _reading_grant(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    conn.execute(
        update(reading_grant).filter_by(id=revocation.subject).values(ended_at=revocation.at)
    )


def _member_device(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    device = update(member_device).filter_by(id=revocation.subject)
    conn.execute(device.filter_by(revoked_at=None).values(revoked_at=revocation.at))
    member_id = conn.scalar(select(member_device.c.member_id).filter_by(id=revocation.subject))
    if revocation.detail.get("disowned") and (member := register.member(conn, member_id or "")):
        conn.execute(device.values(disowned=True))
        for session_id in devices.sessions_of_cell(conn, member.peer_id, member.cell_id):
            verdicts.mark_stale(conn, member.peer_id, session_id)


def _verified_contact(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    contact = delete(verified_contact).filter_by(member_id=revocation.subject)
    conn.execute(contact.where(verified_contact.c.verified_at <= revocation.at))


def _peer(conn: Connection, revocation: RevocationRow, _now: datetime) -> Outcome | None:
    row = peers.peer_by_id(conn, revocation.subject)
    if row is None or row.removed_at:
        return None
    conn.execute(
        update(peer).filter_by(id=row.id).values(confirmed_at=None, removed_at=revocation.at)
    )
    conn.execute(update(body).filter_by(peer_id=row.id).values(peer_id=""))
    return Outcome("peer", row.name)


def _room_system(conn: Connection, revocation: RevocationRow, now: datetime) -> None:
    room_systems.remove(conn, revocation.subject, now)


def _notice(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    if row := notices.get(conn, revocation.subject):
        member_notices.withdraw(conn, row, revocation.at)


def _paper(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    """Deletes an attachment again, unless its session has opened with it since the restore.

    The job `notice_files` destroys its blobs, as an unused file's.
    """
    session_id = revocation.detail.get("session", "")
    convening.lock_session(conn, session_id)
    row = convening.document_by_id(conn, session_id, revocation.subject)
    if row and not conn.scalar(select(session.c.opened_at).filter_by(id=session_id)):
        convening.delete_document(conn, row.id)
        notices.add_file(
            conn,
            NoticeFileRow(
                id=row.id,
                name="",
                pages=0,
                size=row.size,
                sha256=row.sha256,
                uploaded_at=revocation.at,
            ),
        )


def _item_text(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    session_id = revocation.detail["session"]
    convening.lock_session(conn, session_id)
    stored = item_texts.stored_text(conn, session_id, revocation.subject)
    if parts_hash(stored) == revocation.detail["hash"]:
        item_texts.delete_texts(conn, session_id, item_id=revocation.subject)


def _card_code(conn: Connection, revocation: RevocationRow, _now: datetime) -> None:
    factors.use_counter(conn, revocation.subject, int(revocation.detail["number"]))


def _peer_key(conn: Connection, revocation: RevocationRow, _now: datetime) -> Outcome | None:
    row = peers.lock_peer(conn, revocation.subject)
    return Outcome("peer_key", row.name) if row and peer_keys.replace_again(conn, row.id) else None


REAPPLY: dict[RevocationKind, Callable[[Connection, RevocationRow, datetime], Outcome | None]] = {
    "member": _member,
    "role": _role,
    "password": _password,
    "reset": _reset,
    "factor": _factor,
    "recovery_code": _recovery_code,
    "outside_identity": _outside_identity,
    "reading_grant": _reading_grant,
    "member_device": _member_device,
    "verified_contact": _verified_contact,
    "peer": _peer,
    "room_system": _room_system,
    "card_code": _card_code,
    "peer_key": _peer_key,
    "notice": _notice,
    "paper": _paper,
    "item_text": _item_text,
    "withdrawal": restrictions.withdrawal,
    "recording_hold": partial(restrictions.hold, "recording"),
    "papers_hold": partial(restrictions.hold, "papers"),
    "documents_hold": partial(restrictions.hold, "documents"),
    "ballots_hold": partial(restrictions.hold, "ballots"),
    "suspended": partial(restrictions.suspension, "suspended"),
    "detained": partial(restrictions.suspension, "detained"),
    "assignment": restrictions.assignment,
    "manager": restrictions.manager,
}


def put_session(conn: Connection, state: State, now: datetime) -> None:
    """Rebuilds a session's row, agenda and summonses from its state, skipping unknown members."""
    convening_event = state.convened
    session_id = state.session
    if conn.execute(select(cell.c.id).filter_by(id=convening_event.cell_id)).first() is None:
        cell_row = {
            "id": convening_event.cell_id,
            "name": convening_event.cell_name,
            "committee": convening_event.committee,
        }
        conn.execute(insert(cell).values(**cell_row, created_at=now))
    values = _session_columns(state)
    if convening.lock_session(conn, session_id) is None:
        convening.create_session(
            conn, values | {"id": session_id, "stage": "draft", "created_at": now}
        )
    else:
        convening.change_session(conn, session_id, values)
    update_if_undated = update(session).filter_by(id=session_id, convened_at=None)
    conn.execute(update_if_undated.values(convened_at=state.starts_at))
    convening.put_agenda(conn, session_id, [asdict(item) for item in convening_event.items])
    _put_summonses(conn, state)


def _session_columns(state: State) -> dict[str, Any]:
    convening_event = state.convened
    values = {name: getattr(convening_event, name) for name in ("cell_id", "title", "mode", "kind")}
    values |= {
        "starts_at": state.starts_at,
        "place": state.place,
        "for_month": convening_event.month,
    }
    chair = state.members[convening_event.chair].line
    deputy_chairs = chair.title == TITLES["deputy"] and convening_event.kind != "group"
    if convening_event.round:
        other_member_ids = (
            line.member_id for line in convening_event.roster if line.id != convening_event.chair
        )
        values |= {
            "round": asdict(convening_event.round),
            "participants": [chair.member_id, *other_member_ids],
        }
    values["chair_id"] = chair.member_id if deputy_chairs or convening_event.round else None
    values["minute_taker_id"] = convening_event.minute_taker_id
    return values


def _put_summonses(conn: Connection, state: State) -> None:
    """Makes the session's summonses match its log, and leaves those that already do."""
    session_id = state.session
    cell_id = state.convened.cell_id
    person_by_member = {entry.line.member_id: person for person, entry in state.members.items()}
    local_member_ids = set(conn.execute(select(member.c.id).filter_by(cell_id=cell_id)).scalars())
    summonses = conn.execute(select(summons).filter_by(session_id=session_id)).all()
    correct_ids = {
        row.member_id for row in summonses if person_by_member.get(row.member_id) == row.person
    }
    conn.execute(
        delete(summons)
        .filter_by(session_id=session_id)
        .where(summons.c.member_id.not_in(correct_ids))
    )
    for member_id in sorted(person_by_member.keys() & (local_member_ids - correct_ids)):
        row = {
            "session_id": session_id,
            "member_id": member_id,
            "person": person_by_member[member_id],
        }
        conn.execute(insert(summons).values(**row, sent_at=state.starts_at))


def replace_log(conn: Connection, state: State, entries: Sequence[Entry], common: int) -> None:
    """Replaces a session's log after its first `common` entries with the rest of `entries`."""
    session_id = state.session
    for table in (event_payload, event):
        conn.execute(delete(table).filter_by(session_id=session_id).where(table.c.seq > common))
    head = {"head_seq": common, "head_hash": entries[common - 1].hash if common else ""}
    convening.change_session(conn, session_id, head)
    further_columns = {"corrections": len(state.corrections), "witnessed_seq": state.witnessed_seq}
    times = state.opened_at, state.ended_at
    events.append(conn, session_id, entries[common:], state.stage.value, *times, further_columns)
    conn.execute(delete(summary).filter_by(session_id=session_id))  # so that it is indexed again


def forget_reports(conn: Connection, session_id: str) -> None:
    conn.execute(delete(outbox).filter_by(session_id=session_id, kind="report"))


def forget_checkpoints(conn: Connection, session_id: str) -> None:
    conn.execute(delete(checkpoint).filter_by(session_id=session_id))


def number_draft(conn: Connection, session_id: str, name: str, number: int | None) -> None:
    """Sets a draft's document number, so that the next version keeps that number."""
    update_draft = update(issued_draft).filter_by(session_id=session_id, name=name)
    conn.execute(update_draft.values(number=number))


def sessions_returned_since(conn: Connection, restored_at: datetime) -> Sequence[str]:
    """Returns the sessions from before a restore whose report a peer has sent since."""
    own_sessions = select(recovered_session.c.session_id)
    same_session = (followed.c.peer_id == inbox.c.peer_id) & (
        followed.c.session_id == inbox.c.session_id
    )
    reported_sessions = select(inbox.c.session_id).join(followed, same_session)
    return conn.scalars(
        union(
            own_sessions.where(recovered_session.c.recovered_at >= restored_at),
            reported_sessions.where(
                followed.c.heard_at >= restored_at, meets_at(followed) < restored_at
            ),
        )
    ).all()


def leader_names(conn: Connection) -> list[str]:
    """Returns "name (cell)" for each present secretary and deputy."""
    query = (
        select(account.c.name, cell.c.name)
        .join_from(role, account, account.c.id == role.c.account_id)
        .join(cell, cell.c.id == role.c.cell_id)
        .where(role.c.ended_at.is_(None))
        .order_by(cell.c.name, account.c.name)
    )
    return [f"{name} ({cell_name})" for name, cell_name in conn.execute(query)]
