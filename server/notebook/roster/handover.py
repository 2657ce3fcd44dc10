"""Handlers with which a cell's leader hands the office of secretary over."""

from server.accounts.identity.queries import approvals
from server.accounts.people import members, offices
from server.accounts.people.cited_documents import validate_document
from server.accounts.people.roster import in_roster_order
from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.documents.issuing.open_signatures import open_signatures
from server.http.call import Call
from server.meeting.followup.open_tasks import open_tasks
from server.notebook.roster import models as m
from server.notebook.roster.changes import waiting_offices
from server.notebook.roster.proposals import open_proposals
from server.store.accounts import people
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.people import MemberRow


async def show_handover(call: Call) -> m.SecretaryHandover:
    cell_id, read = call.path["cell_id"], call.services.database.read
    secretary = await read(_secretary, cell_id)
    signatures = await open_signatures(call.services, secretary.id) if secretary else []

    def view(conn: Connection) -> m.SecretaryHandover:
        if (cell := people.cell_by_id(conn, cell_id)) is None:
            raise NotFound()
        waiting = waiting_offices(conn, cell_id, call.now)
        return m.SecretaryHandover(
            secretary=secretary.name if secretary else "",
            issuer=cell.committee,
            successors=[
                m.Successor.from_row(member, can_sign_in=offices.can_sign_in(conn, member))
                for member in in_roster_order(_others(conn, cell_id), ())
                if members.may_lead(member)
            ],
            signatures=signatures,
            tasks=[task.line for task in open_tasks(conn, cell_id)],
            sessions=[
                m.SessionAhead.from_row(row) for row in convening.upcoming_sessions(conn, cell_id)
            ],
            waiting=next((shown for row, shown in waiting if row.kind == "secretary"), None),
        )

    return await read(view)


async def hand_over(call: Call[m.SuccessorBody]) -> Done:
    """Requests a change of secretary, linked to any open proposal from that member's election."""
    actor, cell_id, member_id = call.actor, call.path["cell_id"], call.body.member_id
    document = validate_document(call.body, actor.today)

    def write(conn: Connection) -> None:
        members.locked_cell(conn, cell_id)
        if member_id not in {member.id for member in _others(conn, cell_id)}:
            raise BadInput("successor_needed")
        elections = (
            proposal.id
            for proposal in open_proposals(conn, cell_id, actor.today)
            if (proposal.kind, proposal.member_id) == ("secretary", member_id)
        )
        change = offices.OfficeChange(
            kind="secretary",
            member_id=member_id,
            replaces=True,
            proposal=next(elections, None),
            **document,
        )
        offices.request_change(conn, actor, change)

    await call.services.database.write(write)
    return Done()


async def withdraw_handover(call: Call) -> Done:
    def write(conn: Connection) -> None:
        for row, change in offices.waiting_changes(conn, call.path["cell_id"]):
            if change.kind == "secretary":
                approvals.settle(conn, row.id, "replaced", call.principal.account_id, call.now)

    await call.services.database.write(write)
    return Done()


def _secretary(conn: Connection, cell_id: str) -> MemberRow | None:
    holders = {account.id for account in people.holders(conn, "secretary", cell_id)}
    current = people.current_members(conn, cell_id)
    return next((member for member in current if member.account_id in holders), None)


def _others(conn: Connection, cell_id: str) -> list[MemberRow]:
    """Returns the cell's current members except the secretary."""
    secretary = _secretary(conn, cell_id)
    return [member for member in people.current_members(conn, cell_id) if member != secretary]
