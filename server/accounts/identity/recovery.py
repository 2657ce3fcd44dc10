"""Account recovery: password links, printed code cards, and resets that two people approve."""

from datetime import datetime, timedelta

from server.accounts.identity import (
    access_grants,
    codes,
    consent,
    models,
    second_person,
    sign_in,
)
from server.accounts.identity.device_keys import revoke_device_keys
from server.accounts.identity.installation import one_time_link_url
from server.accounts.identity.queries import approvals, control
from server.accounts.messages.timing import INVITATION_LASTS
from server.base.account_control import Power
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.keys import Keyring, new_id, token_hash
from server.base.user_text import one_line
from server.http.call import Call
from server.http.services import Services
from server.store.accounts import accounts, people
from server.store.accounts.accounts import NamedReset
from server.store.bodies import administration
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import AccountRow

RESET_LINK_LASTS = timedelta(days=1)
HOST_RESET = "host_reset"  # the purpose of a link from `chibo reset-administrator`


async def invite(call: Call) -> models.Invitation:
    """Creates a link to set a first password. Raises Conflict after a password or a reset."""
    return await invite_account(call, await account_of_member(call, "link"))


async def invite_account(call: Call, account: AccountRow) -> models.Invitation:
    services = call.services
    actor = call.actor
    token = services.keys.token()
    expires = call.now + INVITATION_LASTS
    waits = await services.database.write(_invite, actor, account, token, expires)
    return models.Invitation(
        member_name=account.name,
        link=one_time_link_url(services.config, token),
        expires_at=expires,
        awaits_approval=waits,
    )


def _invite(
    conn: Connection, giver: Actor, account: AccountRow, token: str, expires: datetime
) -> bool:
    """Stores an invitation link. Returns whether it needs a second person's approval."""
    control.require(conn, giver.account_id, "link", account.id, giver.today)
    account_row = accounts.by_id(conn, account.id)
    if account_row is None or account_row.password_hash or accounts.was_reset(conn, account.id):
        helpers = control.holders(conn, "vouch", account.id, giver.today)
        if giver.account_id in helpers:
            raise Conflict("has_password")
        remedy = control.refusal(conn, "vouch", account.id, giver.today).message
        raise Conflict("has_password", remedy=remedy).with_message("has_password_elsewhere")
    access_grants.prepare_grant(conn, access_grants.INVITATION, giver, account.id)
    link_id = write_link(conn, giver, account.id, "invitation", token, expires)
    giver.audit(conn, "invite", account.name, account.id)
    if second_person.ask_about_invitation(conn, giver, account.id, link_id):
        return True
    for cell_id in {line.cell_id for line in people.members_of_account(conn, account.id)}:
        leads = giver.account_id in accounts.leaders_of(conn, cell_id)
        if not leads and approvals.count_sessions(conn, cell_id):
            second_person.tell_leaders(conn, giver, cell_id, "invited_by_outsider", account.id)
    return False


async def issue_card(call: Call) -> models.Card:
    """Issues a printed code card, revokes the previous one and notifies the member.

    A member with a role outside the cell gets none: one leader alone would create a second factor
    for more than that leader is responsible for.
    """
    account = await account_of_member(call, "card")
    secret = codes.new_secret()
    keys = call.services.keys
    actor = call.actor
    await call.services.database.write(write_card, keys, actor, account, secret)
    return models.Card(member_name=account.name, first_number=1, codes=codes.card_codes(secret))


async def account_of_member(call: Call, power: Power) -> AccountRow:
    """Returns the account of the member in the URL. `prepare_grant` checks the permission."""

    def read(conn: Connection) -> AccountRow:
        member = people.member_by_id(conn, call.path["member_id"])
        account = accounts.by_id(conn, member.named_account) if member else None
        if member is None or account is None:
            raise NotFound
        # A card would go with a password that the cell has not confirmed. A reset replaces both.
        waits = member.control == "asked" or (member.waiting_account_id and power == "card")
        if waits and member.control != "shares" and not member.left_at:
            raise consent.refusal(conn, member, call.actor.today)
        return account

    return await call.services.database.read(read)


async def request_reset(call: Call[models.ResetBody]) -> models.Reset:
    """Records a leader's request to reset a member's account, for an administrator to approve."""
    database = call.services.database
    actor = call.actor
    reason = valid_reason(call.body.reason)
    account = await account_of_member(call, "vouch")

    def ask(conn: Connection) -> str:
        access_grants.prepare_grant(conn, access_grants.ASKED, actor, account.id)
        approvers = set(control.holders(conn, "administer", account.id, actor.today))
        reset_id = vouch_for_reset(conn, actor, account.id, reason)
        actor.audit(conn, "reset.request", account.name, account.id)
        words = {"name": account.name, "link": "/quan-tri?phan=resets", "request": reset_id}
        recipients = approvers - {actor.account_id}
        access_grants.notify_accounts(conn, "reset_waits", recipients, words, actor.now)
        return reset_id

    return await _reset(call.services, await database.write(ask))


def valid_reason(typed: str) -> str:
    if not 3 <= len(reason := one_line(typed)) <= 300:
        raise BadInput("reason_needed")
    return reason


