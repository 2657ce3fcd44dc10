"""Decides whether two accounts count as two people in a recovery.

A leader who issued an account's link may have used it. An administrator's link is trusted, because
the leaders of a new cell can get theirs from nobody else.
"""

from datetime import date

from server.accounts.identity.access_grants import notify_accounts
from server.accounts.identity.queries import approvals, control
from server.store.accounts import accounts
from server.store.accounts.permissions import LEADERS
from server.store.caller import Actor
from server.store.database import Connection

PAGE = "/dang-vien/vao-duoc"


def are_two_people(conn: Connection, one_id: str, other_id: str, day: date) -> bool:
    return _possible_users(conn, one_id, day).isdisjoint(_possible_users(conn, other_id, day))


def dependent_leaders(conn: Connection, cell_id: str, day: date) -> list[str]:
    """Returns the cell's leaders who need an administrator's link to count beside another one."""
    leaders = sorted(approvals.active_holders(conn, LEADERS, cell_id))
    users = {leader: _possible_users(conn, leader, day) for leader in leaders}

    def depends_on(leader: str, other: str) -> bool:
        return leader not in users[other] and not users[leader].isdisjoint(users[other])

    return [leader for leader in leaders if any(depends_on(leader, other) for other in leaders)]


def would_make_dependent(conn: Connection, issuer_id: str, account_id: str, day: date) -> bool:
    """Returns whether a leader who used this person's link would no longer count beside them."""
    account = control.load(conn, account_id)
    leads = any(cell_id == account.managing_cell for _, cell_id in account.offices)
    return leads and _may_use_own_link(conn, issuer_id, account_id, day)


def tell_of_dependent(conn: Connection, actor: Actor, cell_id: str) -> None:
    """Notifies the cell's leaders of each one who does not count, before a member needs them."""
    leaders = accounts.leaders_of(conn, cell_id)
    for leader in dependent_leaders(conn, cell_id, actor.today):
        words = {"name": accounts.name_of(conn, leader), "link": PAGE}
        notify_accounts(conn, "leader_dependent", leaders, words, actor.now)


def _possible_users(conn: Connection, account_id: str, day: date) -> set[str]:
    """Returns the account, the leader whose link last opened it, that leader's, and so on."""
    users = {account_id}
    while (issuer_id := _issuing_leader(conn, account_id, day)) and issuer_id not in users:
        users.add(issuer_id)
        account_id = issuer_id
    return users


def _issuing_leader(conn: Connection, account_id: str, day: date) -> str | None:
    issuer_id = approvals.last_link_issuer(conn, account_id)
    return issuer_id if issuer_id and _may_use_own_link(conn, issuer_id, account_id, day) else None


def _may_use_own_link(conn: Connection, issuer_id: str, account_id: str, day: date) -> bool:
    if not approvals.ever_held_office(conn, issuer_id):
        return False
    return not control.allows(conn, issuer_id, "administer", account_id, day)
