"""The demo's past sessions are valid, and reach the officer like any other report."""

from datetime import UTC, datetime

import pytest

from server.demo.history import MONTHS, seed_history, simulate_sessions, store_sessions
from server.oversight.desk.indexing import Indexer
from server.oversight.verdict.jobs import recheck_next_document
from tests.support.installations import Pair, ok
from tests.support.waiting import until

pytestmark = pytest.mark.slow(slice=13)


async def test_demo_sessions_are_reported_signed_and_pass_verification(pair: Pair) -> None:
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
        before = ok(await officer.get(f"{dossier}/verdict"))["answers"]
        assert before["lawful"]["tone"] == "doubt"
        assert before["intact"]["facts"][2]["value"] == "Khớp; chưa đủ bản ký"
        await seed_history(cell.config)

        async def signed() -> bool:
            while await recheck_next_document(pair[1].services):  # each check renews the verdict
                pass
            return not ok(await officer.get(f"{dossier}/verdict"))["unsigned"]

        await until(signed)
        verdict = ok(await officer.get(f"{dossier}/verdict"))
    checks = verdict["checks"]
    assert verdict["answers"]["intact"]["facts"][2]["value"] == "Khớp"
    assert verdict["answers"]["lawful"]["headline"] == "Đúng"
    assert [row["sentence"] for row in checks if row["level"] == "broken"] == []
    assert "unchecked" in {row["level"] for row in checks}
