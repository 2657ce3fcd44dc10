"""Queries of the security log. `server/store/accounts/security_log.py` writes its entries."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Connection,
    bindparam,
    delete,
    func,
    literal,
    or_,
    select,
    tuple_,
    union,
    update,
)

from server.store.accounts.security_log import WINDOW, window_start
from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent, one_of
from server.store.tables.accounts import AccountRow, AuditRow, account, audit
from server.store.tables.ops import upkeep

_NEWEST_FIRST = audit.c.at.desc(), audit.c.n.desc()
_COUNT_LIMIT = 20_000  # rows, at which the count of a filter's matches stops


@dataclass(frozen=True, slots=True)
class Match:
    """A filter that selects the rows with any of the values in any of the columns."""

    columns: Sequence[str]
    values: Sequence[str]


@dataclass(frozen=True, slots=True)
class Selection:
    matches: Sequence[Match]  # in the order person, address, action
    since: datetime | None
    until: datetime | None


def newest(
    conn: Connection, selection: Selection, before: int | None, limit: int
) -> list[AuditRow]:
    """Returns the newest selected rows that are older than the row `before`.

    The match with the fewest rows leads the query. Each of its values is read from an index in
    time order, so the database never sorts a large result. If every match reaches the count
    limit, the first one leads, because its index also holds the columns of the later ones.
    """
    if not all(match.values for match in selection.matches):
        return []
    conditions = [audit.c.at >= selection.since] if selection.since else []
    if before:
        at = conn.scalar(select(audit.c.at).filter_by(n=before))
        position = tuple_(literal(at, audit.c.at.type), literal(before))
        conditions.append(tuple_(audit.c.at, audit.c.n) < position)
    if selection.until:
        conditions.append(audit.c.at < selection.until)
    query = select(audit).where(*conditions)
    if selection.matches:
        rarest_match, *other_matches = sorted(
            selection.matches, key=lambda match: _count_matching_rows(conn, match)
        )
        ordered_query = (
            select(audit.c.n)
            .where(*conditions, *map(_condition_without_index, other_matches))
            .order_by(*_NEWEST_FIRST)
        )
        parts = (
            ordered_query.where(audit.c[column] == value).limit(limit).subquery().select()
            for column in rarest_match.columns
            for value in rarest_match.values
        )
        query = select(audit).where(audit.c.n.in_(union(*parts)))
    return fetch_all(conn, AuditRow, query.order_by(*_NEWEST_FIRST).limit(limit))


def _count_matching_rows(conn: Connection, match: Match) -> int:
    row_queries = (
        select(audit.c.n).where(audit.c[name].in_(match.values)) for name in match.columns
    )
    counts = (
        select(func.count()).select_from(rows.limit(_COUNT_LIMIT).subquery())
        for rows in row_queries
    )
    return min(_COUNT_LIMIT, sum(conn.scalar(count) or 0 for count in counts))


def _condition_without_index(match: Match) -> ColumnElement[bool]:
    """Returns a match's condition. Appending "" keeps the query planner from using its index."""
    return or_(*(audit.c[column].concat("").in_(match.values) for column in match.columns))


def actions(conn: Connection) -> Iterator[str]:
    """Yields the distinct actions with one index lookup each; DISTINCT would read every row."""
    next_action_query = select(func.min(audit.c.action)).where(audit.c.action > bindparam("last"))
    action: str | None = ""
    while action := conn.scalar(next_action_query, {"last": action}):
        yield action


def find_accounts(conn: Connection, numbers: Sequence[str], name: str, limit: int) -> list[str]:
    name_conditions = (
        account.c.name.contains(form, autoescape=True) for form in (name, name.title())
    )
    query = select(account.c.id).where(or_(account.c.phone.in_(numbers), *name_conditions))
    return list(conn.scalars(query.limit(limit)))


def account_names(conn: Connection) -> Iterator[tuple[str, str]]:
    return ((id_, name) for id_, name in conn.execute(select(account.c.id, account.c.name)).all())


def member_deletions(conn: Connection) -> list[AuditRow]:
    return fetch_all(conn, AuditRow, select(audit).filter_by(action="member.delete"))


def roster_subjects(conn: Connection, beginnings: Collection[str]) -> list[str]:
    """Returns the distinct subjects of the roster's entries that begin with one of these texts."""
    roster_actions = [action for action in actions(conn) if action.startswith("member.")]
    conditions = (audit.c.subject.startswith(text, autoescape=True) for text in beginnings)
    query = select(audit.c.subject).where(audit.c.action.in_(roster_actions), or_(*conditions))
    return list(conn.scalars(query.distinct()))


def accounts(conn: Connection, ids: Collection[str]) -> list[AccountRow]:
    return fetch_all(conn, AccountRow, select(account).where(one_of(account.c.id, ids)))


def latest(conn: Connection, /, **column_values: object) -> AuditRow | None:
    query = select(audit).filter_by(**column_values).order_by(*_NEWEST_FIRST)
    return fetch_first(conn, AuditRow, query.limit(1))


def lock_value(conn: Connection, name: str, now: datetime) -> Any:
    """Locks a key of `key_values` and returns its value, which is empty at first."""
    insert_if_absent(conn, upkeep, {"name": name, "value": {}, "at": now})
    return conn.scalar(select(upkeep.c.value).filter_by(name=name).with_for_update())


def lock_unchained(conn: Connection, now: datetime, limit: int) -> list[AuditRow]:
    """Returns the oldest rows outside the chain, except the counters of the current window."""
    start = window_start(now)
    is_final = audit.c.counter.is_(None) | (audit.c.at < start) | (audit.c.at >= start + WINDOW)
    query = select(audit).where(audit.c.seq.is_(None), is_final).order_by(audit.c.n)
    return fetch_all(conn, AuditRow, query.limit(limit).with_for_update(skip_locked=True))


def set_hashes(conn: Connection, rows: Sequence[Values]) -> None:
    statement = update(audit).where(audit.c.n == bindparam("row")).values(counter=None)
    conn.execute(statement, rows)


def chained(conn: Connection, after: int, last: int, limit: int) -> list[AuditRow]:
    query = select(audit).where(audit.c.seq > after, audit.c.seq <= last).order_by(audit.c.seq)
    return fetch_all(conn, AuditRow, query.limit(limit))


def ends(conn: Connection) -> list[AuditRow]:
    """Returns the first and the last chained row, or nothing."""
    query = select(audit).where(audit.c.seq.is_not(None)).limit(1)
    orders = audit.c.seq.asc(), audit.c.seq.desc()
    return [row for order in orders for row in fetch_all(conn, AuditRow, query.order_by(order))]


def delete_through(conn: Connection, seq: int) -> None:
    conn.execute(delete(audit).where(audit.c.seq <= seq))
