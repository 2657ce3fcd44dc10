"""Passkeys (WebAuthn level 3): a phone's screen lock as a second factor.

`server.base.passkey_checks` verifies the signed data. Here a challenge belongs to one sign-in,
expires within minutes and is single-use, and a counter that did not advance indicates a cloned
key.
"""

from dataclasses import asdict
from typing import Annotated, Any

from starlette.responses import Response

from server.accounts.identity import access_grants, models, throttling
from server.accounts.identity.factor_steps import (
    account_of,
    complete_sign_in,
    complete_step_up,
    require_may_change_factors,
    throttle_keys,
)
from server.accounts.identity.me import describe_device
from server.accounts.identity.queries import factors
from server.accounts.identity.queries.factors import AccountPasskey
from server.base import passkey_checks
from server.base.errors import BadInput, Conflict, Forbidden, NotSignedIn
from server.base.keys import new_id
from server.base.passkey_checks import NewPasskey
from server.http.call import Call
from server.store.accounts import accounts, sign_ins
from server.store.caller import Actor
from server.store.database import Connection

MAX_PASSKEYS = 10  # of one account


async def registration_options(call: Call) -> models.PasskeyQuestion:
    """Returns the WebAuthn options with which the browser creates a passkey."""
    await require_may_change_factors(call)
    account_id = account_of(call)
    challenge = await _challenge(call)
    account = await call.services.database.read(accounts.by_id, account_id)
    passkeys = await call.services.database.read(factors.passkeys, account_id)
    assert account is not None
    options = passkey_checks.creation_options(
        page_origin(call),
        challenge,
        site=call.services.config.name,
        user_id=account_id,
        user_name=account.phone,
        display_name=account.name,
        held=[row.credential_id for row in passkeys],
    )
    return models.PasskeyQuestion(options=options)


async def register_passkey(call: Call[models.PasskeyAnswer]) -> Annotated[Response, models.Me]:
    """Stores a new passkey, which also completes this sign-in."""
    await require_may_change_factors(call)
    passkey = checked_creation(call, call.body.credential, await _consume_challenge(call))
    label = describe_device(call.request)

    def write(conn: Connection) -> None:
        store_passkey(conn, call.actor, passkey, label)
        _notify_and_audit(conn, call.actor, "given_passkey", label)

    await call.services.database.write(write)
    return await complete_sign_in(call, "passkey")


def checked_creation(call: Call, credential: dict[str, Any], challenge: bytes) -> NewPasskey:
    passkey = passkey_checks.check_creation(credential, challenge, page_origin(call))
    if passkey is None:
        raise BadInput("passkey_unusable")
    return passkey


def store_passkey(conn: Connection, owner: Actor, passkey: NewPasskey, label: str) -> None:
    account_id = owner.required_account_id
    if factors.passkey_owner(conn, passkey.credential_id):
        raise Conflict("passkey_known")
    if len(factors.passkeys(conn, account_id)) >= MAX_PASSKEYS:
        raise Conflict("passkeys_many", most=MAX_PASSKEYS)
    factor = {
        "id": new_id(),
        "account_id": account_id,
        "kind": "passkey",
        "secret": b"",  # the private key stays on the phone
        "label": label,
        "created_at": owner.now,
        "confirmed_at": owner.now,
    }
    factors.create(conn, factor)
    factors.create_passkey(conn, {"factor_id": factor["id"], **asdict(passkey)})


async def authentication_options(call: Call) -> models.PasskeyQuestion:
    """Returns the WebAuthn options with which the browser signs with the caller's passkey."""
    passkeys = await call.services.database.read(factors.passkeys, account_of(call))
    origin = page_origin(call)
    usable = [row.credential_id for row in passkeys if row.host == passkey_checks.host_of(origin)]
    if not usable:
        raise Conflict("passkey_elsewhere" if passkeys else "passkey_none")
    options = passkey_checks.request_options(origin, await _challenge(call), usable)
    return models.PasskeyQuestion(options=options)


async def sign_in(call: Call[models.PasskeyAnswer]) -> Annotated[Response, models.Me]:
    await _check(call)
    return await complete_sign_in(call, "passkey")


async def prove(call: Call[models.PasskeyAnswer]) -> models.Me:
    """Verifies a passkey instead of a code, for the roll call or a step-up."""
    await _check(call)
    return await complete_step_up(call)


async def _check(call: Call[models.PasskeyAnswer]) -> None:
    """Verifies a passkey assertion. Failures are refused and throttled like wrong codes."""
    database = call.services.database
    tries = throttle_keys(call)
    challenge = await _consume_challenge(call)
    assertion = call.body.credential
    await database.write(throttling.count_attempt, tries, call.now)
    passkeys = await database.read(factors.passkeys, account_of(call))
    row = next((key for key in passkeys if key.credential_id == assertion.get("id")), None)
    error_type = Forbidden if call.principal.complete else NotSignedIn
    if row is None:
        raise error_type("passkey_wrong").with_message("passkey_removed")
    origin = page_origin(call)
    counter = passkey_checks.check_assertion(assertion, challenge, origin, row.host, row.public_key)
    if counter is None:
        raise error_type("passkey_wrong")
    if not await database.write(advance_counter, row, counter, call):
        raise error_type("passkey_copied")
    await database.write(throttling.record_success, tries, call.now)


def advance_counter(conn: Connection, row: AccountPasskey, counter: int, call: Call) -> bool:
    """Advances the passkey's counter. If it seems cloned, warns the owner and returns False."""
    if factors.advance_passkey_counter(conn, row.id, counter):
        return True
    _notify_and_audit(conn, call.acting_as(row.account_id), "passkey_copied", row.label)
    return False


async def _challenge(call: Call) -> bytes:
    """Issues a WebAuthn challenge for this sign-in, replacing an older one."""
    challenge = call.services.keys.token()
    until = call.now + passkey_checks.LASTS
    sign_in_id = call.sign_in_id
    await call.services.database.write(sign_ins.set_challenge, sign_in_id, challenge, until)
    return challenge.encode()


async def _consume_challenge(call: Call) -> bytes:
    """Returns the pending challenge and deletes it. Raises Conflict if there is none."""
    sign_in_id = call.sign_in_id
    challenge = await call.services.database.write(sign_ins.consume_challenge, sign_in_id, call.now)
    if challenge is None:
        raise Conflict("passkey_late")
    return challenge.encode()


def page_origin(call: Call) -> str:
    """Returns the page's origin. The request was accepted only from one of our own origins."""
    return call.request.headers.get("origin") or call.services.config.public_url


def _notify_and_audit(conn: Connection, owner: Actor, code: str, label: str) -> None:
    access_grants.notify_accounts(
        conn, code, [owner.required_account_id], {"device": label}, owner.now
    )
    owner.audit(conn, f"factor.{code}", label)
