"""Documents get serial numbers without gaps or repeats, which the log records."""

import json
from datetime import UTC, date, datetime

from server.documents.issuing.queries import register
from server.session.minutes.numbers import register_years
from server.store.federation import peers as store
from server.verify.command import verify
from tests.support.delivery import closed
from tests.support.installations import AN_HOUR_AGO, SESSION, Installation, Pair
from tests.support.waiting import until
from voting.rules import rules_at

KINDS = ("minutes", "resolution", "report")


async def test_document_numbers_are_sequential_per_cell_year_and_kind(cell_side: Installation):
    database = cell_side.services.database

    async def give(session: str, cell: str, year: int, *kinds: str) -> list[int]:
        taken = await database.write(register.assign, session, cell, range(year, year + 1), kinds)
        assert [kind for kind, _ in taken] == list(kinds)
        return [number for _, number in taken]

    assert await give("s1", "c1", 2026, *KINDS) == [1, 1, 1]
    assert await give("s2", "c1", 2026, "minutes", "report") == [2, 2]
    assert await give("s3", "c1", 2026, *KINDS) == [3, 2, 3]  # no gap where none was made
    assert await give("s2", "c1", 2026, "minutes", "report") == [2, 2]
    assert await give("s4", "c2", 2026, "minutes") == [1]
    assert await give("s5", "c1", 2027, *KINDS) == [1, 1, 1]
    # A term that holds those years repeats none of their numbers.
    assert await database.write(register.take, "s6", "c1", range(2025, 2028), "minutes") == 4
    assert await database.write(register.take, "s7", "c1", range(2025, 2029), "minutes") == 5


def test_document_numbering_restarts_with_each_configured_term_of_office():
    def begun(year: int, month: int, day: int, **ruled: int) -> int:
        settings = {f"numbers.{key}": value for key, value in ruled.items()}
        rules = rules_at(date(year, month, day)).adjusted(settings, "01-QĐ/ĐU")
        return register_years(rules, datetime(year, month, day, 17, tzinfo=UTC))[0]

    assert [begun(2029, 12, day) for day in (30, 31)] == [2025, 2030]  # midnight in Vietnam
    assert [begun(2027, m, 3, term_month=3, term_months=30) for m in (8, 9)] == [2025, 2027]
    assert begun(2027, 8, 3, by_term=False) == 2027


async def test_signed_documents_show_numbers_recorded_in_log(pair: Pair, tmp_path):
    cell_side, _ = pair
    years = register_years(rules_at(AN_HOUR_AGO.date()), AN_HOUR_AGO)
    await cell_side.services.database.write(register.assign, "before", "cell1", years, KINDS)
    async with cell_side.worker():
        await cell_side.hold(closed(cell_side))
        await until(lambda: cell_side.events("report-received"))
    (entry,) = await cell_side.events("documents-numbered")
    assert (entry.event.year, dict(entry.event.numbers)) == (years[0], dict.fromkeys(KINDS, 2))
    assert entry.seq < (await cell_side.events("report-sealed"))[0].seq
    blob = (await cell_side.services.database.read(store.report_message, SESSION)).blob
    path = tmp_path / "report.zip"
    path.write_bytes(await cell_side.services.blobs.get(blob))
    findings = verify(path)
    assert findings.intact, findings.first_break
    prefix = f"report/{SESSION}-"
    minutes = (await cell_side.services.blobs.get(prefix + "minutes.html")).decode()
    report = (await cell_side.services.blobs.get(prefix + "report.html")).decode()
    assert "Số 02-BB/CB" in minutes
    assert "Số 02-BC/CB" in report
    assert "Nghị quyết số 02-NQ/CB" in minutes
    facts = json.loads(await cell_side.services.blobs.get(prefix + "minutes.json"))
    assert dict(facts["numbers"]) == dict.fromkeys(KINDS, 2)
