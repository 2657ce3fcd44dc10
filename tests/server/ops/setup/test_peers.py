"""How `chibo check` reports the pairing with a real peer installation."""

import asyncio
from pathlib import Path

from server.ops.setup.peers import check_peers
from server.ops.setup.stored_state import read_stored_status
from tests.support.installations import Installation, confirm, ok


async def test_check_marks_peer_ok_only_after_both_sides_confirm_pairing(tmp_path: Path) -> None:
    cell = Installation.prepare(tmp_path / "cell", "cell", "Bản")
    committee = Installation.prepare(tmp_path / "committee", "committee", "Xã")

    async def check_line(side: Installation) -> str:
        stored = await asyncio.to_thread(read_stored_status, side.config)
        (line,) = await asyncio.to_thread(check_peers, side.config, stored)
        return str(line)

    async def confirms(side: Installation) -> None:
        async with await side.officer("administrator") as administrator:
            (peer,) = ok(await administrator.get("/api/admin/peers"))["peers"]
            ok(await confirm(administrator, peer))

    await cell.start()
    await committee.start()
    try:
        async with (
            await cell.officer("administrator") as cell_admin,
            await committee.officer("administrator") as up_admin,
        ):
            code = ok(await up_admin.post("/api/admin/peers/code"))["code"]
            ok(await cell_admin.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        assert (await check_line(cell)).startswith("! Máy này chưa xác nhận Xã")
        await confirms(cell)
        assert (await check_line(cell)).startswith("✗ Xã: Bên kia chưa xác nhận")
        await confirms(committee)
        assert [(await check_line(side))[0] for side in (cell, committee)] == ["✓", "✓"]
    finally:
        await cell.stop()
        await committee.stop()
