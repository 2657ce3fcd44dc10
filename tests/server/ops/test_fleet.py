"""Pairing by command line, and the health of the installations that report to a committee."""

import json
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from server.base.errors import Refused
from server.base.probe_state import ProbeState
from server.base.release import VERSION
from server.base.tree import ALWAYS, Body
from server.cli import parser
from server.ops.condition import BackupStatus, HealthStatus, evaluate_alarms
from server.ops.fleet.command import NEEDS_ATTENTION, run_action
from server.ops.fleet.overview import fleet_health, peer_health
from server.ops.fleet.reporting import build_report
from server.ops.monitoring.health_checks import check_health
from server.ops.queries.health import PeerContact
from server.store.bodies.tree import create_body, tree_on
from tests.support.installations import Installation, ok, send_once

NOW = datetime(2031, 3, 3, 12, tzinfo=UTC)
Pair = Callable[..., Awaitable[Any]]


@pytest.fixture
async def sites(tmp_path: Path) -> AsyncIterator[list[Installation]]:
    kinds = [("committee", "Tỉnh ủy"), ("committee", "Xã Một"), ("cell", "Các chi bộ xã Hai")]
    sites = [Installation.prepare(tmp_path / name, kind, name) for kind, name in kinds]
    for site in sites:
        await site.start()
    yield sites
    for site in sites:
        await site.stop()


@pytest.fixture
def pair(capsys: pytest.CaptureFixture[str]) -> Pair:
    async def run(site: Installation, *words: str, status: int = 0) -> Any:
        capsys.readouterr()
        options = parser().parse_args(["pair", *words, "--json"])
        assert await run_action(site.services, options) == status
        printed = capsys.readouterr().out
        return json.loads(printed[printed.index("[\n") :]) if "[\n" in printed else []

    return run


async def test_command_line_pairs_installations_and_reports_their_health(
    sites: list[Installation], pair: Pair
):
    province, commune, cells = sites
    services = province.services
    for code in ("01", "02"):
        body = Body(f"b{code}", "base", f"Đảng bộ {code}", code, ALWAYS, None, "", "")
        await services.database.write(create_body, body, services.keys.installation_id)
    codes = await pair(province, "code", "--all", "--hours", "24")
    joining = "join", codes[1]["url"], codes[1]["code"], "--fingerprint", codes[1]["fingerprint"]
    with pytest.raises(Refused, match="pair_body_unknown"):
        await pair(cells, *joining, "--body", "Xã Ba")
    assert await pair(province, "list") == []
    prints = []
    for site, row in zip((commune, cells), codes, strict=True):
        args = row["url"], row["code"], "--fingerprint", row["fingerprint"]
        args += ("--all",) if site is cells else ()
        assert (await pair(site, "join", *args))[0]["state"] == "confirmed"
        prints.append((await pair(site, "fingerprint"))[0]["fingerprint"])

    tree = await cells.services.database.read(tree_on, NOW.date())
    assert tree.bodies[tree.root].peer_id == services.keys.installation_id

    with pytest.raises(Refused, match="pair_fingerprint"):
        await pair(province, "confirm", prints[0], "ABCD EFGH")
    assert {row["state"] for row in await pair(province, "list")} == {"waiting"}
    confirmed = await pair(province, "confirm", *prints)
    assert [(row["kind"], row["body"], row["state"]) for row in confirmed] == [
        ("lower_committee", "Đảng bộ 01", "confirmed"),
        ("cell", "Đảng bộ 02", "confirmed"),
    ]

    # The province cannot report to its own commune.
    (code,) = await pair(commune, "code")
    with pytest.raises(Refused) as refused:
        await pair(province, "join", code["url"], code["code"])
    assert "đã có cấp trên" in refused.value.message

    before = await pair(province, "health", status=NEEDS_ATTENTION)
    assert {row["state"] for row in before} == {"unreported"}
    for site in (commune, cells):
        await send_once(site.services, "formats", "health")
    async with await province.officer("administrator") as administrator:
        first, second = ok(await administrator.get("/api/admin/peers/health"))["installations"]
        audit = ok(await administrator.post("/api/admin/security-log/search", json={}))["lines"]
    assert (
        sum(row["action"] == "peer.confirm" and "dòng lệnh" in row["subject"] for row in audit) == 2
    )
    assert (first["name"], first["state"], first["release"]) == (
        cells.config.name,
        "urgent",
        VERSION,
    )
    assert "media_away" in [row["code"] for row in first["alarms"]]
    assert "backup_none" in [row["code"] for row in second["alarms"]]
    assert second["disk_free"] > 0

    later = datetime.now(UTC) + timedelta(hours=2)
    shown = await services.database.read(fleet_health, later, {})
    assert {row.state for row in shown.installations} == {"silent"}
    for since, count in ((later, 0), (later - timedelta(hours=1), 1)):  # just restarted, or not
        seen = await check_health(services, ProbeState(listening_since=since), later)
        assert [row.code for row in evaluate_alarms(seen, later)].count("peers_silent") == count


def test_health_report_contains_alarm_codes_but_no_text():
    health = HealthStatus(
        backups=BackupStatus(problem="/srv/Chi bộ Bản Mé"),
        failing_channels={"email": "lan@example.vn"},
        silent_peers=("Xã Bản Mé",),
    )
    report = build_report(health, NOW)
    assert set(report.warnings) == {"backup_bad", "email_failing", "peers_silent"}
    assert not any(word in report.model_dump_json() for word in ("Bản Mé", "lan@"))


def test_peer_is_healthy_only_with_recent_alarm_free_report():
    report = build_report(HealthStatus(), NOW).model_dump(mode="json")
    well = PeerContact("p", "Xã", NOW - timedelta(days=9), NOW, NOW, report)

    def state(row: PeerContact) -> str:
        return peer_health(row, row.seen_at, "", NOW).state

    assert state(well) == "good"
    assert state(replace(well, reported_at=NOW - timedelta(minutes=30))) == "unreported"
    assert state(replace(well, reported_at=None, report=None)) == "unreported"
    assert state(replace(well, seen_at=NOW - timedelta(hours=2))) == "silent"
    assert state(replace(well, seen_at=None, reported_at=None, report=None)) == "silent"
    assert state(replace(well, report=report | {"warnings": ["of_a_later_release"]})) == "warning"
