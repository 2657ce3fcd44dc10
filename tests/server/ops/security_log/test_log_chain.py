"""The security log's chain: changes are found, and ordinary operation raises no alarm."""

import asyncio
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from sqlalchemy import text
from structlog.testing import capture_logs

from server.ops.security_log import api, chain, heads
from server.ops.security_log.jobs import chain_entries, check_and_expire
from server.store import key_values
from server.store.accounts.security_log import write_audit, write_failure
from server.store.archive import gate
from server.store.core import CoreServices
from server.store.database import Connection, Database
from server.store.federation import restores
from tests.support.desk import NOW, Desk
from tests.support.installations import Installation, send_once
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]
FORGET_STATE = "DELETE FROM upkeep WHERE name = 'security_log/chain'"


async def sql(services: CoreServices, statement: str, **values: str) -> list[Any]:
    def run(conn: Connection) -> list[Any]:
        result = conn.execute(text(statement), values)
        return list(result.scalars()) if result.returns_rows else []

    return await services.database.write(run)


async def work(services: CoreServices, day: int = 0) -> None:
    later = replace(services, clock=lambda: NOW + timedelta(days=day))
    await chain_entries(later)
    await check_and_expire(later)


async def write(services: CoreServices, *days: int) -> None:
    for day in days:
        await services.database.write(write_audit, NOW + timedelta(days=day), "a", "x", str(day))
    await work(services)


async def subjects(services: CoreServices, action: str = "log.fault") -> list[str]:
    return await sql(services, "SELECT subject FROM audit WHERE action = :a ORDER BY n", a=action)


@pytest.mark.parametrize(
    ("change", "finding"),
    [
        *(
            (f"UPDATE audit SET {column} = '7' WHERE seq = 3", "dòng 3 đến dòng 3")  # noqa: S608
            for column in ("account_id", "about_id", "action", "subject", "address", "times")
        ),
        ("UPDATE audit SET at = '2001-01-01 00:00:00'", "dòng 1 đến dòng 5"),
        ("DELETE FROM audit WHERE seq = 1", "dòng 1 đến dòng 2"),
        ("DELETE FROM audit WHERE seq > 3", "dòng 4 đến dòng 6"),
        ("DELETE FROM audit", "dòng 1 đến dòng 6"),
        ("UPDATE audit SET seq = NULL WHERE seq = 5", "dòng 5 đến dòng 6"),
        ("UPDATE upkeep SET value = json_set(value, '$.chain.base', 4)", "Mã kiểm tra"),
        (FORGET_STATE, "Mã kiểm tra"),
    ],
)
async def test_change_is_found_once(
    desk: Desk, monkeypatch: pytest.MonkeyPatch, change: str, finding: str
) -> None:
    monkeypatch.setattr(chain, "BATCH", 2)
    await write(desk.services, 0, 0, 0, 0, 0)
    before = await desk("GET", "/api/admin/security-log")
    assert "dòng 1 đến 5: không thấy" in before.sentences[0]
    assert "Chưa đối chiếu" in before.sentences[1]
    await sql(desk.services, change)
    for day in (1, 2):
        await work(desk.services, day)
    after = await desk("GET", "/api/admin/security-log")
    assert finding in after.fault
    assert "không thấy" not in str(after.sentences)
    assert len(await subjects(desk.services)) == 1
    assert await desk.services.database.read(chain.has_recent_fault, NOW + timedelta(days=2))


async def test_retention_counts_from_upgrade_and_survives_wrong_clocks(desk: Desk) -> None:
    services = desk.services
    await write(services, -3000, 9000, 0, 100, -9000)
    await work(services, 729)
    last_reading = datetime.now(UTC) - timedelta(days=731)
    await services.database.write(key_values.put, gate.READING, {}, last_reading)
    await work(services, 731)
    assert len(await subjects(services, "x")) == 5
    await services.database.write(gate.record_review)
    await work(services, 732)
    assert await subjects(services, "x") == ["100", "-9000"]
    assert await subjects(services, "log.expire") == ["Dòng 1 đến 3, quá 730 ngày"]
    await work(services, 733)
    assert await subjects(services) == []
    await sql(services, "DELETE FROM audit WHERE seq = 5")
    await sql(services, "UPDATE audit SET at = '2001-01-01 00:00:00' WHERE seq = 4")
    await work(services, 734)
    assert await subjects(services, "x") == ["100"]


