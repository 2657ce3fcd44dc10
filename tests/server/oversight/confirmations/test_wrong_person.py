"""A member's confirmation statement never reaches another person."""

from datetime import UTC, datetime

from server.federation.tables import registered_member
from server.oversight.confirmations.asking import ask_members
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    WITNESSES,
    Phone,
    held_and_delivered,
    listed,
    mailed,
    opened,
    registered,
    visitor,
)
from tests.support.installations import Pair, ok
from tests.support.post_office import PostOffice
from tests.support.snapshots import from_snapshot
from voting.signing import statement_hash


async def test_correcting_contact_revokes_links_sent_to_old_one(pair: Pair, office: PostOffice):
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee, 4)
    async with await committee.officer() as officer, visitor(committee) as http:

        async def verify(n: int, box: str) -> None:
            body = {"contact": f"{box}@example.vn"}
            ok(await officer.post(f"{MEMBERS}/r{n}/contact", json=body))

        for n, box in ((1, "same"), (2, "stranger"), (3, "unsent")):
            await verify(n, box)
        assert await mailed(committee, office, hour=2) == {}  # they wait for the morning
        await verify(3, "three")
        links = await mailed(committee, office)
        assert sorted(links) == ["4", "same", "stranger", "three"]

        for n, box in ((1, "same"), (2, "two"), (4, "four")):
            await verify(n, box)
        ended = await http.post("confirmations/open", json={"token": links["stranger"]})
        assert ended.status_code == 404
        links |= await mailed(committee, office)
        assert sorted(links) == ["4", "same", "stranger", "three", "two"]
        for box, n in (("same", 1), ("two", 2), ("4", 4)):
            assert (await opened(http, links[box]))["member_id"] == f"r{n}"


async def test_reassigned_member_id_does_not_expose_previous_members_statement(
    pair: Pair, office: PostOffice
) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee)
    await ask_members(committee.services)
    await mailed(committee, office)
    async with await committee.officer() as officer, visitor(committee) as http:
        own = await Phone(http, 3).enrolled(officer)
        previous = await (await Phone(http, 4).enrolled(officer)).waiting()
        rename = registered_member.update().where(registered_member.c.id.in_(("r3", "r4")))
        rename = rename.values(name="Lò Văn Khác", identity_since=datetime.now(UTC))
        await committee.services.database.write(lambda conn: conn.execute(rename))

        newcomer = await Phone(http, 4).enrolled(officer)
        assert ok(await newcomer.reads())["statements"] == []
        reply = {"id": previous["id"], "shown": statement_hash(previous["statement"])}
        reply |= {"answer": "confirmed", "about": "", "words": ""}
        proof = {"signature": newcomer.sign("answer", reply)}
        answer = await http.post("confirmations/by-device", json=reply | {"proof": proof})
        assert answer.status_code == 403
        assert (await listed(officer))[4]["answer"] is None
        ok(await officer.post(f"{MEMBERS}/r4/contact", json={"contact": "moi@example.vn"}))
        ok(await officer.post(f"{WITNESSES}/reminder"))
        assert "moi" not in await mailed(committee, office)

        # Member 3's name was only corrected: the officer has asked, and the device is the same.
        members = ok(await officer.get(MEMBERS.replace("members", "enrolments")))["members"]
        (device,) = next(row["devices"] for row in members if row["member_id"] == "r3")
        ok(await officer.post(f"{MEMBERS}/r3/devices/{device['id']}/check"))
        ok(await own.answers("confirmed"))
