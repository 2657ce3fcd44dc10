"""The administrator's checklist follows the installation's real state."""

from typing import Any

from server.ops.backup.schedule import record_outcome
from server.ops.onboarding.first_steps import NEW_FOR
from tests.server.ops.onboarding.province import ADMINISTRATOR, AN, LIST, Province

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
