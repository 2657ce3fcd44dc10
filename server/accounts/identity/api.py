"""Handlers for signing in and out, and for a person's own factors and sign-ins."""

from typing import Annotated

from starlette.responses import Response

from server.accounts.identity import (
    access_grants,
    codes,
    models,
    passwords,
    recovery_codes,
    sign_in,
    throttling,
)
from server.accounts.identity.device_keys import revoke_device_keys
from server.accounts.identity.factor_steps import (
    account_of,
    complete_sign_in,
    complete_step_up,
    require_may_change_factors,
    throttle_keys,
)
from server.accounts.identity.installation import countersigner_of, describe_installation
from server.accounts.identity.me import build_me, describe_device, with_cookie, without_cookie
from server.accounts.identity.queries import factors
from server.accounts.identity.sign_in_history import attempts_of
from server.base.errors import BadInput, Conflict, Forbidden, NotFound, NotSignedIn
from server.base.keys import new_id, token_hash
from server.base.model import Done
from server.base.names import sign_in_number
from server.base.qr_codes import qr_svg
from server.base.user_text import one_line
from server.http.authorise import require_step_up
from server.http.call import Call
from server.http.client_addresses import client_address
from server.http.security_events import set_logged_account
from server.store.accounts import accounts, people, rulings, sign_ins
from server.store.database import Connection

LONGEST_LABEL = 60


async def installation(call: Call) -> models.Installation:
    """Describes this installation, with the committee of `?session=` or of the caller's cell."""
    session_id = call.request.query_params.get("session", "")
    is_id = session_id.isascii() and session_id.isalnum()
    if not is_id:
        session_id = ""
    committee = await call.services.database.read(
        countersigner_of, call.actor.today, call.principal.cell_id, session_id
    )
    allows_passkey_alone = await call.services.database.read(
        rulings.is_allowed_anywhere, sign_in.PASSKEY_ALONE
    )
    description = describe_installation(call.services, committee, allows_passkey_alone)
    if allows_passkey_alone or call.principal.complete:
        return description
    has_accounts_without_password = await call.services.database.read(
        accounts.any_with_password_hash, passwords.NO_PASSWORD
    )
    return description.model_copy(update={"passwords_to_choose": has_accounts_without_password})


async def give_password(call: Call[models.PasswordBody]) -> Annotated[Response, models.FactorStep]:
    """Starts a sign-in. An unknown phone and a wrong password fail alike, in equal time."""
    body = call.body
    database = call.services.database
    keys = call.services.keys
    phone = sign_in_number(body.phone)
    source = client_address(call.request)
    attempt_keys = [
        throttling.key(keys, throttling.SOURCE, source),
        throttling.key(keys, throttling.SOURCE_ACCOUNT, source, phone),
    ]
    account = await database.read(people.account_by_phone, phone)
    set_logged_account(call.request, account.id if account else None)
    await database.write(throttling.count_attempt, attempt_keys, call.now)
    is_valid = await passwords.verify_password(
        account.password_hash if account else None, body.password
    )
    if account is None or not is_valid or account.disabled:
        raise NotSignedIn("wrong_password")
    await database.write(throttling.record_success, attempt_keys, call.now)
    token = keys.token()
    new_sign_in = sign_in.NewSignIn(
        new_id(), account.id, token_hash(token), describe_device(call.request)
    )

    def begin(conn: Connection) -> None:
        sign_in.begin(conn, new_sign_in, call.principal.sign_in_id, call.now)
        call.acting_as(new_sign_in.account_id).audit(conn, "sign_in.password")

    await database.write(begin)
    step = await database.read(sign_in.next_step, account.id)
    return with_cookie(call, step, token)


async def show_step(call: Call) -> models.FactorStep:
    """Lists the second factors again, as a card may have been issued since the password."""
    is_single_sign_on = bool(call.principal.sso_issuer)
    read = call.services.database.read
    return await read(sign_in.next_step, account_of(call), by_provider=is_single_sign_on)


async def give_factor(call: Call[models.CodeBody]) -> Annotated[Response, models.Me]:
    await _check_code(call)
    return await complete_sign_in(call, call.body.kind)


async def begin_totp(call: Call) -> models.TotpSecret:
    """Starts adding an authenticator app. Needs a step-up unless it is the first factor."""
    database = call.services.database
    keys = call.services.keys
    config = call.services.config
    account_id = account_of(call)
    await require_may_change_factors(call)
    account = await database.read(accounts.by_id, account_id)
    assert account is not None
    secret = codes.new_secret()
    factor_id = new_id()
    await database.write(factors.drop_pending, account_id, "totp", call.now)
    await database.write(
        sign_in.add_factor, keys, account_id, factor_id, "totp", secret, call.now,
        confirmed=False,
    )  # fmt: skip
    uri = codes.totp_uri(secret, account.phone, config.name)
    return models.TotpSecret(secret=secret, uri=uri, qr_svg=qr_svg(uri))


