"""Three years of a province's monthly sessions, as rows in its committee's database.

The rows are what the worker would have left; no log or report stands behind them. Two communes are
written one by one, and PostgreSQL copies those.
"""

import random
from collections import defaultdict
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

from sqlalchemy import Table, func, select

from server.base.search_terms import Passage
from server.base.tree import ALWAYS
from server.demo.seed import DOCUMENTS
from server.documents.search import queries as search_queries
from server.documents.search.tables import passage
from server.meeting.followup.session_summary import Roll
from server.oversight.desk.figures import StoredFigures
from server.oversight.desk.indexing import INDEX_VERSION
from server.oversight.desk.models import SessionFigures
from server.oversight.desk.queries import figures_row
from server.oversight.desk.tables import session_figures
from server.store.bodies.tree import change_body, own_body
from server.store.database import Connection
from server.store.tables.bodies import body, body_parent, cell_body
from server.store.tables.federation import peer, told_cell
from server.store.tables.oversight import followed, inbox, summary, verdict_summary

WRITTEN, CELLS, MEMBERS, MONTHS, PASSAGES = 2, 30, 30, 36, 40
WORDS = " ".join(DOCUMENTS.values()).split()
MARK = {"tone": "good", "headline": "Đúng quy định", "sentence": "Buổi họp đủ điều kiện."}
COPIED = (body, body_parent, peer, cell_body, told_cell)
LARGE = (followed, inbox, summary, session_figures, verdict_summary, passage)
Rows = Iterator[tuple[Table, Any]]


def _session(cell: dict[str, str], name: str, number: int, at: datetime, open_: bool) -> Rows:
    chance = random.Random(number)
    key = {"peer_id": cell["peer_id"], "session_id": f"s{number}"}
    common = key | cell | {"cell_name": name, "starts_at": at, "title": "Sinh hoạt thường kỳ"}
    yield followed, common | {"stage": "closed", "status": {"opened": True}, "heard_at": at}
    report = {
        "number": number,
        "sha256": "",
        "blob": "inbox/none",
        "receipt": "",
        "received_at": at,
    }
    yield inbox, key | report | {"state": "received" if open_ else "accepted"}
    yield verdict_summary, key | {"version": number, "checked_at": at, "marks": [MARK] * 3}
    came = [f"{cell['cell_id']}m{n:016}" for n in range(chance.randint(MEMBERS - 5, MEMBERS))]
    figures = SessionFigures(
        expected=MEMBERS,
        attended=len(came),
        minutes=chance.randint(85, 140),
        speakers=chance.randint(3, 12),
        lead_hours=chance.randint(20, 96),
    )
    times = dict.fromkeys(("opened_at", "roll_at", "ended_at"), at)
    roll = Roll(kind="monthly", ended_at=at, came=came, absent={})
    indexed = StoredFigures(
        figures=figures, **times, least_minutes=90, least_lead_hours=24, roll=roll
    )
    stored = indexed.model_dump(mode="json")
    yield summary, common | {"version": number, "reckoning": INDEX_VERSION, "figures": stored}
    yield session_figures, figures_row(*key.values(), stored)
    for n in range(PASSAGES):
        opinion = Passage(
            "opinion", " ".join(chance.choices(WORDS, k=16)), at + timedelta(minutes=n)
        )
        yield passage, {"session_id": key["session_id"], **search_queries.row_of(opinion)}


def _commune(n: int, root: str, now: datetime) -> Rows:
    """Yields the rows of one commune, its installation, its cells and their sessions."""
    own, since = f"b{n}", {"since": ALWAYS}
    yield body, {"id": own, "level": "commune", "name": f"Đảng ủy xã {n}", **since}
    yield body_parent, {"body_id": own, "parent_id": root, **since}
    paired = {"enrolled_at": now, "confirmed_at": now, "body_id": own}
    yield peer, {"id": f"p{n}", "kind": "cell", "key_id": "", **paired}
    for k in range(n * CELLS, (n + 1) * CELLS):
        cell, name = {"peer_id": f"p{n}", "cell_id": f"c{k}"}, f"Chi bộ bản {k}"
        yield cell_body, cell | {"body_id": own, **since}
        yield told_cell, cell | {"name": name}
        for month in range(MONTHS):
            at = now - timedelta(days=30 * month, minutes=120 + k)
            yield from _session(cell, name, k * MONTHS + month, at, month == 0)


def generate(conn: Connection) -> None:
    rows, root = defaultdict[Table, list[Any]](list), own_body(conn)
    change_body(conn, root, {"level": "province"})
    for n in range(WRITTEN):
        for table, row in _commune(n, root, datetime.now(UTC)):
            rows[table].append(row)
    for table, values in rows.items():
        conn.execute(table.insert(), values)


def copy(conn: Connection, communes: int, to: int) -> None:
    """Grows the province from `communes` to `to` communes by copying; new ids begin with x."""
    run = conn.exec_driver_sql
    run("SET LOCAL maintenance_work_mem = '1GB'")
    # Building an index at once is far cheaper than adding to it row by row.
    indexes = run(
        "SELECT indexname, indexdef FROM pg_indexes WHERE indexdef NOT LIKE 'CREATE UNIQUE%%' "
        "AND tablename = ANY(%s)",
        ([table.name for table in LARGE],),
    ).all()
    for name, _ in indexes:
        run(f"DROP INDEX {name}")
    copies = func.generate_series(communes // WRITTEN, to // WRITTEN - 1)
    series = copies.table_valued("n").render_derived()
    for table in (*COPIED, *LARGE):
        unique = ("id", "body_id", "peer_id", "cell_id", "session_id")
        ids = [
            column for column in table.c if column.name in unique and column is not body.c.peer_id
        ]
        values: dict[str, Any] = {column.name: column for column in table.c if column.name != "n"}
        values |= {column.name: func.concat("x", series.c.n, column) for column in ids}
        for name in {"number", "version"} & values.keys():
            values[name] += series.c.n * (WRITTEN * CELLS * MONTHS)
        if table is body:
            values["name"] = func.concat(body.c.name, "-", series.c.n)
        written = ids[0].not_like("x%") & (ids[0] != own_body(conn))
        first = select(*values.values()).join_from(table, series, written).order_by(series.c.n)
        conn.execute(table.insert().from_select(list(values), first))
    for _, definition in indexes:
        run(definition)
