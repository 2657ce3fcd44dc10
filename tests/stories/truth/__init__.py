"""The right statements about a story. Imports nothing of chibo."""

from tests.stories.story import Story
from tests.stories.truth.attendance import Attendance
from tests.stories.truth.proceedings import proceedings_facts
from tests.stories.truth.sittings import Session
from tests.stories.truth.timeline import Facts, Timeline, time_facts
from tests.stories.truth.verdict import verdict_facts
from tests.stories.truth.votes import vote_facts


def true_facts(story: Story) -> Facts:
    timeline = Timeline(story)
    attendance = Attendance(timeline)
    return {
        **time_facts(timeline),
        **attendance.facts(),
        **vote_facts(timeline),
        **proceedings_facts(timeline),
        **Session(story).facts(),
        **verdict_facts(timeline, attendance),
    }
