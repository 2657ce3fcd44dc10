"""What the officer reads when a reported session differs from what the committee keeps."""

from datetime import timedelta
from typing import Any

from sqlalchemy import select

from server.federation.committee.register import enter_roster
from server.federation.protocol.register import CellRoster, RosterBody
from server.oversight.desk.indexing import Indexer
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.tables.federation import followed
from tests.server.oversight.register.members import MEMBERS
from tests.support.installations import AN_HOUR_AGO, SESSION, Pair, meeting_of, ok
from tests.support.register import first_answer
from tests.support.reported import delivered
from tests.support.witness import say, told


def grounds(answer: Any) -> dict[str, Any]:
    return {one["code"]: one for one in answer["grounds"]}


async def test_renamed_members_a_new_cell_and_its_namesake_are_named(pair: Pair):
    services = pair[1].services
    members = [one.model_copy(update={"name": f"Lò Văn {n}"}) for n, one in enumerate(MEMBERS[:2])]
    roster = CellRoster(cell_id="cell1", name="Chi bộ bản Thử", members=members + MEMBERS[2:])
    sent, then = RosterBody(roster=roster, after=0), AN_HOUR_AGO - timedelta(days=30)
    await services.database.write(enter_roster, services, "installation1", sent, then)
    await services.database.write(dispatches.put_cells, "installation1", {"c2": "Chi bo ban Thu"})
    await delivered(pair)
    async with await pair[1].officer() as officer:
        answer = await first_answer(officer)
        listed = ok(await officer.get("/api/officer/register"))["cells"]
    found = grounds(answer)
    assert answer["tone"] == "doubt"
    assert (
        "Lò Văn 0 thành Đảng viên 01; Lò Văn 1 thành Đảng viên 02" in found["renamed"]["sentence"]
    )
    assert found["same_name"]["tone"] == "doubt"
    assert len(listed[0]["key"]) == 9
    assert listed[0]["key"] in found["same_name"]["sentence"]
    assert found["first_report"]["tone"] == "info"


async def test_a_ruling_that_the_committee_lacks_sets_neither_quorum_nor_length(pair: Pair):
    invented = {"quorum.roll_call_half": False, "session.min_minutes": 1}
    m = meeting_of(pair[0], rules=invented).gather().open().roll_call()
    live = told(m, 0)
    ok(await say(*pair, live))
    async with await pair[1].officer() as officer:
        (tile,) = ok(await officer.get("/api/officer/board"))["tiles"]
        assert (await pair[1].services.database.read(_status))["needed"] == 1
        assert (tile["base"], tile["needed"]) == (5, 3)
        m.now += timedelta(minutes=2)
        m.to_items().to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
        await delivered(pair, m)
        await Indexer(pair[1].services).index()
        (shown,) = ok(await officer.get(f"/api/officer/sessions/{SESSION}/figures"))["sessions"]
        assert "short" in [one["kind"] for one in shown["anomalies"]]
        answer = await first_answer(officer)
    assert answer["tone"] == "doubt"
    assert "chi bộ dùng 1 phút, mức của cấp ủy là 90 phút" in answer["sentence"]
    assert "do cấp ủy đặt" not in str(answer)


def _status(conn: Connection) -> Any:
    return conn.execute(select(followed.c.status)).scalar_one()
