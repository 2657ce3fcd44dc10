"""Moves or cancels a convened session, and reads what was logged and sent."""

from datetime import datetime, timedelta
from typing import Any

import pytest

from server.oversight.exports.cell import _exported_entry
from server.store.meeting import events as event_store
from server.store.tables.federation import peer
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.session import read_session
from tests.support.convening import SESSION, STARTS, Cell
from tests.support.desk import NOW
from voting.signing import canonical_bytes

LATER = STARTS + timedelta(days=7)


@pytest.fixture
async def held(cell: Cell) -> str:
    """The id of a convened session, whose summons member 3 has answered."""
    await cell.desk.services.database.write(a_committee)
    await cell.authorise()
    draft = await cell.draft()
    await cell.desk("POST", SESSION + "/convene", session_id=draft.id)
    cell.become(3)
    await cell.desk("GET", SESSION, session_id=draft.id)
    await cell.desk("POST", SESSION + "/reply", {"coming": True}, session_id=draft.id)
    cell.become(0)
    return str(draft.id)


def a_committee(conn: Any) -> None:
    row = {"id": "xã", "kind": "committee", "key_id": "k", "enrolled_at": NOW}
    conn.execute(peer.insert().values(**row, confirmed_at=NOW))


async def move(cell: Cell, session_id: str, to: datetime = LATER, **more: Any) -> Any:
    body = {"starts_at": to.isoformat(), "place": "Trực tuyến", "reason": "Bão số 12"} | more
    return await cell.desk("POST", SESSION + "/reschedule", body, session_id=session_id)


async def cancel(cell: Cell, session_id: str, reason: str = "Bão số 12") -> Any:
    return await cell.desk("POST", SESSION + "/cancel", {"reason": reason}, session_id=session_id)


async def told(cell: Cell, n: int) -> list[str]:
    """Returns the texts of member n's notices, except those about roles."""
    before = cell.desk.principal
    cell.become(n)
    notices = (await cell.desk("GET", "/api/me/notices")).notices
    cell.desk.principal = before
    return [notice.text for notice in notices if "nhiệm vụ" not in notice.text]


async def log_of(cell: Cell, session_id: str) -> list[str]:
    """Verifies a session's log and returns the types of its entries."""
    entries = await cell.desk.services.database.read(event_store.entries_after, session_id, 0)
    findings = Findings()
    log = read_log([canonical_bytes(_exported_entry(entry)) for entry in entries], findings)
    assert read_session(log, findings) is not None
    assert findings.intact, findings.found
    return [entry.type for entry in entries]
