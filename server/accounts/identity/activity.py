"""Takes the pages' reports of activity, which postpone the idle lock of staff."""

from dataclasses import replace
from datetime import datetime, timedelta

from pydantic import Field

from server.base.model import Model
from server.http import idle_lock
from server.http.call import Call
from server.store.accounts import sign_ins
from server.store.caller import Principal


class ActivityBody(Model):
    # The time since the last activity; null if there was none since the previous report.
    idle_seconds: int | None = Field(ge=0, le=86_400)


class IdleState(Model):
    seconds_left: float | None  # 0: locked; null: this sign-in does not lock


async def report_activity(call: Call[ActivityBody]) -> IdleState:
    """Puts a staff sign-in under the idle lock, and postpones a lock that is not yet due."""
    services = call.services
    principal = call.principal
    if principal.active_at is None and idle_lock.applies_to(services.config, principal):
        # The page may have been closed between the sign-in and its first report.
        principal = await _record(call, principal.factor_at or call.now)
        principal = await idle_lock.lock_if_idle(services, principal, call.now)
    if principal.locked:
        return IdleState(seconds_left=0)
    if principal.active_at and call.body.idle_seconds is not None:
        last_active_at = call.now - timedelta(seconds=call.body.idle_seconds)
        principal = await _record(call, max(principal.active_at, last_active_at))
    lock_deadline = idle_lock.deadline(services.config, principal)
    return IdleState(
        seconds_left=(lock_deadline - call.now).total_seconds() if lock_deadline else None
    )


async def _record(call: Call, at: datetime) -> Principal:
    sign_in_id = call.sign_in_id
    await call.services.database.write(sign_ins.record_activity, sign_in_id, at)
    return replace(call.principal, active_at=at)
