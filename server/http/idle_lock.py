"""The idle lock of staff: when a sign-in locks, and what it may still call.

Requests are no activity, because pages poll. The pages report activity instead, and their first
report puts a sign-in under the lock for good. Other programs send none and are never locked.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from server.base.errors import Forbidden
from server.config import Config
from server.http.routing import Route, Who
from server.store.accounts import sign_ins
from server.store.accounts.security_log import write_audit
from server.store.bodies.administration import STAFF
from server.store.caller import Principal
from server.store.core import CoreServices
from server.store.database import Connection


def applies_to(config: Config, principal: Principal) -> bool:
    return config.staff_idle_minutes > 0 and any(role in STAFF for role, _ in principal.roles)


def deadline(config: Config, principal: Principal) -> datetime | None:
    """Returns when the sign-in locks without further activity, or None if it never does."""
    if principal.active_at is None or not applies_to(config, principal):
        return None
    return principal.active_at + timedelta(minutes=config.staff_idle_minutes)


async def lock_if_idle(services: CoreServices, principal: Principal, now: datetime) -> Principal:
    """Returns the principal with its current lock state. A new lock is stored and logged."""
    due = deadline(services.config, principal)
    if due is None:
        return replace(principal, locked=False) if principal.locked else principal
    if principal.locked or now < due:
        return principal
    await services.database.write(_lock, principal, now)
    return replace(principal, locked=True, stepped_up_at=None)


def _lock(conn: Connection, principal: Principal, now: datetime) -> None:
    if sign_ins.lock(conn, principal.required_sign_in_id, principal.active_at):
        write_audit(conn, now, principal.account_id, "sign_in.lock")


def restrict(route: Route, principal: Principal) -> Principal:
    """Returns a locked caller with the roles that remain on this route, or raises Forbidden."""
    if route.when_locked == "open" or route.who is Who.ANYONE:
        return principal
    # The routes of an unfinished sign-in could add a second factor, which would lift the lock.
    if route.when_locked == "refused" or route.who is Who.PASSWORD_GIVEN or not principal.member_id:
        raise Forbidden("sign_in_locked")
    return replace(principal, roles=frozenset(r for r in principal.roles if r[0] not in STAFF))
