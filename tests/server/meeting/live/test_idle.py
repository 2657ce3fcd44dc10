"""The recorder's long poll waits while the application is idle, until a session begins."""

import asyncio
from datetime import timedelta
from functools import partial
from pathlib import Path

import httpx
import pytest

from server.app import build_services
from server.config import Config
from server.meeting.live import hub, long_poll
from server.ops.monitoring import health_checks
from tests.support.live_session import SESSION, application, persons, settle
from tests.support.settings import settings


async def test_recorder_long_poll_returns_when_first_member_connects(
    tmp_path: Path, database_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(hub, "TICK_SECONDS", 0.05)
    monkeypatch.setattr(hub, "IDLE_CHECK_SECONDS", 600)
    monkeypatch.setattr(long_poll, "STEP_SECONDS", 600)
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

        while (await asyncio.wait([poll := asyncio.create_task(jobs())], timeout=1))[0]:
            assert poll.result() == []  # not idle yet
        assert await jobs("") == []  # an older recorder is answered at once
        async with people["p01"].live():
            sessions = await poll
            while not sessions:
                sessions = await jobs()
    assert sessions == [SESSION]
    services.database.close()


async def test_long_polling_recorder_counts_as_healthy_until_disconnect(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(hub, "TICK_SECONDS", 0.05)
    monkeypatch.setattr(hub, "IDLE_CHECK_SECONDS", 600)
    monkeypatch.setattr(long_poll, "STEP_SECONDS", 0.1)
    monkeypatch.setattr(long_poll, "STEPS", 6000)
    monkeypatch.setattr(health_checks, "RECORDER_SILENCE", timedelta(seconds=1.5))
    config = Config.load(settings(tmp_path))
    await settle(config)
    key = {"Authorization": f"Bearer {config.recorder_service_key.value}"}
    async with (
        application(config) as address,
        httpx.AsyncClient(base_url=f"http://{address}", timeout=None) as http,
        asyncio.timeout(40),
    ):

        async def recorder() -> str:
            return (await http.get("/readyz")).json()["checks"]["recorder"]

        poll = partial(http.get, "/api/recorder/jobs?wait=1", headers=key)
        while (await asyncio.wait([held := asyncio.create_task(poll())], timeout=2))[0]:
            pass  # not idle yet
        assert await recorder() == "ok"
        held.cancel()
        while await recorder() != "away":  # noqa: ASYNC110
            await asyncio.sleep(0.2)
