"""A device's report on its sound reaches the chair through the database, and does not stay."""

import asyncio
import json
import time
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path

from server.app import build_services
from server.config import Config
from server.session.view.context import Viewer
from server.store.meeting import presence
from server.store.tables.meeting import presence as presence_table
from tests.support.live_session import SESSION, checkpoint, heard, inhabited, recorder
from tests.support.settings import settings
from tests.support.waiting import until


async def test_chair_at_another_process_is_told_and_nothing_outlasts_the_lease(
    tmp_path: Path, database_url: str, monkeypatch
):
    config = Config.load(settings(tmp_path, database_url))
    async with inhabited(config) as (town, services), AsyncExitStack() as leaving:
        chair, member = town["p01"], town["p04"]
        await heard(await leaving.enter_async_context(chair.live()), "snapshot")
        playing, other_window = [await leaving.enter_async_context(member.live()) for _ in range(2)]

        async def opened() -> bool:
            return (await chair.post("commands/open", {"command_id": "open-0001"})).is_success

        with recorder(services):
            await until(opened, 40)
            await chair.give("name-secretary", person="p04")
            await chair.give("start-roll-call")
            await member.attend()
        later = datetime.now(UTC) + timedelta(seconds=60)
        now = int(later.timestamp())
        hearing = {"since": int(time.time()), "gaps": [[now - 30, now - 10]], "ongoing": False}
        await playing.send(json.dumps({"kind": "beat", "hearing": hearing}))
        await asyncio.sleep(0.2)
        await other_window.send(json.dumps({"kind": "beat", "line": "fair"}))
        other = build_services(config)
        leaving.callback(other.database.close)

        async def is_stored() -> bool:
            devices = await other.database.read(presence.devices, [SESSION])
            return any(device.line == "fair" for device in devices)

        async def told(speech: str) -> list[str]:
            report = checkpoint(speech={"p01.laptop": speech})
            await other.session.record_checkpoint(SESSION, report, "key", later)
            view = await other.session.view(SESSION, Viewer("p01"), later)
            return [row.person for row in view.missed_sound]

        await until(is_stored, 40)
        assert await told("1" * 30 + "0" * 31) == []
        assert await told("1" * 20 + "0" * 11) == ["p04"]
        await leaving.aclose()
        monkeypatch.setattr(presence, "database_now", lambda conn: later)
        await services.database.write(presence.reap)
        rows = await services.database.read(
            lambda conn: conn.execute(presence_table.select()).all()
        )
        assert rows == []
