import asyncio
import socket
from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from server import routes
from server.accounts.identity.throttling import is_any_address_throttled
from server.base.probe_state import ProbeState
from server.http.openapi import document
from server.ops.monitoring import health_checks
from server.ops.monitoring.monitor import Monitor
from server.ops.queries import counts, heartbeats
from server.store import leases
from server.store.database import Connection
from tests.server.ops.answering import answering
from tests.support.ports import free_port
from tests.support.settings import SCRAPER
from tests.support.site import Site
from tests.support.waiting import until


@pytest.fixture
async def site(tmp_path: Path) -> AsyncIterator[Site]:
    async with answering() as address:
        site = Site(tmp_path, LIVEKIT_INTERNAL_URL=address)
        async with site.running():
            yield site


async def test_healthz_says_ok_and_readyz_reports_each_component(site: Site) -> None:
    browser = site.browser()
    assert await browser.ok("GET", "/healthz") == {"status": "ok"}
    ready = await browser.ok("GET", "/readyz")
    assert ready["checks"] == {
        "database": "ok",
        "media": "ok",
        "storage": "ok",
        "recorder": "away",
        "worker": "away",
    }


@pytest.mark.parametrize(("accepted", "is_raised"), [("", True), ("OK", False)])
async def test_sms_gateway_without_its_reply_of_success_raises_alarm(
    tmp_path: Path, accepted: str, is_raised: bool
) -> None:
    url = "http://127.0.0.1/?to={number}&text={text}"
    gateway = {"CHIBO_SMS_URL": url, "CHIBO_SMS_ACCEPTED": accepted}
    async with (
        answering() as address,
        Site(tmp_path, LIVEKIT_INTERNAL_URL=address, **gateway).running() as site,
    ):
        warnings = (await site.browser().ok("GET", "/readyz"))["warnings"]
    assert ("sms_unchecked" in warnings) is is_raised


async def test_corrupt_trust_file_raises_alarm_until_removed(site: Site) -> None:
    async def is_raised() -> bool:
        return "trust_file_bad" in (await site.browser().ok("GET", "/readyz"))["warnings"]

    assert not await is_raised()
    file = site.config.signing.trust_dir / "ca.crl"
    file.parent.mkdir(exist_ok=True)
    file.write_text("<html>404</html>")
    assert await is_raised()
    file.unlink()
    assert not await is_raised()


async def test_readyz_tracks_recorder_and_worker_heartbeats(site: Site) -> None:
    browser, write = site.browser(), site.services.database.write
    await write(heartbeats.beat, "worker", "w1", site.clock())
    key = {"Authorization": f"Bearer {site.config.recorder_service_key.value}"}
    await browser.ok("GET", "/api/recorder/jobs", headers=key)
    checks = (await browser.ok("GET", "/readyz"))["checks"]
    assert (checks["recorder"], checks["worker"]) == ("ok", "idle")
    assert await write(leases.acquire, "worker", "w1", 60)
    assert (await browser.ok("GET", "/readyz"))["checks"]["worker"] == "ok"
    await write(leases.acquire, "worker", "w1", -1)  # it has run out
    site.clock.forward(seconds=21)
    checks = (await browser.ok("GET", "/readyz"))["checks"]
    assert (checks["recorder"], checks["worker"]) == ("away", "away")


async def test_readyz_for_supervisor_lists_only_database_recorder_and_worker_if_ok(site: Site):
    browser, write = site.browser(), site.services.database.write
    key = {"Authorization": f"Bearer {site.config.recorder_service_key.value}"}

    async def checks() -> Any:
        return (await browser("GET", "/readyz?processes=1")).json()["checks"]

    async def is_brief() -> bool:
        return bool(await checks() == {"database": "ok", "recorder": "ok", "worker": "ok"})

    await browser.ok("GET", "/api/recorder/jobs", headers=key)
    await write(leases.acquire, "worker", "w1", 600)
    await until(is_brief)
    await write(leases.release, "worker", "w1")
    assert (await checks())["worker"] == "away"
    await write(leases.acquire, "worker", "w1", 600)
    site.clock.forward(seconds=30)
    assert (await checks())["recorder"] == "away"


