"""Changes to members and roles, each one transaction: validate, write, audit."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from hashlib import sha256
from typing import Any, get_args

from server.accounts.identity import access_grants, consent, second_leader, second_person
from server.accounts.identity.models import Role
from server.accounts.identity.queries import approvals, control
from server.accounts.messages.queries import invitations
from server.accounts.messages.queue import resend_to_new_address
from server.accounts.people import effective_days
from server.accounts.people.models import REQUEST_FIELDS, MemberBody
from server.accounts.people.party_dates import RECORD_FIELDS, record_values
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.names import (
    is_generated_number,
    normalise_name,
    normalise_phone,
    pasted_mail_address,
    same_name,
)
from server.base.revisions import require_revision, revision_of
from server.base.settings.messages import mail_address
from server.base.texts import say
from server.base.user_text import one_line, shorten
from server.store.accounts import accounts
from server.store.accounts import people as store
from server.store.accounts.people import CountedCell
from server.store.bodies import administration
from server.store.caller import Actor
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.people import MemberRow, RoleRow

LEADERS: tuple[Role, ...] = ("secretary", "deputy")
_AUDITED = ("kind", "exempt", "suspended", "detained", "temporary", "circumstance", "left_at")
_EDITABLE = sorted(MemberBody.model_fields.keys() - {*REQUEST_FIELDS, *RECORD_FIELDS})


class ReturnNeedsApproval(Conflict):
    """Readmitting a former member needs the cell's approval. Raised before any write."""

    def __init__(self, account_id: str, cell_id: str, name: str) -> None:
        super().__init__("return_needs_approval", name=name)
        self.account_id = account_id
        self.cell_id = cell_id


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
    values = _validated_values(actor, body, "")
    values["phone"] = values["phone"] or _generate_sign_in_number(conn, actor)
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
    link = _account_for(conn, actor, cell, values, approved=approved)
    known_id = link["waiting_account_id"]
    returns = known_id is not None and approvals.was_member(conn, known_id, cell_id)
    member_id = actor.new_id()
    ids = {"id": member_id, "cell_id": cell_id}
    store.create_member(conn, {**values, **ids, **link, "created_at": actor.now}, body.effective_on)
    if known_id:
        consent.enter(conn, actor, member_id, approved_return=approved and returns)
    subject = f"{values['name']} ({cell.name}){_since(body, values)}"
    actor.audit(conn, "member.create", subject, link["account_id"] or known_id)
    return member_id


