"""Limits and revokes members' device keys in a session. Earlier signatures stay valid."""

from collections.abc import Collection, Iterable
from typing import Literal

from server.base.times import from_text
from server.session.law.context import CommandContext, Events
from server.session.law.refusal import Unlawful
from server.session.law.requests import RevokeDevice
from server.session.log.events import AccountRecovered, DeviceKeyRevoked, RecoveryAwaited
from server.session.log.stages import ENDED, Stage
from server.session.log.state import Certificate, State

MAX_DEVICE_KEYS = 60  # a private window makes a new one at each reload


def require_not_revoked(certificate: Certificate | None) -> None:
    if certificate is not None and certificate.revoked_at is not None:
        raise Unlawful("device_key_revoked")


def require_below_key_limit(known: Collection[Certificate]) -> None:
    """Raises Unlawful if a member has too many device keys, as each stays in the log."""
    if len(known) >= MAX_DEVICE_KEYS:
        raise Unlawful("device_keys_too_many", most=MAX_DEVICE_KEYS)


def revoke_device(context: CommandContext[RevokeDevice]) -> Events:
    """Revokes the key of the actor's own lost or lent device. Idempotent."""
    body = context.body
    if context.state.members[context.actor].certificate(body.key_id) is None:
        raise Unlawful("device_not_certified")
    return revocations(context.state, context.actor, {body.key_id}, "member")


def revocations(
    state: State, person: str, keys: Collection[str], by: Literal["member", "reset"]
) -> Events:
    """Returns a revocation event for each of these device keys that is not yet revoked."""
    return [
        DeviceKeyRevoked(person, c.key_id, by)
        for c in state.members[person].certificates
        if c.key_id in keys and c.revoked_at is None
    ]


def unstated_recoveries(state: State, approved: Iterable[AccountRecovered]) -> Events:
    """Returns the recoveries of the roster's members that an unfinished log does not state."""
    if state.stage in ENDED:
        return []
    stated = {(recovery.person, recovery.at) for recovery in state.recoveries}
    return [
        recovery
        for recovery in approved
        if recovery.person in state.members and (recovery.person, recovery.at) not in stated
    ]


def recovery_wait_events(state: State, wait: RecoveryAwaited) -> Events:
    """Returns the entry for a recovery that may keep a member from the session's work."""
    member = state.member(wait.person)
    if member is None or member.is_excluded or state.stage in ENDED or state.minutes_agreed:
        return []
    if state.stage is Stage.CONVENED and from_text(wait.until) <= state.starts_at:
        return []
    # Law 5 added the entry.
    return [wait] if state.convened.under_law(5) else []
