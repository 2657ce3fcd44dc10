"""An in-person session as the committee sees it: its calendar entry and its petition."""

from types import SimpleNamespace

from server.meeting.followup.open_tasks import answers_for
from server.oversight.desk.indexing import Indexer
from tests.server.oversight.portal.grants import standing
from tests.support.correspondence import DOSSIER, exchange, of_cell
from tests.support.installations import Pair, meeting_of, ok
from tests.support.reported import delivered


async def test_cell_gets_petition_answer_and_unassigned_officer_sees_no_calendar(pair: Pair):
    m = meeting_of(pair[0], mode="in_room").gather().open().roll_call().to_items().to_vote()
    m.give("p03", "petition", text="Sửa cầu").voted(p01="approve").to_close()
    await pair[0].hold(await delivered(pair, m))
    await Indexer(pair[1].services).index()
    async with await pair[1].officer() as officer, await of_cell(pair[0], "secretary") as leader:
        checks = ok(await officer.get(f"{DOSSIER}/verdict"))["checks"]
        assert not [check for check in checks if check["level"] == "broken"]
        answer = {"kind": "petition_answer", "petition": "k1", "text": "Sửa trong quý I."}
        ok(await officer.post(f"{DOSSIER}/dispatches", json=answer))
        await exchange(pair[0])
        (petition,) = ok(await leader.get("/api/cells/cell1/calendar"))["petitions"]
        following = SimpleNamespace(kind="monthly", cell_id="cell1")
        (brought,) = await pair[0].services.database.read(answers_for, following)
        assert petition["answer"] == brought.answer == answer["text"]

        (cell,) = ok(await officer.get("/api/officer/calendars"))["cells"]
        assert any("cấp trên đã nhận báo cáo" in duty["sentence"] for duty in cell["duties"])
        await standing(pair[1], "another", "none")
        assert ok(await officer.get("/api/officer/calendars"))["cells"] == []
