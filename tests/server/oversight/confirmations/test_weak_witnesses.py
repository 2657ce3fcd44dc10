"""The verdict warns if the cell may control a witness's device, or has disabled some."""

from datetime import UTC, datetime, timedelta

from server.federation.tables import registered_member
from server.oversight.confirmations.asking import ask_members
from server.store.database import Connection
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    Phone,
    held_and_delivered,
    listed,
    registered,
    third_answer,
    visitor,
)
from tests.support.installations import Pair, ok
from tests.support.reported import expire_verdicts
from tests.support.snapshots import from_snapshot
from voting.signing import to_base64url


def rename(conn: Connection, member_id: str) -> None:
    """Marks a registered member as just renamed, which disables their enrolled devices."""
    same = registered_member.c.id == member_id
    conn.execute(registered_member.update().where(same).values(identity_since=datetime.now(UTC)))


async def test_verdict_mentions_devices_enrolled_by_card_or_disabled_by_rename(pair: Pair) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee)
    await ask_members(committee.services)
    async with await committee.officer() as officer, visitor(committee) as http:
        phones = [await Phone(http, n).enrolled(officer) for n in (1, 2, 4, 5)]
        third = Phone(http, 3)
        cards = ok(await officer.post(f"{MEMBERS}/r3/invitation", json={"way": "card"}))["cards"]
        code, spki = cards[0]["code"], to_base64url(third.key.public.spki)
        body = {"code": code, "spki": spki, "signature": third.sign("enrol", code)}
        ok(await http.post("enrolment", json=body))
        for phone in (*phones[:2], third):
            ok(await phone.answers("confirmed"))
        answer = await third_answer(officer)
        assert answer["tone"] == "good"
        assert "1 đồng chí xác nhận trên máy đăng ký bằng thẻ" in answer["sentence"]

        for member_id, tone in (("r4", "good"), ("r5", "doubt")):
            await committee.services.database.write(rename, member_id)
            await expire_verdicts(committee)
            answer = await third_answer(officer)
            assert answer["tone"] == tone
        assert answer["sentence"].startswith("2 đồng chí chưa trả lời được trên máy đã đăng ký")


async def test_member_who_recently_left_cell_is_still_asked_to_confirm_session(pair: Pair) -> None:
    def strike(conn: Connection) -> None:
        for member_id, days in (("r7", 20), ("r8", 40)):
            row = registered_member.update().where(registered_member.c.id == member_id)
            conn.execute(row.values(left_at=datetime.now(UTC) - timedelta(days=days)))

    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee, 8)
    await committee.services.database.write(strike)
    await ask_members(committee.services)
    async with await committee.officer() as officer:
        assert sorted(await listed(officer)) == [1, 2, 3, 4, 5, 6, 7]
