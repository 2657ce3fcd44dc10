"""Resets an administrator's account from the host, for when nobody else can approve a reset.

Whoever can run this holds the database and its keys, and so could already take any account. The
reset therefore needs no second person, but it is logged, and all staff and cell leaders are told.
"""

from dataclasses import dataclass
from datetime import datetime

from server.accounts.identity import access_grants, recovery
from server.accounts.identity.installation import one_time_link_url
from server.accounts.identity.queries import control
from server.base.errors import BadInput
from server.base.keys import Keyring
from server.base.names import sign_in_number
from server.base.texts import say
from server.config import Config
from server.store.accounts import accounts, people
from server.store.bodies.administration import ADMINISTRATORS
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import AccountRow


@dataclass(frozen=True, slots=True)
class IssuedLink:
    account: AccountRow
    url: str
    expires_at: datetime


def reset_administrator(
    conn: Connection, config: Config, keys: Keyring, host: Actor, phone: str | None
) -> IssuedLink:
    """Revokes an administrator's password, factors and sign-ins, and issues a one-time link.

    Without `phone`, it resets the only administrator. Raises BadInput, and then changes nothing.
    """
    account = _find_administrator(conn, phone)
    control.lock(conn, account.id)
    for revoke in access_grants.RESET.ends:
        revoke(conn, account.id, host.now)
    _record_reset(conn, host, account.id)
    token = keys.token()
    expires_at = host.now + recovery.RESET_LINK_LASTS
    recovery.write_link(conn, host, account.id, recovery.HOST_RESET, token, expires_at)
    host.audit(conn, "reset.host", account.name, account.id)
    other_role_holders = {holder.id for holder in accounts.role_holders(conn)} - {account.id}
    words = {"name": account.name}
    access_grants.notify_accounts(conn, "given_host_reset", [account.id], {}, host.now)
    access_grants.notify_accounts(conn, "others_host_reset", other_role_holders, words, host.now)
    return IssuedLink(account, one_time_link_url(config, token), expires_at)


def _find_administrator(conn: Connection, phone: str | None) -> AccountRow:
    administrators = accounts.role_holders(conn, ADMINISTRATORS)
    if not administrators:
        raise BadInput("host_reset_no_administrator")
    choices = ", ".join(f"{account.phone} ({account.name})" for account in administrators)
    if phone is None:
        if len(administrators) > 1:
            raise BadInput("host_reset_number_needed", choices=choices)
        return administrators[0]
    account = people.account_by_phone(conn, sign_in_number(phone))
    if account is None or account not in administrators:
        raise BadInput("host_reset_not_administrator", choices=choices)
    return account


def _record_reset(conn: Connection, host: Actor, account_id: str) -> None:
    """Stores an approved reset, so that nobody can invite the account as if it were new.

    It also keeps an older revocation, which a peer returns after a restore, from locking the
    account again.
    """
    values = {
        "id": host.new_id(),
        "account_id": account_id,
        "reason": say("host_reset.reason"),
        "requested_at": host.now,
        "administrator_id": account_id,
        "approved_at": host.now,
    }
    accounts.request_reset(conn, values)
