"""Syncing a cell's roster to the committee's register."""

from datetime import UTC, date, datetime

from sqlalchemy import func

from server.federation.queries import register as store
from server.federation.tables import register_entry, registered_cell, registered_member
from server.store import key_values
from tests.server.oversight.portal.grants import standing
from tests.support.installations import Pair, ok, signed_post
from tests.support.register import CELL, change, page, synchronise, with_members
from tests.support.waiting import until

WHERE = "installation1", "cell1"


async def test_roster_changes_appear_in_committee_register_history(pair: Pair):
    below, above = pair
    await with_members(below)
    read = above.services.database.read

    async def has_entries(count: int) -> bool:
        return len(await read(store.entries, *WHERE)) == count

    async with below.worker():
        await until(lambda: has_entries(1))
        first = {row.person_id: row for row in await read(store.members_of, *WHERE)}
        await change(below, "member2", name="Lò Văn Khác")
        await until(lambda: has_entries(2))
    await change(below, "member1", name="Dang vien 01", email="nha.an+1@gmail.com")
    await change(below, "member3", exempt=True, email="nhaan@gmail.com")
    await change(below, "member4", left_at=date(2026, 1, 1))
    for _ in range(2):
        await synchronise(below)
    async with await above.officer() as officer:
        shown = await page(officer)
        assert len(ok(await officer.get("/api/officer/register"))["cells"]) == 1
        await standing(above, "another", "none")
        assert (await officer.get(f"{CELL}/register")).status_code == 403
        assert ok(await officer.get("/api/officer/register"))["cells"] == []
    assert shown["intact"]
    last, renaming, entering = (line["changes"] for line in shown["history"])
    assert (renaming, entering) == (["đổi tên Đảng viên 02 thành Lò Văn Khác"], [])
    assert {"bớt Đảng viên 04", "Đảng viên 03 được miễn sinh hoạt"} < set(last)
    members = {row["name"]: row for row in shown["members"]}
    assert len(members) == 5
    assert members["Đảng viên 06"]["phone"] == ""
    assert members["Đảng viên 03"]["shares_with"] == ["Dang vien 01"]
    changed = {name for name, row in members.items() if row["contact_changed_at"]}
    assert changed == {"Dang vien 01", "Đảng viên 03"}
    assert not any("483920" in row.body for row in await read(store.entries, *WHERE))
    now = {row.person_id: row for row in await read(store.members_of, *WHERE)}
    assert all(row.id == first[person].id for person, row in now.items())
    others = [id_ for id_ in now if now[id_].identity_since != first[id_].identity_since]
    assert others == ["member2"]


async def test_register_resyncs_after_restore_and_detects_tampering(pair: Pair):
    below, above = pair
    await with_members(below)
    await synchronise(below)
    for exempt in (True, False, True):
        await change(below, "member3", exempt=exempt)
        await synchronise(below)
    await change(below, "member3", exempt=False)  # with the next line, as in the first backup
    await below.services.database.write(key_values.put, "register/cell1", 1, datetime.now(UTC))
    await synchronise(below)
    write = above.services.database.write
    async with await above.officer() as officer:
        shown = await page(officer)
        assert [line["restored"] for line in shown["history"]] == [True, False, False, False, False]
        assert shown["intact"]
        edit = registered_member.update().filter_by(person_id="member1")
        for phone, intact in (("0999999999", False), ("0912000001", True)):
            await write(lambda conn, phone=phone: conn.execute(edit.values(phone=phone)))
            assert (await page(officer))["intact"] is intact
        forged = func.replace(register_entry.c.body, '"restored":true', '"restored":false')
        await write(lambda conn: conn.execute(register_entry.update().values(body=forged)))
        assert not (await page(officer))["intact"]
        for table in (register_entry, registered_member, registered_cell):
            await write(lambda conn, table=table: conn.execute(table.delete()))
        await synchronise(below)
        shown = await page(officer)
        assert (shown["intact"], len(shown["members"]), len(shown["history"])) == (True, 6, 1)


async def test_roster_that_lists_a_member_twice_is_refused(pair: Pair):
    _, above = pair
    twice = '{"id":"a","name":"An","standing":{"official":true}}'
    body = f'{{"after":0,"roster":{{"cell_id":"c","name":"C","members":[{twice},{twice}]}}}}'
    assert (await signed_post(*pair, "/api/peer/register", body.encode())).status_code == 400
    assert not await above.services.database.read(store.cells)
