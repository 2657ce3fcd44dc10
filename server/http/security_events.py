"""Writes refused requests, and sign-ins of people without an account, to the security log.

A change of access is logged by its handler, in its own transaction, as `Route.logs` declares.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress

import structlog
from starlette.requests import HTTPConnection

from server.base.errors import Forbidden, Refused, TooMany
from server.http.call import Call
from server.http.client_addresses import client_address
from server.http.rate_limits import BALLOT_RATE, RateLimit
from server.http.routing import Route, Who
from server.http.services import Services
from server.store.accounts.security_log import write_audit, write_failure
from server.store.database import Connection
from signaling.shared.tasks import spawn

FORBIDDEN = "failed.forbidden"
_CODES = {
    "failed.password": "wrong_password wrong_old_password",
    "failed.factor": "wrong_code passkey_wrong passkey_needs_password",
    "failed.sso": "sso_not_linked sso_refused",
    "failed.link": "link_unknown confirmation_link_unknown opinion_link_unknown",
    "failed.enrolment": "enrolment_unknown enrolment_used enrolment_ended",
    "failed.device": "device_unknown",
    "failed.room": "pairing_code_wrong",
    "failed.peer": "peer_code peer_signature",
    "failed.locked": "too_many_tries",
}
FAILURES = {code: action for action, codes in _CODES.items() for code in codes.split()}
# Steps of ordinary use, and a refusal whose handler has logged it.
_UNLOGGED = ("step_up_needed", "sign_in_locked", "only_a_rehearsal", "passkey_copied")
# Throttling limits these. Any other refusal costs nothing, so logging it must not cost much.
_THROTTLED = ("failed.password", "failed.factor")
FAILURE_RATE = RateLimit("logged failure", 10, 1 / 30)  # of one action by one caller
VISIT_RATE = RateLimit("logged visit", 1, 1 / 600)
_WITH_KEY = (Who.RECORDER, Who.GATEWAY, Who.WORKER, Who.METRICS)
WRITE_WAIT = 5.0  # seconds that an answer waits for its entry
# Members' pages at the committee. Other entries would tell whose address it is.
_WITHOUT_ADDRESS = ("/api/confirmations", "/api/opinions")
_ACCOUNT = "chibo.account"
log = structlog.get_logger()


def set_logged_account(request: HTTPConnection, account_id: str | None) -> None:
    """Names the existing account, if any, that a refusal of this request is logged about."""
    request.scope[_ACCOUNT] = account_id


def carries_ballots(route: Route) -> bool:
    return route.rate is BALLOT_RATE or "{box}" in route.path


async def log_refusal(
    services: Services, route: Route, request: HTTPConnection, error: Exception
) -> None:
    """Logs a wrong credential, a lockout, or a signed-in caller's missing permission."""
    if not isinstance(error, Refused) or error.code in _UNLOGGED or carries_ballots(route):
        return
    account_id = request.scope.get(_ACCOUNT)
    address = "" if route.path.startswith(_WITHOUT_ADDRESS) else client_address(request)
    # The permission check answers 404 where the caller may not know that the object exists.
    hidden = error.status == 404 and not request.scope.get("chibo.authorised")
    if action := FAILURES.get(error.code):
        await log_failure(services, action, address, account_id)
    elif route.who in _WITH_KEY and error.status == 401 and "authorization" in request.headers:
        await log_failure(services, "failed.service_key", client_address(request), None)
    elif account_id and (hidden or isinstance(error, Forbidden)):
        template = f"{route.method} {route.path}"
        await log_failure(services, FORBIDDEN, address, account_id, template)


async def log_failure(
    services: Services, action: str, address: str, about: str | None = None, route: str = ""
) -> None:
    """Logs a failure. The work does not depend on whether a typed account exists."""
    with suppress(TooMany):
        if action not in _THROTTLED:
            caller = about if action == FORBIDDEN else address
            services.rate_limiter.require(f"{action} {caller}", FAILURE_RATE)
        now = services.clock()
        entry = {"address": address, "route": route}
        await _write(services, lambda conn: write_failure(conn, now, action, about=about, **entry))


async def log_visit(call: Call, action: str, credential: str) -> None:
    """Logs that a member opened a page at the committee, once in ten minutes per credential.

    It names no member, page or address: administrators must not learn who disputes or writes.
    """
    with suppress(TooMany):
        call.services.rate_limiter.require(f"{action} {credential}", VISIT_RATE)
        await _write(call.services, lambda conn: write_audit(conn, call.now, None, action))


async def _write(services: Services, entry: Callable[[Connection], None]) -> None:
    """Never changes the request's answer. A busy database gets the entry after that answer."""

    async def write() -> None:
        try:
            await services.database.write_batched(entry)
        except Exception as error:
            log.warning("security_log_not_written", error=type(error).__name__)

    await asyncio.wait([spawn(write())], timeout=WRITE_WAIT)
