"""HTTP handlers for a member's home page: tasks, resolutions, and what to sign or confirm."""

from datetime import datetime

from server.accounts.messages.timing import LINK_LIFETIME
from server.base.model import Model
from server.documents.issuing.models import OpenSignatures
from server.documents.issuing.open_signatures import open_signatures
from server.http.call import Call
from server.meeting.convening.views import (
    SESSIONS_BACK,
    latest_signed_resolution,
    session_list_item,
)
from server.notebook.catching_up import missed_sessions
from server.notebook.tasks.listing import own_open_tasks
from server.notebook.tasks.models import TaskShown
from server.store.accounts import permissions
from server.store.database import Connection
from server.store.federation import routing
from server.store.meeting import convening
from server.store.tables.federation import PeerRow

RESOLUTIONS_SHOWN = 3


class HeldSession(Model):
    id: str
    title: str
    starts_at: datetime
    meets_at: datetime


class ToConfirm(HeldSession):
    """The committee has its report. Whether the member has answered, the cell never learns."""

    url: str  # the committee's own page


class MemberHome(Model):
    tasks: list[TaskShown]  # open ones
    signatures: list[OpenSignatures]
    missed: list[HeldSession]  # whose results the member has yet to read, the newest first
    confirmations: list[ToConfirm]  # the newest first
    resolutions: list[HeldSession]  # signed ones, the newest first


class ConfirmingPage(Model):
    committee: str
    url: str


class SessionConfirming(Model):
    """Where members confirm a session that has just ended. The same for every member."""

    page: ConfirmingPage | None


def _confirming_url(committee: PeerRow) -> str:
    return f"{committee.url.rstrip('/')}/xac-nhan"


async def show_confirming(call: Call) -> SessionConfirming:
    """Names the committee's page even before it has the report, for which that page waits."""
    session_id = call.path["session_id"]

    def read(conn: Connection) -> ConfirmingPage | None:
        session = convening.session_by_id(conn, session_id)
        if not (session and session.opened_at and session.closed_at):
            return None
        if call.now - session.closed_at >= LINK_LIFETIME:
            return None
        committees = routing.committees_of_sessions(conn, [session_id], call.actor.today)
        committee = committees.get(session_id)
        if not (committee and committee.url):
            return None
        return ConfirmingPage(committee=committee.name, url=_confirming_url(committee))

    return SessionConfirming(page=await call.services.database.read(read))


async def show_home(call: Call) -> MemberHome:
    account_id = call.account_id
    database = call.services.database
    signers = [member for member, _ in await database.read(permissions.memberships, account_id)]
    signers += await database.read(permissions.former_signers, account_id)
    signatures = []
    for member_id in signers:
        signatures += await open_signatures(call.services, member_id, signable=True)

    def read(conn: Connection) -> MemberHome:
        summoned = convening.sessions_for(conn, account_id, ())
        rows = [row for row in summoned if row.closed_at][:SESSIONS_BACK]
        receipts = convening.receipts(conn, [row.id for row in rows])
        held = [
            session_list_item(row, receipts.get(row.id, ("", None)), call.principal) for row in rows
        ]
        resolved = [session for session in held if latest_signed_resolution(conn, [session])]
        committees = routing.committees_of_sessions(conn, receipts, call.actor.today)
        missed = missed_sessions(conn, account_id, rows, call.now)
        return MemberHome(
            tasks=own_open_tasks(conn, account_id, call.actor.today),
            signatures=signatures,
            missed=[HeldSession.from_row(row) for row in missed],
            confirmations=[
                ToConfirm.from_row(session, url=_confirming_url(committee))
                for session in held
                if (committee := committees.get(session.id))
                and committee.url
                and session.report_received_at
                if call.now - session.report_received_at < LINK_LIFETIME
            ],
            resolutions=[HeldSession.from_row(session) for session in resolved[:RESOLUTIONS_SHOWN]],
        )

    return await database.read(read)
