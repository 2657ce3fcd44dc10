"""Members' confirmations after the committee's restore: no cell can resend them."""

from tests.server.oversight.confirmations.members import (
    Phone,
    by_link,
    held_and_delivered,
    listed,
    mailed,
    registered,
    visitor,
)
from tests.support.installations import Pair, ok
from tests.support.post_office import PostOffice
from tests.support.restoring import backed_up, restored, signed_in_again
from tests.support.snapshots import from_snapshot


async def test_restore_keeps_earlier_confirmations_and_warns_of_lost_ones(
    pair: Pair, office: PostOffice
) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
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
        answered = {n: row["way"] for n, row in (await listed(officer)).items() if row["answer"]}
        assert answered == {4: "device"}
        notices = ok(await officer.get("/api/me/notices"))["notices"]
        assert any("ý kiến báo sai" in notice["text"] for notice in notices)
        assert (await phone.waiting())["answer"] == "confirmed"
        old = await phone.http.post("confirmations/open", json={"token": links["1"]})
        assert old.json()["code"] == "confirmation_link_expired"
        ok(await officer.post("/api/officer/sessions/s1/witnesses/reminder"))
        ok(await by_link(phone.http, (await mailed(committee, office))["1"], "disputed"))