async def test_concurrent_writers_and_workers_raise_no_fault(
    desk: Desk, database: Database
) -> None:
    services = replace(desk.services, database=database)

    async def writer() -> None:
        for _ in range(15):
            await database.write(write_failure, NOW, "failed.x")
            await chain_entries(services)

    await asyncio.gather(*(writer() for _ in range(6)))
    await work(services, 1)
    assert await subjects(services) == []
    assert await sql(services, "SELECT sum(times) FROM audit WHERE seq > 0") == [90]


async def test_collector_gets_each_committed_entry_without_names(desk: Desk) -> None:
    config = desk.services.config
    upkeep = replace(config.upkeep, security_log_output=True)
    services = replace(desk.services, config=replace(config, upkeep=upkeep))

    def refused(conn: Connection) -> None:
        write_audit(conn, NOW, "a", "undone")
        raise LookupError

    with capture_logs() as lines:
        with pytest.raises(LookupError):
            await services.database.write(refused)
        await services.database.write(write_audit, NOW, "a", "x", "Mai", address="192.0.2.7")
        await work(desk.services)
        assert lines == []
        await work(services)
        await work(services)
    assert [(line["action"], line["address"]) for line in lines] == [("x", "192.0.2.7")]
    assert "Mai" not in str(lines)
    for emptying in ("DELETE FROM audit", FORGET_STATE):
        await sql(services, emptying)
    with capture_logs() as lines:
        await write(services, 0, 0)
        await services.database.write(write_audit, NOW, None, "command", "chibo migrate (root)")
        await work(services)
    assert [line["seq"] for line in lines] == [1, 2, 3]
    assert lines[2]["command_line"] == "chibo migrate (root)"


async def exchange(sides: list[CoreServices]) -> None:
    for services in sides:
        await chain_entries(services)
    await sql(sides[0], "DELETE FROM outbox")  # makes the poll due
    await send_once(sides[0], "security_log")


@pytest.mark.parametrize("restored", [False, True])
async def test_peers_show_recomputed_chain_unless_restore_explains_it(
    pair: tuple[Installation, Installation], restored: bool
) -> None:
    sides: list[CoreServices] = [side.services for side in pair if side.services]
    backup_at = sides[0].clock()
    for services in sides:
        await write(services, 0, 0)
    await exchange(sides)
    for services in sides:
        shown = await services.database.read(api.status, services.keys, 0)
        assert (shown.fault, "khớp" in shown.sentences[1]) == ("", True)
        await sql(services, "UPDATE audit SET seq = NULL, subject = 'other'")
        await sql(services, FORGET_STATE)
        await work(services, 1)
        assert await subjects(services) == []
        if restored:
            restore = restores.Restore(backup_at, services.clock())
            await services.database.write(restores.record_own, restore, False)
    await exchange(sides)
    for services in sides:
        await sql(services, "DELETE FROM audit WHERE seq IS NULL")  # the finding
    for _ in range(3):
        await exchange(sides)
    for services in sides:
        found = [len(await subjects(services, action)) for action in ("log.fault", "log.restored")]
        assert found == ([0, 1] if restored else [1, 0])


async def test_forged_head_raises_nothing(pair: tuple[Installation, Installation]) -> None:
    cell, upper = (side.services for side in pair if side.services)
    forged = {"seq": 9, "head": "a" * 64, "at": "2026-01-01T00:00:00.000Z", "signature": "AA"}
    await upper.database.write(key_values.put, heads.HELD + cell.keys.installation_id, forged, NOW)
    await exchange([cell])
    assert await subjects(cell) == []
    assert not any(await sql(cell, "SELECT attempts FROM outbox"))
