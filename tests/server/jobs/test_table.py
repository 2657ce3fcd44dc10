"""The worker's list of jobs, and their status in the admin API and metrics."""

import asyncio
from pathlib import Path
from typing import Any

import pytest
from prometheus_client.parser import text_string_to_metric_families
from sqlalchemy import event

from server.archive.fixity_job import CHECK_REQUESTED_KEY
from server.base.errors import Unavailable
from server.base.texts import catalogue
from server.jobs import queries as queries_jobs
from server.store import changes, comparisons
from server.store.archive.stored_files import REPAIRED_KEY
from server.store.columns import whole_schema
from server.store.federation import verdicts
from server.worker import Worker
from tests.support.settings import SCRAPER
from tests.support.site import Site
from tests.support.waiting import until


async def test_every_job_has_title_and_valid_wake_topics(tmp_path: Path) -> None:
    site = Site(tmp_path)
    async with site.running(), Worker(site.services, lambda: 0.0) as worker:
        jobs = worker.scheduler.jobs
    assert {f"jobs.{name}" for name in jobs} == {c for c in catalogue() if c.startswith("jobs.")}
    topics = {CHECK_REQUESTED_KEY, REPAIRED_KEY, verdicts.STALE, comparisons.RESTARTED}
    published = {*whole_schema().tables, *topics} - changes.UNPUBLISHED
    assert {topic for job in jobs.values() for topic in job.woken_by} <= published


async def test_failing_job_shows_in_admin_api_and_metrics(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def storage_is_away(_services: object) -> None:
        raise Unavailable("storage_away")

    monkeypatch.setattr("server.archive.jobs.run_due_fixity_checks", storage_is_away)
    site = Site(tmp_path)
    async with site.running(), Worker(site.services, lambda: 0.0):
        await site.person("0900000101", "Đinh Thị Vân", "administrator")
        browser = await site.signed_in("0900000101")

        async def all_have_run() -> dict[str, Any]:
            jobs = (await browser.ok("GET", "/api/admin/jobs"))["jobs"]
            ran = all(job["last_success_at"] or job["failures"] for job in jobs)
            return {job["name"]: job for job in jobs} if ran else {}

        shown = await until(all_have_run)
        text = (await browser("GET", "/metrics", headers=SCRAPER)).text
    assert [name for name, job in shown.items() if job["failures"]] == ["fixity_checks"]
    assert shown["fixity_checks"]["title"] == "Kiểm tra hồ sơ lưu trữ còn nguyên vẹn"
    assert shown["fixity_checks"]["last_error"] == "Kho tài liệu không trả lời"
    values = {
        (sample.name.removeprefix("chibo_job_"), sample.labels.get("name")): sample.value
        for family in text_string_to_metric_families(text)
        for sample in family.samples
    }
    now = site.clock().timestamp()
    assert values["failures", "fixity_checks"] >= 1
    assert values["last_success_timestamp_seconds", "fixity_checks"] == 0
    assert values["last_error_timestamp_seconds", "fixity_checks"] == pytest.approx(now, abs=60)
    assert values["failures", "films"] == 0
    assert values["last_success_timestamp_seconds", "films"] == pytest.approx(now, abs=60)
    assert values["due_timestamp_seconds", "films"] == pytest.approx(now + 300, abs=60)


async def test_idle_installation_runs_only_lease_queries(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Watches the application and the worker for three seconds after startup."""
    monkeypatch.setattr("server.jobs.leadership.RENEW", 1.0)
    site, statements = Site(tmp_path), list[str]()
    async with site.running(), Worker(site.services, lambda: 0.0):
        database = site.services.database
        event.listen(database.engine, "before_cursor_execute", lambda *a: statements.append(a[2]))

        async def is_quiet() -> bool:
            statements.clear()
            await asyncio.sleep(3)
            return all("job_lease" in sql or "strftime" in sql for sql in statements)

        await until(lambda: database.read(queries_jobs.all_statuses))
        await until(is_quiet)
        assert statements  # the lease was renewed meanwhile
