"""HTTP handlers for proposed roster changes and for handing over the office of secretary."""

from datetime import date, datetime
from typing import Any

from server.accounts.identity.queries import approvals
from server.accounts.identity.second_person import deciders
from server.accounts.people import members, offices
from server.accounts.people import queries as people_queries
from server.accounts.people.approvals import has_lapsed
from server.accounts.people.cited_documents import validate_document
from server.accounts.people.models import MemberBody
from server.accounts.people.tables import RosterChangeRow
from server.base.errors import BadInput, Conflict
from server.base.model import Done
from server.http.call import Call
from server.notebook.roster import models as m
from server.notebook.roster.proposals import open_proposals
from server.store.accounts import accounts, people
from server.store.caller import Actor
from server.store.database import Connection


async def list_changes(call: Call) -> m.RosterChanges:
    cell_id = call.path["cell_id"]

    def read(conn: Connection) -> m.RosterChanges:
        waiting = {row.proposal: view for row, view in waiting_offices(conn, cell_id, call.now)}
        names = {member.id: member.name for member in people.members(conn, cell_id)}
        cell = people.cell_by_id(conn, cell_id)
        return m.RosterChanges(
            issuer=cell.committee if cell else "",
            proposals=[
                proposal.model_copy(update={"waiting": waiting.get(proposal.id)})
                for proposal in open_proposals(conn, cell_id, call.actor.today)
            ],
            answered=[
                m.AnsweredChange.from_row(
                    row,
                    name=names.get(row.member_id or "", ""),
                    document=offices.cited(row) if row.date else "",
                    entered_by=accounts.name_of(conn, row.entered_by),
                )
                for row in reversed(people_queries.changes(conn, cell_id))
            ],
        )

    return await call.services.database.read(read)


def waiting_offices(
    conn: Connection, cell_id: str, now: datetime
) -> list[tuple[offices.OfficeChange, m.WaitingOffice]]:
    waiting = []
    for row, change in offices.waiting_changes(conn, cell_id):
        if not has_lapsed(conn, row, now):
            approvers = deciders(conn, cell_id, row.asked_by, row.account_id)
            names = sorted(accounts.name_of(conn, account_id) for account_id in approvers)
            waiting.append((change, m.WaitingOffice.from_row(row, deciders=names)))
    return waiting


async def confirm_change(call: Call[m.ConfirmChangeBody]) -> Done:
    """Applies a proposed roster change. A change of office awaits a second person's approval."""
    actor, body, cell_id = call.actor, call.body, call.path["cell_id"]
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


async def dismiss_change(call: Call[m.DismissChangeBody]) -> Done:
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


def _locked_proposal(conn: Connection, call: Call) -> m.RosterProposal:
    cell = members.locked_cell(conn, call.path["cell_id"])
    for proposal in open_proposals(conn, cell.id, call.actor.today):
        if proposal.id == call.path["proposal_id"]:
            return proposal
    raise Conflict("proposal_answered")


def _change_member(
    conn: Connection,
    actor: Actor,
    cell_id: str,
    proposal: m.RosterProposal,
    body: m.ConfirmChangeBody,
) -> str:
    """Applies an admission, full membership or expulsion, and returns the member's id."""
    on: date = body.on or body.date
    if proposal.kind == "admission":
        if on < body.date:
            raise BadInput("admitted_before_document")
        new = MemberBody(name=body.name, phone=body.phone, kind="probationary", admitted_on=on)
        return members.create_member(conn, actor, cell_id, new)
    official = proposal.kind == "official"
    member_id = (body.member_id if official else None) or proposal.member_id
    member = next(
        (row for row in people.current_members(conn, cell_id) if row.id == member_id), None
    )
    if member is None or (official and member.kind != "probationary"):
        raise BadInput("probationary_needed")
    values: dict[str, object] = (
        {"kind": "official", "official_on": on}
        if official
        else {"left_at": on, "left_reason": "expelled"}
    )
    members.change_member(conn, actor, member.id, MemberBody.from_row(member, **values))
    return member.id


def _record(
    conn: Connection, call: Call, proposal: m.RosterProposal, member_id: str | None, **answer: Any
) -> None:
    row = RosterChangeRow(
        id=call.services.new_id(),
        cell_id=call.path["cell_id"],
        proposal=proposal.id,
        kind=proposal.kind,
        member_id=member_id,
        entered_by=call.principal.account_id or "",
        entered_at=call.now,
        **answer,
    )
    people_queries.add_change(conn, row)
