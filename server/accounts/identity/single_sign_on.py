"""Handlers for single sign-on: signing in at an OpenID provider, and linking an identity there.

The provider sends the browser back to a page, which posts the code here. Every step is thus a
request from our own origin. The attempt waits in an encrypted cookie, which binds it to the
browser and lets any application process finish it.
"""

import hmac
import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import TYPE_CHECKING, Annotated

import structlog
from pydantic import Field, TypeAdapter
from starlette.responses import Response

from server.accounts.identity import access_grants, back_in, models, sign_in
from server.accounts.identity.device_keys import revoke_device_keys
from server.accounts.identity.factor_steps import account_of
from server.accounts.identity.me import describe_device, with_cookie
from server.accounts.identity.passkeys import page_origin
from server.accounts.identity.queries import outside_identities
from server.base.errors import Conflict, Forbidden, NotFound, NotSignedIn, Unavailable
from server.base.keys import KeysUnusable, new_id, token_hash
from server.base.model import Done, Model
from server.base.oidc import flow
from server.http.authenticate import cookie, cookie_name
from server.http.authorise import require_step_up
from server.http.call import Call
from server.store.accounts import accounts, sign_ins
from server.store.database import Connection

if TYPE_CHECKING:
    from server.base.oidc.provider import Provider

log = structlog.get_logger()

RETURN_PAGE = "/dang-nhap/sso"
LINKING = "link."  # begins the state of an attempt to link, which tells the page where to post
# Browsers read // and /\ as another host, and drop tabs and line breaks first.
_LOCAL_PATH = re.compile(r"/(?!/)[!-\[\]-~]{0,500}")
_ATTEMPT = TypeAdapter(flow.Attempt)


class SsoBeginBody(Model):
    return_to: str = "/"  # anything but a path of this site becomes /


class SsoRedirect(Model):
    url: str


class SsoCallbackBody(Model):
    """The parameters with which the provider sent the browser back."""

    code: str = Field(min_length=1, max_length=4096)
    state: str = Field(max_length=100)
    iss: str | None = None  # RFC 9207


class SsoSignedIn(Model):
    """`step` is None if the provider's second factor completed the sign-in."""

    step: models.FactorStep | None
    return_to: str


class SsoLink(Model):
    linked_at: datetime | None


async def begin_sign_in(call: Call[SsoBeginBody]) -> Annotated[Response, SsoRedirect]:
    path = call.body.return_to
    return await _begin(call, return_to=path if _LOCAL_PATH.fullmatch(path) else "/")


async def finish_sign_in(call: Call[SsoCallbackBody]) -> Annotated[Response, SsoSignedIn]:
    """Completes single sign-on in place of the password. Disabled accounts appear unknown."""
    attempt, identity = await _identify(call, link_to="")
    settings = _provider(call).settings
    token = call.services.keys.token()
    factor_at = flow.factor_given_at(settings, attempt, identity)

    def enter(conn: Connection) -> models.FactorStep | None:
        account_id = outside_identities.account_of(conn, _subject_hash(call, identity))
        account = accounts.by_id(conn, account_id or "")
        if account is None or account.disabled:
            raise NotSignedIn("sso_not_linked", label=settings.label)
        device = describe_device(call.request)
        new_sign_in = sign_in.NewSignIn(
            new_id(), account.id, token_hash(token), device, settings.issuer
        )
        sign_in.begin(conn, new_sign_in, call.principal.sign_in_id, call.now)
        action = "sign_in.sso_with_factor" if factor_at else "sign_in.sso"
        call.acting_as(account.id).audit(conn, action)
        if factor_at is not None:
            back_in.after_sign_in(conn, account.id, call.now)
            sign_ins.complete_by_provider(conn, new_sign_in.id, factor_at, call.now)
            return None
        return sign_in.next_step(conn, account.id, by_provider=True)

    answer = SsoSignedIn(
        step=await call.services.database.write(enter), return_to=attempt.return_to
    )
    return _set_attempt_cookie(call, with_cookie(call, answer, token), None)


async def show_link(call: Call) -> SsoLink:
    settings = call.services.config.sso
    issuer = settings.issuer if settings else ""
    read = call.services.database.read
    return SsoLink(linked_at=await read(outside_identities.linked_at, account_of(call), issuer))


async def begin_link(call: Call) -> Annotated[Response, SsoRedirect]:
    await require_step_up(call.services, call.principal, call.now)
    return await _begin(call, link_to=call.sign_in_id)


async def finish_link(call: Call[SsoCallbackBody]) -> Annotated[Response, Done]:
    """Links the provider's identity to the account. Checks the step-up before using the code."""
    await require_step_up(call.services, call.principal, call.now)
    attempt, identity = await _identify(call, link_to=call.sign_in_id)
    settings = _provider(call).settings
    account_id = account_of(call)
    if flow.was_silent(attempt, identity):
        raise Forbidden("sso_silent", label=settings.label)
    subject_hash = _subject_hash(call, identity)

    def link(conn: Connection) -> None:
        if outside_identities.linked_at(conn, account_id, settings.issuer):
            raise Conflict("sso_has_link", label=settings.label)
        if outside_identities.account_of(conn, subject_hash):
            raise Conflict("sso_taken")
        grant = access_grants.OUTSIDE_IDENTITY
        access_grants.prepare_grant(conn, grant, call.actor, account_id, label=settings.label)
        outside_identities.link(conn, account_id, settings.issuer, subject_hash, call.now)
        call.actor.audit(conn, "sso.link", settings.label)

    await call.services.database.write(link)
    return _set_attempt_cookie(call, _json(Done()), None)


