"""Importing an organisation's list: atomic, and only as proposals for cells in use."""

import pytest

from server.base.times import vietnam_day
from server.ops.onboarding import importing
from server.ops.onboarding.jobs import handle_next_list
from server.store.accounts import people
from server.store.accounts.member_history import roster_on
from server.store.accounts.member_periods import cell_histories
from server.store.tables.people import cell
from tests.server.ops.onboarding.province import (
    ADMINISTRATOR,
    AN,
    BINH,
    CUC,
    DUNG,
    EM,
    GIANG,
    HEAD,
    LIST,
    NAMES,
    Province,
)

PUPPET = "0933000000"


def without(name: str, text: str = LIST) -> str:
    return "\n".join(line for line in text.splitlines() if name not in line)


def findings_of(checked: dict, severity: str) -> list[tuple[int, str]]:
    findings = checked["summary"]["findings"]
    return [(row["line"], row["text"]) for row in findings if row["severity"] == severity]


@pytest.mark.usefixtures("database_url")
async def test_list_import_is_idempotent_and_updates_unused_accounts(province: Province) -> None:
    await province.check(LIST)
    assert await province.roster() == set()
    assert await province.imported(LIST) == {
        "bodies": 2,
        "cells": 2,
        "members": 9,
        "offices": 3,
    }
    first = await province.roster()
    assert len(first) == 9
    assert {
        ("Mường Tha", NAMES[AN], AN, "secretary"),
        ("Nà Tấu", NAMES[GIANG], GIANG, None),
    } < first
    assert await province.imported(LIST) == {}
    assert await province.roster() == first

    swapped = LIST.replace(CUC, "x").replace(DUNG, CUC).replace(";x;", f";{DUNG};")
    later = swapped.replace("Bí thư;CT", ";CT", 1).replace("Phó bí thư", "Bí thư")
    later = later.replace("Xã Nà Tấu;Chi bộ 1;Lý A Giang", "Xã Mường Tha;Chi bộ 1;Lý A Giang")
    counts = await province.imported(later)
    assert counts == {"corrected": 2, "offices": 2, "moved": 1, "left": 1}
    assert await province.roster() - first == {
        ("Mường Tha", NAMES[CUC], DUNG, None),
        ("Mường Tha", NAMES[DUNG], CUC, None),
        ("Mường Tha", NAMES[AN], AN, None),
        ("Mường Tha", NAMES[BINH], BINH, "secretary"),
        ("Mường Tha", NAMES[GIANG], GIANG, None),
    }
    assert await province.imported(later) == {}


async def test_one_invalid_row_blocks_whole_import(province: Province) -> None:
    wrong = f"{LIST}\nXã Nà Tấu;Chi bộ 1;=1+1;;;;CT\nXã Nà Tấu;Chi bộ 2;Lò Văn An;{AN};;;CT"
    checked = await province.check(wrong)
    assert [line for line, _ in findings_of(checked, "error")] == [11, 12]
    refused = await province.administrator("POST", "/api/admin/list/import", {"id": checked["id"]})
    assert refused.json()["code"] == "list_unchecked"
    assert len((await province.administrator.ok("GET", "/api/admin/bodies"))["bodies"]) == 1
    findings = (await province.administrator("GET", "/api/admin/list/findings")).text
    assert '"\'=1+1"' in findings
    assert "đã có ở dòng 2" in findings


async def test_import_into_cell_that_has_met_changes_roster_only_after_approval(province: Province):
    await province.imported(LIST)
    await province.hold_session(AN)
    before = await province.roster()
    later = without("Cà Văn Dũng").replace(f"{CUC};cuc@", f"{PUPPET};quantri@")
    later = later.replace("Phó bí thư", "")
    later += f"\nXã Mường Tha;Chi bộ 1;Đinh Thị Vân;{ADMINISTRATOR};;;CT"
    later += "\nXã Mường Tha;Chi bộ 1;Mùa A Phong;0933000001;;Phó bí thư;CT"
    assert await province.imported(later) == {"proposals": 5}
    assert await province.roster() == before
    assert await province.imported(later) == {}
    own = (await province.administrator.ok("GET", "/api/me/approvals"))["approvals"]
    assert [request["may_decide"] for request in own] == [False] * 5

    assert len(await province.decide(AN)) == 5
    after = await province.roster()
    assert after - before == {
        ("Mường Tha", NAMES[CUC], PUPPET, None),
        ("Mường Tha", NAMES[BINH], BINH, None),
        ("Mường Tha", "Đinh Thị Vân", ADMINISTRATOR, None),
        ("Mường Tha", "Mùa A Phong", "0933000001", "deputy"),
    }
    assert NAMES[DUNG] not in {row[1] for row in after}
    assert await province.imported(later) == {}


