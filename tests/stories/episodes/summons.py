"""What happens between the summons and the end of the roll call."""

from tests.stories.episodes.sites import name_sites
from tests.stories.random_writer import RandomWriter
from tests.stories.story import NEVER
from tests.stories.writer import SECRETARY


def prepare(w: RandomWriter) -> None:
    """Changes the summons in the minute after it was sent."""
    story, opening = w.story, w.now
    w.now = round((story.summoned - story.notice - story.opened).total_seconds())
    if w.chance(0.2):
        w.happen("reschedule")
    if story.departed or any(member.joined for member in story.members.values()):
        w.happen("amend-roster")
    for number in range(1, story.papers + 1):
        w.happen("add-paper", document=f"d{number}")
    if w.chance(0.2):
        w.happen("add-paper", document="mistaken")
        w.happen("withdraw-paper", document="mistaken")
    if draft := story.draft:
        w.happen("circulate", item=draft.item, title=draft.title, points=dict(draft.points))
        w.happen("carry-amendments")
    w.now = opening


def call_roll(w: RandomWriter, people: list[str]) -> None:
    story = w.story
    w.begin_roll_call(people)
    name_sites(w)
    if (in_hall := story.at_place("hall", people)) and not story.ballots and w.chance(0.5):
        w.command("mark-all-in-room", SECRETARY, people=in_hall)
        for person in in_hall:
            story.members[person].came = w.now
    for person in people:
        if story.members[person].came == NEVER:
            story.members[person].came = _check_in(w, person)
    if w.hall and w.chance(0.5):
        for person in w.one_of(w.not_come()):  # a wrong line of the list
            w.command("mark-in-room", SECRETARY, person=person)
            w.command("strike-check-in", SECRETARY, person=person)
    w.finish_roll_call()


def _check_in(w: RandomWriter, person: str) -> int:
    """A member who has forgotten the second factor is vouched for."""
    if w.story.members[person].place == "browser" and person > SECRETARY and w.chance(0.05):
        w.command("vouch", person=person)
        return w.command("vouch", SECRETARY, person=person)
    return w.check_in(person)
