"""Authenticates requests: cookies, bearer keys, CSRF checks and second factors' lifetimes."""

import hmac
from datetime import datetime, timedelta

from starlette.requests import HTTPConnection

from server.base.keys import Keyring, token_hash
from server.config import Config
from server.store.accounts import permissions, sign_ins
from server.store.accounts.permissions import ActiveSignIn
from server.store.caller import Principal
from server.store.core import CoreServices
from server.store.database import Connection

SEEN_EVERY = timedelta(minutes=5)  # how often "last seen" is written
ANONYMOUS = Principal("anonymous")


def cookie_name(config: Config) -> str:
    """Returns the sign-in cookie's name; `__Host-` makes browsers enforce its scope under TLS."""
    return "__Host-chibo" if config.tls else "chibo"


def cookie(request: HTTPConnection, name: str) -> str:
    """Reads a cookie without unquoting it.

    Ours are never quoted, and before Python 3.11.10 unquoting a crafted one takes seconds
    (CVE-2024-7592).
    """
    pairs = (part.strip().partition("=") for part in request.headers.get("cookie", "").split(";"))
    return next((value for key, _, value in pairs if key == name), "")


def worker_key(keys: Keyring) -> str:
    """Returns the bearer key of the worker, which shares the installation's key files."""
    return keys.worker_token


async def authenticate(services: CoreServices, request: HTTPConnection, now: datetime) -> Principal:
    """Identifies the caller by cookie or bearer key. Peers use `authenticate_peer` instead."""
    config = services.config
    scheme, _, bearer = request.headers.get("authorization", "").partition(" ")
    if scheme.lower() == "bearer":
        presented, recorder_key = bearer.encode(), config.recorder_service_key.value.encode()
        if recorder_key and hmac.compare_digest(presented, recorder_key):
            return Principal("recorder")
        if hmac.compare_digest(presented, worker_key(services.keys).encode()):
            return Principal("worker")
        return ANONYMOUS
    token = cookie(request, cookie_name(config))
    if not token or len(token) > 100:
        return ANONYMOUS
    principal, last_seen = await services.database.read_batched(_accounts, (token_hash(token), now))
    if principal.sign_in_id and principal.complete and now - last_seen > SEEN_EVERY:
        await services.database.write_batched(sign_ins.touch, principal.sign_in_id, now)
    return principal


def _accounts(
    conn: Connection, lookups: list[tuple[str, datetime]]
) -> list[tuple[Principal, datetime]]:
    """Looks up the principal and last-seen time for each (token hash, request time)."""
    now = max(at for _, at in lookups)
    rows = permissions.sign_ins_by_token(conn, [hashed for hashed, _ in lookups], now)
    accounts = {row.account_id for row in rows.values()}
    homes = permissions.memberships_by_account(conn, accounts)
    roles = permissions.roles_by_account(conn, accounts)
    by_token = {
        hashed: (_principal(row, homes[row.account_id], roles[row.account_id]), row.last_seen_at)
        for hashed, row in rows.items()
    }
    return [by_token.get(hashed, (ANONYMOUS, now)) for hashed, _ in lookups]


def _principal(
    row: ActiveSignIn, homes: list[tuple[str, str]], roles: permissions.Roles
) -> Principal:
    member_id, cell_id = homes[0] if homes else (None, None)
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
    )
