"""Queries for who may manage an account's credentials; see `server.base.account_control`."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date

from sqlalchemy import BindParameter, Connection, bindparam, select

from server.accounts.identity.queries import approvals
from server.base.account_control import Account, Entry, Giver, Power, Roles, may
from server.base.errors import Conflict, Forbidden, Refused
from server.base.texts import say
from server.store import key_values
from server.store.accounts import accounts, people, permissions
from server.store.bodies import administration
from server.store.bodies.administration import Managed
from server.store.bodies.tree import body_of_cell, tree_on
from server.store.rows import fetch_all
from server.store.tables.accounts import account as account_table
from server.store.tables.people import MemberRow, member
from voting.translatable import join

MOST_NAMED = 3
_ID: BindParameter[str] = bindparam("id")
_LOCK = select(account_table.c.id).filter_by(id=_ID).with_for_update(key_share=True)
_ENTRIES = (
    select(member)
    .where((member.c.account_id == _ID) | (member.c.waiting_account_id == _ID))
    .order_by(member.c.id)
)


def lock(conn: Connection, account_id: str) -> None:
    conn.execute(_LOCK, {"id": account_id})


def entries_of(conn: Connection, account_id: str) -> list[MemberRow]:
    """Returns all roster entries of an account, including former and pending ones."""
    return fetch_all(conn, MemberRow, _ENTRIES, {"id": account_id})


def as_entries(rows: Iterable[MemberRow]) -> tuple[Entry, ...]:
    return tuple(
        Entry(row.id, row.cell_id, row.control, row.left_reason if row.left_at else "")
        for row in rows
    )


def load(conn: Connection, account_id: str) -> Account:
    entries = as_entries(entries_of(conn, account_id))
    staff_roles = frozenset(administration.staff_roles(conn, account_id))
    account = Account(account_id, entries, _offices(conn, account_id), staff_roles)
    if entries and not account.home and key_values.get(conn, people.MANAGER_LOST + account_id):
        account = replace(account, home_lost=True)
    return replace(account, home_has_leader=bool(_home_leaders(conn, account)))


def _offices(conn: Connection, account_id: str) -> Roles:
    roles = permissions.roles_held(conn, account_id)
    return frozenset((role, cell_id) for role, cell_id in roles if cell_id)


def _home_leaders(conn: Connection, account: Account) -> set[str]:
    if account.home is None:
        return set()
    return approvals.active_holders(conn, permissions.LEADERS, account.home.cell_id) - {account.id}


def _administrator(conn: Connection, managed: Managed, account: Account, day: date) -> Giver:
    cells = {entry.cell_id for entry in account.entries}
    managed_cells = frozenset(
        cell for cell in cells if body_of_cell(conn, ("", cell), day) in managed
    )
    bodies = managed.bodies | managed.ended
    return Giver(
        "", is_staff=True, administers_all=managed.whole, cells=managed_cells, bodies=bodies
    )


def _giver(conn: Connection, giver_id: str, account: Account, day: date) -> Giver:
    giver = Giver(giver_id)
    if administration.staff_roles(conn, giver_id):
        giver = _administrator(conn, administration.managed_by(conn, giver_id, day), account, day)
    return replace(giver, id=giver_id, offices=_offices(conn, giver_id))


def allows(
    conn: Connection, giver_id: str | None, power: Power, account_id: str, day: date
) -> bool:
    account = load(conn, account_id)
    return may(_giver(conn, giver_id or "", account, day), power, account)


def administers(conn: Connection, managed: Managed, account_id: str, day: date) -> bool:
    """Returns whether the administrator of the `managed` subtree may administer the account."""
    if managed.whole:
        return True
    account = load(conn, account_id)
    return may(_administrator(conn, managed, account, day), "administer", account)


def require(
    conn: Connection, giver_id: str | None, power: Power, account_id: str, day: date
) -> None:
    """Locks the account; raises Refused unless the actor has the permission `power` over it."""
    lock(conn, account_id)
    if not allows(conn, giver_id, power, account_id, day):
        raise refusal(conn, power, account_id, day)


def holders(conn: Connection, power: Power, account_id: str, day: date) -> list[str]:
    """Returns other active people with the permission `power` over the account, leaders first."""
    account = load(conn, account_id)
    tree = tree_on(conn, day)
    places = {body_of_cell(conn, ("", entry.cell_id), day) for entry in account.entries}
    places |= {tree.root, *(body_id for _, body_id in account.staff_roles)}
    above = {body_id for place in places for body_id in tree.chain(tree.heir(place))}
    staff = administration.staff_of(conn, administration.ADMINISTRATORS, above, active=True)
    nearby_ids = dict.fromkeys(
        [*sorted(_home_leaders(conn, account)), *sorted(staff - {account_id})]
    )
    return [
        person for person in nearby_ids if may(_giver(conn, person, account, day), power, account)
    ]


def names(conn: Connection, account_ids: Iterable[str]) -> str:
    account_names = [accounts.name_of(conn, person) for person in list(account_ids)[:MOST_NAMED]]
    return join(account_names, say("control.or")) or say("control.administrator")


def refusal(conn: Connection, power: Power, account_id: str, day: date) -> Refused:
    """Builds the error for a missing permission over an account, naming who can help."""
    cell_id = load(conn, account_id).managing_cell
    if helpers := holders(conn, power, account_id, day):
        text = "account_elsewhere" if cell_id else "account_of_no_cell"
    elif cell_id is None:
        text = "account_unmanaged"
        helpers = holders(conn, "consent", account_id, day)
    elif helpers := holders(conn, "vouch", account_id, day):
        text = "account_needs_reset"
    else:
        text = "account_without_leader"
        helpers = holders(conn, "administer", account_id, day)
    kind = Conflict if power == "contact" else Forbidden
    cell = accounts.cell_name(conn, cell_id or "") or ""
    return kind("account_elsewhere", cell=cell, names=names(conn, helpers)).with_message(text)


def link_givers(conn: Connection, account_id: str) -> set[str]:
    """Returns everybody who has issued a link that sets the account's password."""
    return set(filter(None, conn.scalars(approvals.link_giver_ids([account_id]))))
