"""Reminds people to write or sign a document: when their turn comes, then at intervals."""

from collections import defaultdict
from datetime import datetime, timedelta

from server.accounts.messages.queries import messages
from server.base.times import VIETNAM, stamp_vi
from server.documents.issuing.kinds import REQUIRED_DOCUMENTS, title_of
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import sha256_of
from server.documents.issuing.session_documents import (
    SessionDocuments,
    due_at,
    load_session_documents,
)
from server.store.accounts import app_devices
from server.store.accounts.rulings import RuleBook
from server.store.core import CoreServices
from server.store.database import Connection

INTERVAL_RULE = "signature.remind_hours"
REMINDER_PERIOD = timedelta(days=14)  # after the session; later an officer's call works better


def pending_titles(folder: SessionDocuments) -> dict[str, list[str]]:
    """Maps each person to the titles of the documents that they must write or sign.

    A document whose writer or signer is unavailable is listed for the leaders.
    """
    titles = defaultdict(list)
    state = folder.history.state
    for name, versions in folder.versions.items():
        if versions and (signer := versions[-1].record.next_signer):
            people = {signer.person} if folder.may_sign(name, signer.person) else folder.leaders
        elif not versions and name in REQUIRED_DOCUMENTS:
            writer = state.secretary or state.chair
            people = folder.leaders if writer in folder.former else {writer}
        else:
            continue
        for person in people:
            titles[person].append(title_of(name))
    return titles


async def send_reminders(services: CoreServices, folder: SessionDocuments) -> None:
    """Replaces each person's in-app reminder to write or sign, or removes it if they are done."""
    state = folder.history.state
    now = services.clock()
    deadline = due_at(folder.history)
    notice_ids = {
        person: sha256_of(f"sign/{state.session}/{person}".encode())[:40]
        for person in state.members
    }
    params = {"session": state.convened.title, "link": f"/phien/{state.session}/ky"}
    params["due"] = stamp_vi(deadline) if deadline else ""
    notices = [
        {
            "id": notice_ids[person],
            "account_id": folder.accounts[person],
            "code": _notice_code(deadline, now),
            "params": params | {"documents": ", ".join(dict.fromkeys(titles)).lower()},
            "created_at": now,
        }
        for person, titles in pending_titles(folder).items()
        if person in folder.accounts
    ]
    await services.database.write(issuing.replace_notices, list(notice_ids.values()), notices)
    await services.database.write(
        issuing.drop_messages, state.session, _member_ids_to_remind(folder)
    )


def _notice_code(deadline: datetime | None, now: datetime) -> str:
    if deadline is None:
        return "turn_to_sign"
    return "to_sign_late" if deadline < now else "to_sign"


def _member_ids_to_remind(folder: SessionDocuments) -> list[str]:
    members = folder.history.state.members
    return [
        members[person].line.member_id
        for person in pending_titles(folder)
        if person in folder.accounts
    ]


def _queue_messages(conn: Connection, services: CoreServices, folder: SessionDocuments) -> None:
    """Queues reminders by e-mail and SMS until the deadline, as an in-app notice may go unseen."""
    config = services.config
    now = services.clock()
    deadline = due_at(folder.history)
    if deadline is None or deadline <= now:
        return
    session_id = folder.history.state.session
    values = {"session_id": session_id, "kind": "sign", "starts_at": deadline, "state": "waiting"}
    values |= {"due_at": now, "next_try_at": now}
    ways = [
        way
        for way, is_configured in (("email", config.mail), ("sms", config.sms))
        if is_configured or config.demo
    ]
    issuing.drop_messages(conn, session_id, ())
    for member_id in _member_ids_to_remind(folder):
        messages.put(
            conn,
            [
                {"id": services.new_id(), "member_id": member_id, "way": way, **values}
                for way in ways
            ],
        )
        if not ways:
            app_devices.push_copies(conn, [{"member_id": member_id, **values}])


def _due_sessions(conn: Connection, now: datetime) -> list[str]:
    book = RuleBook(conn)
    today = now.astimezone(VIETNAM).date()
    return [
        session_id
        for session_id, cell_id, last in issuing.last_reminders(conn, now - REMINDER_PERIOD)
        if now - last >= timedelta(hours=book.of_cell(("", cell_id), today).number(INTERVAL_RULE))
    ]


async def send_due_reminders(services: CoreServices) -> None:
    database = services.database
    now = services.clock()
    for session_id in await database.read(_due_sessions, now):
        await database.write(
            issuing.mark_reminded, session_id, now
        )  # done first, so that one bad log does not block the others
        folder = await load_session_documents(services, session_id)
        await send_reminders(services, folder)
        await database.write(_queue_messages, services, folder)
