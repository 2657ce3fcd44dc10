"""Two-person approval, so that nobody grants themselves a role or access.

An administrator may control their own account, and any account whose password link they have held.
A grant to such an account waits until somebody else approves it. Two cases need no approval, so
that one person can set an installation up: no other person can sign in yet, or the account is not
the administrator's own and there are no sessions or members' records to read.
"""

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from typing import Any

from server.accounts.identity.access_grants import notify_accounts
from server.accounts.identity.queries import approvals, control
from server.base.errors import Conflict
from server.base.texts import say
from server.store.accounts import accounts, permissions
from server.store.bodies.administration import STAFF, staff_of, staff_roles
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import ApprovalKind, ApprovalRow

PAGE = "/de-nghi"
WAITS = timedelta(days=7)


def deciders(conn: Connection, cell_id: str, *concerned: str | None, body_id: str = "") -> set[str]:
    """Returns who may approve a request: the cell's leaders, or else its members.

    Without a cell, the officers and administrators of the body (by default the root) and of those
    above it, or else those of any body.
    """
    if not cell_id:
        tree = tree_on(conn, date.max)
        nearby_staff = staff_of(conn, STAFF, tree.chain(body_id or tree.root), active=True) - set(
            concerned
        )
        return nearby_staff or approvals.active_holders(conn, STAFF, None) - set(concerned)
    leaders = approvals.active_holders(conn, permissions.LEADERS, cell_id) - set(concerned)
    return leaders or approvals.active_members(conn, cell_id) - set(concerned)


def role_needs_approval(conn: Connection, actor: Actor, account_id: str, cell_id: str) -> bool:
    """Returns whether granting a role needs a second person. Staff roles have no `cell_id`."""
    if actor.account_id is None:  # the command line
        acting = set[str]()
    else:
        acting = people_behind(conn, actor.account_id, cell_id)
    if account_id in acting:
        return bool(deciders(conn, cell_id, actor.account_id, account_id))
    if not cell_id and _password_came_from_cell(conn, account_id):
        return bool(deciders(conn, "", actor.account_id, account_id))
    may_be_same = acting & people_behind(conn, account_id, cell_id)
    return bool(may_be_same) and _opens_content(conn, actor, account_id, cell_id)


def _password_came_from_cell(conn: Connection, account_id: str) -> bool:
    account = accounts.by_id(conn, account_id)
    givers = control.link_givers(conn, account_id)
    in_use = account is not None and account.password_hash is not None
    return in_use and not all(staff_roles(conn, giver) for giver in givers)


def return_needs_approval(conn: Connection, actor: Actor, account_id: str, cell_id: str) -> bool:
    """Returns whether readmitting a former member to a cell needs a second person's approval,
    because others may control their account by now.
    """
    elsewhere = any(other != cell_id for _, other in permissions.memberships(conn, account_id))
    exposed = elsewhere or approvals.reset_was_requested(conn, account_id)
    returns = exposed and approvals.was_member(conn, account_id, cell_id)
    return returns and _opens_content(conn, actor, account_id, cell_id)


def people_behind(conn: Connection, account_id: str, cell_id: str = "") -> set[str]:
    """Returns the account and the administrators who could have set its password.

    This includes indirect control, such as through a fake secretary's account. Password links
    issued by leaders of `cell_id` are ignored: they can read that cell already.
    """
    reached = {account_id: True}
    while more := {
        issuer: administers
        for issuer, administers in approvals.link_issuers(conn, list(reached), cell_id).items()
        if issuer not in reached
    }:
        reached |= more
    return {person for person, counts in reached.items() if counts}


def _opens_content(conn: Connection, actor: Actor, account_id: str, cell_id: str) -> bool:
    """Returns whether a role gives access to records that the actor cannot read, and a second
    person exists who could approve it.
    """
    if cell_id:
        leads = actor.account_id in accounts.leaders_of(conn, cell_id)
        gains = not leads and approvals.has_content(conn, cell_id)
    else:  # an administrator counts, as the second person for the next request
        gains = approvals.has_reports(conn)
    return gains and bool(deciders(conn, cell_id, actor.account_id, account_id))


