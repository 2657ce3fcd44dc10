"""Links a cell's roster entry to an existing account, once both sides have agreed.

The account's owner or manager gives `consent`. The cell then `confirm`s that the member really
holds the account, because others have seen its password link. Until then the entry counts in the
roster but has no `account_id`, so the account cannot read the cell's content.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime
from typing import Literal

from server.accounts.identity import access_grants, back_in, second_person
from server.accounts.identity.queries import approvals, control, factors
from server.accounts.messages.queries import invitations
from server.base.errors import Conflict, Forbidden, NotFound, Refused
from server.base.texts import say
from server.store.accounts import accounts, people, sign_ins
from server.store.bodies.administration import administrators_over
from server.store.bodies.tree import body_of_cell, tree_on
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import ApprovalRow
from server.store.tables.people import MemberRow

Step = Literal["consent", "confirm"]
STEPS: tuple[Step, ...] = ("consent", "confirm")


def deciders(conn: Connection, step: str, account_id: str, cell_id: str, day: date) -> list[str]:
    """Returns who may approve this step of linking an existing account to a cell's roster."""
    if step == "consent":
        own_account = [account_id] if _has_password(conn, account_id) else []
        return [*own_account, *control.holders(conn, "consent", account_id, day)]
    if in_cell := second_person.deciders(conn, cell_id, account_id):
        return sorted(in_cell)
    tree = tree_on(conn, day)
    body_id = tree.heir(body_of_cell(conn, ("", cell_id), day))
    return sorted(administrators_over(conn, tree, body_id) - {account_id})


def enter(conn: Connection, actor: Actor, member_id: str, *, approved_return: bool = False) -> None:
    """Links a new or returning member's roster entry to their account, or requests consent to."""
    member = _lock_member(conn, member_id)
    account_id = member.named_account
    account = control.load(conn, account_id)
    # A guest's cell manages the account only if no other cell does.
    manage = member.temporary != "here" or not account.cells
    asker = actor.account_id
    # A cell that never got consent must ask again, even after the member's next transfer.
    earlier_request = approvals.find(
        conn, kind="consent", account_id=account_id, cell_id=member.cell_id
    )
    in_vain = bool(earlier_request) and not any(row.state == "approved" for row in earlier_request)
    if (
        (account.is_released and not in_vain)
        or control.allows(conn, asker, "consent", account_id, actor.today)
        or (approved_return and control.allows(conn, asker, "administer", account_id, actor.today))
    ):
        _accept(conn, actor, member, manage=manage, confirmed=approved_return)
    else:
        _ask(conn, actor, "consent", member, manage=manage)


def ask_again(conn: Connection, actor: Actor, member_id: str) -> None:
    """Repeats the request to link a roster entry to its account.

    If it is already linked, asks that the entry's cell take over managing the account.
    """
    member = _lock_member(conn, member_id)
    if member.left_at or not member.named_account:
        raise NotFound
    if member.control == "asked":
        enter(conn, actor, member_id)
    elif member.waiting_account_id:
        _ask(conn, actor, "confirm", member)
    elif member.control == "shares":
        _ask(conn, actor, "consent", member, manage=True)


def apply(conn: Connection, asker: Actor, row: ApprovalRow) -> None:
    member = _lock_member(conn, row.change["member_id"])
    if member.named_account != row.account_id:
        raise Conflict("approval_over")
    if row.kind == "consent":
        _accept(conn, asker, member, manage=row.change["manage"])
    else:
        _join(conn, member, asker.now)


def withdraw(conn: Connection, member: MemberRow, now: datetime) -> None:
    for step in STEPS:
        second_person.withdraw(conn, member.named_account, step, now, member_id=member.id)


def after_departure(conn: Connection, actor: Actor, member: MemberRow) -> None:
    """Withdraws a departed member's account-linking requests.

    Links the account to the member's new cell if an administrator of both cells had already
    requested that.
    """
    withdraw(conn, member, actor.now)
    account_id = member.named_account
    for row in approvals.find(conn, kind="consent", account_id=account_id, state="waiting"):
        is_released = control.load(conn, account_id).is_released
        if is_released and control.allows(conn, row.asked_by, "consent", account_id, actor.today):
            apply(conn, replace(actor, account_id=row.asked_by), row)


def after_card(conn: Connection, giver: Actor, account_id: str) -> None:
    """After somebody else issues an account's card of sign-in codes, suspends its access to cells
    that do not manage it, until each confirms the member's identity.
    """
    for member in control.entries_of(conn, account_id):
        if member.control == "shares" and not member.left_at and giver.account_id != account_id:
            _close(conn, giver, member)


def after_link(conn: Connection, giver: Actor, account_id: str, agreed: Collection[str]) -> None:
    """After a one-time link sets an account's password, suspends its access to all cells but the
    one that manages it and those in `agreed`.

    Cells in which it holds an office stay accessible: they were asked when the link was made.
    """
    account = control.load(conn, account_id)
    stay_open = {*agreed, *(cell_id for _, cell_id in account.offices)}
    for member in control.entries_of(conn, account_id):
        if member.control == "manages" and not member.left_at:
            _join(conn, member, giver.now)
        elif member.cell_id not in {*stay_open, account.managing_cell} and (
            not member.left_at
            or member.control == "manages"
            or approvals.has_content(conn, member.cell_id)
        ):
            _close(conn, giver, member)


