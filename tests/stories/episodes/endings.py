"""The ways in which a session ends."""

from datetime import timedelta

from tests.stories.episodes.attendance import excuse_somebody
from tests.stories.episodes.votes import open_and_take_ballots
from tests.stories.random_writer import RandomWriter

APPROVED = ("closed", "closed late", "close forgotten", "closed by the secretary")
BROKEN_OFF = ("adjourned", "in a vote", "in a recess", "deserted", "ended by the secretary")
ENDINGS = (*APPROVED, "too few to approve", *BROKEN_OFF)


def break_off(w: RandomWriter) -> None:
    story = w.story
    w.pause()
    match story.ending:
        case "adjourned":
            until = story.summoned + timedelta(days=3)
            story.end = w.command("adjourn", reason="Có lũ quét", until=until)
        case "in a vote":
            open_and_take_ballots(w, w.proposal().capitalize())
            w.abandon()
            story.votes[-1].end, story.votes[-1].void = w.now, True
        case "in a recess":
            start = w.command("recess")
            w.send_out_speakers()
            w.pause()
            w.abandon()
            story.recesses.append(range(start, w.now))
        case ending:
            w.desert(secretary_stays=ending != "deserted")


def finish(w: RandomWriter) -> None:
    ending = w.story.ending
    if ending not in APPROVED:
        _fail_to_approve(w)
        return
    _read_and_approve(w)
    if w.chance(0.2):
        w.note(w.chair, w.speech())
        _read_and_approve(w)
    if w.chance(0.2):
        w.pause()
        w.change_chair()
    if w.chance(0.3):
        w.drop(*w.one_of(w.remote(w.ordinary())))
    if ending in ("closed", "closed late"):
        w.wait(w.random.choice((5, 200, 898) if ending == "closed" else (900, 40_000)))
        w.close()
        return
    if w.chance(0.4):  # never read out, so it must be appended
        w.pause()
        excuse_somebody(w)
        w.note(w.chair, w.speech())
    elif ending == "close forgotten" and w.chance(0.5):  # the chair's page stays open
        w.story.end = w.last_command
        w.wait(1805)
        w.happen("time-out")
        return
    w.desert(secretary_stays=ending != "close forgotten")


def _fail_to_approve(w: RandomWriter) -> None:
    other_leader = "p02" if w.chair == "p01" else "p01"
    for person in (other_leader, *w.ordinary()):
        (w.drop if w.remote([person]) else w.leave)(person)
    w.read()
    w.pause()
    w.approve()
    w.abandon()


def _read_and_approve(w: RandomWriter) -> None:
    w.restore_quorum()
    w.read()
    if w.chance(0.3) and excuse_somebody(w):
        w.read()
    if w.chance(0.3):
        w.drop(*w.one_of(w.remote(w.ordinary())))
    w.pause()
    for absence in w.away():
        if absence.cause == "disconnected" and w.chance(0.3):
            w.come_back(absence)
    while not w.story.has_quorum(w.now):
        w.come_back(next(a for a in w.away()[::-1] if a.cause == "disconnected"))
    w.approve()
