"""An idle application holds the recorder's poll, and answers it as soon as a session begins."""

import asyncio
from pathlib import Path

import httpx
import pytest

from server.app import build_services
from server.config import Config
from server.meeting.live import hub
from server.recordings import api
from tests.server.meeting.live.town import SESSION, application, persons, settings, settle


async def test_a_held_poll_ends_when_the_first_member_arrives_at_any_instance(
    tmp_path: Path, database_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(hub, "TICK_SECONDS", 0.05)
    monkeypatch.setattr(hub, "IDLE_CHECK_SECONDS", 600)
    monkeypatch.setattr(api, "LONG_POLL_SECONDS", 600)
    config = Config.load(settings(tmp_path, database_url))
    tokens, services = await settle(config), build_services(config)
    key = {"Authorization": f"Bearer {config.recorder_service_key.value}"}
    async with (
        application(config) as first,
        application(Config.load(settings(tmp_path, database_url))) as second,
        persons(services, tokens, first if services.database.sqlite else second) as people,
        httpx.AsyncClient(base_url=f"http://{first}", headers=key, timeout=None) as recorder,
        asyncio.timeout(40),
    ):

        async def jobs(query: str = "?wait=1") -> list[str]:
            answer = await recorder.get(f"/api/recorder/jobs{query}")
            return [job["session_id"] for job in answer.json()["jobs"]]

        while (await asyncio.wait([held := asyncio.create_task(jobs())], timeout=1))[0]:
            assert held.result() == []  # not idle yet
        assert await jobs("") == []  # an older recorder is answered at once
        async with people["p01"].live():
            found = await held
            while not found:
                found = await jobs()
    assert found == [SESSION]
    services.database.close()