def vouch_for_reset(conn: Connection, actor: Actor, account_id: str, reason: str) -> str:
    """Records the first of the two approvals of an account reset. Returns the reset's id."""
    ids = {"id": new_id(), "account_id": account_id, "secretary_id": actor.account_id}
    accounts.request_reset(conn, {**ids, "reason": reason, "requested_at": actor.now})
    return str(ids["id"])


async def list_resets(call: Call) -> models.Resets:
    rows = await call.services.database.read(_resets_managed, call.actor)
    return models.Resets(resets=[_reset_view(row) for row in rows])


def _resets_managed(conn: Connection, actor: Actor, only: str | None = None) -> list[NamedReset]:
    managed_tree = administration.managed_by(conn, actor.account_id, actor.today)
    today = actor.today
    account_filter = (
        None if managed_tree.whole else administration.accounts_within(managed_tree.bodies, today)
    )
    rows = accounts.resets(conn, only, account_filter)
    rows = [row for row in rows if control.administers(conn, managed_tree, row.account_id, today)]
    return [row for row in rows if only or not _is_outdated(conn, row, actor)]


def _is_outdated(conn: Connection, row: NamedReset, actor: Actor) -> bool:
    """Returns whether a pending account reset's requester has lost the right to request it."""
    return row.approved_at is None and not control.allows(
        conn, row.secretary_id, "vouch", row.account_id, actor.today
    )


async def approve_reset(call: Call) -> models.Reset:
    """Approves a reset: revokes password, factors and sign-ins, and returns a one-time link."""
    services = call.services
    reset_id = call.path["reset_id"]
    token = services.keys.token()
    account_id = await services.database.write(_approve, call, reset_id, token)
    await revoke_device_keys(services, account_id, "reset", call.now)
    reset = await _reset(services, reset_id)
    return reset.model_copy(update={"link": one_time_link_url(services.config, token)})


def _approve(conn: Connection, call: Call, reset_id: str, token: str) -> str:
    rows = _resets_managed(conn, call.actor, reset_id)
    if not rows:
        raise NotFound
    row = rows[0]
    me = call.account_id
    if row.secretary_id == me or row.account_id == me:
        raise Forbidden("second_person_needed")
    control.lock(conn, row.account_id)
    if row.closed_at:
        raise Conflict("reset_closed", name=row.name)
    if _is_outdated(conn, row, call.actor):
        raise control.refusal(conn, "vouch", row.account_id, call.actor.today)
    if not accounts.approve_reset(conn, reset_id, me, call.now):
        raise Conflict("reset_done")
    accounts.close_request_notices(conn, "reset_waits", reset_id, call.now)
    account_id = row.account_id
    actor = call.actor
    to_notify = {*leaders_over(conn, account_id), *accounts.administrator_ids(conn)}
    if row.secretary_id:
        to_notify.add(row.secretary_id)
    if row.staff_requester_id:
        to_notify.add(row.staff_requester_id)
        grant = access_grants.STAFF_RESET
        names = {"asker": row.staff_requester_name or "", "colleague": row.secretary_name or ""}
    else:
        grant = access_grants.RESET
        names = {"asker": row.secretary_name or ""}
    access_grants.prepare_grant(conn, grant, actor, account_id, to_notify, **names)
    link_id = write_link(conn, actor, account_id, "reset", token, call.now + RESET_LINK_LASTS)
    second_person.ask_about_reset(conn, actor, account_id, link_id)
    actor.audit(conn, "reset.approve", row.name, account_id)
    return account_id


def leaders_over(conn: Connection, account_id: str) -> set[str]:
    cells = {line.cell_id for line in people.members_of_account(conn, account_id)}
    return {leader for cell_id in cells for leader in accounts.leaders_of(conn, cell_id)}


def write_link(
    conn: Connection, giver: Actor, account_id: str, purpose: str, token: str, expires: datetime
) -> str:
    link_id = new_id()
    values = {
        "id": link_id,
        "token_hash": token_hash(token),
        "purpose": purpose,
        "account_id": account_id,
        "given_by": giver.account_id,
        "created_at": giver.now,
        "expires_at": expires,
    }
    accounts.create_link(conn, values)
    return link_id


def write_card(
    conn: Connection, keys: Keyring, giver: Actor, account: AccountRow, secret: str
) -> None:
    account_id = account.id
    access_grants.prepare_grant(conn, access_grants.CARD, giver, account_id)
    sign_in.add_factor(
        conn, keys, account_id, new_id(), "card", secret, giver.now, confirmed=True, counter=0
    )
    consent.after_card(conn, giver, account_id)
    giver.audit(conn, "factor.card", account.name, account_id)


async def _reset(services: Services, reset_id: str) -> models.Reset:
    rows = await services.database.read(accounts.resets, reset_id)
    if not rows:
        raise NotFound
    return _reset_view(rows[0])


def _reset_view(row: NamedReset) -> models.Reset:
    return models.Reset(
        id=row.id,
        account_id=row.account_id,
        name=row.name,
        reason=row.reason,
        requested_at=row.staff_requested_at or row.requested_at,
        requested_by=row.staff_requester_name or row.secretary_name,
        agreed_by=row.secretary_name if row.staff_requester_id else None,
        approved_by_secretary=row.secretary_name,
        approved_by_administrator=row.administrator_name,
        signed_in_at=None if row.approved_at else row.signed_in_at,
        link=None,
    )
