"""The committee records device keys during a session and compares them with the report."""

import json
from dataclasses import replace
from typing import Any

import pytest

from server.federation.committee.key_directory import DeviceKeyEvent, check_device_keys
from server.federation.queries import key_directory as directory
from server.federation.tables import key_directory
from server.store.database import Connection
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.support.countersigning import say, told
from tests.support.delivery import closed, deliver, package_of
from tests.support.installations import SESSION, Installation, Pair, as_it_ran, meeting_of, ok
from tests.support.meeting import Meeting, meeting
from tests.support.reported import expire_verdicts
from voting.signing import canonical_bytes


async def keys(committee: Installation) -> list[tuple[str, str]]:
    rows = await committee.services.database.read(directory.keys_of, "installation1", SESSION)
    return [(row.person, row.key_id) for row in rows]


async def test_committee_stores_device_keys_from_live_status_without_duplicates(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call()
    certified = [(p, key.key_id) for p, key in m.keys.items()]
    ok(await say(cell_side, committee, told(m, 0)))
    ok(await say(cell_side, committee, told(m, 0)))
    assert sorted(await keys(committee)) == sorted(certified)
    m.certify("p02")
    ok(await say(cell_side, committee, told(m, m.state.seq - 1)))
    assert (await keys(committee))[-1] == ("p02", m.keys["p02"].key_id)


async def test_committee_refuses_live_status_with_missing_or_swapped_device_key(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call()
    body = told(m, 0)
    other = json.loads(body.keys[0].body)
    other["data"]["key_id"] = "0" * 16
    swapped = body.keys[0].model_copy(update={"body": canonical_bytes(other).decode()})
    for wrong in (body.keys[1:], [swapped, *body.keys[1:]]):
        refused = await say(cell_side, committee, body.model_copy(update={"keys": wrong}))
        assert (refused.status_code, refused.json()["code"]) == (400, "peer_keys")
        assert refused.json()["params"]["seq"] == body.keys[0].seq
    assert await keys(committee) == []


async def test_report_fails_verification_if_device_key_differs_from_one_sent_live(pair: Pair):
    cell_side, committee = pair
    m = closed(cell_side)
    ok(await say(cell_side, committee, told(m, 0)))
    await as_it_ran(committee, m)
    ok(await deliver(cell_side, committee, package_of(cell_side, m)))
    path = f"/api/officer/sessions/{SESSION}/verdict"
    async with await committee.officer() as officer:
        sentences = [check["sentence"] for check in ok(await officer.get(path))["checks"]]
        assert "6 khóa máy khớp với danh bạ khóa mà máy này đã ghi trong lúc họp." in sentences

        def another(conn: Connection) -> None:
            row = key_directory.c.person == "p02"
            conn.execute(key_directory.update().where(row).values(key_id="0" * 16))

        await committee.services.database.write(another)
        await expire_verdicts(committee)
        verdict = ok(await officer.get(path))
    assert not verdict["intact"]
    broken = [check["sentence"] for check in verdict["checks"] if check["level"] == "broken"]
    assert len(broken) == 1
    assert "khác với khóa đã báo lên đây trong lúc họp" in broken[0]


# ---- each difference, named


def compared(m: Meeting, change: Any = None, elsewhere: frozenset[str] = frozenset()) -> list[str]:
    rows = ({**x.header(), "hash": x.hash, "salt": x.salt, "body": x.body} for x in m.entries)
    log = read_log([canonical_bytes(row) for row in rows], Findings())
    known = [
        DeviceKeyEvent(
            line.seq, line.type, line.data["person"], line.data["key_id"], line.data["spki"]
        )
        for line in log
        if line.type == "device-certified" and line.data
    ]
    changed_keys = change(known) if change else known
    return [f"{x.level}: {x.sentence}" for x in check_device_keys(log, changed_keys, elsewhere)]


@pytest.fixture
def held() -> Meeting:
    return meeting().gather().open().roll_call()


def test_members_second_device_key_yields_note_that_does_not_name_them(held: Meeting):
    held.certify("p03")
    findings = compared(held)
    assert findings[0].startswith("ok: ")
    assert findings[1].startswith("note: 1 đảng viên dùng thêm khóa máy mới")
    assert "Đảng viên 03" not in findings[1]
    assert f"(dòng {held.state.seq})" in findings[1]


def test_device_key_differing_from_directory_fails_but_unlisted_key_gets_note(held: Meeting):
    extra = DeviceKeyEvent(2, "device-certified", "p01", "f" * 16, "")
    assert "broken: Khóa máy ở dòng 2 khác" in compared(held, lambda known: [*known, extra])[0]
    findings = compared(held, lambda known: known[1:])
    assert [finding.partition(":")[0] for finding in findings] == ["ok", "note"]
    assert compared(held, lambda known: [])[0].startswith("note: 6 khóa máy chỉ biết khi nhận")


def test_device_key_reused_by_other_member_or_session_yields_finding(held: Meeting):
    key = held.keys["p02"]
    assert "đã từng dùng ở buổi họp khác" in compared(held, None, frozenset({key.key_id}))[0]
    certified = next(x.logged().event for x in held.entries if x.type == "device-certified")
    held.append([replace(certified, person="p05")], "p05")
    assert "cũng là khóa của đồng chí Đảng viên 01" in compared(held)[0]
