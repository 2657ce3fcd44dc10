"""Steps common to all second factors: the account, throttling and completion."""

from dataclasses import replace

from starlette.responses import Response

from server.http.authorise import stepped_up
from server.http.call import Call
from server.http.errors import BadInput, Forbidden
from server.http.model import Model
from server.http.sources import source_of
from server.identity import models, signing_in
from server.identity import throttling as slow
from server.identity.me import me_of, with_cookie
from server.keys import token_hash
from server.store import factors, sign_ins


def account_of(call: Call) -> str:
    if call.principal.account_id is None:
        raise BadInput("bad_json")
    return call.principal.account_id


def tries_of(call: Call) -> list[slow.Key]:
    """The throttle keys that a failed attempt counts against."""
    keys, account_id = call.services.keys, account_of(call)
    if call.principal.complete:
        return [slow.key(keys, slow.SIGN_IN, call.principal.sign_in_id or "")]
    source = source_of(call.request)
    return [
        slow.key(keys, slow.SOURCE, source),
        slow.key(keys, slow.SOURCE_ACCOUNT, source, account_id),
        slow.key(keys, slow.FACTOR, account_id),
    ]


async def may_add(call: Call) -> None:
    """Raises Forbidden unless the account has no factor yet or has just stepped up."""
    if not await call.services.database.read(factors.confirmed, account_of(call)):
        return
    if not call.principal.complete:
        raise Forbidden("step_up_needed")
    await stepped_up(call.services, call.principal, call.now)


async def completed(call: Call, answer: Model | None = None) -> Response:
    """Completes the sign-in with a new token. Responds with `answer`, or else Me."""
    token = call.services.keys.token()
    sign_in_id = call.principal.sign_in_id or ""
    await call.services.database.write(signing_in.complete, sign_in_id, token_hash(token), call.now)
    whole = replace(call.principal, complete=True, factor_at=call.now, stepped_up_at=call.now)
    return with_cookie(call, answer or await me_of(call.services, whole, call.now), token)


async def proven(call: Call) -> models.Me:
    """Records a step-up on this device."""
    sign_in_id = call.principal.sign_in_id or ""
    await call.services.database.write(sign_ins.prove, sign_in_id, call.now)
    again = replace(call.principal, factor_at=call.now, stepped_up_at=call.now)
    return await me_of(call.services, again, call.now)
