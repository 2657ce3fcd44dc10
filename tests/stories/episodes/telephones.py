"""Callers wait, are cut off, and are put on hold."""

from tests.stories.random_writer import RandomWriter
from tests.stories.story import Absence


def keep_waiting(w: RandomWriter) -> None:
    """A caller keys in the code. Nobody notices until some later episode, or ever."""
    away = [a.person for a in w.away() if a.cause != "removed"]
    callers = w.story.at_place("telephone", (*w.not_come(), *away))
    for person in w.one_of([person for person in callers if not w.is_waiting(person)]):
        w.dial(person)
        w.pause()
        if w.chance(0.3):
            w.give_up(person)


def disturb_call(w: RandomWriter) -> None:
    story = w.story
    for person in w.one_of(story.at_place("telephone", w.ordinary())):
        match w.random.choice(("interrupted", "ended", "held")):
            case "interrupted":
                start = w.happen("hear", person=person, hearing=False)
                w.pause()
                end = w.happen("hear", person=person, hearing=True)
                story.absences.append(Absence(person, "disconnected", start, end))
            case "ended":
                ended = w.command("end-call", person=person)
                story.absences.append(Absence(person, "call_ended", ended))
            case _:
                for held in (True, False):
                    w.command("hold-telephones", held=held)
                    w.hold_telephones(held)
                    w.pause()
