"""Doubts that a suspicious session raises in the verdict, and whom the officer must call."""

import pytest

from server.base.times import to_text
from server.oversight.confirmations.asking import ask_members
from server.oversight.verdict.stored import VerdictChecker
from server.session.log import events
from server.store.federation import verdicts
from server.store.tables.oversight import inbox
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    WITNESSES,
    Phone,
    answer_text,
    by_link,
    held_and_delivered,
    listed,
    mailed,
    registered,
    third_answer,
    visitor,
)
from tests.server.oversight.desk.dispatches import send
from tests.support.installations import SESSION, Pair, meeting_of, ok
from tests.support.post_office import PostOffice
from tests.support.reported import delivered, get_verdict
from tests.support.snapshots import from_snapshot


async def to_call(officer) -> set[int]:
    return {number for number, member in (await listed(officer)).items() if member["to_call"]}


async def test_officer_must_still_call_members_who_confirmed_via_cell_given_contact(
    pair: Pair, office: PostOffice
):
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee, 6)
    async with await committee.officer() as officer, visitor(committee) as http:
        for number in (1, 2):
            await Phone(http, number).enrolled(officer)
        ok(await officer.post(f"{MEMBERS}/r3/contact", json={"contact": "rieng@example.vn"}))
        # This committee sends no text messages, so it cannot use that number by itself.
        ok(await officer.post(f"{MEMBERS}/r4/contact", json={"contact": "0912345678"}))
        for token in (await mailed(committee, office)).values():
            ok(await by_link(http, token, "confirmed"))
        assert await to_call(officer) == {4, 5, 6}
        members = await listed(officer)
        assert [number for number in members if members[number]["is_call_required"]] == [5]
        assert "Còn 1 đồng chí đã bị mời ra" in answer_text(await third_answer(officer))

        call = {"id": (await listed(officer))[6]["id"], "answer": "confirmed"}
        ok(await officer.post(f"{WITNESSES}/call", json=call))
        assert await to_call(officer) == {4, 5}


async def test_officer_must_call_an_enrolled_member_whose_account_was_recovered(pair: Pair):
    cell, committee = pair
    meeting = meeting_of(cell).gather().open().roll_call().to_items().to_vote()
    recovery = events.AccountRecovered("p03", to_text(meeting.now), "call", "Bí thư", "Phó bí thư")
    meeting.append([recovery], events.SYSTEM)
    await registered(committee, 6)
    async with await committee.officer() as officer, visitor(committee) as http:
        await Phone(http, 2).enrolled(officer)
        old_phone = await Phone(http, 3).enrolled(officer)
        await delivered(pair, meeting.voted(p01="approve", p02="approve").to_close())
        await ask_members(committee.services)
        assert await to_call(officer) & {2, 3} == {3}

        ok(await old_phone.answers("confirmed"))
        assert (await listed(officer))[3]["is_call_required"]
        call = {"id": (await listed(officer))[3]["id"], "answer": "confirmed"}
        ok(await officer.post(f"{WITNESSES}/call", json=call))
        assert 3 not in await to_call(officer)


@pytest.mark.parametrize(("work", "recess", "code"), [(5, 40, "far_too_short"), (40, 0, "short")])
async def test_verdict_doubts_very_short_session_not_counting_recess_time(
    pair: Pair, work: int, recess: int, code: str
):
    m = meeting_of(pair[0], mode="in_room").gather().open().roll_call().to_items().wait(60 * work)
    m.give("p01", "recess").wait(60 * recess).give("p01", "resume").to_vote()
    await delivered(pair, m.voted(p01="approve", p02="approve", p03="approve").to_close())
    grounds = (await get_verdict(pair[1]))["answers"]["lawful"]["grounds"]
    (short,) = (row for row in grounds if row["code"].endswith("short"))
    assert (short["code"], short["tone"], short["params"]["minutes"]) == (code, "doubt", work)


@pytest.mark.parametrize("state", ["received", "accepted"])
async def test_cited_permit_is_unchecked_until_officer_issues_it(pair: Pair, state: str):
    services, cited = pair[1].services, (await delivered(pair)).state.authorisation
    await services.database.write(lambda conn: conn.execute(inbox.update().values(state=state)))

    async def stored() -> list[str]:
        for _ in range(2):  # noticing the unsigned decision invalidates the first check
            await VerdictChecker(services).run()
        answers = await services.database.read(verdicts.cell_answers, "installation1", SESSION)
        return [row.tone for row in answers.lawful.grounds if row.code.startswith("permit")]

    async with await pair[1].officer() as officer:
        for number in ("99-CV/ĐU", cited.number):
            assert await stored() == ["open"]
            ok(await send(officer, "permit", "Đồng ý", number=number, until=cited.valid_until))
    assert await stored() == ["good"]
