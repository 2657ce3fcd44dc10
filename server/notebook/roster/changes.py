"""HTTP handlers for proposed roster changes and for handing over the office of secretary."""

from datetime import date, datetime
from typing import Any

from server.accounts.identity.queries import approvals
from server.accounts.identity.second_person import deciders
from server.accounts.people import members, offices
from server.accounts.people import queries as roster_queries
from server.accounts.people.approvals import has_lapsed
from server.accounts.people.cited_documents import validate_document
from server.accounts.people.models import MemberBody
from server.accounts.people.roster import in_roster_order
from server.accounts.people.tables import RosterChangeRow
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.names import known_committee
from server.documents.issuing.open_signatures import open_signatures
from server.http.call import Call
from server.meeting.followup.open_tasks import open_tasks
from server.notebook.roster import models
from server.notebook.roster.proposals import open_proposals
from server.store.accounts import accounts, people
from server.store.caller import Actor
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.people import MemberRow


async def list_changes(call: Call) -> models.RosterChanges:
    cell_id = call.path["cell_id"]

    def read(conn: Connection) -> models.RosterChanges:
        waiting = {row.proposal: view for row, view in waiting_offices(conn, cell_id, call.now)}
        names = {member.id: member.name for member in people.members(conn, cell_id)}
        cell = people.cell_by_id(conn, cell_id)
        return models.RosterChanges(
            issuer=known_committee(cell.committee) if cell else "",
            proposals=[
                proposal.model_copy(update={"waiting": waiting.get(proposal.id)})
                for proposal in open_proposals(conn, cell_id, call.actor.today)
            ],
            answered=[
                models.AnsweredChange.from_row(
                    row,
                    name=names.get(row.member_id or "", ""),
                    document=offices.cited(row) if row.date else "",
                    entered_by=accounts.name_of(conn, row.entered_by),
                )
                for row in reversed(roster_queries.changes(conn, cell_id))
            ],
        )

    return await call.services.database.read(read)


def waiting_offices(
    conn: Connection, cell_id: str, now: datetime
) -> list[tuple[offices.OfficeChange, models.WaitingOffice]]:
    waiting = []
    for row, change in offices.waiting_changes(conn, cell_id):
        if not has_lapsed(conn, row, now):
            approvers = deciders(conn, cell_id, row.asked_by, row.account_id)
            names = sorted(accounts.name_of(conn, account_id) for account_id in approvers)
            waiting.append((change, models.WaitingOffice.from_row(row, deciders=names)))
    return waiting


async def confirm_change(call: Call[models.ConfirmChangeBody]) -> Done:
    """Applies a proposed roster change. A change of office awaits a second person's approval."""
    actor = call.actor
    body = call.body
    cell_id = call.path["cell_id"]
    document = validate_document(body, actor.today)

    def write(conn: Connection) -> None:
        proposal = _locked_proposal(conn, call)
        if body.date < proposal.voted_on:
            raise BadInput("document_before_vote", day=f"{proposal.voted_on:%d/%m/%Y}")
        match proposal.kind:
            case "secretary" | "deputy" | "removal" as kind:
                change = offices.OfficeChange(
                    kind=kind,
                    member_id=proposal.member_id or "",
                    replaces=bool(proposal.replaces),
                    proposal=proposal.id,
                    **document,
                )
                offices.request_change(conn, actor, change)
            case _:
                member_id = _change_member(conn, actor, cell_id, proposal, body)
                _record(conn, call, proposal, member_id, **document)

    await call.services.database.write(write)
    return Done()


async def dismiss_change(call: Call[models.DismissChangeBody]) -> Done:
    if len(call.body.reason) < 3:
        raise BadInput("bad_reason")

    def write(conn: Connection) -> None:
        proposal = _locked_proposal(conn, call)
        for row, change in offices.waiting_changes(conn, call.path["cell_id"]):
            if change.proposal == proposal.id:
                approvals.settle(conn, row.id, "replaced", None, call.now)
        _record(conn, call, proposal, proposal.member_id, reason=call.body.reason)

    await call.services.database.write(write)
    return Done()


