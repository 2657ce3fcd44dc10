"""Numbers an installation's dossiers within each year. A dossier keeps its number."""

from collections import Counter
from dataclasses import asdict

from sqlalchemy import Connection, func, select

from server.archive import queries
from server.archive.tables import DossierNumberRow, dossier_number
from server.base.times import vietnam_day
from server.store.rows import fetch_all, fetch_first, insert_if_absent

_LAST_NUMBERS = select(dossier_number.c.year, func.max(dossier_number.c.number)).group_by(
    dossier_number.c.year
)


def number_new_dossiers(conn: Connection) -> None:
    """Gives each ended session that has no number the next one of the year in which it was held."""
    # Rows are skipped if another process took their numbers meanwhile, so this looks again.
    while sessions := queries.sessions_without_dossier_number(conn):
        last_numbers = Counter(dict(conn.execute(_LAST_NUMBERS).all()))
        rows = []
        for session in sessions:
            year = vietnam_day(session.meets_at).year
            last_numbers[year] += 1
            rows.append(asdict(DossierNumberRow(session.session_id, year, last_numbers[year])))
        insert_if_absent(conn, dossier_number, *rows)


def restore(conn: Connection, number: DossierNumberRow) -> None:
    """Takes back a number that a restore lost, unless it or its session is already listed."""
    insert_if_absent(conn, dossier_number, asdict(number))


def get(conn: Connection, session_id: str) -> DossierNumberRow | None:
    query = select(dossier_number).filter_by(session_id=session_id)
    return fetch_first(conn, DossierNumberRow, query)


def by_session(conn: Connection) -> dict[str, DossierNumberRow]:
    rows = fetch_all(conn, DossierNumberRow, select(dossier_number))
    return {row.session_id: row for row in rows}
