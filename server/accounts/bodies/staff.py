"""Officers and administrators: accounts that hold a role in a body and need no membership."""

from datetime import datetime, timedelta
from typing import Literal

from server.accounts.bodies import rules
from server.accounts.identity import access_grants, consent, recovery, second_person
from server.accounts.identity.queries import control
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.names import normalise_name, normalise_phone, same_name
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.base.tree import Body
from server.base.user_text import shorten
from server.store.accounts import accounts, people, sign_ins
from server.store.bodies import administration as store
from server.store.bodies.administration import Managed
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import AccountRow
from server.store.tables.people import RoleRow

StaffRole = Literal["officer", "body_administrator", "administrator"]
DORMANT_AFTER = timedelta(days=45)


def add_staff(
    conn: Connection, actor: Actor, body_id: str, role: StaffRole, name: str, phone: str
) -> tuple[str, bool]:
    """Gives a staff role to the account with this phone, creating one without password if needed.

    Returns the account's id and whether a second person must still approve. Raises Refused.
    """
    managed_tree = rules.locked_tree(conn, actor)
    body = _require_may_give(managed_tree, body_id, role)
    name, phone = _valid_person(name, phone, "")
    account = people.account_by_phone(conn, phone)
    if account is not None and not same_name(account.name, name):
        raise Conflict("staff_phone_of_another", phone=phone)
    account_id = account.id if account else actor.new_id()
    if account is None:
        people.create_account(conn, account_id, phone, name, actor.now)
    elif (role, body_id) in store.staff_roles(conn, account_id):
        return account_id, False
    elif not managed_tree.whole and _belongs_outside(conn, actor, managed_tree, account_id):
        raise _elsewhere(
            conn, actor, account_id, store.administrators_over(conn, managed_tree.tree, body_id)
        )
    if second_person.role_needs_approval(conn, actor, account_id, ""):
        access_grants.require_recent_factor(conn, actor)
        subject = say("approval.role", name=name, role=say(f"role.{role}"), cell=body.name)
        change = {"account_id": account_id, "body_id": body_id, "role": role}
        second_person.ask(conn, actor, "staff", account_id, "", change, subject, body_id)
        return account_id, True
    _grant(conn, actor, managed_tree, account_id, body, role)
    return account_id, False


def apply_staff_role(
    conn: Connection, actor: Actor, account_id: str, body_id: str, role: StaffRole
) -> None:
    """Grants a role that a second person has approved. Raises Refused if it no longer fits."""
    managed_tree = rules.locked_tree(conn, actor)
    body = _require_may_give(managed_tree, body_id, role)
    if (role, body_id) not in store.staff_roles(conn, account_id):
        _grant(conn, actor, managed_tree, account_id, body, role)


def _require_may_give(managed: Managed, body_id: str, role: str) -> Body:
    body = rules.existing_body(managed, body_id)
    if role == "administrator" and not managed.whole:
        raise Forbidden("staff_installation_role")
    if role == "administrator" and body_id != managed.tree.root:
        raise BadInput("staff_administrator_of_root")
    return body


def _belongs_outside(conn: Connection, actor: Actor, managed: Managed, account_id: str) -> bool:
    """Returns whether the account belongs to a cell or body outside the managed subtree."""
    belongs = people.roles_of(conn, [account_id]) or control.load(conn, account_id).cells
    return bool(belongs) and not control.administers(conn, managed, account_id, actor.today)


def _grant(
    conn: Connection, actor: Actor, managed: Managed, account_id: str, body: Body, role: StaffRole
) -> None:
    administrators = store.administrators_over(conn, managed.tree, body.id)
    words = {"role": say(f"role.{role}"), "cell": body.name}
    access_grants.prepare_grant(
        conn, access_grants.STAFF_ROLE, actor, account_id, administrators, **words
    )
    consent.before_staff_role(conn, account_id, actor.now)
    write_role(conn, actor, account_id, role, None if body.id == managed.tree.root else body.id)
    actor.audit(conn, "role.grant", _subject(conn, account_id, body, role), account_id)


def write_role(
    conn: Connection, actor: Actor, account_id: str, role: str, body_id: str | None
) -> None:
    ids = {"id": actor.new_id(), "account_id": account_id, "cell_id": None, "body_id": body_id}
    people.grant_role(conn, {**ids, "role": role, "granted_at": actor.now})


def end_staff_role(conn: Connection, actor: Actor, account_id: str, role_id: str) -> None:
    """Ends one staff role. The account keeps its other roles and memberships."""
    managed = rules.locked_tree(conn, actor)
    roles = {row.id: row for row in people.roles_of(conn, [account_id]) if row.role in store.STAFF}
    if role_id not in roles:
        raise NotFound
    ended_role = roles[role_id]
    body = managed.tree.bodies[ended_role.body_id or managed.tree.root]
    if body.id not in managed:
        raise NotFound
    if ended_role.role == "administrator":
        _require_may_give(managed, body.id, ended_role.role)
        other_administrators = store.staff_of(conn, ["administrator"], [body.id], active=True) - {
            account_id
        }
        if not other_administrators:
            raise Conflict("last_administrator")
    end_role(conn, actor, ended_role, body)


def end_role(conn: Connection, actor: Actor, role: RoleRow, body: Body) -> None:
    actor_name = accounts.name_of(conn, actor.account_id)
    name = accounts.name_of(conn, role.account_id)
    words = {"by": actor_name, "name": name, "role": say(f"role.{role.role}"), "cell": body.name}
    recipients = {role.account_id} - {actor.account_id}
    access_grants.notify_accounts(conn, "role_ended", recipients, words, actor.now)
    people.end_role(conn, role.id, actor.now)
    actor.audit(conn, "role.end", _subject(conn, role.account_id, body, role.role), role.account_id)


