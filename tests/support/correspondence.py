"""A reported session, the cell's people, and the exchange of messages about it."""

from datetime import UTC, datetime

import httpx
import pytest

from server.oversight.desk.indexing import Indexer
from server.store.database import Connection
from server.store.tables.meeting import summons
from server.store.tables.people import member, role
from tests.support.installations import SESSION, Installation, Pair, meeting_of, send_once
from tests.support.meeting import Meeting
from tests.support.reported import delivered
from tests.support.snapshots import from_snapshot

OPINION = "Đường ống nước đầu bản bị vỡ"
DOSSIER = f"/api/officer/sessions/{SESSION}"
CELL = "/api/officer/cells/installation1/cell1"


@pytest.fixture
async def reported(pair: Pair) -> Meeting:
    """A session delivered to the committee, which four of six attended and one spoke at."""
    return await from_snapshot(pair, _report_and_index)


async def _report_and_index(pair: Pair) -> Meeting:
    m = meeting_of(pair[0]).gather("p02", "p03", "p04").open().roll_call().to_items().to_vote()
    m.give("p03", "note", text=OPINION, person="p02", item="i2")
    m.give("p03", "petition", text="Xin hỗ trợ xi măng")
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    await pair[0].hold(await delivered(pair, m))
    for side in pair:
        await Indexer(side.services).index()
    return m


async def of_cell(side: Installation, office: str, person: str = "") -> httpx.AsyncClient:
    """Returns a client signed in as a cell member, summoned to the session as `person` if set."""
    client, now = await side.officer(office), datetime.now(UTC)

    def write(conn: Connection) -> None:
        grant = conn.execute(role.select().filter_by(role=office, cell_id=None)).one()
        conn.execute(role.update().filter_by(id=grant.id).values(cell_id="cell1"))
        member_id = f"member{int(person[1:])}" if person else grant.id
        values = {
            "id": member_id,
            "account_id": grant.account_id,
            "phone": grant.id,
            "kind": "official",
        }
        conn.execute(member.insert().values(**values, cell_id="cell1", created_at=now))
        if person:
            summoned = {"session_id": SESSION, "member_id": member_id, "person": person}
            conn.execute(summons.insert().values(**summoned, sent_at=now))

    await side.services.database.write(write)
    return client


async def exchange(side: Installation) -> None:
    await send_once(side.services, "cell_names", "dispatch")
