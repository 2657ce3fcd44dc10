"""Cell leaders read the verdict on lawfulness and integrity, and send explanations."""

from server.store.federation import dispatch_envelopes
from tests.server.oversight.desk.dispatches import REMARKS, tasks
from tests.support.correspondence import DOSSIER, exchange, of_cell
from tests.support.installations import SESSION, Pair, ok, signed_post
from tests.support.meeting import Meeting

ANSWERS, EXPLANATIONS = (f"/api/sessions/{SESSION}/{name}" for name in ("answers", "explanations"))
WORDS = "Hai đồng chí vắng vì mưa lũ <b>chia cắt</b>."


async def test_cell_leaders_see_verdict_except_witness_part(pair: Pair, reported: Meeting):
    async with await pair[1].officer() as officer, await of_cell(pair[0], "secretary") as leader:
        before = ok(await leader.get(ANSWERS))
        assert not before["from_committee"], "the committee has not checked the report yet"
        assert before["lawful"]["headline"]
        verdict = ok(await officer.get(f"{DOSSIER}/verdict"))["answers"]
        assert ok(await leader.get(ANSWERS)) == {
            "lawful": verdict["lawful"],
            "intact": verdict["intact"],
            "from_committee": True,
        }


async def test_cells_explanation_reaches_officer_and_conclusion_must_reference_it(
    pair: Pair, reported: Meeting
):
    async with await pair[1].officer() as officer, await of_cell(pair[0], "secretary") as leader:
        for _ in range(2):  # the first response was lost
            (sent,) = ok(await leader.post(EXPLANATIONS, json={"text": WORDS}))["threads"]
        await exchange(pair[0])
        assert "answered" in await tasks(officer)
        (received,) = ok(await officer.get(REMARKS))["threads"]
        assert received["dispatch"] == sent["dispatch"]
        assert (received["dispatch"]["text"], received["dispatch"]["intact"]) == (WORDS, True)
        conclusion = {"kind": "conclusion", "text": "Đạt yêu cầu.", "seen": []}
        assert (await officer.post(REMARKS, json=conclusion)).json()["code"] == "dispatch_unseen"
        ok(await officer.post(REMARKS, json=conclusion | {"seen": [received["dispatch"]["id"]]}))
        assert "answered" not in await tasks(officer)


async def test_cells_explanation_is_refused_if_blank(pair: Pair, reported: Meeting):
    async with await of_cell(pair[0], "secretary") as leader:
        empty = await leader.post(EXPLANATIONS, json={"text": " "})
        assert empty.json()["code"] == "dispatch_empty"
        assert ok(await leader.get(EXPLANATIONS))["threads"] == []


async def test_cell_can_send_explanations_only_for_own_sessions(pair: Pair, reported: Meeting):
    cell, committee = (side.services for side in pair)
    for cell_id, session, status in (
        ("cell2", SESSION, 404),
        ("cell1", "other", 404),
        ("cell1", SESSION, 200),
    ):
        envelope = dispatch_envelopes.sign_dispatch(
            cell.keys,
            cell.clock(),
            kind="explanation",
            receiver=committee.keys.installation_id,
            cell_id=cell_id,
            session_id=session,
            about=session,
            issuer="Chi bộ",
            by="Bí thư",
            text=WORDS,
        )
        sent = await signed_post(*pair, "/api/peer/replies", envelope.model_dump_json().encode())
        assert sent.status_code == status
