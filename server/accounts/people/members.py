"""Changes to members and roles, each one transaction: validate, write, audit."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, get_args

from server.accounts.identity import access_grants, back_in, consent, second_leader, second_person
from server.accounts.identity.models import Role
from server.accounts.identity.queries import approvals
from server.accounts.messages.queue import resend_to_new_address
from server.accounts.people import effective_days, member_accounts
from server.accounts.people.member_fields import (
    describe_changes,
    describe_effective_day,
    validated_values,
)
from server.accounts.people.models import REQUEST_FIELDS, MemberBody
from server.accounts.people.party_dates import RECORD_FIELDS, record_values
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.names import (
    is_generated_number,
    same_name,
)
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.store.accounts import accounts
from server.store.accounts import people as store
from server.store.accounts.people import CountedCell
from server.store.bodies import administration
from server.store.caller import Actor
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.people import MemberRow, RoleRow

LEADERS: tuple[Role, ...] = ("secretary", "deputy")
_EDITABLE = sorted(MemberBody.model_fields.keys() - {*REQUEST_FIELDS, *RECORD_FIELDS})


@dataclass(frozen=True, slots=True)
class _MemberChange:
    before: MemberRow
    cell: CountedCell
    values: dict[str, Any]  # all submitted fields, validated
    changed_values: dict[str, Any]  # the submitted fields that differ from `before`
    offices: list[RoleRow]  # the member's roles in this cell
    is_approved: bool  # the cell has agreed to the member's return

    @property
    def has_left(self) -> bool:
        """Whether the person is a former member after the change, even if they were one before."""
        return self.values["left_at"] is not None

    @property
    def is_leaving(self) -> bool:
        return self.has_left and self.before.left_at is None

    @property
    def is_returning(self) -> bool:
        return not self.has_left and self.before.left_at is not None


def held_roles(member: MemberRow, roles: Iterable[RoleRow]) -> list[Role]:
    by_name = _roster_roles(member, roles)
    return [role for role in get_args(Role) if role in by_name]


def _roster_roles(member: MemberRow, roles: Iterable[RoleRow]) -> dict[str, RoleRow]:
    """Returns the roles shown on a roster: those in the member's cell and in the root body."""
    return {
        row.role: row
        for row in roles
        if row.account_id == member.account_id and row.role in get_args(Role)
        if row.cell_id in (None, member.cell_id) and row.body_id is None
    }


def member_revision(member: MemberRow, roles: Iterable[RoleRow], *, with_record: bool) -> str:
    """Hashes a member's fields and roles to detect edit conflicts.

    Without `with_record`, omits the confidential dates, which could be guessed from the hash.
    """
    names = (*_EDITABLE, *(RECORD_FIELDS if with_record else ()))
    return revision_of([getattr(member, name) for name in names], held_roles(member, roles))


def create_member(
    conn: Connection, actor: Actor, cell_id: str, body: MemberBody, *, approved: bool = False
) -> str:
    """Adds a member to a cell, with the phone's account or a new one, and returns their id.

    A former member of the same phone and name comes back. Raises Refused before any write.
    `approved` says that the cell has agreed.
    """
    cell = locked_cell(conn, cell_id)
    values = validated_values(actor, body, "")
    values["phone"] = values["phone"] or member_accounts.generate_sign_in_number(conn, actor)
    existing_member = store.member_by_phone(conn, cell_id, values["phone"])
    if existing_member is not None:
        if existing_member.left_at is None or not same_name(existing_member.name, values["name"]):
            raise Conflict("phone_in_cell", name=existing_member.name)
        # A new entry's empty dates must not erase those of the earlier stay.
        empty = {name for name in RECORD_FIELDS if not getattr(body, name)}
        stated_body = MemberBody.model_validate(body.model_dump(exclude_unset=True, exclude=empty))
        change_member(conn, actor, existing_member.id, stated_body, approved=approved)
        return str(existing_member.id)
    values |= record_values(body, None, actor.today, may_empty=True)
    if body.effective_on:
        effective_days.require_between(body.effective_on, None, body.left_at or actor.today)
    link = member_accounts.account_for(conn, actor, cell, values, approved=approved)
    known_id = link["waiting_account_id"]
    returns = known_id is not None and approvals.was_member(conn, known_id, cell_id)
    member_id = actor.new_id()
    ids = {"id": member_id, "cell_id": cell_id}
    store.create_member(conn, {**values, **ids, **link, "created_at": actor.now}, body.effective_on)
    if known_id:
        consent.enter(conn, actor, member_id, approved_return=approved and returns)
    subject = f"{values['name']} ({cell.name}){describe_effective_day(body, values)}"
    actor.audit(conn, "member.create", subject, link["account_id"] or known_id)
    return member_id