def _account_for(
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
        _require_may_return(conn, actor, account.id, cell.id)
    _prepare_access_grant(conn, access_grants.ENTRY, actor, account.id, cell=cell.name)
    _tell_of_own_entry(conn, actor, account.id, cell.id)
    return _asking_for(account.id)


def _asking_for(account_id: str) -> dict[str, str | None]:
    return {"account_id": None, "waiting_account_id": account_id, "control": "asked"}


def _require_phone_free(
    conn: Connection, member: MemberRow, phone: str, *, switches_account: bool
) -> None:
    """Raises Conflict if another member of the cell, or another account, has this number."""
    phone_holder = store.member_by_phone(conn, member.cell_id, phone)
    if phone_holder is not None and phone_holder.id != member.id:
        raise Conflict("phone_in_cell", name=phone_holder.name)
    owner = store.account_by_phone(conn, phone)
    if owner is not None and owner.id != member.named_account and not switches_account:
        raise Conflict("phone_of_another", phone=phone)


def change_member(
    conn: Connection, actor: Actor, member_id: str, body: MemberBody, *, approved: bool = False
) -> bool:
    """Updates a member and returns whether anything changed. Leaving ends their cell roles."""
    before, cell = locked_member(conn, actor, member_id, body.revision)
    values = _validated_values(actor, body, before.phone)
    values |= record_values(body, before, actor.today, may_empty=is_leader(conn, actor, cell.id))
    if not values["phone"] and is_generated_number(before.phone):
        values["phone"] = before.phone
    elif not values["phone"]:
        values["phone"] = _generate_sign_in_number(conn, actor)
    changed_values = {
        name: value for name, value in values.items() if getattr(before, name) != value
    }
    if not changed_values:
        return False
    if body.effective_on:
        effective_days.require_after_last_change(
            conn, actor, member_id, changed_values, body.effective_on
        )
    offices = [r for r in roles_of(conn, before) if r.cell_id == before.cell_id]
    is_leaving = values["left_at"] is not None
    if offices and not is_leaving and not may_lead(replace(before, **values)):
        raise Conflict("leader_must_be_official", name=before.name)
    # Leaving ends access at once, and the session's log would show only a lost connection.
    if (
        is_leaving
        and not before.left_at
        and (title := convening.running_session_of(conn, member_id))
    ):
        raise Conflict("leaves_during_session", name=before.name, title=title)
    switches_account = "phone" in changed_values and _switches_account(conn, actor, before, values)
    if "phone" in changed_values:
        _require_phone_free(conn, before, values["phone"], switches_account=switches_account)
    account_id = before.named_account
    is_returning = before.left_at is not None and not is_leaving
    if is_returning and account_id and not approved:
        _require_may_return(conn, actor, account_id, cell.id)
    link: dict[str, Any] = {}
    if switches_account:
        link = _account_for(conn, actor, cell, values, approved=approved)
        account_id = ""
        _leave_account(conn, actor, before)
    elif account_id and ("phone" in changed_values or "name" in changed_values):
        _rename_account(conn, actor, before, values["phone"], values["name"])
    if account_id and "email" in changed_values:
        _prepare_new_address(conn, actor, before, account_id)
    if is_returning and account_id:
        _prepare_access_grant(conn, access_grants.RETURN, actor, account_id, cell=cell.name)
        _tell_of_own_entry(conn, actor, account_id, cell.id)
    if is_leaving and account_id:
        second_person.withdraw(conn, account_id, "role", actor.now, member_id=member_id)
        second_person.withdraw(conn, account_id, "office", actor.now, member_id=member_id)
    if is_leaving or is_returning:
        for role in offices:
            end_role(conn, actor, role, before.name, cell.name)
    undoes_departure = before.control == "manages" and before.account_id is not None
    if is_returning and account_id and not undoes_departure:
        link = _asking_for(account_id)
    rejoining_values = {"created_at": actor.now} if is_returning else {}
    store.change_member(
        conn, member_id, changed_values | link | rejoining_values, body.effective_on or actor.today
    )
    store.record_suspensions(conn, member_id, changed_values, actor.now)
    if is_leaving and not before.left_at:
        store.record_departure(conn, member_id, actor.now)
    if link.get("waiting_account_id"):
        consent.enter(conn, actor, member_id, approved_return=approved)
    elif is_returning and accounts.was_reset(
        conn, account_id
    ):  # perhaps as staff, without the cell
        accounts.end_links(conn, account_id, actor.now)
    elif is_leaving and not before.left_at:
        consent.after_departure(conn, actor, before)
    for field, way in (("email", "email"), ("phone", "sms")):
        if field in changed_values:
            resend_to_new_address(conn, actor, member_id, way)
    subject = f"{values['name']} ({cell.name}): {describe_changes(before, changed_values)}"
    about = link.get("account_id") or link.get("waiting_account_id") or before.named_account
    actor.audit(conn, "member.change", subject + _since(body, values), about)
    return True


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
    return owner is not None and _is_unused(conn, member.named_account)


def _is_unused(conn: Connection, account_id: str) -> bool:
    """Returns whether the account never had a password, is on one roster and has no role."""
    account = accounts.by_id(conn, account_id)
    if account is None or account.password_hash or accounts.was_reset(conn, account_id):
        return False
    return len(control.entries_of(conn, account_id)) == 1 and not store.roles_of(conn, [account_id])


def _leave_account(conn: Connection, actor: Actor, member: MemberRow) -> None:
    """Detaches a roster entry from its unused account, and frees the mistyped phone number."""
    consent.withdraw(conn, member, actor.now)
    if account_id := member.account_id:
        accounts.end_links(conn, account_id, actor.now)
        for kind in ("role", "office"):
            second_person.withdraw(conn, account_id, kind, actor.now, member_id=member.id)
        store.change_account(conn, account_id, _generate_sign_in_number(conn, actor), member.name)


def _rename_account(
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
        _prepare_access_grant(conn, access_grants.NUMBER, actor, account_id, phone=phone)
    store.change_account(conn, account_id, phone, name)


def _require_may_return(conn: Connection, actor: Actor, account_id: str, cell_id: str) -> None:
    if second_person.return_needs_approval(conn, actor, account_id, cell_id):
        raise ReturnNeedsApproval(account_id, cell_id, accounts.name_of(conn, account_id))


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
    for ended in sorted(set(current) - wanted - retained_roles):
        if ended == "administrator" and len(store.holders(conn, ended, None)) < 2:
            raise Conflict("last_administrator")
        end_role(conn, actor, current[ended], member.name, cell.name)
    return waiting


def apply_role(conn: Connection, actor: Actor, member_id: str, role: Role) -> None:
    """Grants a role that a second person has approved. Raises Refused if it no longer fits."""
    member, cell = locked_member(conn, actor, member_id, None)
    _require_may_hold(conn, actor, member, {role})
    current = _roster_roles(member, roles_of(conn, member))
    if role in current:
        return
    for other in current.keys() & set(LEADERS) if role in LEADERS else ():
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
        accounts.end_links(conn, account_id, actor.now)
    ids = {"id": actor.new_id(), "account_id": account_id}
    cell_id = cell.id if name in LEADERS else None
    store.grant_role(conn, {**ids, "cell_id": cell_id, "role": name, "granted_at": actor.now})
    actor.audit(conn, "role.grant", _role_subject(name, member.name, cell.name), account_id)
    if name in LEADERS:
        second_leader.tell_of_dependent(conn, actor, cell.id)


def _tell_of_own_entry(conn: Connection, actor: Actor, account_id: str, cell_id: str) -> None:
    """Notifies a cell's leaders when the actor adds to its roster their own account, or one whose
    password they may have reset.
    """
    if account_id == actor.account_id:
        second_person.tell_leaders(conn, actor, cell_id, "own_entry", account_id)
        return
    was_reset = accounts.was_reset(conn, account_id)
    if was_reset and actor.account_id in second_person.people_behind(conn, account_id):
        second_person.tell_leaders(conn, actor, cell_id, "entry_after_reset", account_id)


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


def _generate_sign_in_number(conn: Connection, actor: Actor) -> str:
    """Generates an unused six-digit sign-in number for a member without a phone."""
    while True:
        random_number = int.from_bytes(sha256(actor.new_id().encode()).digest())
        number = str(100_000 + random_number % 900_000)
        if store.account_by_phone(conn, number) is None:
            return number


def _validated_values(actor: Actor, body: MemberBody, present: str) -> dict[str, Any]:
    """Validates and normalises a member's fields. The `present` phone passes even if invalid."""
    name = normalise_name(body.name)
    phone = normalise_phone(body.phone)
    if (typed := "".join(body.phone.split())) in ("", present):
        phone = typed
    if name is None:
        raise BadInput("bad_name", name=shorten(body.name, 80))
    if phone is None:
        raise BadInput("bad_phone", phone=shorten(body.phone, 30))
    honour = one_line(body.honour)
    if len(honour) > 80:
        raise BadInput("honour_too_long")
    if body.left_at is not None and body.left_at > actor.today:
        raise BadInput("left_in_future")
    values = body.model_dump(exclude={*REQUEST_FIELDS, *RECORD_FIELDS}) | {
        "name": name,
        "phone": phone,
        "honour": honour,
    }
    if body.email is None:
        del values["email"]
    elif body.email.strip():
        values["email"] = mail_address(pasted_mail_address(body.email))
        if values["email"] is None:
            raise BadInput("bad_email", email=shorten(body.email.strip(), 80))
    if body.left_at is None:
        values["left_reason"] = "transferred"
    elif body.left_reason is None:
        del values["left_reason"]
    return values | {"circumstance": body.circumstance.value}


def may_lead(member: MemberRow) -> bool:
    """Returns whether the member may lead: official, active and of this cell (Điều lệ 3.4)."""
    barred = member.suspended or member.detained or member.temporary != "none"
    return member.kind == "official" and not barred


def _prepare_new_address(
    conn: Connection, actor: Actor, member: MemberRow, account_id: str
) -> None:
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


def _prepare_access_grant(
    conn: Connection, way: access_grants.PrivilegeGrant, actor: Actor, account_id: str, **words: str
) -> None:
    """Runs the checks and notices for granting access, unless the account has no password."""
    account = accounts.by_id(conn, account_id)
    if account is not None and account.password_hash:
        access_grants.prepare_grant(conn, way, actor, account_id, **words)
    elif way is access_grants.NUMBER:  # the link may have gone to the wrong one
        accounts.end_links(conn, account_id, actor.now)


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


def _since(body: MemberBody, values: Mapping[str, Any]) -> str:
    """Describes an explicit effective day for the audit log."""
    if body.effective_on is None:
        return ""
    return "; " + say(
        "standing_change.since", day=effective_days.audited_day(body.effective_on, values)
    )


def describe_changes(before: MemberRow, changed: Mapping[str, Any]) -> str:
    """Describes changed fields, omitting personal values such as the phone."""
    parts = []
    for name, value in changed.items():
        label = say(f"member_field.{name}")
        value_texts = (
            [_format_value(name, v) for v in (getattr(before, name), value)]
            if name in (*_AUDITED, "left_reason")
            else []
        )
        parts.append(f"{label} {' → '.join(value_texts)}".strip())
    return "; ".join(parts)


def _format_value(name: str, value: Any) -> str:
    match value:
        case None:
            return say("value.empty")
        case bool():
            return say("value.yes" if value else "value.no")
        case date():
            return f"{value:%d/%m/%Y}"
        case _:
            return say(f"{name}.{value}")