async def test_import_proposal_is_dropped_by_corrected_list_or_rejection(province: Province):
    await province.imported(LIST)
    await province.hold_session(AN)
    mistyped = LIST.replace(CUC, PUPPET)
    assert await province.imported(mistyped) == {"proposals": 1}
    assert await province.imported(LIST) == {"withdrawn": 1}
    assert await province.imported(mistyped) == {"proposals": 1}
    assert len(await province.decide(AN, approve=False)) == 1
    assert await province.imported(mistyped) == {}


async def test_import_moves_member_with_active_account_only_if_cell_approves(province: Province):
    await province.imported(LIST)
    for phone in (AN, CUC):
        await province.person(phone, NAMES[phone])
    before = await province.roster()
    moved = LIST.replace("Xã Mường Tha;Chi bộ 1;Vàng", "Xã Nà Tấu;Chi bộ 1;Vàng")
    assert await province.imported(moved) == {"proposals": 1}
    assert await province.roster() == before
    await province.decide(AN)
    assert await province.roster() ^ before == {
        (commune, NAMES[CUC], CUC, None) for commune in ("Mường Tha", "Nà Tấu")
    }


async def test_import_skips_rows_that_would_take_over_active_accounts(province: Province) -> None:
    await province.imported(LIST)
    await province.person(GIANG, NAMES[GIANG])
    await province.person("0900000177", "Vàng A Lạ", "administrator")
    before = await province.roster()
    later = LIST.replace(EM, PUPPET).replace("Lý A Khoa;;;;CT", "Lý A Khoa;;;Phó bí thư;CT")
    later += "\nXã Mường Tha;Chi bộ 1;Vàng A Lạ;0900000177;;;CT"
    assert [line for line, _ in findings_of(await province.check(later), "skipped")] == [6, 9, 11]
    assert await province.imported(later) == {}
    assert await province.roster() == before


async def test_partial_list_import_proposes_no_departures(province: Province) -> None:
    await province.imported(LIST)
    await province.hold_session(AN)
    assert await province.imported("\n".join(LIST.splitlines()[:3])) == {}
    assert await province.imported(without("Nà Tấu")) == {}
    assert await province.imported(without("Cúc", without("Dũng"))) == {}


async def test_import_needs_reconfirmation_if_preview_is_outdated(province: Province) -> None:
    await province.imported(LIST)
    checked = await province.check(LIST.replace(CUC, PUPPET))
    assert checked["summary"]["counts"]["corrected"] == 1
    await province.hold_session(AN)
    again = await province.confirm(checked)
    assert (again["state"], again["summary"]["counts"]["proposals"]) == ("checked", 1)
    assert await province.decide(AN) == []


async def test_body_administrator_imports_only_into_own_subtree(province: Province) -> None:
    await province.imported(LIST)
    staff = {"role": "body_administrator", "name": "Vàng A Lạ", "phone": "0900000177"}
    path = f"/api/admin/bodies/{await province.body_id('Nà Tấu')}/staff"
    await province.administrator.ok("POST", path, staff)
    await province.person(staff["phone"], staff["name"])
    browser = await province.signed_in(staff["phone"])
    checked = await province.check(f"{LIST}\nXã Mới;Chi bộ 1;Mùa A Phong;;;;CT", browser)
    assert [line for line, _ in findings_of(checked, "error")] == [2, 11]
    own = f"{HEAD}\n;Chi bộ 2;Mùa A Phong;;;;CT\n;;{NAMES[CUC]};{CUC};;;CT"
    assert await province.imported(own, browser) == {"cells": 1, "members": 1}
    assert ("Mường Tha", NAMES[CUC], CUC, None) in await province.roster()
    assert ("Nà Tấu", "Mùa A Phong") in {row[:2] for row in await province.roster()}