async def confirm_totp(call: Call[models.CodeBody]) -> Annotated[Response, models.RecoveryCodes]:
    """Activates the new authenticator app with a code, which also completes the sign-in."""
    database = call.services.database
    keys = call.services.keys
    account_id = account_of(call)
    await require_may_change_factors(call)
    await database.write(throttling.count_attempt, throttle_keys(call), call.now)
    factor_id = await database.write(
        sign_in.confirm_totp, keys, account_id, call.body.code, call.now
    )
    if factor_id is None:
        raise NotSignedIn("wrong_code").with_message(await _wrong_code_reason(call))
    await database.write(throttling.record_success, throttle_keys(call), call.now)
    new_codes = await database.write(recovery_codes.replace, keys, account_id, call.now)
    await database.write(call.actor.audit, "factor.totp")
    if call.principal.complete:  # an additional factor, not the first
        await _end_other_devices(call)
        await database.write(
            access_grants.prepare_grant, access_grants.AUTHENTICATOR, call.actor, account_id
        )
    return await complete_sign_in(call, "totp", models.RecoveryCodes(codes=new_codes))


async def create_recovery_codes(call: Call) -> models.RecoveryCodes:
    """Replaces the caller's recovery codes, and shows the new ones this once."""
    account_id = account_of(call)

    def write(conn: Connection) -> list[str]:
        if recovery_codes.are_first_of_staff(conn, account_id):
            access_grants.require_recent_factor(conn, call.actor)  # expected, so nobody is warned
        else:
            access_grants.prepare_grant(conn, access_grants.RECOVERY_CODES, call.actor, account_id)
        if not factors.confirmed(conn, account_id):
            raise Conflict("recovery_codes_alone")
        call.actor.audit(conn, "factor.recovery")
        return recovery_codes.replace(conn, call.services.keys, account_id, call.now)

    return models.RecoveryCodes(codes=await call.services.database.write(write))


async def decline_recovery_codes(call: Call) -> Done:
    """Records that the caller wants no recovery codes now, so that no sign-in asks again."""
    await call.services.database.write(recovery_codes.decline, account_of(call), call.now)
    return Done()


async def sign_out(call: Call) -> Annotated[Response, Done]:
    def write(conn: Connection) -> None:
        sign_ins.end(conn, call.sign_in_id, call.now)
        call.actor.audit(conn, "sign_in.end")

    await call.services.database.write(write)
    return without_cookie(call, Done())


async def me(call: Call) -> models.Me:
    return await build_me(call.services, call.principal, call.now)


async def prove_factor(call: Call[models.CodeBody]) -> models.Me:
    """Verifies a second factor again on this device, for the roll call or a step-up."""
    await _check_code(call)
    return await complete_step_up(call)


async def change_password(call: Call[models.NewPasswordBody]) -> Done:
    """Changes the caller's password and ends their other sign-ins."""
    body = call.body
    database = call.services.database
    account_id = account_of(call)
    attempt_keys = [throttling.key(call.services.keys, throttling.SIGN_IN, call.sign_in_id)]
    await database.write(throttling.count_attempt, attempt_keys, call.now)
    account = await database.read(accounts.by_id, account_id)
    assert account is not None
    if account.password_hash == passwords.NO_PASSWORD:
        await require_step_up(call.services, call.principal, call.now)
    elif not await passwords.verify_password(account.password_hash, body.old_password):
        raise Forbidden("wrong_old_password")
    passwords.check_password_policy(body.new_password, account.phone)
    new_hash = await passwords.hash_password(body.new_password)
    await database.write(accounts.change_password, account_id, new_hash, call.now)
    await database.write(throttling.record_success, attempt_keys, call.now)
    await _end_other_devices(call)
    await database.write(call.actor.audit, "password.change")
    return Done()


async def _end_other_devices(call: Call) -> None:
    """Revokes the account's other sign-ins, which a holder of the old secret may be using."""
    account_id = account_of(call)
    current_sign_in_id = call.principal.sign_in_id
    await call.services.database.write(
        sign_ins.revoke_all, account_id, call.now, current_sign_in_id
    )
    await revoke_device_keys(call.services, account_id, "member", call.now, but=current_sign_in_id)


