"""Links roster entries to accounts, and passes changes of an entry on to its account."""

from collections.abc import Mapping
from hashlib import sha256
from typing import Any

from server.accounts.identity import access_grants, back_in, consent, second_person
from server.accounts.identity.queries import control
from server.accounts.messages.queries import invitations
from server.base.errors import Conflict
from server.base.names import (
    same_name,
)
from server.store.accounts import accounts
from server.store.accounts import people as store
from server.store.accounts.people import CountedCell
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.people import MemberRow


class ReturnNeedsApproval(Conflict):
    """Readmitting a former member needs the cell's approval. Raised before any write."""

    def __init__(self, account_id: str, cell_id: str, name: str) -> None:
        super().__init__("return_needs_approval", name=name)
        self.account_id = account_id
        self.cell_id = cell_id


def account_for(
    conn: Connection, actor: Actor, cell: CountedCell, values: Mapping[str, Any], *, approved: bool
) -> dict[str, str | None]:
    """Returns the columns that link a roster entry to its phone's account, created if needed."""
    account = store.account_by_phone(conn, values["phone"])
    if account is None:
        account_id = actor.new_id()
        store.create_account(conn, account_id, values["phone"], values["name"], actor.now)
        return {"account_id": account_id, "waiting_account_id": None, "control": "manages"}
    if not same_name(account.name, values["name"]):
        raise Conflict("phone_of_another", phone=values["phone"])
    if not approved:
        require_may_return(conn, actor, account.id, cell.id)
    prepare_access_grant(conn, access_grants.ENTRY, actor, account.id, cell=cell.name)
    tell_of_own_entry(conn, actor, account.id, cell.id)
    return asking_for(account.id)


def asking_for(account_id: str) -> dict[str, str | None]:
    return {"account_id": None, "waiting_account_id": account_id, "control": "asked"}


def require_phone_free(
    conn: Connection, member: MemberRow, phone: str, *, switches_account: bool
) -> None:
    """Raises Conflict if another member of the cell, or another account, has this number."""
    phone_holder = store.member_by_phone(conn, member.cell_id, phone)
    if phone_holder is not None and phone_holder.id != member.id:
        raise Conflict("phone_in_cell", name=phone_holder.name)
    owner = store.account_by_phone(conn, phone)
    if owner is not None and owner.id != member.named_account and not switches_account:
        raise Conflict("phone_of_another", phone=phone)


def is_unused(conn: Connection, account_id: str) -> bool:
    """Returns whether the account never had a password, is on one roster and has no role."""
    account = accounts.by_id(conn, account_id)
    if account is None or account.password_hash or accounts.was_reset(conn, account_id):
        return False
    return len(control.entries_of(conn, account_id)) == 1 and not store.roles_of(conn, [account_id])


def leave_account(conn: Connection, actor: Actor, member: MemberRow) -> None:
    """Detaches a roster entry from its unused account, and frees the mistyped phone number."""
    consent.withdraw(conn, member, actor.now)
    if account_id := member.account_id:
        accounts.end_links(conn, account_id, actor.now)
        for kind in ("role", "office"):
            second_person.withdraw(conn, account_id, kind, actor.now, member_id=member.id)
        store.change_account(conn, account_id, generate_sign_in_number(conn, actor), member.name)


def rename_account(
    conn: Connection, actor: Actor, member: MemberRow, phone: str, name: str
) -> None:
    """Changes the name and sign-in phone of the member's account, which apply in all cells."""
    account_id = member.named_account
    account = accounts.by_id(conn, account_id)
    if account is None or (account.phone, account.name) == (phone, name):
        return
    control.require(conn, actor.account_id, "contact", account_id, actor.today)
    if member.waiting_account_id and not member.left_at:  # it may be a namesake's account
        raise Conflict("account_waits_unchanged")
    if phone != account.phone:
        prepare_access_grant(conn, access_grants.NUMBER, actor, account_id, phone=phone)
    store.change_account(conn, account_id, phone, name)


def require_may_return(conn: Connection, actor: Actor, account_id: str, cell_id: str) -> None:
    if second_person.return_needs_approval(conn, actor, account_id, cell_id):
        raise ReturnNeedsApproval(account_id, cell_id, accounts.name_of(conn, account_id))


def tell_of_own_entry(conn: Connection, actor: Actor, account_id: str, cell_id: str) -> None:
    """Notifies a cell's leaders when the actor adds to its roster their own account, or one whose
    password they may have reset.
    """
    if account_id == actor.account_id:
        second_person.tell_leaders(conn, actor, cell_id, "own_entry", account_id)
        return
    was_reset = accounts.was_reset(conn, account_id)
    if was_reset and actor.account_id in second_person.people_behind(conn, account_id):
        second_person.tell_leaders(conn, actor, cell_id, "entry_after_reset", account_id)


def generate_sign_in_number(conn: Connection, actor: Actor) -> str:
    """Generates an unused six-digit sign-in number for a member without a phone."""
    while True:
        random_number = int.from_bytes(sha256(actor.new_id().encode()).digest())
        number = str(100_000 + random_number % 900_000)
        if store.account_by_phone(conn, number) is None:
            return number


def prepare_new_address(conn: Connection, actor: Actor, member: MemberRow, account_id: str) -> None:
    """Tells a member of a new e-mail address, since warnings about their account go there.

    For an unused account, authorises the change and revokes the links sent to the old address.
    """
    account = accounts.by_id(conn, account_id)
    if account is None:
        return
    if account.password_hash:
        words = {"by": accounts.name_of(conn, actor.account_id)}
        recipients = {account_id} - {actor.account_id}
        access_grants.notify_accounts(conn, "changed_email", recipients, words, actor.now)
    elif member.control == "manages":
        control.require(conn, actor.account_id, "contact", account_id, actor.today)
        invitations.end_links_sent_to(conn, account_id, member.email, actor.now)


def prepare_access_grant(
    conn: Connection, way: access_grants.PrivilegeGrant, actor: Actor, account_id: str, **words: str
) -> None:
    """Runs the checks and notices for granting access, unless nobody holds the account yet."""
    account = accounts.by_id(conn, account_id)
    has_password = account is not None and account.password_hash is not None
    if has_password or back_in.has_unsent_link(conn, account_id, actor.now):
        access_grants.prepare_grant(conn, way, actor, account_id, **words)
    elif way is access_grants.NUMBER:
        back_in.end_misdirected_links(conn, account_id, actor.now)
