"""Open votes, and what disturbs them."""

from tests.stories.episodes.outages import cut_hall, stop_server
from tests.stories.episodes.sites import cut_site
from tests.stories.episodes.visits import disturb_vote
from tests.stories.random_writer import RandomWriter
from tests.stories.writer import SECRETARY


def vote(w: RandomWriter, text: str = "") -> None:
    text, void = text or w.proposal().capitalize(), w.chance(0.2)
    open_and_take_ballots(w, text)
    w.end_vote(void)
    if void and w.chance(0.7):
        open_and_take_ballots(w, text, repeat=True)
        w.end_vote()


def open_and_take_ballots(w: RandomWriter, text: str, repeat: bool = False) -> None:
    w.restore_quorum()
    w.open_vote(text, repeat)
    take_ballots(w)


def take_ballots(w: RandomWriter) -> None:
    """Meanwhile somebody may go, before or after voting, or come back and vote."""
    story = w.story
    if w.chance(0.3):
        cut_site(w)
    choices = w.choices(story.voters_present(w.now))
    if w.chance(0.1):  # the others get a few seconds, or enough
        _cast(w, dict(list(choices.items())[:2]))
        stop_server(w)
        w.wait(w.random.choice((2, 200)))
        return
    if w.hall and w.chance(0.2):  # no hand can be seen in the hall
        _cast(w, {person: choices[person] for person in w.remote(list(choices))})
        cut_hall(w)
        w.wait(w.random.choice((2, 200)))
        return
    _cast(w, choices)
    disturb_vote(w)
    for absence in w.away():
        if absence.person in story.voters(story.votes[-1].start) and w.chance(0.1):
            w.come_back(absence)
            w.cast(absence.person, "approve")
    if w.chance(0.3):
        w.drop(*w.one_of(w.remote(w.ordinary())))
    if w.chance(0.1):
        person, words = w.in_browser(), w.speech()
        w.command("object", person, motion=w.motion, text=words)
        story.objections.append((person, words))
        w.opine(person)
        w.command("extend-vote", motion=w.motion)
    w.wait(w.random.choice((20, 60)))


def _cast(w: RandomWriter, choices: dict[str, str]) -> None:
    in_hall = w.story.at_place("hall", choices) if w.chance(0.5) else []
    if in_hall:
        hands = [{"person": person, "choice": choices[person]} for person in in_hall]
        w.command("enter-hands", SECRETARY, motion=w.motion, hands=hands)
        w.story.votes[-1].choices |= {person: choices[person] for person in in_hall}
    for person, choice in choices.items():
        if person not in in_hall:
            w.cast(person, choice)
    if w.chance(0.2):
        _strike_hand(w)


def _strike_hand(w: RandomWriter) -> None:
    choices, on_devices = w.story.votes[-1].choices, w.story.votes[-1].on_devices
    for person in w.one_of([p for p in w.story.at_place("hall", choices) if p not in on_devices]):
        hands = [{"person": person, "choice": None}]
        w.command("enter-hands", SECRETARY, motion=w.motion, hands=hands)
        del choices[person]