def ask(
    conn: Connection,
    actor: Actor,
    kind: ApprovalKind,
    account_id: str,
    cell_id: str,
    change: dict[str, Any],
    subject: str,
    body_id: str = "",
    to: Iterable[str] = (),
) -> None:
    """Records an approval request, replacing an identical one, and notifies the approvers."""
    for earlier in approvals.find(conn, kind=kind, account_id=account_id, state="waiting"):
        if earlier.change == change:
            approvals.settle(conn, earlier.id, "replaced", None, actor.now)
    actor_id = actor.required_account_id
    row = ApprovalRow(
        id=actor.new_id(),
        kind=kind,
        account_id=account_id,
        cell_id=cell_id,
        change=change,
        subject=subject,
        asked_by=actor_id,
        asked_at=actor.now,
        body_id=body_id,
    )
    approvals.create(conn, row)
    words = {"by": accounts.name_of(conn, actor_id), "subject": subject, "link": PAGE}
    to = to or deciders(conn, cell_id, actor_id, account_id, body_id=body_id)
    notify_accounts(conn, "approval_asked", to, words | {"request": row.id}, actor.now)
    actor.audit(conn, "approval.ask", subject, account_id)


def withdraw(
    conn: Connection, account_id: str, kind: ApprovalKind, now: datetime, **about: str
) -> None:
    """Cancels the account's pending approval requests whose change matches `about`."""
    for row in approvals.find(conn, kind=kind, account_id=account_id, state="waiting"):
        if about.items() <= row.change.items():
            approvals.settle(conn, row.id, "replaced", None, now)


def ask_about_invitation(conn: Connection, actor: Actor, account_id: str, link_id: str) -> bool:
    """Requests a second person's approval if the invited account can read records that the inviter
    cannot.

    Returns whether approval was requested.
    """
    withdraw(conn, account_id, "invitation", actor.now)  # the earlier links have ended
    roles = sorted(permissions.roles_held(conn, account_id), key=str)
    opened = [(held_in, "", say(f"role.{role}")) for role, held_in in roles if held_in]
    opened += [
        ("", body_id, say(f"role.{role}")) for role, body_id in staff_roles(conn, account_id)
    ]
    cells_with_entries = approvals.cells_with_private_entries(conn, account_id=account_id)
    for cell_id in sorted(cells_with_entries - {held_in for _, held_in in roles}):
        opened.append((cell_id, "", say("approval.has_record")))
    waits = False
    for cell_id, body_id, role in opened:
        if _opens_content(conn, actor, account_id, cell_id):
            name = accounts.name_of(conn, account_id)
            subject = say("approval.invitation", name=name, role=role)
            change = {"link_id": link_id, "cell_id": cell_id, "body_id": body_id}
            ask(conn, actor, "invitation", account_id, cell_id, change, subject, body_id)
            waits = True
    return waits


def ask_about_reset(conn: Connection, actor: Actor, account_id: str, link_id: str) -> None:
    """Asks the other cells in which the account holds an office to approve its reset link."""
    withdraw(conn, account_id, "invitation", actor.now)
    account = control.load(conn, account_id)
    name = accounts.name_of(conn, account_id)
    for role, cell_id in sorted(account.offices):
        decider_ids = deciders(conn, cell_id, account_id)
        if cell_id != account.managing_cell and decider_ids and actor.account_id not in decider_ids:
            subject = say("approval.invitation", name=name, role=say(f"role.{role}"))
            change = {"link_id": link_id, "cell_id": cell_id, "body_id": ""}
            ask(conn, actor, "invitation", account_id, cell_id, change, subject)


def require_link_approved(conn: Connection, account_id: str, link_id: str) -> set[str]:
    """Returns the cells that approved a password link; raises Conflict if pending or refused."""
    requests = approvals.find(conn, kind="invitation", account_id=account_id)
    requests = [row for row in requests if row.change["link_id"] == link_id]
    for row in requests:
        if row.state in ("waiting", "refused"):
            raise Conflict(f"link_{row.state}")
    return {row.cell_id for row in requests if row.state == "approved"}


def tell_leaders(
    conn: Connection, actor: Actor, cell_id: str, code: str, about: str, **words: str
) -> None:
    """Notifies the cell's leaders, except the actor and the account that it is `about`."""
    recipients = set(accounts.leaders_of(conn, cell_id)) - {actor.account_id, about}
    words |= {"by": accounts.name_of(conn, actor.account_id), "name": accounts.name_of(conn, about)}
    words["cell"] = accounts.cell_name(conn, cell_id) or ""
    notify_accounts(conn, code, recipients, words, actor.now)