def before_staff_role(conn: Connection, account_id: str, now: datetime) -> None:
    """Revokes the code cards and mailed links of an account that has no password yet.

    Also ends sign-ins by a passkey alone, which the role's body may not allow.
    """
    sign_ins.expire_passkey_alone(conn, account_id, now)
    if not _has_password(conn, account_id):
        factors.revoke(conn, account_id, now, "card")
        for member in control.entries_of(conn, account_id):
            invitations.end_links_sent_to(conn, account_id, member.email, now)


def refusal(conn: Connection, member: MemberRow, day: date) -> Refused:
    """Returns the error for a pending roster entry, naming who can approve it."""
    step = "consent" if member.control == "asked" else "confirm"
    account_id = member.named_account
    names = control.names(conn, deciders(conn, step, account_id, member.cell_id, day))
    words = {"names": names, "cell": _origin(conn, account_id)}
    return Forbidden("account_elsewhere", **words).with_message(f"account_awaits_{step}")


def _accept(
    conn: Connection, actor: Actor, member: MemberRow, *, manage: bool, confirmed: bool = False
) -> None:
    if manage:
        _move_control(conn, actor, member)
    else:
        people.change_member(conn, member.id, {"control": "shares"})
    if confirmed or member.account_id or not _needs_confirming(conn, actor, member):
        _join(conn, member, actor.now)
    else:
        _ask(conn, actor, "confirm", member)


def _move_control(conn: Connection, actor: Actor, member: MemberRow) -> None:
    """Makes the member's cell the manager of their account's credentials.

    A code card in use stays valid, as it may be the only second factor.
    """
    account_id = member.named_account
    to = accounts.cell_name(conn, member.cell_id) or ""
    entries = control.entries_of(conn, account_id)
    for former in (entry for entry in entries if entry.control == "manages"):
        people.change_member(conn, former.id, {"control": "shares"})
        second_person.tell_leaders(conn, actor, former.cell_id, "account_moved", account_id, to=to)
    people.change_member(conn, member.id, {"control": "manages"})
    people.record_manager(conn, account_id, actor.now)
    second_person.withdraw(conn, account_id, "consent", actor.now)  # they asked the former cell
    if len(entries) > 1 or accounts.was_reset(conn, account_id):
        back_in.end_links(conn, account_id, actor.now)
    if not _has_password(conn, account_id):
        factors.revoke(conn, account_id, actor.now)


def _needs_confirming(conn: Connection, actor: Actor, member: MemberRow) -> bool:
    """Returns whether somebody outside the cell could have chosen the account's password."""
    account_id = member.named_account
    cell_id = member.cell_id
    if actor.account_id == account_id or not _has_password(conn, account_id):
        return False
    trusted_ids = set(accounts.leaders_of(conn, cell_id))
    if not second_person.deciders(conn, cell_id, account_id):
        trusted_ids |= set(deciders(conn, "confirm", account_id, cell_id, actor.today))
    return not control.link_givers(conn, account_id) <= trusted_ids


def _join(conn: Connection, member: MemberRow, now: datetime) -> None:
    withdraw(conn, member, now)
    link_values = {"account_id": member.named_account, "waiting_account_id": None}
    people.change_member(conn, member.id, link_values)


def _close(conn: Connection, giver: Actor, member: MemberRow) -> None:
    account_id = member.account_id
    if account_id is None:
        return
    if giver.account_id not in deciders(conn, "confirm", account_id, member.cell_id, giver.today):
        waiting = {"account_id": None, "waiting_account_id": account_id}
        people.change_member(conn, member.id, waiting)
        _ask(conn, giver, "confirm", member)


def _ask(
    conn: Connection, actor: Actor, step: Step, member: MemberRow, *, manage: bool = False
) -> None:
    account_id = member.named_account
    cell_id = member.cell_id
    change = {"member_id": member.id, "manage": manage}
    waiting = approvals.find(conn, kind=step, account_id=account_id, state="waiting")
    if any((row.change, row.asked_by) == (change, actor.account_id) for row in waiting):
        return
    withdraw(conn, member, actor.now)
    if manage:
        text_code = f"{step}_manage"
    elif member.left_at:
        text_code = f"{step}_former"
    else:
        text_code = step
    cell = people.cell_by_id(conn, cell_id)
    assert cell is not None
    subject = say(f"approval.{text_code}", name=member.name, cell=cell.name, body=cell.committee)
    recipients = deciders(conn, step, account_id, cell_id, actor.today)
    second_person.ask(conn, actor, step, account_id, cell_id, change, subject, to=recipients)
    if step == "confirm" and not member.left_at:
        words = {"cell": cell.name, "names": control.names(conn, recipients)}
        access_grants.notify_accounts(conn, "account_unconfirmed", [account_id], words, actor.now)


def _lock_member(conn: Connection, member_id: str) -> MemberRow:
    if unlocked := people.member_by_id(conn, member_id):
        control.lock(conn, unlocked.named_account)
    member = people.member_by_id(conn, member_id)
    if member is None:
        raise NotFound
    return member


def _origin(conn: Connection, account_id: str) -> str:
    home = control.load(conn, account_id).home
    return accounts.cell_name(conn, home.cell_id if home else "") or say("control.elsewhere")


def _has_password(conn: Connection, account_id: str) -> bool:
    account = accounts.by_id(conn, account_id)
    return bool(account and account.password_hash)
