"""Helpers that store cells' reports at a committee and create officers who can sign."""

import io
from datetime import UTC, date, datetime, time
from itertools import count
from typing import Any

import httpx
from argon2 import PasswordHasher
from python_calamine import load_workbook

from server.base.times import VIETNAM
from server.base.tree import ALWAYS, Body, Level
from server.meeting.followup.session_summary import Absent, Roll
from server.oversight.desk import queries as desk_queries
from server.oversight.desk.figures import StoredFigures
from server.oversight.desk.models import SessionFigures
from server.oversight.desk.queries import UnsummarisedSession
from server.store.bodies import tree
from server.store.database import Connection
from server.store.rows import insert_if_absent
from server.store.tables.accounts import account
from server.store.tables.federation import peer, told_cell
from server.store.tables.oversight import followed, inbox, verdict_summary
from server.store.tables.people import role
from tests.support.installations import Installation, ok

MONTH, PEER, PASSWORD = "2025-03", "cells", "hoa ban trang 1954"
LONG_AGO, ABSENT = datetime(2025, 1, 1, tzinfo=UTC), "Lò Văn Vắng"
_numbers = count(1)


def add_body(conn: Connection, body_id: str, parent: str, level: Level = "commune") -> None:
    body = Body(body_id, level, f"Đảng ủy xã {body_id}", "", ALWAYS, None, "", "")
    tree.create_body(conn, body, parent)


def add_cell(conn: Connection, cell: str, body_id: str = "", name: str = "") -> None:
    paired = {"enrolled_at": LONG_AGO, "confirmed_at": LONG_AGO}
    insert_if_absent(conn, peer, {"id": PEER, "kind": "cell", "key_id": "", **paired})
    conn.execute(
        told_cell.insert().values(peer_id=PEER, cell_id=cell, name=name or f"Chi bộ {cell}")
    )
    if body_id:
        tree.place_cell(conn, (PEER, cell), body_id, ALWAYS)


def announce(conn: Connection, cell: str, day: str, stage: str, opened: bool = True) -> datetime:
    """Stores a scheduled session at 00:30 in Vietnam (the day before in UTC); returns that."""
    at = datetime.combine(date.fromisoformat(day), time(0, 30), VIETNAM)
    key = {"peer_id": PEER, "session_id": f"{cell}-{day}", "cell_id": cell}
    names = {"cell_name": f"Chi bộ {cell}", "title": f"Kỷ luật đồng chí {ABSENT}"}
    times = {"starts_at": at, "heard_at": at}
    conn.execute(
        followed.insert(), key | names | times | {"stage": stage, "status": {"opened": opened}}
    )
    return at


def report(
    conn: Connection,
    cell: str,
    day: str,
    attended: int | None = 18,
    tone: str | None = "good",
    kind: str = "monthly",
    petitions: tuple[str, ...] = (),
    month: str | None = None,
    **more: int,
) -> str:
    """Stores a received report of a cell of twenty, and returns the session's id.

    `attended=None` means an unreadable log, and `tone=None` an unchecked report.
    """
    at, session_id, number = announce(conn, cell, day, "closed"), f"{cell}-{day}", next(_numbers)
    key = {"peer_id": PEER, "session_id": session_id}
    stored = {"number": number, "sha256": "", "blob": "", "receipt": "", "received_at": at}
    conn.execute(inbox.insert(), key | stored)
    figures = None
    if attended is not None:
        numbers = SessionFigures(
            expected=20, attended=attended, minutes=90, speakers=5, lead_hours=None, **more
        )
        roll = Roll(
            kind=kind, ended_at=at, came=[], absent={"m": Absent(name=ABSENT, excused=False)}
        )
        times = dict.fromkeys(("opened_at", "roll_at", "ended_at"), at)
        kept = StoredFigures(
            figures=numbers, **times, least_minutes=90, least_lead_hours=24, roll=roll, month=month
        )
        figures = kept.model_dump(mode="json")
    desk_queries.put(
        conn, UnsummarisedSession(session_id, PEER, cell, "", "", at, number), 1, figures
    )
    desk_queries.put_petitions(
        conn, session_id, {f"k{n}": text for n, text in enumerate(petitions)}
    )
    if tone:
        marks = [{"tone": mark, "headline": "", "sentence": ""} for mark in ("good", tone, "info")]
        conn.execute(verdict_summary.insert(), key | {"version": number, "marks": marks})
    return session_id


async def officer_of(
    site: Installation, body_id: str | None = None, name: str = "Lò Thị Mai"
) -> httpx.AsyncClient:
    """Returns the client of a signed-in officer whose password unlocks a signing key."""
    client = await site.officer()
    me = ok(await client.get("/api/me"))["account_id"]

    def write(conn: Connection) -> None:
        hashed = PasswordHasher(1, 8, 1).hash(PASSWORD)
        conn.execute(account.update().filter_by(id=me).values(name=name, password_hash=hashed))
        conn.execute(role.update().filter_by(account_id=me).values(body_id=body_id))

    await site.services.database.write(write)
    site.services.rate_limiter.enforced = False
    return client


def month_url(body_id: str, month: str = MONTH) -> str:
    return f"/api/officer/bodies/{body_id}/months/{month}"


def sheet_of(workbook: bytes, name: str) -> list[dict[str, Any]]:
    """Returns an XLSX sheet's rows as dicts by column header; formulas give their results."""
    sheet = load_workbook(io.BytesIO(workbook)).get_sheet_by_name(name, load_merged_cells=False)
    head, *rows = sheet.to_python()
    return [dict(zip(head, row, strict=True)) for row in rows]


async def sign(officer: httpx.AsyncClient, url: str, **change: str) -> httpx.Response:
    shown = ok(await officer.get(f"{url}/draft"))["sha256"]
    body = {"sha256": shown, "way": "server", "secret": PASSWORD}
    return await officer.post(f"{url}/signature", json=body | change)
