"""The security log's filters, paging, export and bound on failures."""

import csv
import io
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from server.base.errors import BadInput
from server.ops.security_log import api
from server.store.accounts import people
from server.store.accounts.security_log import write_audit, write_failure
from server.store.database import Connection, Database
from tests.support.desk import NOW, Desk


async def found(desk: Desk, **body: Any) -> list[Any]:
    page = await desk("POST", "/api/admin/security-log/search", body)
    return page.lines + (await found(desk, **body | {"before": page.older}) if page.older else [])


def story(conn: Connection) -> None:
    midnight = NOW.replace(hour=17, minute=0)  # 3 November begins in Vietnam
    people.create_account(conn, "mai", "0912000001", "Lò Thị Mai", NOW)
    write_audit(conn, NOW, "boss", "cell.create", "a", address="192.0.2.1")
    write_audit(conn, NOW, "boss", "reset.approve", "b", about="mai", address="192.0.2.1")
    write_audit(conn, NOW, "mai", "link.reset", "c", about="mai", address="2001:db8::/64")
    write_audit(conn, midnight, "mai", "sign_in.x", "d", address="2001:db8::/64")
    write_audit(conn, midnight, None, "command", "e", command=True)


async def test_filters_and_paging(
    desk: Desk, database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(api, "PAGE", 1)
    desk = Desk(replace(desk.services, database=database))
    await desk.administer()
    await database.write(story)
    for body, expected in (
        ({}, "edcba"),
        ({"person": "thị mai"}, "dcb"),
        ({"person": "+84 912 000 001"}, "dcb"),
        ({"person": "lo thi mai"}, "dcb"),
        ({"address": "192.0.2.9"}, ""),
        ({"address": "2001:db8::7"}, "dc"),
        ({"address": "2001:db8::/64"}, "dc"),
        ({"kind": "access"}, "cb"),
        ({"kind": "other"}, "a"),
        ({"kind": "failed"}, ""),
        ({"address": "2001:DB8:0::1"}, "dc"),
        ({"first_day": "2026-11-03"}, "ed"),
        ({"last_day": "2026-11-02"}, "cba"),
        ({"first_day": "0001-01-01", "last_day": "9999-12-31"}, "edcba"),
        ({"person": "Mai", "kind": "access", "address": "192.0.2.1"}, "b"),
    ):
        assert "".join(line.subject for line in await found(desk, **body)) == expected, body
    assert await found(desk, before=999) == []
    with pytest.raises(BadInput, match="log_period"):
        await found(desk, first_day="2026-11-03", last_day="2026-11-02")
    for person in ("%", "Không Có Ai", "0912000009"):
        with pytest.raises(BadInput, match="log_unknown_person"):
            await found(desk, person=person)
    for address in ("999.x", "192.0.2", "192.0.2.0/24"):
        with pytest.raises(BadInput, match="log_address"):
            await found(desk, address=address)


@pytest.mark.parametrize("phone", ["0912000114", ""])
async def test_deleted_member_is_found_by_name(desk: Desk, cell_id: str, phone: str) -> None:
    body = {"name": "Lò Thị Hòa", "phone": phone, "kind": "official"}
    member = await desk("POST", "/api/cells/{cell_id}/members", body, cell_id=cell_id)
    await desk("DELETE", "/api/members/{member_id}", member_id=member.id)
    for typed in ("Lò Thị Hòa", "thi hoa"):
        lines = await found(desk, person=typed)
        assert [line.action for line in lines] == ["member.delete", "member.create"]


async def test_roster_entries_are_found_by_their_member(desk: Desk, cell_id: str) -> None:
    body = {"name": "Cà Văn Bình", "phone": "0912000114", "kind": "official"}
    member = await desk("POST", "/api/cells/{cell_id}/members", body, cell_id=cell_id)
    assert [line.action for line in await found(desk, person="ca van binh")] == ["member.create"]
    await desk("DELETE", "/api/members/{member_id}", member_id=member.id)
    lines = await found(desk, person=(await found(desk))[0].about.number)
    assert [line.action for line in lines] == ["member.delete", "member.create"]


async def test_export_is_logged_and_holds_no_formula(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(api, "EXPORT_BATCH", 2)
    await desk.administer()
    for subject in ("=1+1", "a;@b", "c\n=d"):
        await desk.services.database.write(write_audit, NOW, "boss", "x", subject)
    response = await desk("POST", "/api/admin/security-log/export", {"person": "Vân"})
    data = b"".join([part async for part in response.body_iterator]).decode("utf-8-sig")
    rows = list(csv.DictReader(io.StringIO(data)))
    assert [row["Đối tượng"] for row in rows] == ["theo người", "c =d", "a;'@b", "'=1+1"]
    assert (rows[0]["Mã việc"], rows[0]["Người làm"]) == ("log.export", "Đinh Thị Vân")
    assert "\ufeff" not in data


async def test_flood_is_counted_in_bounded_rows_and_hides_nothing_else(desk: Desk) -> None:
    def flood(conn: Connection) -> None:
        for n in range(500):
            about = f"a{n}" if n % 2 else None
            write_failure(conn, NOW, "failed.password", about=about, address=f"2001:db8::{n}")
        for address in ("192.0.2.1", "192.0.2.2"):
            write_failure(conn, NOW, "failed.password", about="boss", address=address)
        write_failure(conn, NOW, "failed.factor", address="192.0.2.3")
        write_failure(conn, NOW + timedelta(hours=1), "failed.password", address="192.0.2.3")

    await desk.administer()
    await desk.services.database.write(flood)
    lines = await found(desk)
    assert (len(lines), sum(line.times for line in lines)) == (203, 504)
    assert [(line.times, line.address) for line in await found(desk, person="Vân")] == [(2, "")]
    assert len(await found(desk, address="192.0.2.3")) == 2


async def test_repeated_sign_ins_are_counted_and_hide_nothing_else(
    desk: Desk, database: Database
) -> None:
    def repeat(conn: Connection) -> None:
        for address in ["192.0.2.1"] * 100 + ["192.0.2.2"]:
            write_audit(conn, NOW, "boss", "sign_in.step_up", address=address)
        for _ in range(2):
            write_audit(conn, NOW, "boss", "password.change")
            write_audit(conn, NOW, "mai", "sign_in.step_up")

    desk = Desk(replace(desk.services, database=database))
    await desk.administer()
    await database.write(repeat)
    assert [line.times for line in await found(desk)] == [1] * 5 + [40] + [1] * 60
