"""What happens between the summons and the end of the roll call."""

from tests.stories.episodes.sites import name_sites, report_sites_without_link
from tests.stories.random_writer import RandomWriter
from tests.stories.story import NEVER, Absence
from tests.stories.writer import SECRETARY

LATE_FROM = 120  # seconds after the opening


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
        w.happen(
            "circulate",
            item=draft.item,
            title=draft.title,
            points=dict(draft.points),
            tasks=draft.point_tasks,
        )
        w.happen("carry-amendments")
    w.now = opening


def call_roll(w: RandomWriter, people: list[str]) -> None:
    story = w.story
    w.begin_roll_call(people)
    name_sites(w)
    report_sites_without_link(w)
    if w.chance(0.25):
        _delay_roll_call(w, people)
    in_hall = [person for person in story.at_place("hall", people) if person in w.not_come()]
    if in_hall and not story.ballots and w.chance(0.5):
        w.command("mark-all-in-room", SECRETARY, people=in_hall)
        for person in in_hall:
            story.members[person].came = w.now
    for person in people:
        if story.members[person].came == NEVER:
            story.members[person].came = _check_in(w, person)
            _note_late_admission(w, person)
    if w.hall and w.chance(0.5):
        for person in w.one_of(list(filter(w.can_enter, w.not_come()))):  # a wrong line of the list
            w.command("mark-in-room", SECRETARY, person=person)
            w.command("strike-check-in", SECRETARY, person=person)
    w.finish_roll_call()


def _delay_roll_call(w: RandomWriter, people: list[str]) -> None:
    """All are there from the opening, and some are checked in only after a long time."""
    story = w.story
    for person in people[: w.random.randint(3, len(people))]:
        story.members[person].came = _check_in(w, person)
    others = [person for person in people if story.members[person].came == NEVER]
    missing = [person for person in w.not_come() if person not in people]
    visitors = w.one_of(story.at_place("browser", missing))
    for person in visitors:
        w.visit(person)
    for person in story.at_place("telephone", others):
        w.dial(person)
    w.wait(w.random.choice((130, 500, 700, 1500)))
    for person in visitors:  # the roll call cannot end while a page is not checked in
        w.give_up(person)


def _note_late_admission(w: RandomWriter, person: str) -> None:
    """An open page follows the roll call. A caller hears nothing before the admission."""
    if w.story.members[person].place == "telephone" and w.now >= LATE_FROM:
        w.story.absences.append(Absence(person, "late", 0, w.now))


def _check_in(w: RandomWriter, person: str) -> int:
    """A member who has forgotten the second factor is vouched for."""
    if w.story.members[person].place == "browser" and person > SECRETARY and w.chance(0.05):
        w.command("vouch", person=person)
        return w.command("vouch", SECRETARY, person=person)
    return w.check_in(person)
