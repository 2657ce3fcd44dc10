"""Writes entries of the security log. A job chains them after their commit."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

from sqlalchemy import Connection, case, exists, func, insert, select

from server.store.rows import Values, dialect_insert
from server.store.tables.accounts import audit
from server.store.tables.people import role

SIGN_IN, FAILED = "sign_in.", "failed."  # prefixes of actions
WINDOW = timedelta(hours=1)
# A failure gets a new row of each sort only while its action has fewer rows in the window.
MAX_SINGLE, MAX_BY_ADDRESS, MAX_BY_ACCOUNT = 60, 100, 200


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
    """Logs what `account_id` did to the account `about`. `command`: at the command line."""
    entry = {"at": now, "account_id": account_id, "action": action, "subject": subject}
    source = {"address": address[:64], "origin": "command" if command else "server"}
    write_entries(conn, [{**entry, **source, "about_id": about}])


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
    start, address = window_start(now), address[:64]
    recent = audit.c.action == action, audit.c.at >= start, audit.c.at < start + WINDOW
    rows = conn.scalar(select(func.count()).where(*recent)) or 0
    if rows < MAX_SINGLE:
        write_audit(conn, now, None, action, route, about=about, address=address)
        return
    shared = f"{start:%Y%m%d%H} {action}"
    counter = f"{shared} {about or ''} {'' if about else address}"
    if rows >= (MAX_BY_ACCOUNT if about else MAX_BY_ADDRESS):
        staff = exists().where(role.c.account_id == (about or ""), role.c.cell_id.is_(None))
        if not conn.scalar(select(exists().where(audit.c.counter == counter) | staff)):
            counter, about = shared, None
    first = dialect_insert(conn.dialect.name, audit).values(
        at=now, action=action, about_id=about, address=address, origin="server", counter=counter
    )
    common_address = case((audit.c.address == address, address), else_="")
    again = {"times": audit.c.times + 1, "address": common_address}
    conn.execute(first.on_conflict_do_update(index_elements=["counter"], set_=again))