async def list_sign_ins(call: Call) -> models.SignIns:
    rows = await call.services.database.read(sign_ins.list_active, account_of(call), call.now)
    return models.SignIns(
        sign_ins=[
            models.SignInListed(
                id=row.id,
                created_at=row.created_at,
                last_seen_at=row.last_seen_at,
                device=row.device,
                current=row.id == call.principal.sign_in_id,
            )
            for row in rows
        ],
        history=await call.services.database.read(attempts_of, account_of(call)),
    )


async def revoke_sign_in(call: Call) -> Done:
    def write(conn: Connection) -> None:
        if not sign_ins.revoke(conn, account_of(call), call.path["sign_in_id"], call.now):
            raise NotFound
        call.actor.audit(conn, "sign_in.revoke")

    await call.services.database.write(write)
    await revoke_device_keys(
        call.services, account_of(call), "member", call.now, sign_in_id=call.path["sign_in_id"]
    )
    return Done()


async def _check_code(call: Call[models.CodeBody]) -> None:
    """Consumes the request's one-time code. Raises Refused if throttled, wrong or used."""
    body = call.body
    database = call.services.database
    keys = call.services.keys
    attempt_keys = throttle_keys(call)
    await database.write(throttling.count_attempt, attempt_keys, call.now)
    is_valid = await database.write(
        sign_in.use_code, keys, account_of(call), body.kind, body.code, call.now
    )
    if not is_valid:
        # A failed step-up does not end the sign-in.
        refusal_type = Forbidden if call.principal.complete else NotSignedIn
        raise refusal_type("wrong_code").with_message(await _wrong_code_reason(call))
    await database.write(throttling.record_success, attempt_keys, call.now)


async def _wrong_code_reason(call: Call[models.CodeBody]) -> str:
    body = call.body
    if body.kind == "recovery":
        return "wrong_recovery_code"
    is_clock_off = body.kind == "totp" and await call.services.database.read(
        sign_in.clock_is_off, call.services.keys, account_of(call), body.code, call.now
    )
    return "clock_is_off" if is_clock_off else "wrong_code"


async def list_factors(call: Call) -> models.Factors:
    return await call.services.database.read(_read_factors, account_of(call))


def _read_factors(conn: Connection, account_id: str) -> models.Factors:
    factor_views = []
    for row in factors.confirmed(conn, account_id):
        codes_left = factors.recovery_codes_left(conn, row.id) if row.kind == "recovery" else None
        factor_views.append(models.FactorHeld.from_row(row, recovery_codes_left=codes_left))
    return models.Factors(factors=factor_views)


async def rename_factor(call: Call[models.FactorLabel]) -> Done:
    label = one_line(call.body.label)
    if not 1 <= len(label) <= LONGEST_LABEL:
        raise BadInput("label_length", most=LONGEST_LABEL)
    was_renamed = await call.services.database.write(
        factors.rename, account_of(call), call.path["factor_id"], label
    )
    if not was_renamed:
        raise NotFound
    return Done()


async def remove_factor(call: Call) -> Done:
    """Removes a second factor, unless that would leave only recovery codes.

    Removing a passkey, app or card also ends the caller's other sign-ins.
    """
    await require_may_change_factors(call)
    removed_kind = await call.services.database.write(_remove, call)
    if removed_kind != "recovery":
        await _end_other_devices(call)
    return Done()


def _remove(conn: Connection, call: Call) -> str:
    """Revokes the factor in the URL, and returns its kind."""
    account_id = account_of(call)
    factor_id = call.path["factor_id"]
    confirmed_factors = factors.confirmed(conn, account_id)
    row = next((factor for factor in confirmed_factors if factor.id == factor_id), None)
    if row is None:
        raise NotFound
    other_kinds = {
        factor.kind for factor in sign_in.usable_factors(conn, account_id) if factor.id != factor_id
    }
    has_other_main_factor = any(kind != "recovery" for kind in other_kinds)
    if row.kind != "recovery" and not has_other_main_factor:
        raise Conflict("last_way_in")
    account = accounts.by_id(conn, account_id)
    if account and account.password_hash == passwords.NO_PASSWORD and "passkey" not in other_kinds:
        raise Conflict("last_way_in").with_message("last_passkey")
    factors.revoke_one(conn, factor_id, call.now)
    if row.kind == "recovery":
        recovery_codes.decline(conn, account_id, call.now)
    words = {"device": row.label}
    access_grants.notify_accounts(conn, f"removed_{row.kind}", [account_id], words, call.now)
    call.actor.audit(conn, "factor.remove", row.label or row.kind)
    return row.kind