def is_dormant(oldest: store.StaffRoleHeld, now: datetime) -> bool:
    """Returns whether an account has long been unused, counting from its oldest role at most."""
    return now - max(oldest.granted_at, oldest.last_used_at or oldest.granted_at) >= DORMANT_AFTER


def end_sign_ins(conn: Connection, actor: Actor, account_id: str) -> None:
    """Signs a staff account out everywhere. Refuses a member, whom that could keep from voting."""
    account = managed_account(conn, actor, rules.locked_tree(conn, actor), account_id)
    if control.load(conn, account_id).cells:
        raise Conflict("staff_sign_out_member", name=account.name)
    sign_ins.revoke_all(conn, account_id, actor.now)
    actor.audit(conn, "staff.sign_out", account.name, account_id)


def person_revision(name: str, phone: str) -> str:
    return revision_of(name, phone)


def change_person(
    conn: Connection, actor: Actor, account_id: str, name: str, phone: str, revision: str | None
) -> None:
    """Changes the name and number of somebody who is in no cell's roster."""
    managed = rules.locked_tree(conn, actor)
    account = managed_account(conn, actor, managed, account_id)
    require_revision(revision, person_revision(account.name, account.phone))
    name, phone = _valid_person(name, phone, account.phone)
    if (name, phone) == (account.name, account.phone):
        return
    if control.load(conn, account_id).cells:
        raise Conflict("staff_is_member", name=account.name)
    owner = people.account_by_phone(conn, phone)
    if owner is not None and owner.id != account_id:
        raise Conflict("staff_phone_of_another", phone=phone)
    if phone != account.phone:
        access_grants.prepare_grant(
            conn, access_grants.STAFF_NUMBER, actor, account_id, phone=phone
        )
    people.change_account(conn, account_id, phone, name)
    actor.audit(
        conn,
        "staff.change",
        name if name == account.name else f"{account.name} → {name}",
        account.id,
    )


def request_reset(conn: Connection, actor: Actor, account_id: str, reason: str) -> None:
    """Asks a colleague to endorse resetting a staff account's password and second factors.

    Once the colleague has agreed, the reset needs an administrator's approval like any other.
    """
    managed = rules.locked_tree(conn, actor)
    account = managed_account(conn, actor, managed, account_id)
    reason = recovery.valid_reason(reason)
    _require_in_no_cell(conn, actor, account_id)
    bodies = (body_id for _, body_id in store.staff_roles(conn, account_id))
    highest = min(bodies, key=lambda body_id: len(managed.tree.chain(body_id)), default="")
    if not second_person.deciders(conn, "", actor.account_id, account_id, body_id=highest):
        raise Conflict("staff_reset_alone")
    access_grants.prepare_grant(conn, access_grants.STAFF_ASKED, actor, account_id)
    second_person.withdraw(conn, account_id, "reset", actor.now)
    subject = say("approval.staff_reset", name=account.name, reason=reason)
    second_person.ask(conn, actor, "reset", account_id, "", {"reason": reason}, subject, highest)


def apply_reset_request(conn: Connection, colleague: Actor, account_id: str, reason: str) -> None:
    """Records a colleague's endorsement of a staff account's reset.

    Raises Conflict if its owner has since joined a cell.
    """
    _require_in_no_cell(conn, colleague, account_id)
    recovery.vouch_for_reset(conn, colleague, account_id, reason)


def _require_in_no_cell(conn: Connection, actor: Actor, account_id: str) -> None:
    """Raises Conflict for a cell's member, whose reset a leader of that cell must vouch for."""
    if control.load(conn, account_id).cells:
        remedy = control.refusal(conn, "vouch", account_id, actor.today).message
        name = accounts.name_of(conn, account_id)
        raise Conflict("staff_reset_by_cell", name=name, remedy=remedy)


def managed_account(
    conn: Connection, actor: Actor, managed: Managed, account_id: str
) -> AccountRow:
    """Returns the account. Raises Forbidden if it also belongs outside the managed subtree."""
    account = accounts.by_id(conn, account_id)
    if account is None:
        raise NotFound
    if not control.administers(conn, managed, account_id, actor.today):
        raise _elsewhere(conn, actor, account_id)
    return account


def _elsewhere(
    conn: Connection, actor: Actor, account_id: str, among: set[str] | None = None
) -> Forbidden:
    helpers = control.holders(conn, "administer", account_id, actor.today)
    helpers = [helper for helper in helpers if among is None or helper in among]
    return Forbidden("staff_elsewhere", names=control.names(conn, helpers))


def _valid_person(name: str, phone: str, present: str) -> tuple[str, str]:
    """Returns the normalised name and phone. The `present` number passes even if invalid."""
    tidy_name = normalise_name(name)
    tidy_phone = present if present and phone.strip() == present else normalise_phone(phone)
    if tidy_name is None:
        raise BadInput("bad_name", name=shorten(name, 80))
    if tidy_phone is None:
        raise BadInput("staff_phone_unfit", phone=shorten(phone, 30))
    return tidy_name, tidy_phone


def _subject(conn: Connection, account_id: str, body: Body, role: str) -> str:
    return f"{accounts.name_of(conn, account_id)} ({body.name}): {say(f'role.{role}')}"