@pytest.mark.parametrize("settings", [{"CHIBO_KIND": "committee"}])
async def test_committee_import_creates_bodies_and_officers_but_no_members(province: Province):
    listed = f"{LIST}\nXã Nà Tấu;;Mùa A Phong;{PUPPET};;Cán bộ theo dõi;"
    assert await province.imported(listed) == {"bodies": 2, "officers": 1, "passed": 9}
    assert await province.imported(listed) == {"passed": 9}
    assert await province.roster() == set()
    body = await province.administrator("GET", "/api/admin/staff")
    assert "Mùa A Phong" in body.text


async def test_import_reuses_manually_created_cell_with_equivalent_name(province: Province) -> None:
    cell = {"name": "Chi bộ số 01", "committee": "Đảng ủy xã Mường Tha"}
    await province.administrator.ok("POST", "/api/cells", cell)
    assert await province.imported(without("Nà Tấu")) == {"members": 4, "offices": 2}
    (root,) = (await province.administrator.ok("GET", "/api/admin/bodies"))["bodies"]
    assert (root["name"], root["level"]) == ("Đảng ủy xã Mường Tha", "commune")
    assert await province.imported(without("Nà Tấu")) == {}


async def test_large_import_on_sqlite_is_refused_during_session(
    province: Province, monkeypatch: pytest.MonkeyPatch
) -> None:
    await province.imported(without("Nà Tấu"))
    await province.hold_session(AN, "items")
    monkeypatch.setattr(importing, "MAX_DURING_SESSION", 4)
    ((_, sentence),) = findings_of(await province.check(LIST), "error")
    assert "sau khi họp xong" in sentence


@pytest.mark.slow(slice=11)
async def test_import_job_checks_and_imports_in_subprocess(province: Province) -> None:
    browser = province.administrator
    sent = await browser.ok("POST", "/api/admin/list", files={"file": ("a.csv", LIST.encode())})
    await handle_next_list(province.services)
    await browser.ok("POST", "/api/admin/list/import", {"id": sent["latest"]["id"]})
    await handle_next_list(province.services)
    assert await handle_next_list(province.services) is None
    assert len(await province.roster()) == 9


async def test_import_check_lists_new_bodies_and_near_duplicate_names(province: Province):
    mistyped = LIST.replace("Xã Nà Tấu;Chi bộ 1;Lý A Giang", "Xã Na Tau;Chi bộ 1;Lý A Giang")
    notes = (await province.check(mistyped))["summary"]["notes"]
    assert "Cấp ủy mới: Xã Mường Tha; Xã Nà Tấu; Xã Na Tau." in notes
    assert any("“Xã Na Tau” (dòng 7) chỉ khác dấu với “Xã Nà Tấu”" in note for note in notes)
    await province.imported(LIST)
    notes = (await province.check(mistyped))["summary"]["notes"]
    assert any("chỉ khác dấu với “Đảng ủy xã Nà Tấu”" in note for note in notes)


async def test_import_skips_renamed_cell_instead_of_creating_duplicate(province: Province) -> None:
    await province.imported(LIST)
    await province.hold_session(AN)
    renamed = LIST.replace("Tha;Chi bộ 1", "Tha;Chi bộ bản Mới")
    ((_, finding),) = findings_of(await province.check(renamed), "skipped")
    assert "“Chi bộ 1”" in finding
    assert await province.imported(renamed) == {}
    halved = renamed.replace("bản Mới", "bản Cũ", 2)
    assert (await province.check(halved))["summary"]["counts"]["cells"] == 2