def change_member(
    conn: Connection, actor: Actor, member_id: str, body: MemberBody, *, approved: bool = False
) -> bool:
    """Updates a member and returns whether anything changed. Leaving ends their cell roles."""
    before, cell = locked_member(conn, actor, member_id, body.revision)
    values = validated_values(actor, body, before.phone)
    values |= record_values(body, before, actor.today, may_empty=is_leader(conn, actor, cell.id))
    if not values["phone"]:
        has_number = is_generated_number(before.phone)
        values["phone"] = (
            before.phone if has_number else member_accounts.generate_sign_in_number(conn, actor)
        )
    changed_values = {
        name: value for name, value in values.items() if getattr(before, name) != value
    }
    if not changed_values:
        return False
    if body.effective_on:
        effective_days.require_after_last_change(
            conn, actor, member_id, changed_values, body.effective_on
        )
    offices = [role for role in roles_of(conn, before) if role.cell_id == before.cell_id]
    change = _MemberChange(before, cell, values, changed_values, offices, approved)
    _require_standing_allowed(conn, change)
    link = _update_account(conn, actor, change)
    _store_change(conn, actor, change, link, body.effective_on or actor.today)
    for field, way in (("email", "email"), ("phone", "sms")):
        if field in changed_values:
            resend_to_new_address(conn, actor, member_id, way)
    subject = f"{values['name']} ({cell.name}): {describe_changes(before, changed_values)}"
    account_id = link.get("account_id") or link.get("waiting_account_id") or before.named_account
    actor.audit(conn, "member.change", subject + describe_effective_day(body, values), account_id)
    return True


def _require_standing_allowed(conn: Connection, change: _MemberChange) -> None:
    """Raises Conflict if a leader could no longer lead, or a member leaves during a session."""
    member = change.before
    if change.offices and not change.has_left and not may_lead(replace(member, **change.values)):
        raise Conflict("leader_must_be_official", name=member.name)
    # Leaving ends access at once, and the session's log would show only a lost connection.
    if change.is_leaving and (title := convening.running_session_of(conn, member.id)):
        raise Conflict("leaves_during_session", name=member.name, title=title)


def _update_account(conn: Connection, actor: Actor, change: _MemberChange) -> dict[str, Any]:
    """Applies a change to the member's account and roles.

    Returns the new values of the columns that link the entry to an account, if they change.
    """
    member = change.before
    values = change.values
    switches_account = False
    if "phone" in change.changed_values:
        switches_account = _switches_account(conn, actor, member, values)
        member_accounts.require_phone_free(
            conn, member, values["phone"], switches_account=switches_account
        )
    if change.is_returning and member.named_account and not change.is_approved:
        member_accounts.require_may_return(conn, actor, member.named_account, change.cell.id)
    link: dict[str, Any] = {}
    if switches_account:
        link = member_accounts.account_for(
            conn, actor, change.cell, values, approved=change.is_approved
        )
        member_accounts.leave_account(conn, actor, member)
    elif member.named_account:
        _update_same_account(conn, actor, change)
        undoes_departure = member.control == "manages" and member.account_id is not None
        if change.is_returning and not undoes_departure:
            link = member_accounts.asking_for(member.named_account)
    if change.has_left or change.is_returning:
        for role in change.offices:
            end_role(conn, actor, role, member.name, change.cell.name)
    return link


def _update_same_account(conn: Connection, actor: Actor, change: _MemberChange) -> None:
    """Passes new contact details, a return or a departure on to the member's present account."""
    member = change.before
    account_id = member.named_account
    if "phone" in change.changed_values or "name" in change.changed_values:
        member_accounts.rename_account(
            conn, actor, member, change.values["phone"], change.values["name"]
        )
    if "email" in change.changed_values:
        member_accounts.prepare_new_address(conn, actor, member, account_id)
    if change.is_returning:
        member_accounts.prepare_access_grant(
            conn, access_grants.RETURN, actor, account_id, cell=change.cell.name
        )
        member_accounts.tell_of_own_entry(conn, actor, account_id, change.cell.id)
    if change.has_left:
        second_person.withdraw(conn, account_id, "role", actor.now, member_id=member.id)
        second_person.withdraw(conn, account_id, "office", actor.now, member_id=member.id)


