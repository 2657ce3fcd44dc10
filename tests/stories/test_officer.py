"""A delivered story has its true figures in the officer's API and in the summaries."""

from dataclasses import replace
from datetime import date, datetime

import pytest

from server.notebook.review.figures import load_figures
from server.oversight.desk.indexing import Indexer
from server.store.tables.meeting import session as session_table
from tests.stories.check import compare, read_figures
from tests.stories.driver import play
from tests.stories.generator import story_of
from tests.stories.story import VIETNAM
from tests.support.installations import Pair, ok
from tests.support.reported import delivered

SUMMONED = datetime(2026, 10, 31, 23, 30, tzinfo=VIETNAM)
OPENED = datetime(2026, 11, 1, 0, 5, tzinfo=VIETNAM)


@pytest.mark.parametrize("seed", [0, 11, 12])
async def test_story_that_opens_after_midnight_counts_for_its_month(pair: Pair, seed: int):
    cell, committee = pair
    story = replace(story_of(seed), summoned=SUMMONED, opened=OPENED)
    await cell.hold(await delivered(pair, play(story, cell.services.keys.seal)))
    as_convened = session_table.update().values(for_month="2026-10")  # `hold` leaves it out
    await cell.services.database.write(lambda conn: conn.execute(as_convened).rowcount)
    for side in pair:
        await Indexer(side.services).index()
    async with await committee.officer() as officer:
        (session,) = ok(await officer.get("/api/officer/periods/2026-10/figures"))["sessions"]
        assert ok(await officer.get("/api/officer/periods/2026-11/figures"))["sessions"] == []
        (body,) = ok(await officer.get("/api/officer/own-bodies"))["bodies"]
        month = ok(await officer.get(f"/api/officer/bodies/{body['id']}/months/2026-10"))
    counts = month["counts"]
    year = await cell.services.database.read(load_figures, "cell1", 2026, date(2026, 12, 31))
    (held,) = year.sessions
    assert (counts["met"], held.month, held.day) == (1, 10, date(2026, 11, 1))
    monthly = {"attendance": f"{counts['attended']}/{counts['expected']}"}
    yearly = {"attendance": f"{held.attended}/{held.expected}", "excused": held.excused}
    assert compare(story, api=read_figures(session), month=monthly, year=yearly) == {}
