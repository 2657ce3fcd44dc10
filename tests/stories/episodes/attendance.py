"""Members come and go, and the chair changes."""

from datetime import timedelta

from tests.stories.episodes.outages import stop_server
from tests.stories.random_writer import RandomWriter
from tests.stories.story import NEVER, Absence
from tests.stories.writer import SECRETARY


def come_or_go(w: RandomWriter) -> None:
    if w.away() and w.chance(0.4):
        w.come_back(w.random.choice(w.away()))
        return
    callers = w.story.at_place("telephone", w.ordinary())
    step, people = w.random.choice(
        (
            (w.come_late, list(filter(w.can_enter, w.not_come()))),
            (w.drop, w.remote(w.ordinary())),
            (w.leave, [person for person in w.ordinary() if person not in callers]),
            (w.remove, w.ordinary()),
        )
    )
    for person in w.one_of(people):
        step(person)


def reconnect(w: RandomWriter) -> None:
    if w.story.one_room:  # a page that is closed takes nobody out of the room
        person = w.in_browser()
        w.drop(person)
        w.pause()
        w.happen("connect", people=[person])
    for person in w.one_of(w.remote(w.ordinary())):
        w.drop(person)
        w.pause()
        w.come_back(w.story.absences[-1])


def explain_leaving(w: RandomWriter) -> None:
    for absence in [absence for absence in w.story.absences if absence.cause == "left"][-1:]:
        since = w.story.time(absence.start)
        w.command("explain-absence", person=absence.person, since=since, cause="permitted")
        absence.cause = "permitted"


def excuse_somebody(w: RandomWriter) -> bool:
    members = w.story.members
    due = [p for p in w.not_come() if members[p].standing in ("official", "probationary")]
    chosen = w.one_of([person for person in due if members[person].excused == NEVER])
    for person in chosen:
        w.excuse(person)
    return bool(chosen)


def suspend(w: RandomWriter) -> None:
    """A decision of the committee arrives, if the cell can decide without that member."""
    story = w.story
    officials = [p for p, member in story.members.items() if member.standing == "official"]
    officials = [p for p in officials if story.members[p].suspended == NEVER]
    callers = story.at_place("telephone", officials)
    reliable = [p for p in officials if story.members[p].came != NEVER and p not in callers]
    if story.ballots or 2 * (len(reliable) - 1) <= len(officials) - 1:
        return
    for person in w.one_of([person for person in w.ordinary() if person in reliable]):
        since = (story.summoned - timedelta(days=1)).date()
        decision = {"standing": "suspended", "since": since, "document": "15-QĐ/ĐU"}
        w.command("note-standing", SECRETARY, person=person, **decision)
        story.members[person].suspended = w.now
        story.absences.append(Absence(person, "barred", w.now))


def replace_device(w: RandomWriter) -> None:
    """A member who has lost a phone gets the account back, and revokes the phone's key."""
    for person in w.one_of(w.with_page(w.ordinary())):
        w.recover_account(person)
        w.command("revoke-device", person)


def await_recovery(w: RandomWriter) -> None:
    """A member who is locked out asks for help, which comes in a later episode or never."""
    if w.story.one_room:  # nobody needs an account to attend, so nobody waits
        for person in w.one_of(w.not_come()):
            w.happen("await-recovery", person=person)
    missing = w.story.at_place("browser", w.not_come())
    for person in w.one_of([person for person in missing if not w.is_waiting(person)]):
        w.story.waits.append(Absence(person, "recovery", w.happen("await-recovery", person=person)))


def recess(w: RandomWriter) -> None:
    start = w.command("recess")
    w.send_out_speakers()
    w.random.choice((come_or_go, come_or_go, reconnect, stop_server))(w)
    w.pause()
    w.story.recesses.append(range(start, w.command("resume")))


def hand_over(w: RandomWriter) -> None:
    match w.random.choice(("handed", "taken", "asked")):
        case "handed":
            w.change_chair()
        case "taken":
            former = w.chair
            w.drop(former)
            w.wait(70)
            w.change_chair(taken=True)
            w.pause()
            if w.story.one_room:
                w.happen("connect", people=[former])
            else:
                w.come_back(w.story.absences[-1])
        case _:
            w.wait(700)
            w.command("ask-chair", SECRETARY)
            w.command("answer")