def _store_change(
    conn: Connection, actor: Actor, change: _MemberChange, link: dict[str, Any], day: date
) -> None:
    """Writes the roster entry and its history, and updates the consent to its account link."""
    member = change.before
    rejoining_values = {"created_at": actor.now} if change.is_returning else {}
    store.change_member(conn, member.id, change.changed_values | link | rejoining_values, day)
    store.record_suspensions(conn, member.id, change.changed_values, actor.now)
    if change.is_leaving:
        store.record_departure(conn, member.id, actor.now)
    keeps_account = not link
    if link.get("waiting_account_id"):
        consent.enter(conn, actor, member.id, approved_return=change.is_approved)
    elif change.is_returning and keeps_account and accounts.was_reset(conn, member.named_account):
        # The password may have been reset for a staff role, without the cell taking part.
        back_in.end_links(conn, member.named_account, actor.now)
    elif change.is_leaving:
        consent.after_departure(conn, actor, member)


def _switches_account(
    conn: Connection, actor: Actor, member: MemberRow, values: Mapping[str, Any]
) -> bool:
    """Returns whether a member's new phone number links their roster entry to another account.

    A leader can always clear the number while the link awaits approval, so that no other cell can
    keep the member out.
    """
    owner = store.account_by_phone(conn, values["phone"])
    same = owner is not None and owner.id == member.named_account
    if same or values["left_at"] or not is_leader(conn, actor, member.cell_id):
        return False
    if member.waiting_account_id:
        return member.control == "asked" or is_generated_number(values["phone"])
    return owner is not None and member_accounts.is_unused(conn, member.named_account)


def change_roles(
    conn: Connection, actor: Actor, member_id: str, wanted: set[Role], revision: str | None = None
) -> list[Role]:
    """Sets a member's roles to `wanted`. Returns the roles that await a second person."""
    member, cell = locked_member(conn, actor, member_id, revision)
    account_id = _require_may_hold(conn, actor, member, wanted)
    current = _roster_roles(member, roles_of(conn, member))
    beyond_cell = (wanted ^ current.keys()) - set(LEADERS)
    if beyond_cell and not administration.managed_by(conn, actor.account_id, actor.today).whole:
        raise Forbidden("staff_installation_role")
    waiting: list[Role] = []
    for name in sorted(wanted - set(current)):
        cell_id = cell.id if name in LEADERS else ""
        if second_person.role_needs_approval(conn, actor, account_id, cell_id):
            words = {"name": member.name, "role": say(f"role.{name}"), "cell": cell.name}
            change = {"member_id": member_id, "role": name}
            subject = say("approval.role", **words)
            second_person.ask(conn, actor, "role", account_id, cell_id, change, subject)
            waiting.append(name)
        else:
            _grant(conn, actor, member, cell, name)
    for request in approvals.find(conn, kind="role", account_id=account_id, state="waiting"):
        if request.change["member_id"] == member_id and request.change["role"] not in waiting:
            approvals.settle(conn, request.id, "replaced", None, actor.now)
    # A deputy stays one until the appointment as secretary is approved, and the other way round.
    retained_roles = set(LEADERS) if set(waiting) & set(LEADERS) else set()
    for ended_role in sorted(set(current) - wanted - retained_roles):
        if ended_role == "administrator" and len(store.holders(conn, ended_role, None)) <= 1:
            raise Conflict("last_administrator")
        end_role(conn, actor, current[ended_role], member.name, cell.name)
    return waiting


def apply_role(conn: Connection, actor: Actor, member_id: str, role: Role) -> None:
    """Grants a role that a second person has approved. Raises Refused if it no longer fits."""
    member, cell = locked_member(conn, actor, member_id, None)
    _require_may_hold(conn, actor, member, {role})
    current = _roster_roles(member, roles_of(conn, member))
    if role in current:
        return
    if role in LEADERS:
        for other in current.keys() & set(LEADERS):
            end_role(conn, actor, current[other], member.name, cell.name)
    _grant(conn, actor, member, cell, role)


def _require_may_hold(conn: Connection, actor: Actor, member: MemberRow, roles: set[Role]) -> str:
    """Raises Refused unless the member may hold these roles. Returns their account id."""
    if member.left_at is None and member.waiting_account_id:
        raise consent.refusal(conn, member, actor.today)
    if member.left_at is not None or member.account_id is None:
        raise NotFound()
    if roles >= set(LEADERS):
        raise BadInput("one_leading_role")
    if roles & set(LEADERS) and not may_lead(member):
        raise Conflict("leader_must_be_official", name=member.name)
    holders = store.holders(conn, "secretary", member.cell_id) if "secretary" in roles else []
    if holders and member.account_id not in {holder.id for holder in holders}:
        raise Conflict("secretary_exists", name=holders[0].name)
    return member.account_id


