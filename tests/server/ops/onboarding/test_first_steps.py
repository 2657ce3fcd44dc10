"""The administrator's checklist follows the installation's real state."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from server.accounts.identity.installation import register_installation
from server.ops.backup.schedule import record_disk, record_outcome
from server.ops.onboarding.first_steps import NEW_FOR
from tests.server.ops.onboarding.province import ADMINISTRATOR, AN, LIST, NAMES, Province

ONE_CELL = "\n".join(LIST.splitlines()[:5])


async def state(province: Province) -> Any:
    return (await province.administrator.ok("GET", "/api/admin/first-steps"))["state"]


async def test_checked_list_shows_cell_members_and_offices(province: Province) -> None:
    checked = await province.check(ONE_CELL)
    assert checked["summary"]["cells"] == [
        {
            "name": "Chi bộ 1",
            "official": 3,
            "probationary": 1,
            "secretary": "Lò Văn An",
            "deputies": ["Hà Thị Bình"],
        }
    ]


async def test_steps_follow_import_invitation_and_backup(province: Province) -> None:
    empty = await state(province)
    assert not any(empty[step] for step in ("has_members", "leaders", "is_paired", "has_backup"))

    await province.imported(ONE_CELL)
    secretary, _ = (await state(province))["leaders"]
    await province.administrator.ok("POST", f"/api/members/{secretary['member_id']}/invitation")
    await province.services.database.write(record_outcome, "disk full", province.clock())
    begun = await state(province)
    assert begun["has_members"]
    assert not begun["has_backup"]
    stages = [(leader["name"], leader["stage"]) for leader in begun["leaders"]]
    assert stages == [("Lò Văn An", "handed"), ("Hà Thị Bình", "uninvited")]

    await province.services.database.write(record_outcome, "", province.clock())
    assert (await state(province))["has_backup"]


async def test_backup_on_the_disk_of_the_data_is_named_and_does_not_finish_its_step(
    province: Province, tmp_path: Path
) -> None:
    write = province.services.database.write
    await write(record_outcome, "", province.clock())
    for folder, is_exposed in ((tmp_path, True), (Path("/dev"), False)):
        await write(record_disk, folder, tmp_path, province.clock())
        alarms = await province.administrator.ok("GET", "/api/admin/alarms")
        assert ("chibo setup --backups" in alarms["backup_warning"]) == is_exposed
        assert (await state(province))["has_backup"] != is_exposed


async def test_only_an_installation_in_use_loses_its_checklist(province: Province) -> None:
    await province.imported(ONE_CELL)
    province.clock.forward(days=NEW_FOR.days + 1)
    province.administrator = await province.signed_in(ADMINISTRATOR)
    assert await state(province) is not None
    await province.hold_session(AN)
    assert await state(province) is None


async def test_list_that_names_no_cell_asks_for_its_name(province: Province) -> None:
    unnamed = "\n".join(line.split(";", 2)[2] for line in ONE_CELL.splitlines())
    asking = (await province.check(unnamed))["summary"]
    assert (asking["asks_cell"], asking["errors"]) == (True, 1)

    done = await province.confirm(await province.check(unnamed, cell="bản Nà Lúa"))
    assert done["state"] == "imported"
    assert done["summary"]["cells"][0]["name"] == "Chi bộ bản Nà Lúa"
    assert {role for *_, role in await province.roster()} == {"secretary", "deputy", None}


@pytest.mark.parametrize("settings", [{}, {"CHIBO_NAME": "Chi bộ bản Nà Lúa"}])
async def test_secretary_is_warned_that_the_committee_has_no_name(province: Province) -> None:
    await province.imported("\n".join(line.split(";", 1)[1] for line in ONE_CELL.splitlines()))
    assert not (await state(province))["has_committee_name"]
    await province.person(AN, NAMES[AN])
    secretary = await province.signed_in(AN)
    cell = f"/api/cells/{(await secretary.ok('GET', '/api/me'))['cell_id']}"
    start = (province.clock() + timedelta(days=5)).isoformat()
    planned = {
        "title": "Sinh hoạt",
        "starts_at": start,
        "mode": "online",
        "place": "Bản",
        "items": [],
    }
    draft = await secretary.ok("POST", f"{cell}/sessions", planned)
    assert any("tên cấp ủy cấp trên" in warning for warning in draft["warnings"])

    named = {"name": "Chi bộ 1", "committee": "Đảng ủy xã Mường Tha"}
    await province.administrator.ok("PUT", cell, named)
    assert (await state(province))["has_committee_name"]
    draft = await secretary.ok("POST", f"{cell}/sessions", planned)
    assert not any("tên cấp ủy cấp trên" in warning for warning in draft["warnings"])


@pytest.mark.parametrize("settings", [{"CHIBO_KIND": "committee"}])
async def test_committee_is_asked_for_its_name_and_its_root_takes_it(province: Province) -> None:
    assert not (await state(province))["has_committee_name"]
    for name in ("Đảng ủy xã Mường Tha", "Đảng ủy xã Khác"):
        restarted = replace(province.config, name=name), province.services.keys, province.clock()
        await province.services.database.write(register_installation, *restarted)
    assert await province.body_id("Mường Tha") == await province.body_id()
