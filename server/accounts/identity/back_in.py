"""Keeps the ways back into an account from undoing each other.

Once the owner is back in, nothing that was asked for earlier can lock them out. A change of the
roster that ends a link back in says so to whoever gave that link.
"""

from datetime import datetime, timedelta

from server.accounts.identity.queries import approvals, recoveries
from server.base.keys import new_id
from server.store import key_values
from server.store.accounts import accounts
from server.store.database import Connection

CLOSED_BY_SIGN_IN = "reset_closed/"  # prefix of a key, followed by the account's id
REPEATED_WITHIN = timedelta(days=7)
_SENT_BY_PEOPLE = ("invitation", "reset")  # the other links go to a browser or to the host


def after_link(conn: Connection, account_id: str, now: datetime) -> None:
    """Ends every request for an account whose owner has used a one-time link."""
    close_resets(conn, account_id, now)
    close_recoveries(conn, account_id, now)


def after_sign_in(conn: Connection, account_id: str, now: datetime) -> None:
    """Closes every request for an account whose owner got in without help.

    It may be a thief, who must not be able to keep the account. So the requesters are told, and
    a repeated request stays open. Its approver is shown the later sign-in, and decides.
    """
    key = CLOSED_BY_SIGN_IN + account_id
    last_time = key_values.get(conn, key)
    if last_time and now - last_time[1] < REPEATED_WITHIN:
        return
    requesters = close_resets(conn, account_id, now) | close_recoveries(conn, account_id, now)
    if requesters:
        key_values.put(conn, key, {}, now)
        _tell(conn, "reset_closed", requesters, account_id, now)


def close_resets(conn: Connection, account_id: str, now: datetime) -> set[str]:
    """Closes the waiting requests for a reset, and their notices. Returns who had asked."""
    requesters = set[str]()
    for reset in accounts.close_resets(conn, account_id, now):
        accounts.close_request_notices(conn, "reset_waits", reset.id, now)
        requesters |= set(filter(None, (reset.secretary_id, reset.staff_requester_id)))
    for request in approvals.find(conn, kind="reset", account_id=account_id, state="waiting"):
        approvals.settle(conn, request.id, "replaced", None, now)
        requesters.add(request.asked_by)
    return requesters


def close_recoveries(conn: Connection, account_id: str, now: datetime) -> set[str]:
    """Ends the recoveries that wait for approval. Returns who had started them."""
    waiting = recoveries.typed(conn, now, account_id=account_id, state="verified")
    for row in waiting:
        recoveries.end(conn, row, now)
    return {row.verifier_id for row in waiting if row.verifier_id}


def end_links(conn: Connection, account_id: str, now: datetime) -> None:
    """Ends the account's link. If it led back in, its issuer is told to start again."""
    link = accounts.usable_link_of(conn, account_id, now)
    if link and link.given_by and link.purpose != "invitation":
        _tell(conn, "link_ended", {link.given_by}, account_id, now)
    accounts.end_links(conn, account_id, now)


def end_misdirected_links(conn: Connection, account_id: str, now: datetime) -> None:
    """Ends a link that may have gone to the number or address that is being corrected."""
    if not has_unsent_link(conn, account_id, now):
        end_links(conn, account_id, now)


def has_unsent_link(conn: Connection, account_id: str, now: datetime) -> bool:
    """Returns whether the owner holds a link that went to no number or address."""
    link = accounts.usable_link_of(conn, account_id, now)
    return link is not None and link.purpose not in _SENT_BY_PEOPLE


def _tell(conn: Connection, code: str, to: set[str], about: str, now: datetime) -> None:
    notice = {"code": code, "params": {"name": accounts.name_of(conn, about)}, "created_at": now}
    accounts.notify(conn, [{"id": new_id(), "account_id": one, **notice} for one in sorted(to)])
