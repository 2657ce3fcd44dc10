"""Passkeys (WebAuthn level 3): a phone's screen lock as a second factor.

The `webauthn` library verifies the signed data by the steps of the specification. This
module does what those leave to the server: a challenge belongs to one sign-in, expires
within minutes and is single-use, and a counter that did not advance indicates a cloned
key.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

import structlog
import webauthn
from starlette.responses import Response
from webauthn.helpers import base64url_to_bytes, bytes_to_base64url, options_to_json_dict
from webauthn.helpers.structs import (
    AuthenticatorAttachment,
    AuthenticatorSelectionCriteria,
    PublicKeyCredentialDescriptor,
    ResidentKeyRequirement,
    UserVerificationRequirement,
)

from server.accounts.identity import access_grants, models
from server.accounts.identity import throttling as slow
from server.accounts.identity.factor_steps import (
    account_of,
    complete_sign_in,
    complete_step_up,
    require_may_add_factor,
    throttle_keys,
)
from server.accounts.identity.me import describe_device
from server.base.errors import BadInput, Conflict, Forbidden, NotSignedIn
from server.base.keys import new_id
from server.http.call import Call
from server.store.accounts import accounts, factors, people, sign_ins
from server.store.accounts.rows import AccountPasskey
from server.store.database import Connection

LASTS = timedelta(minutes=5)  # to answer a question
MAX_PASSKEYS = 10  # of one account
VERIFIED = UserVerificationRequirement.REQUIRED  # the phone itself has checked who holds it
log = structlog.get_logger()


async def registration_options(call: Call) -> models.PasskeyQuestion:
    """What the browser needs to make a passkey on this phone."""
    await require_may_add_factor(call)
    account_id, challenge = account_of(call), await _challenge(call)
    account = await call.services.database.read(accounts.by_id, account_id)
    held = await call.services.database.read(factors.passkeys, account_id)
    assert account is not None
    options = webauthn.generate_registration_options(
        rp_id=_host(call),
        rp_name=call.services.config.name or _host(call),
        user_id=account_id.encode(),
        user_name=account.phone,
        user_display_name=account.name,
        challenge=challenge,
        timeout=int(LASTS.total_seconds() * 1000),
        authenticator_selection=AuthenticatorSelectionCriteria(
            authenticator_attachment=AuthenticatorAttachment.PLATFORM,
            resident_key=ResidentKeyRequirement.PREFERRED,
            user_verification=VERIFIED,
        ),
        exclude_credentials=_descriptors(held),
    )
    return models.PasskeyQuestion(options=options_to_json_dict(options))


async def register_passkey(call: Call[models.PasskeyAnswer]) -> Response:
    """The new passkey counts as the second factor of this sign-in as well."""
    await require_may_add_factor(call)
    database, account_id = call.services.database, account_of(call)
    challenge = await _consume_challenge(call)
    try:
        made = webauthn.verify_registration_response(
            credential=call.body.credential,
            expected_challenge=challenge,
            expected_rp_id=_host(call),
            expected_origin=_origin(call),
            require_user_verification=True,
        )
    except Exception as error:  # whatever a stranger's bytes lead the library to
        log.info("passkey_refused", why=str(error)[:200])
        raise BadInput("passkey_unusable") from None
    factor = {
        "id": new_id(),
        "account_id": account_id,
        "kind": "passkey",
        "secret": b"",  # the phone has it, and nobody else
        "label": describe_device(call.request),
        "created_at": call.now,
        "confirmed_at": call.now,
    }
    passkey = {
        "factor_id": factor["id"],
        "credential_id": bytes_to_base64url(made.credential_id),
        "public_key": made.credential_public_key,
        "host": _host(call),
        "counter": made.sign_count,
    }
    await database.write(_store_passkey, factor, passkey)
    return await complete_sign_in(call)


def _store_passkey(conn: Connection, factor: dict[str, Any], passkey: dict[str, Any]) -> None:
    if factors.passkey_known(conn, passkey["credential_id"]):
        raise Conflict("passkey_known")
    if len(factors.passkeys(conn, factor["account_id"])) >= MAX_PASSKEYS:
        raise Conflict("passkeys_many", most=MAX_PASSKEYS)
    factors.create(conn, factor)
    factors.create_passkey(conn, passkey)
    _notify_and_audit(
        conn, factor["account_id"], "given_passkey", factor["label"], factor["created_at"]
    )


async def authentication_options(call: Call) -> models.PasskeyQuestion:
    """What the browser needs to have one of this person's passkeys unlocked."""
    held = await call.services.database.read(factors.passkeys, account_of(call))
    here = [row for row in held if row.host == _host(call)]
    if not here:
        raise Conflict("passkey_elsewhere" if held else "passkey_none")
    options = webauthn.generate_authentication_options(
        rp_id=_host(call),
        challenge=await _challenge(call),
        timeout=int(LASTS.total_seconds() * 1000),
        allow_credentials=_descriptors(here),
        user_verification=VERIFIED,
    )
    return models.PasskeyQuestion(options=options_to_json_dict(options))


