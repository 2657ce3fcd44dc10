"""The verdict when a reported session differs from the committee's register and rulings."""

from datetime import timedelta
from typing import Any

from sqlalchemy import select

from server.federation.committee.register import enter_roster
from server.federation.protocol.register import CellRoster, RosterBody
from server.oversight.desk.indexing import Indexer
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.tables.oversight import followed
from tests.server.oversight.register.members import MEMBERS
from tests.support.countersigning import say, told
from tests.support.installations import AN_HOUR_AGO, SESSION, Pair, meeting_of, ok
from tests.support.register import first_answer
from tests.support.reported import delivered


def grounds(answer: Any) -> dict[str, Any]:
    return {ground["code"]: ground for ground in answer["grounds"]}


async def test_verdict_flags_renamed_members_new_cell_and_duplicate_cell_name(pair: Pair):
    services = pair[1].services
    members = [row.model_copy(update={"name": f"Lò Văn {n}"}) for n, row in enumerate(MEMBERS[:2])]
    roster = CellRoster(cell_id="cell1", name="Chi bộ bản Thử", members=members + MEMBERS[2:])
    sent, then = RosterBody(roster=roster, after=0), AN_HOUR_AGO - timedelta(days=30)
    await services.database.write(enter_roster, services, "installation1", sent, then)
    await services.database.write(dispatches.put_cells, "installation1", {"c2": "Chi bo ban Thu"})
    await delivered(pair)
    async with await pair[1].officer() as officer:
        answer = await first_answer(officer)
        listed = ok(await officer.get("/api/officer/register"))["cells"]
    by_code = grounds(answer)
    assert answer["tone"] == "doubt"
    assert (
        "Lò Văn 0 thành Đảng viên 01; Lò Văn 1 thành Đảng viên 02" in by_code["renamed"]["sentence"]
    )
    assert by_code["same_name"]["tone"] == "doubt"
    assert len(listed[0]["key"]) == 9
    assert listed[0]["key"] in by_code["same_name"]["sentence"]
    assert by_code["first_report"]["tone"] == "info"


async def test_committee_applies_own_quorum_and_length_despite_cells_invented_ruling(pair: Pair):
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
        assert "short" in [anomaly["kind"] for anomaly in shown["anomalies"]]
        answer = await first_answer(officer)
    assert answer["tone"] == "doubt"
    doubts = " ".join(row["sentence"] for row in answer["grounds"] if row["tone"] == "doubt")
    assert "chi bộ dùng 1 phút, mức của cấp ủy là 90 phút" in doubts
    assert "do cấp ủy đặt" not in str(answer)


def _status(conn: Connection) -> Any:
    return conn.execute(select(followed.c.status)).scalar_one()