def _locked_proposal(conn: Connection, call: Call) -> models.RosterProposal:
    cell = members.locked_cell(conn, call.path["cell_id"])
    for proposal in open_proposals(conn, cell.id, call.actor.today):
        if proposal.id == call.path["proposal_id"]:
            return proposal
    raise Conflict("proposal_answered")


def _change_member(
    conn: Connection,
    actor: Actor,
    cell_id: str,
    proposal: models.RosterProposal,
    body: models.ConfirmChangeBody,
) -> str:
    """Applies an admission, full membership or expulsion, and returns the member's id."""
    effective_on: date = body.on or body.date
    if proposal.kind == "admission":
        if effective_on < body.date:
            raise BadInput("admitted_before_document")
        new_member = MemberBody(
            name=body.name,
            phone=body.phone,
            kind="probationary",
            admitted_on=effective_on,
            effective_on=effective_on,
        )
        return members.create_member(conn, actor, cell_id, new_member)
    becomes_official = proposal.kind == "official"
    member_id = (body.member_id if becomes_official else None) or proposal.member_id
    member = next(
        (row for row in people.current_members(conn, cell_id) if row.id == member_id), None
    )
    if member is None or (becomes_official and member.kind != "probationary"):
        raise BadInput("probationary_needed")
    values: dict[str, object]
    if becomes_official:
        values = {"kind": "official", "official_on": effective_on}
    else:
        values = {"left_at": effective_on, "left_reason": "expelled"}
    members.change_member(conn, actor, member.id, MemberBody.from_row(member, **values))
    return member.id


def _record(
    conn: Connection,
    call: Call,
    proposal: models.RosterProposal,
    member_id: str | None,
    **answer: Any,
) -> None:
    row = RosterChangeRow(
        id=call.services.new_id(),
        cell_id=call.path["cell_id"],
        proposal=proposal.id,
        kind=proposal.kind,
        member_id=member_id,
        entered_by=call.account_id,
        entered_at=call.now,
        **answer,
    )
    roster_queries.add_change(conn, row)


async def show_handover(call: Call) -> models.SecretaryHandover:
    cell_id = call.path["cell_id"]
    read = call.services.database.read
    secretary = await read(_secretary, cell_id)
    signatures = await open_signatures(call.services, secretary.id) if secretary else []

    def view(conn: Connection) -> models.SecretaryHandover:
        if (cell := people.cell_by_id(conn, cell_id)) is None:
            raise NotFound()
        pending_offices = waiting_offices(conn, cell_id, call.now)
        return models.SecretaryHandover(
            secretary=secretary.name if secretary else "",
            issuer=known_committee(cell.committee),
            successors=[
                models.Successor.from_row(member, can_sign_in=offices.can_sign_in(conn, member))
                for member in in_roster_order(_members_except_secretary(conn, cell_id), ())
                if members.may_lead(member)
            ],
            signatures=signatures,
            tasks=[task.line for task in open_tasks(conn, cell_id)],
            sessions=[
                models.SessionAhead.from_row(row)
                for row in convening.upcoming_sessions(conn, cell_id)
            ],
            waiting=next(
                (office for row, office in pending_offices if row.kind == "secretary"), None
            ),
        )

    return await read(view)


async def hand_over(call: Call[models.SuccessorBody]) -> Done:
    """Requests that a member become the cell's secretary, subject to a second person's approval.

    If a session has elected that member, the request refers to that vote.
    """
    actor = call.actor
    cell_id = call.path["cell_id"]
    member_id = call.body.member_id
    document = validate_document(call.body, actor.today)

    def write(conn: Connection) -> None:
        members.locked_cell(conn, cell_id)
        if member_id not in {member.id for member in _members_except_secretary(conn, cell_id)}:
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


def _members_except_secretary(conn: Connection, cell_id: str) -> list[MemberRow]:
    """Returns the cell's current members except the secretary."""
    secretary = _secretary(conn, cell_id)
    return [member for member in people.current_members(conn, cell_id) if member != secretary]
