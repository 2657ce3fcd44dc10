"""Members who are not counted open the page or ring, and may give up."""

from tests.stories.random_writer import RandomWriter
from tests.stories.story import NEVER


def open_page(w: RandomWriter) -> None:
    """The member does not check in until some later episode, or ever."""
    for person in w.one_of(_not_asking(w, "browser")):
        w.visit(person)
        if w.chance(0.5):
            w.pause()
            w.give_up(person)


def give_up(w: RandomWriter) -> None:
    lasting = (wait for wait in w.story.waits if wait.end == NEVER and wait.cause != "recovery")
    for person in w.one_of([wait.person for wait in lasting if wait.person in w.not_come()]):
        w.give_up(person)


def disturb_vote(w: RandomWriter) -> None:
    """While a vote is open, a wait may begin, and one may end."""
    if w.chance(0.2):
        for person in w.one_of(_not_asking(w, "browser")):
            w.visit(person)
    if w.chance(0.2):
        for person in w.one_of(_not_asking(w, "telephone")):
            w.dial(person)
    if w.chance(0.4):
        w.wait(w.random.choice((0, 30)))
        give_up(w)


def _not_asking(w: RandomWriter, place: str) -> list[str]:
    missing = w.story.at_place(place, w.not_come())
    return [person for person in missing if w.can_enter(person) and not w.is_waiting(person)]