async def test_unreachable_media_engine_or_old_schema_fails_readyz_but_not_healthz(tmp_path: Path):
    site = Site(tmp_path, LIVEKIT_INTERNAL_URL=f"http://127.0.0.1:{free_port()}")
    async with site.running():
        browser = site.browser()
        answer = await browser("GET", "/readyz")
        assert (answer.status_code, answer.json()["checks"]["media"]) == (503, "away")
        assert (await browser("GET", "/readyz/app")).status_code == 200

        def older(conn: Connection) -> None:
            conn.exec_driver_sql("UPDATE alembic_version SET version_num = '0000'")

        await site.services.database.write(older)
        answer = await browser("GET", "/readyz")
        assert answer.json()["checks"]["database"] == "old schema"
        assert (await browser("GET", "/readyz/app")).status_code == 503
        assert (await browser("GET", "/healthz")).status_code == 200


async def test_unresponsive_or_workerless_media_engine_fails_readiness(tmp_path: Path):
    with socket.create_server(("127.0.0.1", 0)) as held:
        async with answering(503) as idle:
            for n, address in enumerate((f"http://127.0.0.1:{held.getsockname()[1]}", idle)):
                site = Site(tmp_path / str(n), LIVEKIT_INTERNAL_URL=address)
                async with site.running():
                    answer = await site.browser()("GET", "/readyz")
                    assert (answer.status_code, answer.json()["why"]) == (503, ["media_away"])


async def test_health_check_skips_further_queries_when_database_hangs(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    """External monitors give up after five seconds, and would then not see the cause."""
    queries = []

    async def frozen(work: Any, *_: Any) -> None:
        queries.append(work)
        await asyncio.sleep(5)

    monkeypatch.setattr("server.ops.monitoring.health_checks.TIMEOUT", 0.2)
    monkeypatch.setattr(site.services.database, "read", frozen)
    assert "database_away" in (await site.browser()("GET", "/readyz")).json()["why"]
    assert (
        "chibo_database_writable 0"
        in (await site.browser()("GET", "/metrics", headers=SCRAPER)).text
    )
    assert not {
        is_any_address_throttled,
        counts.all_counts,
        health_checks._read_stored_health,
    } & set(queries)


async def test_metrics_require_the_token_even_from_this_machine(site: Site, tmp_path: Path) -> None:
    page = await site.browser("10.0.0.5")("GET", "/metrics", headers=SCRAPER)
    assert "chibo_http_requests_total" in page.text
    without_token = Site(tmp_path / "other", CHIBO_METRICS_TOKEN="")
    async with without_token.running():
        for local in (site.browser("127.0.0.1"), without_token.browser("127.0.0.1")):
            for headers in ({}, {"Authorization": "Bearer "}):
                assert (await local("GET", "/metrics", headers=headers)).status_code == 401


async def test_openapi_document_is_cached(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """Building it takes 0.1 s, so ten anonymous requests a second would stall all ballots."""
    builds = 0

    def counted(*args: Any) -> dict[str, Any]:
        nonlocal builds
        builds += 1
        return document(*args)

    monkeypatch.setattr(routes, "document", counted)
    routes._document.cache_clear()
    answers = [await site.browser()("GET", "/api/openapi.json") for _ in range(5)]
    assert [answer.json()["openapi"] for answer in answers] == ["3.1.0"] * 5
    assert builds == 1


async def test_recorder_that_moved_to_another_application_is_not_missed(site: Site) -> None:
    now = site.clock()
    left = ProbeState(recorder_seen=now - timedelta(minutes=5))
    for probes in (ProbeState(recorder_seen=now), left):
        await Monitor(site.services, probes, in_application=True).run_once(now)
    assert (await health_checks.check_health(site.services, left, now)).recorder == "ok"
