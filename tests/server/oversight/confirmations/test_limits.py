"""Corrected contacts, and daily limits on the confirmation requests that reports cause."""

import pytest

from server.oversight.confirmations import asking
from server.oversight.confirmations.tables import confirmation, confirmation_round
from server.store.database import Connection
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    WITNESSES,
    Phone,
    by_link,
    held_and_delivered,
    listed,
    mailed,
    registered,
    third_answer,
    visitor,
)
from tests.support.installations import Pair, ok
from tests.support.post_office import PostOffice
from tests.support.snapshots import from_snapshot


@pytest.mark.logs("confirmations.open_link")
async def test_correcting_contact_voids_its_confirmation_but_not_its_dispute(
    pair: Pair, office: PostOffice
) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee, 2)
    async with await committee.officer() as officer, visitor(committee) as http:

        async def links_to(box: str) -> dict[str, str]:
            for n in (1, 2):
                body = {"contact": f"{box}{n}@example.vn"}
                ok(await officer.post(f"{MEMBERS}/r{n}/contact", json=body))
            return await mailed(committee, office)

        async def answered() -> list[str | None]:
            members = await listed(officer)
            return [members[n]["answer"] for n in (1, 2)]

        links = await links_to("stranger")
        ok(await by_link(http, links["stranger1"], "confirmed"))
        ok(await by_link(http, links["stranger2"], "disputed"))
        assert await answered() == ["confirmed", "disputed"]
        links = await links_to("member")
        assert await answered() == [None, "disputed"]
        ok(await by_link(http, links["member1"], "confirmed"))
        assert await answered() == ["confirmed", "disputed"]


def as_if_corrected(conn: Connection) -> None:
    conn.execute(confirmation_round.update().values(receipt_number=-1))
    conn.execute(confirmation.update().values(member_id=None))


@pytest.mark.parametrize(
    ("limit", "contacts"),
    [("DAILY_PER_CELL", {}), ("DAILY_PER_ADDRESS", {"email": "one@example.vn"})],
)
async def test_confirmation_requests_have_daily_limit_per_cell_and_address(
    pair: Pair, office: PostOffice, monkeypatch: pytest.MonkeyPatch, limit: str, contacts: dict
) -> None:
    monkeypatch.setattr(asking, limit, 4)
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee, 6, **contacts)
    for _ in range(2):
        await mailed(committee, office)
        assert len(office.taken) == 4
        await committee.services.database.write(as_if_corrected)
    await asking.ask_members(committee.services)
    async with await committee.officer() as officer:
        assert "Chưa gửi lời mời cho 2 đồng chí" in (await third_answer(officer))["sentence"]
        ok(await officer.post(f"{WITNESSES}/reminder"))
        (only_the_call,) = ok(await officer.get(WITNESSES))["obstacles"]
        assert "1 đồng chí đã bị mời ra" in only_the_call
    await mailed(committee, office)
    assert len(office.taken) == 10


async def test_verdict_notes_when_no_member_has_enrolled_device(pair: Pair) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee)
    await asking.ask_members(committee.services)
    async with await committee.officer() as officer, visitor(committee) as http:
        assert "Chưa ai đăng ký máy" in (await third_answer(officer))["sentence"]
        await Phone(http, 1).enrolled(officer)
        assert "Chưa ai đăng ký máy" not in (await third_answer(officer))["sentence"]
