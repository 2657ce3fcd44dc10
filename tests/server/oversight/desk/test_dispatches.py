"""Dispatches from the committee to a cell, and the cell's replies."""

from datetime import UTC, datetime, timedelta

import typst
from sqlalchemy import func

from server.store.accounts import people
from server.store.federation import dispatch_envelopes, dispatches
from server.store.tables.federation import dispatch
from tests.server.oversight.desk.dispatches import OURS, REMARKS, send, tasks
from tests.server.oversight.portal.grants import standing
from tests.support.correspondence import CELL, exchange, of_cell
from tests.support.installations import Pair, ok, signed_post
from tests.support.meeting import Meeting


async def test_officers_conclusion_must_reference_finding_and_cells_answer(
    pair: Pair, reported: Meeting
):
    moment = reported.state.roll_at
    finding = {"kind": "finding", "text": "Vì sao vắng hai người?", "moment": moment.isoformat()}
    async with await pair[1].officer() as officer, await of_cell(pair[0], "secretary") as leader:
        for _ in range(2):  # the first answer was lost
            (sent,) = ok(await officer.post(REMARKS, json=finding))["threads"]
        assert sent["received_at"] is None
        await exchange(pair[0])
        assert "giải trình" in ok(await leader.get("/api/me/notices"))["notices"][0]["text"]
        received = ok(await leader.get(OURS))["threads"][0]["dispatch"]
        assert (received, received["intact"]) == (sent["dispatch"], True)
        assert datetime.fromisoformat(received["moment"]) == moment
        ok(await leader.post(f"{OURS}/{received['id']}/answer", json={"text": "Do mưa lũ."}))
        await exchange(pair[0])
        assert "answered" in await tasks(officer)
        conclusion = {"kind": "conclusion", "text": "Đạt yêu cầu.", "seen": [received["id"]]}
        assert (await officer.post(REMARKS, json=conclusion)).json()["code"] == "dispatch_unseen"
        (answer,) = ok(await officer.get(REMARKS))["threads"][0]["answers"]
        assert (answer["text"], answer["by"]) == ("Do mưa lũ.", "secretary")
        conclusion["seen"].append(answer["id"])
        ok(await officer.post(REMARKS, json=conclusion))
        assert "answered" not in await tasks(officer)
        await exchange(pair[0])
        last, first = both = ok(await leader.get(OURS))["threads"]
        assert list(last["dispatch"]["rests_on"]) == conclusion["seen"]
        assert first["concluded"]
        assert both == ok(await officer.get(REMARKS))["threads"]


async def test_new_cell_receives_online_permit_with_enclosed_pdf(pair: Pair):
    now, pdf = datetime.now(UTC), typst.compile(b"Permit")
    cell = {"id": "cell1", "name": "Chi bộ mới", "created_at": now}
    await pair[0].services.database.write(people.create_cell, cell)
    await exchange(pair[0])
    async with await pair[1].officer() as officer, await of_cell(pair[0], "deputy") as leader:
        assert ok(await officer.get("/api/officer/cells"))["cells"][0]["name"] == "Chi bộ mới"
        file = ok(await officer.post("/api/officer/enclosures", files={"file": pdf}))["sha256"]
        permit = {"number": "12-CV/ĐU", "until": f"{now + timedelta(days=90):%F}", "file": file}
        for wrong, code in (({"until": "2020-01-01"}, "permit"), ({"file": "0" * 64}, "file")):
            refused = await send(officer, "permit", "Đồng ý", **permit | wrong)
            assert refused.json()["code"] == f"dispatch_{code}"
        ok(await send(officer, "permit", "Đồng ý", **permit))
        await exchange(pair[0])
        (row,) = ok(await leader.get("/api/cells/cell1/authorisations"))["authorisations"]
        assert (row["issuer"], row["valid_until"]) == ("Đảng ủy xã Thử", permit["until"])
        assert (await leader.get(f"{OURS}/{row['id']}.pdf")).content == pdf
        assert ok(await officer.get(f"{CELL}/dispatches"))["threads"][0]["received_at"]
        await standing(pair[1], "another", "cell")
        assert (await send(officer, "notice", "Họp")).json()["code"] == "dispatch_cell"


async def test_cell_drops_altered_dispatch_and_refetches_valid_one_after_losing_it(
    pair: Pair, reported: Meeting
):
    below, above = (side.services for side in pair)
    async with await pair[1].officer() as officer:
        for title in ("Altered", "Whole"):
            ok(await send(officer, "notice", title))
        alter = dispatch.update().values(body=func.replace(dispatch.c.body, "Altered", "Other"))
        await above.database.write(lambda conn: conn.execute(alter))
        for _ in range(2):
            await below.database.write(lambda conn: conn.execute(dispatch.delete()))
            await exchange(pair[0])
            (received,) = await below.database.read(dispatches.find, kind="notice")
            assert dispatch_envelopes.parse_dispatch(received).title == "Whole"
        shown = ok(await officer.get(f"{CELL}/dispatches"))["threads"]
        assert [thread["dispatch"]["intact"] for thread in shown] == [True, False]
    for keys, kind, status in ((above.keys, "answer", 400), (below.keys, "conclusion", 404)):
        forged = dispatch_envelopes.sign_reply(
            keys, below.clock(), received, kind=kind, issuer="", by=""
        )
        response = await signed_post(*pair, "/api/peer/replies", forged.model_dump_json().encode())
        assert response.status_code == status


async def test_petition_stays_in_officer_tasks_until_answered(pair: Pair, reported: Meeting):
    async with await pair[1].officer() as officer:
        assert await tasks(officer) == ["petition"]
        answer = {"kind": "petition_answer", "petition": "k1", "text": "Cấp 2 tấn."}
        assert ok(await officer.post(REMARKS, json=answer))["petitions"] == []
        assert await tasks(officer) == []
    await exchange(pair[0])
    answers = await pair[0].services.database.read(dispatches.answers_to_petitions, "cell1")
    assert answers == {("s1", "k1"): "Cấp 2 tấn."}
