"""A second person's approval or refusal of a role, of access or of a member's readmission."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, datetime
from typing import Any, assert_never

from server.accounts.access.assignments import apply_assignment
from server.accounts.bodies.reorganising import apply_approved
from server.accounts.bodies.staff import apply_reset_request, apply_staff_role
from server.accounts.identity import access_grants, consent, second_person
from server.accounts.identity.queries import approvals as queries
from server.accounts.identity.second_person import WAITS, deciders
from server.accounts.people import members
from server.accounts.people.listed_changes import ListedChange, apply_listed_change
from server.accounts.people.member_accounts import ReturnNeedsApproval
from server.accounts.people.members import apply_role
from server.accounts.people.models import MemberBody
from server.accounts.people.offices import OfficeChange, apply_change
from server.base.errors import Conflict, Forbidden, NotFound
from server.base.interface_text import ApprovalSubject
from server.base.model import Model
from server.base.texts import say
from server.base.times import vietnam_day
from server.http.call import Call
from server.store.accounts import accounts, permissions
from server.store.bodies.administration import managed_by
from server.store.bodies.tree import body_of_cell
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import ApprovalRow, ApprovalState

MOST_OWN = 100  # own requests listed at most; an imported list may create thousands


class Approval(Model):
    id: str
    subject: ApprovalSubject
    asked_by: str
    asked_at: datetime
    for_self: bool  # the requester is also the beneficiary
    from_list: bool = False  # an imported list proposes it
    is_reset: bool = False  # it resets a staff account's password and second factors
    account_step: consent.Step | None = None  # it joins a roster entry to an account
    may_decide: bool
    deciders: list[str]


class Approvals(Model):
    approvals: list[Approval]


class ApprovalBody(Model):
    approve: bool


async def list_approvals(call: Call) -> Approvals:
    """Lists the pending approval requests that the caller made or may decide."""
    return await call.services.database.read(_approvals, call.actor)


def _approvals(conn: Connection, actor: Actor) -> Approvals:
    approval_views = []
    for row in queries.waiting_near(conn, actor.required_account_id, MOST_OWN):
        approvers = _deciders(conn, row, actor)
        if actor.account_id in {row.asked_by, *approvers} and not has_lapsed(conn, row, actor.now):
            view = Approval.from_row(
                row,
                asked_by=accounts.name_of(conn, row.asked_by),
                for_self=row.asked_by == row.account_id,
                from_list=row.kind == "listed",
                is_reset=row.kind == "reset",
                account_step=row.kind if row.kind in consent.STEPS else None,
                may_decide=actor.account_id in approvers,
                deciders=sorted(accounts.name_of(conn, approver) for approver in approvers),
            )
            approval_views.append(view)
    return Approvals(approvals=approval_views)


def _deciders(conn: Connection, row: ApprovalRow, actor: Actor) -> set[str]:
    if row.kind in consent.STEPS:
        return set(consent.deciders(conn, row.kind, row.account_id, row.cell_id, actor.today))
    return deciders(conn, row.cell_id, row.asked_by, row.account_id, body_id=row.body_id)


def has_lapsed(conn: Connection, row: ApprovalRow, now: datetime) -> bool:
    """Returns whether a request is too old, or its requester has lost the right to make it."""
    if row.kind in consent.STEPS:  # it waits as long as its roster entry
        return False
    return now - row.asked_at > WAITS or not _may_still_ask(conn, row, vietnam_day(now))


def _may_still_ask(conn: Connection, row: ApprovalRow, today: date) -> bool:
    if row.kind == "invitation":  # the link checks its issuer's rights when it is used
        return True
    if row.kind == "office":
        return row.asked_by in accounts.leaders_of(conn, row.cell_id)
    managed_tree = managed_by(conn, row.asked_by, today)
    if not managed_tree.bodies:
        return False
    return not row.cell_id or body_of_cell(conn, ("", row.cell_id), today) in managed_tree


async def decide(call: Call[ApprovalBody]) -> Approvals:
    write = call.services.database.write
    await write(_decide, call.actor, call.path["approval_id"], call.body.approve)
    return await list_approvals(call)


def _decide(conn: Connection, actor: Actor, approval_id: str, approve: bool) -> None:
    """Records the decision, makes the change if approved, and tells the requester."""
    row = _request_to_decide(conn, actor, approval_id)
    access_grants.require_recent_factor(conn, actor)
    if approve and has_lapsed(conn, row, actor.now):
        raise Conflict("approval_over")
    state: ApprovalState = "approved" if approve else "refused"
    if not queries.settle(conn, row.id, state, actor.account_id, actor.now):
        raise Conflict("approval_over")
    action = "approval.give" if approve else "approval.refuse"
    actor.audit(conn, action, row.subject, row.account_id)
    if approve:
        _apply(conn, actor, row)
        if row.kind == "listed":
            return  # the requester would get hundreds of notices
    words = {"by": accounts.name_of(conn, actor.account_id), "subject": row.subject}
    recipients = {row.asked_by} - {actor.account_id}
    access_grants.notify_accounts(conn, f"approval_{state}", recipients, words, actor.now)


def _request_to_decide(conn: Connection, actor: Actor, approval_id: str) -> ApprovalRow:
    """Returns a request that the actor may decide.

    Raises Forbidden if it is by or about the actor, and NotFound for any other.
    """
    row = next(iter(queries.find(conn, id=approval_id)), None)
    if row is None:
        raise NotFound
    if actor.account_id in _deciders(conn, row, actor):
        return row
    if actor.account_id in (row.asked_by, row.account_id):
        raise Forbidden("approval_own")
    raise NotFound


def _apply(conn: Connection, approver: Actor, row: ApprovalRow) -> None:
    """Makes an approved change. Except for a reset, the requester is its author."""
    asker = replace(approver, account_id=row.asked_by, address="")  # it is the approver's address
    match row.kind:
        case "consent" | "confirm":
            consent.apply(conn, asker, row)
        case "role":
            apply_role(conn, asker, **row.change)
        case "office":
            apply_change(conn, asker, OfficeChange.model_validate(row.change))
        case "listed":
            apply_listed_change(conn, asker, ListedChange.model_validate(row.change))
        case "return":
            apply_return(conn, asker, row)
        case "assignment":
            apply_assignment(conn, asker, **row.change)
        case "staff":
            apply_staff_role(conn, asker, **row.change)
        case "tree":
            apply_approved(conn, asker, row.change)
        case "reset":
            apply_reset_request(conn, approver, row.account_id, **row.change)
        case "invitation":
            pass  # the link looks up its approval when it is used
        case _:
            assert_never(row.kind)


async def write_or_ask[T](
    call: Call[MemberBody], write: Callable[[Connection, Actor, str, MemberBody], T], target: str
) -> T:
    """Saves a roster entry, or requests the cell's approval if needed and raises Conflict."""
    database = call.services.database
    try:
        return await database.write(write, call.actor, target, call.body)
    except ReturnNeedsApproval as needed:
        person = call.body.model_dump(mode="json", exclude_unset=True, exclude={"revision"})
        change = {"member_id": call.path.get("member_id", ""), "person": person}
        await database.write(_ask, call.actor, needed.account_id, needed.cell_id, change)
        raise Conflict("return_waits", **needed.params) from None


def _ask(
    conn: Connection, actor: Actor, account_id: str, cell_id: str, change: dict[str, Any]
) -> None:
    access_grants.require_recent_factor(conn, actor)
    name = accounts.name_of(conn, account_id)
    cell = accounts.cell_name(conn, cell_id)
    subject = say("approval.return", name=name, cell=cell or "")
    second_person.ask(conn, actor, "return", account_id, cell_id, change, subject)


def apply_return(conn: Connection, actor: Actor, row: ApprovalRow) -> None:
    """Readmits a former member after approval, unless already back. Raises Refused."""
    if permissions.member_in(conn, row.account_id, row.cell_id):
        return
    person = MemberBody.model_validate(row.change["person"])
    if member_id := row.change["member_id"]:
        members.change_member(conn, actor, member_id, person, approved=True)
    else:
        members.create_member(conn, actor, row.cell_id, person, approved=True)