def _grant(
    conn: Connection, actor: Actor, member: MemberRow, cell: CountedCell, name: Role
) -> None:
    account_id = member.account_id or ""
    role = say(f"role.{name}")
    administrator_ids = set(accounts.administrator_ids(conn))
    if name in LEADERS:
        if sessions := approvals.count_sessions(conn, cell.id):
            words = {"role": role, "sessions": str(sessions)}
            second_person.tell_leaders(conn, actor, cell.id, "leader_added", account_id, **words)
        else:
            administrator_ids |= set(accounts.leaders_of(conn, cell.id))
    access_grants.prepare_grant(
        conn, access_grants.ROLE, actor, account_id, administrator_ids, role=role, cell=cell.name
    )
    if name not in LEADERS:
        consent.before_staff_role(conn, account_id, actor.now)
    elif member.control != "manages":  # this cell was not asked about them
        back_in.end_links(conn, account_id, actor.now)
    ids = {"id": actor.new_id(), "account_id": account_id}
    cell_id = cell.id if name in LEADERS else None
    store.grant_role(conn, {**ids, "cell_id": cell_id, "role": name, "granted_at": actor.now})
    actor.audit(conn, "role.grant", _role_subject(name, member.name, cell.name), account_id)
    if name in LEADERS:
        second_leader.tell_of_dependent(conn, actor, cell.id)


def delete_member(conn: Connection, actor: Actor, member_id: str) -> None:
    """Deletes a member who was entered by mistake, and their unused account.

    Raises Conflict if a session or a sign-in depends on the entry.
    """
    member, cell = locked_member(conn, actor, member_id, None)
    if store.member_has_history(conn, member):
        raise Conflict("member_in_use", name=member.name)
    convening.remove_from_drafts(conn, cell.id, member_id)
    second_person.withdraw(conn, member.account_id or "", "role", actor.now, member_id=member_id)
    consent.withdraw(conn, member, actor.now)
    store.delete_member(conn, member)
    store.record_departure(conn, member_id, actor.now)
    actor.audit(conn, "member.delete", f"{member.name} ({cell.name})", member.named_account)


def locked_member(
    conn: Connection, actor: Actor, member_id: str, revision: str | None
) -> tuple[MemberRow, CountedCell]:
    """Locks the member's cell and returns member and cell. Raises Conflict if stale."""
    unlocked_row = store.member_by_id(conn, member_id)
    if unlocked_row is None:
        raise NotFound()
    cell = locked_cell(conn, unlocked_row.cell_id)
    member = store.member_by_id(conn, member_id)
    if member is None:
        raise NotFound()
    if revision is not None:  # an import sends none, and is spared a query for each line
        roles = roles_of(conn, member)
        is_cell_leader = is_leader(conn, actor, cell.id)
        require_revision(revision, member_revision(member, roles, with_record=is_cell_leader))
    return member, cell


def is_leader(conn: Connection, actor: Actor, cell_id: str) -> bool:
    return actor.account_id in accounts.leaders_of(conn, cell_id)


def locked_cell(conn: Connection, cell_id: str) -> CountedCell:
    # Serialises concurrent changes, such as two appointments of a secretary.
    store.lock_cell(conn, cell_id)
    cell = store.cell_by_id(conn, cell_id)
    if cell is None:
        raise NotFound()
    return cell


def may_lead(member: MemberRow) -> bool:
    """Returns whether the member may lead: official, active and of this cell (Điều lệ 3.4)."""
    barred = member.suspended or member.detained or member.temporary != "none"
    return member.kind == "official" and not barred


def roles_of(conn: Connection, member: MemberRow) -> list[RoleRow]:
    return list(store.roles_of(conn, [member.account_id] if member.account_id else []))


def end_role(conn: Connection, actor: Actor, row: RoleRow, name: str, cell: str) -> None:
    """Ends a role and notifies its holder and the cell's leaders, so that they can object."""
    recipients = {row.account_id, *(accounts.leaders_of(conn, row.cell_id) if row.cell_id else ())}
    actor_name = accounts.name_of(conn, actor.account_id)
    role = say(f"role.{row.role}")
    words = {"by": actor_name, "name": name, "role": role, "cell": cell}
    access_grants.notify_accounts(
        conn, "role_ended", recipients - {actor.account_id}, words, actor.now
    )
    store.end_role(conn, row.id, actor.now)
    actor.audit(conn, "role.end", _role_subject(row.role, name, cell), row.account_id)


def _role_subject(role: str, name: str, cell: str) -> str:
    return f"{name} ({cell}): {say(f'role.{role}')}"
