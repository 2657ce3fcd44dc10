"""No cell can send the members' answers again, so only the backup keeps them."""

from tests.server.oversight.confirmations.members import (
    Phone,
    by_link,
    held,
    listed,
    mailed,
    registered,
    visitor,
)
from tests.support.installations import Pair, ok
from tests.support.post_office import PostOffice
from tests.support.reported import delivered
from tests.support.restoring import backed_up, restored, signed_in_again


async def test_earlier_answers_are_kept_and_officers_are_told_that_later_ones_are_lost(
    pair: Pair, office: PostOffice
) -> None:
    committee = pair[1]
    await delivered(pair, held(pair[0]))
    await registered(committee)
    links = await mailed(committee, office)
    async with await committee.officer() as officer, visitor(committee) as http:
        phone = await Phone(http, 4).enrolled(officer)
        ok(await phone.answers("confirmed"))
        backup = await backed_up(committee)
        ok(await by_link(http, links["1"], "disputed"))
    signed_in = officer.cookies, officer.headers
    await restored(committee, backup)
    await signed_in_again(committee)
    assert await mailed(committee, office) == {}
    async with await committee.officer() as officer, visitor(committee) as phone.http:
        officer.cookies, officer.headers = signed_in
        answered = {n: one["way"] for n, one in (await listed(officer)).items() if one["answer"]}
        assert answered == {4: "device"}
        notices = ok(await officer.get("/api/me/notices"))["notices"]
        assert any("ý kiến báo sai" in one["text"] for one in notices)
        assert (await phone.waiting())["answer"] == "confirmed"
        old = await phone.http.post("confirmations/open", json={"token": links["1"]})
        assert old.json()["code"] == "confirmation_link_expired"
        ok(await officer.post("/api/officer/sessions/s1/witnesses/reminder"))
        ok(await by_link(phone.http, (await mailed(committee, office))["1"], "disputed"))
