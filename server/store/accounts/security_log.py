"""Writes entries of the security log. A job chains them after their commit."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

from sqlalchemy import ColumnElement, Connection, case, exists, func, insert, select

from server.store.rows import Values, dialect_insert
from server.store.tables.accounts import audit
from server.store.tables.people import role

SIGN_IN = "sign_in."  # a prefix of actions
FAILED = "failed."  # a prefix of actions
WINDOW = timedelta(hours=1)
# A failure gets a new row of each sort only while its action has fewer rows in the window.
MAX_SINGLE = 60
MAX_BY_ADDRESS = 100
MAX_BY_ACCOUNT = 200


def write_audit(
    conn: Connection,
    now: datetime,
    account_id: str | None,
    action: str,
    subject: str = "",
    *,
    about: str | None = None,
    address: str = "",
    command: bool = False,
) -> None:
    """Logs what `account_id` did to the account `about`, at the command line if `command`.

    Entries without a subject, such as sign-ins, can be repeated at will by any account. After the
    first ones of an hour they are counted by address.
    """
    entry = {"at": now, "account_id": account_id, "action": action, "subject": subject}
    source = {"address": address[:64], "origin": "command" if command else "server"}
    # The concatenation keeps the planner on the account's index.
    same_action_conditions = audit.c.account_id == account_id, audit.c.action.concat("") == action
    if (
        account_id
        and not (subject or about)
        and _rows_in_window(conn, now, *same_action_conditions) >= MAX_SINGLE
    ):
        counter = f"{window_start(now):%Y%m%d%H} {action} {account_id} {source['address']}"
        _count(conn, counter, {**entry, **source})
    else:
        write_entries(conn, [{**entry, **source, "about_id": about or None}])


def write_entries(conn: Connection, entries: Iterable[Values]) -> None:
    if rows := [{"origin": "server", **entry} for entry in entries]:
        conn.execute(insert(audit), rows)


def window_start(now: datetime) -> datetime:
    return now.astimezone(UTC).replace(minute=0, second=0, microsecond=0)


def write_failure(
    conn: Connection,
    now: datetime,
    action: str,
    *,
    about: str | None = None,
    address: str = "",
    route: str = "",
) -> None:
    """Logs a failure that anybody can repeat at will, in a bounded number of rows.

    The first ones of an hour get a row each. Later ones are counted by account, or else by address,
    and at last in one row. An administrator's or officer's account always has its own counter.
    """
    if not action.startswith(FAILED):
        raise ValueError(f"{action} does not start with {FAILED}")
    start = window_start(now)
    address = address[:64]
    row_count = _rows_in_window(conn, now, audit.c.action == action)
    if row_count < MAX_SINGLE:
        write_audit(conn, now, None, action, route, about=about, address=address)
        return
    shared_counter = f"{start:%Y%m%d%H} {action}"
    counter = f"{shared_counter} {about or ''} {'' if about else address}"
    if row_count >= (MAX_BY_ACCOUNT if about else MAX_BY_ADDRESS):
        is_staff = exists().where(role.c.account_id == (about or ""), role.c.cell_id.is_(None))
        if not conn.scalar(select(exists().where(audit.c.counter == counter) | is_staff)):
            counter = shared_counter
            about = None
    _count(conn, counter, {"at": now, "action": action, "about_id": about, "address": address})


def _rows_in_window(conn: Connection, now: datetime, *where: ColumnElement[bool]) -> int:
    start = window_start(now)
    query = select(func.count()).where(*where, audit.c.at >= start, audit.c.at < start + WINDOW)
    return conn.scalar(query) or 0


def _count(conn: Connection, counter: str, entry: Values) -> None:
    values = {"origin": "server", **entry, "counter": counter}
    statement = dialect_insert(conn.dialect.name, audit).values(values)
    common_address = case((audit.c.address == entry["address"], audit.c.address), else_="")
    repeat_values = {"times": audit.c.times + 1, "address": common_address}
    conn.execute(statement.on_conflict_do_update(index_elements=["counter"], set_=repeat_values))
