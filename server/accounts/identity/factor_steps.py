"""Steps common to all second factors: the account, throttling and completion."""

from dataclasses import replace

from starlette.responses import Response

from server.accounts.identity import models, sign_in, throttling
from server.accounts.identity.me import build_me, with_cookie
from server.accounts.identity.queries import factors
from server.base.errors import BadInput, Forbidden
from server.base.keys import token_hash
from server.base.model import Model
from server.http.authorise import require_step_up
from server.http.call import Call
from server.http.client_addresses import client_address
from server.store.accounts import sign_ins
from server.store.database import Connection


def account_of(call: Call) -> str:
    if call.principal.account_id is None:
        raise BadInput("bad_json")
    return call.principal.account_id


def throttle_keys(call: Call) -> list[throttling.Key]:
    """Returns the throttle keys that a failed attempt counts against."""
    keys = call.services.keys
    account_id = account_of(call)
    if call.principal.complete:
        # Counted apart from the password, or giving that would clear the count of wrong codes.
        return [throttling.key(keys, throttling.SIGN_IN, call.sign_in_id, "factor")]
    source = client_address(call.request)
    return [
        throttling.key(keys, throttling.SOURCE, source),
        throttling.key(keys, throttling.SOURCE_ACCOUNT, source, account_id),
        throttling.key(keys, throttling.FACTOR, account_id),
    ]


async def require_may_change_factors(call: Call) -> None:
    """Raises Forbidden without a recent step-up. Only the first factor needs just the password."""
    confirmed_factors = await call.services.database.read(factors.confirmed, account_of(call))
    if not confirmed_factors and not call.principal.sso_issuer:
        return
    if not call.principal.complete:
        raise Forbidden("step_up_needed")
    await require_step_up(call.services, call.principal, call.now)


async def complete_sign_in(call: Call, factor: str, answer: Model | None = None) -> Response:
    """Completes the sign-in with a new token. Responds with `answer`, or else Me."""
    token = call.services.keys.token()
    sign_in_id = call.sign_in_id

    def write(conn: Connection) -> None:
        sign_in.complete(conn, sign_in_id, token_hash(token), call.now)
        call.actor.audit(
            conn, "sign_in.step_up" if call.principal.complete else f"sign_in.{factor}"
        )

    await call.services.database.write(write)
    complete_principal = replace(
        call.principal, complete=True, factor_at=call.now, stepped_up_at=call.now
    )
    return with_cookie(
        call, answer or await build_me(call.services, complete_principal, call.now), token
    )


async def complete_step_up(call: Call) -> models.Me:
    sign_in_id = call.sign_in_id

    def write(conn: Connection) -> None:
        sign_ins.record_step_up(conn, sign_in_id, call.now)
        call.actor.audit(conn, "sign_in.step_up")
        if call.principal.active_at and sign_ins.unlock(conn, sign_in_id, call.now):
            call.actor.audit(conn, "sign_in.unlock")

    await call.services.database.write(write)
    principal = replace(call.principal, factor_at=call.now, stepped_up_at=call.now)
    return await build_me(call.services, principal, call.now)
