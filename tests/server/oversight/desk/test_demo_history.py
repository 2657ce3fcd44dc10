"""The demo's past sessions are lawful, and reach the desk by the way of any other."""

from datetime import UTC, datetime

from server.demo.history import MONTHS, seed_history, simulate_sessions, store_sessions
from server.oversight.desk.indexing import Indexer
from tests.support.installations import Pair, ok
from tests.support.waiting import until


async def test_they_are_reported_and_signed_and_nothing_is_found_wrong(pair: Pair) -> None:
    cell = pair[0].services
    last = simulate_sessions(cell.keys, datetime.now(UTC), MONTHS, cell.web_bundle)[-1]
    await pair[0].services.database.write(store_sessions, [last])
    dossier = f"/api/officer/sessions/{last.id}"
    pair[1].services.rate_limiter.enforced = False
    async with pair[0].worker(), await pair[1].officer() as officer:

        async def received() -> bool:
            return (await officer.get(dossier)).is_success

        await until(received)
        await Indexer(pair[1].services).index()
        assert (
            ok(await officer.get(f"{dossier}/figures"))["sessions"][0]["figures"]["tasks_due"] == 2
        )
        assert ok(await officer.get(f"{dossier}/verdict"))["answers"]["lawful"]["tone"] == "doubt"
        await seed_history(cell.config)

        async def signed() -> bool:
            return not ok(await officer.get(f"{dossier}/verdict"))["unsigned"]

        await until(signed)
        verdict = ok(await officer.get(f"{dossier}/verdict"))
    checks = verdict["checks"]
    assert verdict["answers"]["lawful"]["headline"] == "Đúng"
    assert [one["sentence"] for one in checks if one["level"] == "broken"] == []
    assert "unchecked" in {one["level"] for one in checks}
