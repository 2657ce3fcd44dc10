"""Authenticates requests: cookies, bearer keys, CSRF checks and second factors' lifetimes."""

import hmac
from datetime import datetime, timedelta
from urllib.parse import urlsplit

from starlette.requests import HTTPConnection

from server.base.errors import Forbidden
from server.base.keys import Keyring, token_hash
from server.base.times import VIETNAM
from server.config import Config
from server.http.idle_lock import lock_if_idle
from server.http.routing import PEERS, SERVICES, Route, Who
from server.store.accounts import permissions, sign_ins
from server.store.accounts.permissions import ActiveSignIn
from server.store.accounts.rulings import rules_on
from server.store.caller import Principal
from server.store.core import CoreServices
from server.store.database import Connection
from signaling.shared.metrics_auth import has_token

SEEN_EVERY = timedelta(minutes=5)  # how often "last seen" is written
MAX_TOKEN_LENGTH = 100  # a longer cookie is not looked up
ANONYMOUS = Principal("anonymous")
SAFE = ("GET", "HEAD", "OPTIONS")
WITHOUT_COOKIE = (*SERVICES, *PEERS)
# These routes need no CSRF token: the browser receives it in `Me`, which follows the sign-in.
BEFORE_SIGN_IN = (Who.ANYONE, Who.PASSWORD_GIVEN)


def cookie_name(config: Config) -> str:
    """Returns the sign-in cookie's name; `__Host-` makes browsers enforce its scope under TLS."""
    return "__Host-chibo" if config.tls else "chibo"


def cookie(request: HTTPConnection, name: str) -> str:
    """Reads a cookie without unquoting it: ours are never quoted."""
    pairs = (part.strip().partition("=") for part in request.headers.get("cookie", "").split(";"))
    return next((value for key, _, value in pairs if key == name), "")


def worker_key(keys: Keyring) -> str:
    """Returns the bearer token with which the background worker calls the application.

    Both derive it from the installation's key files.
    """
    return keys.worker_token


async def authenticate(services: CoreServices, request: HTTPConnection, now: datetime) -> Principal:
    """Identifies the caller by cookie or bearer key; for installations see `authenticate_peer`."""
    config = services.config
    scheme, _, bearer = request.headers.get("authorization", "").partition(" ")
    if scheme.lower() == "bearer":
        return _service_principal(services, bearer.encode())
    token = cookie(request, cookie_name(config))
    if not token or len(token) > MAX_TOKEN_LENGTH:
        return ANONYMOUS
    principal, last_seen = await services.database.read_batched(_accounts, (token_hash(token), now))
    principal = await lock_if_idle(services, principal, now)
    is_usable = principal.complete and (not principal.locked or principal.member_id)
    if principal.sign_in_id and is_usable and now - last_seen > SEEN_EVERY:
        await services.database.write_batched(sign_ins.touch, principal.sign_in_id, now)
    return principal


def has_service_key(services: CoreServices, request: HTTPConnection) -> bool:
    """Whether the request bears the key of one of our own processes, or the metrics token."""
    config = services.config
    keys = (
        config.recorder_service_key.value,
        config.gateway.service_key,
        worker_key(services.keys),
        config.metrics_token.value,
    )
    return any(has_token(key, request.headers) for key in keys)


def _service_principal(services: CoreServices, bearer_key: bytes) -> Principal:
    """Identifies the recorder, the gateway or the worker by its key. Others are anonymous."""
    recorder_key = services.config.recorder_service_key.value.encode()
    if recorder_key and hmac.compare_digest(bearer_key, recorder_key):
        return Principal("recorder")
    gateway_key = services.config.gateway.service_key.encode()
    if gateway_key and hmac.compare_digest(bearer_key, gateway_key):
        return Principal("gateway")
    if hmac.compare_digest(bearer_key, worker_key(services.keys).encode()):
        return Principal("worker")
    return ANONYMOUS


