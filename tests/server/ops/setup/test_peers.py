"""`chibo check` against a real peer."""

import asyncio
from pathlib import Path

from server.ops.setup.peers import check_peers
from server.ops.setup.stored_state import read_stored_status
from tests.support.installations import Installation, confirm, ok


async def test_a_peer_is_good_only_once_both_sides_have_confirmed(tmp_path: Path) -> None:
    cell = Installation.prepare(tmp_path / "cell", "cell", "Bản")
    committee = Installation.prepare(tmp_path / "committee", "committee", "Xã")

    async def said(side: Installation) -> str:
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
            await cell.officer("administrator") as here,
            await committee.officer("administrator") as there,
        ):
            code = ok(await there.post("/api/admin/peers/code"))["code"]
            ok(await here.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        assert (await said(cell)).startswith("! Máy này chưa xác nhận Xã")
        await confirms(cell)
        assert (await said(cell)).startswith("✗ Xã: Bên kia chưa xác nhận")
        await confirms(committee)
        assert [(await said(side))[0] for side in (cell, committee)] == ["✓", "✓"]
    finally:
        await cell.stop()
        await committee.stop()