async def sign_in(call: Call[models.PasskeyAnswer]) -> Response:
    await _check(call)
    return await complete_sign_in(call)


async def prove(call: Call[models.PasskeyAnswer]) -> models.Me:
    """Instead of a code: for the roll call, or to step up."""
    await _check(call)
    return await complete_step_up(call)


async def _check(call: Call[models.PasskeyAnswer]) -> None:
    """Raises as for a wrong code, and counts alike."""
    database, tries = call.services.database, throttle_keys(call)
    challenge, given = await _consume_challenge(call), call.body.credential
    await database.write(slow.count_attempt, tries, call.now)
    held = await database.read(factors.passkeys, account_of(call))
    row = next((one for one in held if one.credential_id == given.get("id")), None)
    refused = Forbidden if call.principal.complete else NotSignedIn
    if row is None:
        raise refused("passkey_wrong")
    try:
        used = webauthn.verify_authentication_response(
            credential=given,
            expected_challenge=challenge,
            expected_rp_id=row.host,
            expected_origin=_origin(call),
            credential_public_key=row.public_key,
            credential_current_sign_count=0,  # compared below, where it is written
            require_user_verification=True,
        )
    except Exception as error:  # whatever a stranger's bytes lead the library to
        log.info("passkey_refused", why=str(error)[:200])
        raise refused("passkey_wrong") from None
    if not await database.write(_count, row, used.new_sign_count, call.now):
        raise refused("passkey_copied")
    await database.write(slow.record_success, tries, call.now)


def _count(conn: Connection, row: AccountPasskey, counter: int, now: datetime) -> bool:
    """False, and the owner is notified, when the key seems to have been used elsewhere too."""
    if factors.advance_passkey_counter(conn, row.id, counter):
        return True
    _notify_and_audit(conn, row.account_id, "passkey_copied", row.label, now)
    return False


async def _challenge(call: Call) -> bytes:
    """Issue a new challenge for this sign-in, replacing an older one."""
    challenge = call.services.keys.token()
    until = call.now + LASTS
    sign_in_id = call.principal.sign_in_id or ""
    await call.services.database.write(sign_ins.set_challenge, sign_in_id, challenge, until)
    return challenge.encode()


async def _consume_challenge(call: Call) -> bytes:
    """Return the pending challenge and delete it. Raises Conflict if there is none."""
    sign_in_id = call.principal.sign_in_id or ""
    challenge = await call.services.database.write(sign_ins.consume_challenge, sign_in_id, call.now)
    if challenge is None:
        raise Conflict("passkey_late")
    return challenge.encode()


def _origin(call: Call) -> str:
    """The page's origin. The request was accepted only from one of our own origins."""
    return call.request.headers.get("origin") or call.services.config.public_url


def _host(call: Call) -> str:
    """The name that a passkey is bound to: it works at no other."""
    return urlsplit(_origin(call)).hostname or ""


def _descriptors(rows: Sequence[AccountPasskey]) -> list[PublicKeyCredentialDescriptor]:
    return [PublicKeyCredentialDescriptor(base64url_to_bytes(row.credential_id)) for row in rows]


def _notify_and_audit(
    conn: Connection, account_id: str, code: str, label: str, now: datetime
) -> None:
    access_grants.notify_accounts(conn, code, [account_id], {"device": label}, now)
    people.write_audit(conn, now, account_id, f"factor.{code}", label)