def _accounts(
    conn: Connection, lookups: list[tuple[str, datetime]]
) -> list[tuple[Principal, datetime]]:
    """Looks up the principal and last-seen time for each (token hash, request time)."""
    now = max(request_time for _, request_time in lookups)
    rows = permissions.sign_ins_by_token(conn, [digest for digest, _ in lookups], now)
    accounts = {row.account_id for row in rows.values()}
    memberships = permissions.memberships_by_account(conn, accounts)
    roles = permissions.roles_by_account(conn, accounts, memberships)
    results_by_digest = {
        digest: (
            _principal(row, memberships[row.account_id], roles[row.account_id]),
            row.last_seen_at,
        )
        for digest, row in rows.items()
    }
    return [results_by_digest.get(digest, (ANONYMOUS, now)) for digest, _ in lookups]


def _principal(
    row: ActiveSignIn, memberships: list[tuple[str, str]], roles: permissions.Roles
) -> Principal:
    member_id, cell_id = memberships[0] if memberships else (None, None)
    return Principal(
        kind="account",
        account_id=row.account_id,
        member_id=member_id,
        cell_id=cell_id,
        roles=roles,
        sign_in_id=row.id,
        complete=row.factor_at is not None,
        factor_at=row.factor_at,
        stepped_up_at=row.stepped_up_at,
        sso_issuer=row.sso_issuer,
        provider_factor=row.provider_factor,
        passkey_alone=row.passkey_alone,
        active_at=row.active_at,
        locked=row.locked,
    )


def csrf_token(keys: Keyring, sign_in_id: str) -> str:
    return keys.mac("csrf", sign_in_id.encode())


def check_origin(
    config: Config, keys: Keyring, route: Route, request: HTTPConnection, principal: Principal
) -> None:
    """Raises Forbidden if a write or WebSocket has a foreign origin or a wrong CSRF token."""
    if route.method in SAFE or route.who in WITHOUT_COOKIE or route.path.startswith("/api/peer/"):
        return
    if not same_origin(config, request, required=True):
        raise Forbidden("wrong_origin")
    if route.method == "WS" or route.who in BEFORE_SIGN_IN or principal.sign_in_id is None:
        return
    token = request.headers.get("x-csrf", "")
    if not hmac.compare_digest(token.encode(), csrf_token(keys, principal.sign_in_id).encode()):
        raise Forbidden("wrong_csrf")


def same_origin(config: Config, request: HTTPConnection, required: bool) -> bool:
    """Returns whether Origin and Sec-Fetch-Site show that our own pages sent the request."""
    site = request.headers.get("sec-fetch-site")
    origin = request.headers.get("origin")
    if site not in (None, "same-origin", "none"):
        return False
    if origin is None:
        return site is not None or not required
    if origin == config.public_url:
        return True
    # A local installation answers under any loopback name, and the demo has one for each person.
    parts = urlsplit(origin)
    host = parts.hostname or ""
    is_local_origin = host in ("localhost", "127.0.0.1") or (
        config.demo and host.endswith(".localhost")
    )
    is_local_installation = config.hostname in ("localhost", "127.0.0.1")
    return is_local_origin and is_local_installation and parts.netloc == request.headers.get("host")


def factor_lifetime(conn: Connection, now: datetime) -> timedelta:
    """Returns how long a second-factor check stays valid for sign-in and roll call on a device."""
    return _minutes(conn, "factor.fresh_minutes", now)


def step_up_lifetime(conn: Connection, now: datetime) -> timedelta:
    """Returns how long re-entering the second factor permits sensitive actions.

    These are opening recordings and managing others' credentials.
    """
    return _minutes(conn, "factor.step_up_minutes", now)


def playback_lifetime(conn: Connection, now: datetime) -> timedelta:
    """Returns how long an opened recording stays playable without a new second-factor check.

    It is longer than for other sensitive actions, so that a whole session can be watched.
    """
    return _minutes(conn, "recording.watching_minutes", now)


def _minutes(conn: Connection, key: str, now: datetime) -> timedelta:
    return timedelta(minutes=rules_on(conn, now.astimezone(VIETNAM).date()).number(key))