async def remove_link(call: Call) -> Done:
    """Unlinks the provider's identity and revokes its other sign-ins and their device keys."""
    account_id = account_of(call)

    def unlink(conn: Connection) -> list[str]:
        access_grants.require_recent_factor(conn, call.actor)
        if not outside_identities.unlink(conn, account_id, call.now):
            raise NotFound
        access_grants.notify_accounts(conn, "removed_outside_identity", [account_id], {}, call.now)
        call.actor.audit(conn, "sso.unlink", "")
        provider_sign_ins = set(outside_identities.sign_ins_through(conn, account_id))
        provider_sign_ins.discard(call.sign_in_id)
        return [
            other
            for other in provider_sign_ins
            if sign_ins.revoke(conn, account_id, other, call.now)
        ]

    for ended in await call.services.database.write(unlink):
        await revoke_device_keys(call.services, account_id, "member", call.now, sign_in_id=ended)
    return Done()


async def _begin(call: Call, *, return_to: str = "", link_to: str = "") -> Response:
    provider = _provider(call)
    token = call.services.keys.token
    attempt = flow.Attempt(
        state=(LINKING if link_to else "") + token(),
        nonce=token(),
        verifier=token(),
        redirect_uri=page_origin(call) + RETURN_PAGE,
        return_to=return_to,
        link_to=link_to,
        begun_at=call.now,
    )
    with _provider_errors(provider):
        url = await provider.authorization_url(attempt)
    return _set_attempt_cookie(call, _json(SsoRedirect(url=url)), attempt)


async def _identify(
    call: Call[SsoCallbackBody], link_to: str
) -> tuple[flow.Attempt, flow.Identity]:
    """Validates the single sign-on callback; returns the sign-in attempt and the identity."""
    provider = _provider(call)
    attempt = _read_attempt_cookie(call)
    if (
        attempt is None
        or not hmac.compare_digest(attempt.state.encode(), call.body.state.encode())
        or attempt.link_to != link_to
        or call.now - attempt.begun_at > flow.ATTEMPT_LASTS
    ):
        raise Conflict("sso_late")
    with _provider_errors(provider):
        if call.body.iss not in (None, provider.settings.issuer):
            raise flow.ProviderError("issuer", "iss")
        return attempt, await provider.identify(attempt, call.body.code, call.now)


@contextmanager
def _provider_errors(provider: Provider) -> Iterator[None]:
    """Logs a provider error and converts it into a refusal that the user can act on."""
    label = provider.settings.label
    try:
        yield
    except flow.ProviderError as error:
        log.warning("sso_failed", reason=error.reason, detail=error.detail)
        if isinstance(error, flow.ProviderDown):
            raise Unavailable("sso_down", label=label) from None
        if error.reason == "code":
            raise Conflict("sso_late") from None
        raise Forbidden("sso_refused", label=label, reason=error.reason) from None


def _provider(call: Call) -> Provider:
    if call.services.sso is None:
        raise Conflict("sso_off")
    return call.services.sso


def _subject_hash(call: Call, identity: flow.Identity) -> str:
    """Hashes an OpenID identity together with the name of the claim that holds it, so that
    configuring another claim cannot match the wrong account.
    """
    settings = _provider(call).settings
    parts = (settings.issuer, settings.subject_claim, identity.subject)
    return call.services.keys.mac("outside-identity", "\0".join(parts).encode())


def _json(answer: Model) -> Response:
    return Response(answer.model_dump_json(), media_type="application/json")


def _set_attempt_cookie(call: Call, response: Response, attempt: flow.Attempt | None) -> Response:
    """Stores the single sign-on attempt in an encrypted cookie, or with None deletes it."""
    config = call.services.config
    keys = call.services.keys
    response.set_cookie(
        f"{cookie_name(config)}-sso",
        keys.encrypt(_ATTEMPT.dump_json(attempt), "sso-attempt").hex() if attempt else "",
        max_age=int(flow.ATTEMPT_LASTS.total_seconds()) if attempt else 0,
        secure=config.tls,
        httponly=True,
        samesite="lax",
    )
    return response


def _read_attempt_cookie(call: Call) -> flow.Attempt | None:
    encrypted_attempt = cookie(call.request, f"{cookie_name(call.services.config)}-sso")
    try:
        decrypted_attempt = call.services.keys.decrypt(
            bytes.fromhex(encrypted_attempt), "sso-attempt"
        )
        return _ATTEMPT.validate_json(decrypted_attempt)
    except KeysUnusable, ValueError:
        return None