@pytest.mark.parametrize("settings", [{"CHIBO_KIND": "committee"}])
async def test_import_preview_flags_officer_missing_from_new_list(province: Province) -> None:
    stays = f"{LIST}\nXã Mường Tha;;Mùa A Sùng;0933000001;;Cán bộ theo dõi;"
    await province.imported(f"{stays}\nXã Nà Tấu;;Mùa A Phong;{PUPPET};;Cán bộ theo dõi;")
    (finding,) = (await province.check(stays))["summary"]["findings"]
    assert (finding["severity"], finding["name"]) == ("skipped", "Mùa A Phong")
    for partial in (LIST, without("Nà Tấu", stays)):
        assert findings_of(await province.check(partial), "skipped") == []


async def test_import_distinguishes_same_named_cells_by_members(province: Province):
    merged = LIST.replace("Nà Tấu;Chi bộ 1", "Mường Tha;Chi bộ 2")
    await province.imported(merged)
    namesakes = cell.update().values(name="Chi bộ 1")
    await province.services.database.write(lambda conn: conn.execute(namesakes))
    for other in ("Nà Tấu;Chi bộ 1", "Mường Tha;Chi bộ 1"):
        one_cell = without(other).replace("Nà Tấu", "Mường Tha")
        assert await province.imported(one_cell) == {}


async def test_import_check_warns_of_cell_names_differing_in_diacritics(province: Province) -> None:
    listed = LIST.replace("Chi bộ 1", "Chi bộ Nà Lầu")
    mistyped = listed.replace("Nà Lầu;Cà", "Na Lau;Cà")
    for _ in ("first list", "next list"):
        notes = [
            text for line, text in findings_of(await province.check(mistyped), "note") if line == 5
        ]
        assert any("“Chi bộ Na Lau” chỉ khác dấu với “Chi bộ Nà Lầu”" in note for note in notes)
        await province.imported(listed)


async def test_unclear_office_is_asked_and_changes_nothing_until_answered(
    province: Province,
) -> None:
    text = LIST.replace("Bí thư;CT", "Bí thư liên thôn;CT", 1)
    checked = await province.check(text)
    assert checked["summary"]["unclear_offices"] == ["Bí thư liên thôn"]
    assert (2, "Chi bộ 1, Đảng ủy xã Mường Tha: chưa có bí thư.") in findings_of(checked, "note")

    checked = await province.check(text, offices='{"Bí thư liên thôn": "secretary"}')
    assert checked["offices"] == {"Bí thư liên thôn": "secretary"}
    assert "bí thư" not in str(checked["summary"]).lower()
    await province.confirm(checked)
    assert ("Mường Tha", NAMES[AN], AN, "secretary") in await province.roster()
    assert await province.imported(text) == {}


async def test_import_names_unlisted_cell_whose_secretary_it_moves(province: Province) -> None:
    await province.imported(LIST)
    checked = await province.check(f"{HEAD}\nXã Mường Tha;Chi bộ 1;{NAMES[EM]};{EM};;;CT")
    assert findings_of(checked, "note") == [(0, "Chi bộ 1, Đảng ủy xã Nà Tấu: chưa có bí thư.")]


async def test_moves_by_list_leave_earlier_rosters_unchanged(province: Province) -> None:
    def rosters(conn, day) -> dict:
        by_cell = {
            row.id: roster_on(cell_histories(conn, row.id), day) for row in people.cells(conn)
        }
        return {cell_id: roster for cell_id, roster in by_cell.items() if roster}

    read, then = province.services.database.read, {}
    to_new_cell = LIST.replace("Chi bộ 1;Cà Văn Dũng", "Chi bộ 2;Cà Văn Dũng")
    for text in (LIST, to_new_cell, LIST.replace(f"{DUNG};;;DB", f"{DUNG};;;CT")):
        province.clock.forward(days=40)
        await province.imported(text, await province.signed_in(ADMINISTRATOR))
        today = vietnam_day(province.clock())
        then[today] = await read(rosters, today)
    assert [sorted(map(len, day.values())) for day in then.values()] == [[4, 5], [1, 3, 5], [4, 5]]
    assert {day: await read(rosters, day) for day in then} == then
