"""Changes of secretary or deputy that a cell's own leader enters, with the approving document.

Such a change waits for a second person of the cell. Only a cell in which nobody else can sign in
makes it at once.
"""

from datetime import date

from server.accounts.identity import access_grants, second_person
from server.accounts.identity.queries import approvals
from server.accounts.people import members, queries
from server.accounts.people.tables import OfficeKind, RosterChangeRow
from server.base.errors import Conflict
from server.base.model import Model
from server.base.texts import say
from server.store.accounts import accounts, people
from server.store.accounts.people import CountedCell
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import ApprovalRow
from server.store.tables.people import MemberRow


class OfficeChange(Model):
    """An appointment of a member to a cell office, or with `removal` their dismissal."""

    kind: OfficeKind
    member_id: str
    replaces: bool  # the present holders of that office lose it
    proposal: str | None
    issuer: str
    number: str
    date: date


def request_change(conn: Connection, actor: Actor, change: OfficeChange) -> None:
    """Requests a change of office, replacing a pending one for that office. Raises Refused."""
    member, cell, account_id = _require_fit(conn, actor, change)
    access_grants.require_recent_factor(conn, actor)
    for row, earlier in waiting_changes(conn, cell.id):
        same_office = earlier.kind == change.kind != "removal"
        if same_office or earlier.member_id == member.id:
            approvals.settle(conn, row.id, "replaced", None, actor.now)
    if not second_person.deciders(conn, cell.id, actor.account_id, account_id):
        apply_change(conn, actor, change)
        return
    words = {"name": member.name, "cell": cell.name, "document": cited(change)}
    subject = say(f"roster.approval.{change.kind}", **words)
    if outgoing := [holder.name for holder in _outgoing(conn, change, member)]:
        subject += say("roster.approval.instead", names=", ".join(outgoing))
    second_person.ask(
        conn, actor, "office", account_id, cell.id, change.model_dump(mode="json"), subject
    )


def apply_change(conn: Connection, actor: Actor, change: OfficeChange) -> None:
    """Applies and records a change of office. Raises Refused if it no longer fits the roster."""
    member, cell, _ = _require_fit(conn, actor, change)
    outgoing_holders = [member] if change.kind == "removal" else _outgoing(conn, change, member)
    for holder in outgoing_holders:
        for role in members.roles_of(conn, holder):
            if role.cell_id == cell.id:
                members.end_role(conn, actor, role, holder.name, cell.name)
    if change.kind != "removal":
        members.apply_role(conn, actor, member.id, change.kind)
    row = RosterChangeRow(
        id=actor.new_id(),
        cell_id=cell.id,
        entered_by=actor.required_account_id,
        entered_at=actor.now,
        **change.model_dump(exclude={"replaces"}),
    )
    queries.add_change(conn, row)


def waiting_changes(conn: Connection, cell_id: str) -> list[tuple[ApprovalRow, OfficeChange]]:
    """Returns the cell's changes of office that await approval, including lapsed ones."""
    rows = approvals.find(conn, kind="office", cell_id=cell_id, state="waiting")
    return [(row, OfficeChange.model_validate(row.change)) for row in rows]


def can_sign_in(conn: Connection, member: MemberRow) -> bool:
    account = accounts.by_id(conn, member.account_id or "")
    return bool(account and account.password_hash and not account.disabled)


def cited(document: OfficeChange | RosterChangeRow) -> str:
    """Formats a document's citation: 12-QĐ/ĐU ngày 05/01/2027, Đảng ủy xã Mường Tha."""
    day = f"{document.date:%d/%m/%Y}"
    return say("roster.document", number=document.number, day=day, issuer=document.issuer)


def _outgoing(conn: Connection, change: OfficeChange, member: MemberRow) -> list[MemberRow]:
    if not change.replaces:
        return []
    holders = {holder.id for holder in people.holders(conn, change.kind, member.cell_id)}
    current = people.current_members(conn, member.cell_id)
    return [row for row in current if row.account_id in holders and row.id != member.id]


def _require_fit(
    conn: Connection, actor: Actor, change: OfficeChange
) -> tuple[MemberRow, CountedCell, str]:
    """Raises Conflict unless the member can take the office. Returns member, cell and account."""
    member, cell = members.locked_member(conn, actor, change.member_id, None)
    if change.kind != "removal":
        if member.left_at is not None or not members.may_lead(member):
            raise Conflict("successor_unfit", name=member.name)
        if not can_sign_in(conn, member):
            raise Conflict("successor_cannot_sign_in", name=member.name)
    return member, cell, member.account_id or ""
