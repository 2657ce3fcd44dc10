"""The attendance chart agrees with stories that chibo did not compute."""

from collections.abc import Iterable

import pytest

from server.oversight.portal.attendance import ChartSpan, attendance_chart
from server.session.record.record import SessionRecord
from tests.stories.by_hand import four_close_the_page, two_approve
from tests.stories.driver import play
from tests.stories.generator import story_of
from tests.stories.truth import true_facts
from tests.stories.truth.attendance import Attendance
from tests.stories.truth.timeline import Timeline
from tests.support.installations import SESSION, Pair, ok
from tests.support.reported import delivered
from tests.support.retention import leader


def seconds(spans: Iterable[ChartSpan] | None) -> set[int]:
    return {at for s in spans or () for at in range(s.start_ms // 1000, s.end_ms // 1000)}


@pytest.mark.parametrize(
    "seed", [*range(4), *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(4, 22))]
)
def test_chart_shows_the_story(seed: int):
    story = story_of(seed)
    truth, chart = Timeline(story), attendance_chart(SessionRecord(play(story).state))
    facts = true_facts(story)
    assert {(m.name, m.minutes) for m in chart.members} == facts["minutes of each"]
    stopped = seconds(chart.pauses) | seconds(chart.server_outages)
    assert set(range(chart.length_ms // 1000)) - stopped == truth.working
    assert seconds(chart.without_quorum) == truth.no_quorum
    assert seconds(chart.hall_outages) == set().union(*story.hall_outages)
    assert seconds(chart.sound) == truth.recorded("microphone")
    assert seconds(chart.picture) == truth.recorded("camera")

    assert [vote.start_ms // 1000 for vote in chart.votes] == [vote.start for vote in story.votes]
    questions = [v for v, vote in zip(chart.votes, story.votes, strict=True) if not vote.seats]
    assert [(v.name, v.figures, v.outcome) for v in questions if v.outcome != "void"] == [
        (name, f"{count}, cần {needed}", "passed" if passed else "rejected")
        for name, _, count, needed, passed in facts["results"]
    ]

    attendance = Attendance(truth)
    reconnections = list(filter(attendance.is_reconnection, story.absences))
    away = {member.name: seconds(member.absences) for member in chart.members}
    assert seconds(chart.counts) == truth.seconds(story.roll, story.end)
    for count in chart.counts:
        at = (count.start_ms + count.end_ms) // 2000
        assert f"{count.present}/{count.base}" == truth.presence(at)
        back_soon = [a.person for a in reconnections if a.covers(a.person, at)]
        shown = sorted(name for name in away if at not in away[name])
        assert shown == truth.names([*story.present(at), *back_soon])
    assert chart.lowest
    assert chart.lowest.present - chart.lowest.needed == facts["fewest above the quorum"]

    lists = ("excused", "unexcused", "kept out", "unreached")
    absent = {name for title in lists for name in facts[f"{title} names"]}
    partly = {story.name(absence.person) for absence in attendance.absences}
    assert set(list(away)[: len(absent)]) == absent
    assert set(list(away)[len(absent) :][: len(partly)]) == partly


def test_chart_of_an_earlier_law_does_not_claim_that_nothing_was_recorded():
    chart = attendance_chart(SessionRecord(play(two_approve(), law=3, wording=3).state))
    assert (chart.sound, chart.picture) == (None, None)


async def test_officer_and_leader_get_the_same_chart(pair: Pair):
    cell, committee = pair
    await cell.hold(await delivered(pair, play(four_close_the_page(), cell.services.keys.seal)))
    async with await committee.officer() as officer, await leader(cell) as secretary:
        chart = ok(await officer.get(f"/api/officer/sessions/{SESSION}/attendance"))
        assert ok(await secretary.get(f"/api/sessions/{SESSION}/attendance")) == chart
    minutes = {(member["name"], member["minutes"]) for member in chart["members"]}
    assert minutes == true_facts(four_close_the_page())["minutes of each"]
