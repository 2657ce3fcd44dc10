"""Sign-in with a passkey alone, where every Party body of the account allows it.

The challenge carries its expiry and a MAC, so asking for one stores nothing. It also determines the
id of the sign-in that it creates, so it can be used only once.

Whoever never had a password, and may no longer do without one, chooses it here.
"""

import hmac
import re
from typing import Annotated

from pydantic import Field
from starlette.responses import Response

from server.accounts.identity import models, passwords, sign_in, throttling
from server.accounts.identity.access_grants import notify_accounts
from server.accounts.identity.me import describe_device, with_cookie
from server.accounts.identity.passkeys import advance_counter, page_origin
from server.accounts.identity.queries import control, factors
from server.accounts.identity.queries.factors import AccountPasskey
from server.base import passkey_checks
from server.base.errors import Conflict, Forbidden, NotSignedIn
from server.base.keys import new_id, token_hash
from server.base.model import Done, Model
from server.http.call import Call
from server.http.client_addresses import client_address
from server.http.security_events import set_logged_account
from server.store.accounts import accounts, sign_ins
from server.store.caller import Actor
from server.store.database import Connection

_CREDENTIAL_ID = re.compile(r"[A-Za-z0-9_-]{1,1400}")


class PasskeyAloneQuestion(models.PasskeyQuestion):
    challenge: str  # to be returned with the answer


class PasskeyAloneAnswer(models.PasskeyAnswer):
    challenge: str = Field(max_length=200)
    new_password: str | None = Field(default=None, repr=False)  # after `password_to_choose`
    account_id: str | None = Field(default=None, max_length=64)  # of the person the page names


class RememberedAccount(Model):
    account_id: str = Field(pattern=r"^[A-Za-z0-9_-]{1,64}$")


class PasskeyAloneRule(Model):
    allowed: bool  # false for an unknown account


async def show_rule(call: Call[RememberedAccount]) -> PasskeyAloneRule:
    """Says whether the rules now let the member whom a device remembers do without a password."""
    read = call.services.database.read
    is_allowed = await read(sign_in.may_unlock_alone, call.body.account_id, call.actor.today)
    return PasskeyAloneRule(allowed=is_allowed)


async def authentication_options(call: Call) -> PasskeyAloneQuestion:
    """Returns WebAuthn options that name no passkey, so that the device offers its own."""
    expires = int((call.now + passkey_checks.LASTS).timestamp())
    challenge = _with_mac(call, f"{new_id()}.{expires}")
    options = passkey_checks.request_options(page_origin(call), challenge.encode(), ())
    return PasskeyAloneQuestion(options=options, challenge=challenge)


async def enter(call: Call[PasskeyAloneAnswer]) -> Annotated[Response, Done]:
    """Signs in the owner of a passkey that verified its user."""
    database = call.services.database
    keys = call.services.keys
    body = call.body
    tries = [throttling.key(keys, throttling.SOURCE, client_address(call.request))]
    await database.write(throttling.count_attempt, tries, call.now)
    sign_in_id = _sign_in_id(call)
    row = await database.read(_usable_passkey, str(body.credential.get("id")))
    if row is None:
        raise NotSignedIn("passkey_wrong").with_message("passkey_removed")
    set_logged_account(call.request, row.account_id)
    counter = passkey_checks.check_assertion(
        body.credential, body.challenge.encode(), page_origin(call), row.host, row.public_key
    )
    if counter is None:
        raise NotSignedIn("passkey_wrong")
    if body.account_id not in (None, row.account_id):  # a phone that two members share
        name = await database.read(accounts.name_of, row.account_id)
        raise Conflict("passkey_of_other", name=name)
    first_password = await _first_password(call, row.account_id)
    token = keys.token()
    device = describe_device(call.request)
    new_sign_in = sign_in.NewSignIn(
        sign_in_id, row.account_id, token_hash(token), device, passkey_alone=not first_password
    )

    def create(conn: Connection) -> bool:
        control.lock(conn, row.account_id)
        if sign_ins.exists(conn, new_sign_in.id) or not _usable_passkey(conn, row.credential_id):
            raise Conflict("passkey_late")
        _require_allowed(conn, call, row.account_id)
        if not advance_counter(conn, row, counter, call):
            return False  # commits the warning to the owner
        sign_in.begin(conn, new_sign_in, call.principal.sign_in_id, call.now)
        sign_in.complete(conn, new_sign_in.id, new_sign_in.token_hash, call.now)
        owner = call.acting_as(row.account_id)
        owner.audit(conn, "sign_in.passkey_alone")
        if first_password:
            _set_first_password(conn, owner, first_password)
        return True

    if not await database.write(create):
        raise NotSignedIn("passkey_copied")
    await database.write(throttling.record_success, tries, call.now)
    return with_cookie(call, Done(), token)


async def _first_password(call: Call[PasskeyAloneAnswer], account_id: str) -> str | None:
    """Returns the hash of the password that the request chooses, if it chooses one."""
    if call.body.new_password is None:
        return None
    account = await call.services.database.read(accounts.by_id, account_id)
    assert account is not None
    passwords.check_password_policy(call.body.new_password, account.phone)
    return await passwords.hash_password(call.body.new_password)


def _require_allowed(conn: Connection, call: Call[PasskeyAloneAnswer], account_id: str) -> None:
    """Raises Refused unless the rules allow a passkey alone, or a first password comes with it."""
    account = accounts.by_id(conn, account_id)
    assert account is not None
    today = call.actor.today
    chooses = call.body.new_password is not None
    if account.password_hash != passwords.NO_PASSWORD:
        if chooses or not sign_in.may_unlock_alone(conn, account_id, today):
            raise Forbidden("passkey_needs_password")
    elif not chooses and not sign_in.may_lack_password(conn, account_id, today):
        raise Conflict("password_to_choose")


def _set_first_password(conn: Connection, owner: Actor, password_hash: str) -> None:
    account_id = owner.required_account_id
    accounts.change_password(conn, account_id, password_hash, owner.now)
    notify_accounts(conn, "given_first_password", [account_id], {}, owner.now)
    owner.audit(conn, "password.change")


def _with_mac(call: Call, text: str) -> str:
    return f"{text}.{call.services.keys.mac('passkey-alone', text.encode())}"


def _sign_in_id(call: Call[PasskeyAloneAnswer]) -> str:
    """Returns the id in the challenge. Raises Conflict if the challenge is foreign or expired."""
    text = call.body.challenge.rpartition(".")[0]
    sign_in_id, _, expires = text.partition(".")
    is_our_challenge = hmac.compare_digest(
        _with_mac(call, text).encode(), call.body.challenge.encode()
    )
    if not is_our_challenge or int(expires) < call.now.timestamp():
        raise Conflict("passkey_late")
    return sign_in_id


def _usable_passkey(conn: Connection, credential_id: str) -> AccountPasskey | None:
    if not _CREDENTIAL_ID.fullmatch(credential_id):
        return None
    account = accounts.by_id(conn, factors.passkey_owner(conn, credential_id) or "")
    # Resets and restores withdraw access by clearing the password.
    if account is None or account.disabled or account.password_hash is None:
        return None
    account_passkeys = factors.passkeys(conn, account.id)
    return next((row for row in account_passkeys if row.credential_id == credential_id), None)
