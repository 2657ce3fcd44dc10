"""A delivered story has its true figures in the officer's API and in the summaries."""

from datetime import date, datetime
from itertools import count, islice

import pytest

from server.notebook.review.figures import load_figures
from server.oversight.desk.indexing import Indexer
from server.store.tables.meeting import session as session_table
from tests.stories.check import compare, read_figures
from tests.stories.driver import play
from tests.stories.generator import story_of
from tests.stories.story import NEVER, VIETNAM, Story
from tests.support.installations import Pair, ok
from tests.support.reported import delivered

SUMMONED = datetime(2026, 10, 31, 23, 30, tzinfo=VIETNAM)
OPENED = datetime(2026, 11, 1, 0, 5, tzinfo=VIETNAM)


def month_meeting(number: int) -> Story:
    """Returns a closed session of a whole cell. `hold` stores nobody who could have a task."""
    stories = (story_of(seed, (SUMMONED, OPENED)) for seed in count())
    closed = (story for story in stories if story.approval != NEVER)
    return next(islice((s for s in closed if not (s.in_round or s.tasks)), number, None))


@pytest.mark.parametrize("number", range(3))
async def test_story_that_opens_after_midnight_counts_for_its_month(pair: Pair, number: int):
    cell, committee = pair
    story = month_meeting(number)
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
    monthly = {"whole attendance": f"{counts['attended']}/{counts['expected']}"}
    yearly = {"whole attendance": f"{held.attended}/{held.expected}", "whole excused": held.excused}
    assert compare(story, api=read_figures(session), month=monthly, year=yearly) == {}
