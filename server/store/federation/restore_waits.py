"""What waits after a restore.

Sign-ins and roster uploads wait until peers resend lost revocations. `archive/gate.py` waits
for a person's review, because the database may have lost a legal hold.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta

from sqlalchemy import Connection

from server.base.errors import Conflict
from server.store import key_values
from server.store.federation import peers

AWAITED = "revocations_awaited/"  # key prefix; the id of the awaited peer follows
FIRST_ANSWER = "revocations_answered"
ROSTERS_WAIT = "rosters_wait/"  # key prefix; a committee's id follows
REVIEW = "restore_review"
# Longer than the outbox's backoff and poll together: a peer that is still silent is off.
PATIENCE = timedelta(minutes=10)


def begin(conn: Connection, peers_with_revocations: Iterable[str], now: datetime) -> None:
    """Starts all waits after a restore: for sign-ins, for the review and for roster uploads.

    `peers_with_revocations` are the ids of the peers that can resend access revocations.
    """
    _clear_sign_in_wait(conn)  # The restored database may contain the wait of an earlier restore.
    set_review_pending(conn, True, now)  # an earlier release may have made the restore
    for peer_id in peers_with_revocations:
        key_values.put(conn, AWAITED + peer_id, {}, now)
    for committee in peers.committees(conn):
        key_values.put(conn, ROSTERS_WAIT + committee.id, {}, now)


def is_awaited(conn: Connection, peer_id: str) -> bool:
    return key_values.get(conn, AWAITED + peer_id) is not None


def record_answer(conn: Connection, peer_id: str, now: datetime) -> None:
    if is_awaited(conn, peer_id):
        key_values.forget(conn, AWAITED + peer_id)
        key_values.set_flag(conn, FIRST_ANSWER, True, now)


def allow_sign_in(conn: Connection) -> None:
    """Ends the wait for revocations, even if some peers have not answered."""
    _clear_sign_in_wait(conn)


def _clear_sign_in_wait(conn: Connection) -> None:
    key_values.forget(conn, FIRST_ANSWER)
    for peer_id in key_values.with_prefix(conn, AWAITED):
        key_values.forget(conn, AWAITED + peer_id)


def sign_in_waits(conn: Connection, now: datetime) -> bool:
    """Whether sign-in is blocked after a restore, until peers resend lost access revocations."""
    silent_peer_ids = key_values.with_prefix(conn, AWAITED)
    if not silent_peer_ids or _has_patience_run_out(conn, now):
        return False
    return any(peer.confirmed_at and peer.id in silent_peer_ids for peer in peers.peers(conn))


def _has_patience_run_out(conn: Connection, now: datetime) -> bool:
    """Whether `PATIENCE` has passed since the first answer. It never runs out without an answer."""
    first_answer = key_values.get(conn, FIRST_ANSWER)
    if first_answer is None:
        return False
    _, answered_at = first_answer
    return now - answered_at >= PATIENCE


def require_sign_in_allowed(conn: Connection, now: datetime) -> None:
    if sign_in_waits(conn, now):
        raise Conflict("sign_in_waits")


def rosters_wait(conn: Connection, peer_id: str) -> bool:
    """Returns whether rosters are held back after a restore, as they may list former members."""
    return key_values.get(conn, ROSTERS_WAIT + peer_id) is not None


def release_rosters(conn: Connection, peer_id: str) -> None:
    key_values.forget(conn, ROSTERS_WAIT + peer_id)


def set_review_pending(conn: Connection, pending: bool, now: datetime) -> None:
    key_values.set_flag(conn, REVIEW, pending, now)


def review_pending(conn: Connection) -> bool:
    return key_values.get(conn, REVIEW) is not None
