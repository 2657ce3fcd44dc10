"""The committee's register learns who leads a cell."""

from datetime import UTC, date, datetime

from server.accounts.people.offices import OfficeChange, apply_change
from server.accounts.people.queries import reported_offices
from server.base.keys import new_id
from server.store.accounts import accounts, people
from server.store.caller import Actor
from server.store.database import Connection
from tests.support.installations import Pair, send_once
from tests.support.register import page, synchronise, with_members


def appoint(conn: Connection, n: int) -> None:
    now, account = datetime.now(UTC), f"leader{n}"
    people.create_account(conn, account, f"091200000{n}", f"Đảng viên {n:02}", now)
    accounts.set_password(conn, account, "a hash")
    people.change_member(conn, f"member{n}", {"account_id": account})
    document = {"issuer": "Đảng ủy xã", "number": f"{n}-QĐ/ĐU", "date": date(2026, 8, 7)}
    change = OfficeChange(
        kind="secretary", member_id=f"member{n}", replaces=True, proposal=None, **document
    )
    apply_change(conn, Actor("leader1", now, new_id, now), change)


async def test_new_secretary_is_registered_once(pair: Pair):
    below, above = pair
    await with_members(below)
    await synchronise(below)
    await below.services.database.write(appoint, 1)
    assert not await above.services.database.read(reported_offices)
    await send_once(below.services, "office_list", "offices")
    await below.services.database.write(appoint, 3)
    for _ in range(2):
        await send_once(below.services, "office_list", "offices")
    async with await above.officer() as officer:
        shown = (await page(officer))["offices"]
    assert [[(row["name"], row["document"]) for row in entry["holders"]] for entry in shown] == [
        [("Đảng viên 03", "3-QĐ/ĐU ngày 07/08/2026, Đảng ủy xã")],
        [("Đảng viên 01", "1-QĐ/ĐU ngày 07/08/2026, Đảng ủy xã")],
    ]
