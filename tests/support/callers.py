"""Members who attend a `Meeting` by telephone."""

import random
from contextlib import suppress
from dataclasses import replace
from typing import Any

from server.session.law import telephone
from server.session.law.refusal import Unlawful
from server.session.log.events import SYSTEM
from tests.support.meeting import Meeting, convened

TELEPHONE_RULING = {"telephone.allowed": True}


def call(m: Meeting, person: str) -> dict[str, str]:
    """Returns the arguments of a command about the member's current call."""
    current = m.state.members[person].call
    return {"person": person, "call": current.id if current else "none"}


def call_id(m: Meeting, person: str) -> str:
    """Returns the gateway's id of the member's current call."""
    ids = (f"sip-{n}" for n in range(len(m.state.call_ids)))
    return next((one for one in ids if telephone.call_of(m.state, person, one)), "none")


def dial(m: Meeting, person: str) -> Meeting:
    fresh = f"sip-{len(m.state.call_ids)}"
    m.append(telephone.arrival_events(m.state, person, fresh, m.now), SYSTEM)
    return m


def join(m: Meeting, person: str) -> Meeting:
    body = call(dial(m, person), person)
    m.give(m.state.chair, "admit-call", **body).give(m.state.chair, "vouch", **body)
    return m.give(m.state.secretary or "p03", "vouch", **body)


def hang_up(m: Meeting, person: str) -> Meeting:
    m.append(telephone.ending_events(m.state, person, call_id(m, person)), SYSTEM)
    return m


def hears(m: Meeting, person: str, hearing: bool) -> Meeting:
    m.append(telephone.hearing_events(m.state, person, call_id(m, person), hearing), SYSTEM)
    return m


def press(m: Meeting, person: str, choice: Any) -> Meeting:
    motion = m.state.pending.id if m.state.pending else "m1"
    m.append(telephone.ballot_events(m.state, person, call_id(m, person), motion, choice), SYSTEM)
    return m


def with_callers(*callers: str, browsers: str = "p01 p02 p03", **settings: Any) -> Meeting:
    """Returns a session of five voters, at item 2 with motion m1 proposed."""
    documents = settings.pop("documents", ())
    m = Meeting(replace(convened(**{"rules": TELEPHONE_RULING, **settings}), documents=documents))
    m.gather(*browsers.split()).open().in_sound_and_picture().give("p01", "start-roll-call")
    for person in m.connected():
        m.check_in(person)
    for person in callers:
        join(m, person)
    return m.give("p01", "finish-roll-call").to_items().to_vote()


def called() -> Meeting:
    """Returns a session with every type of telephone entry."""
    m = hears(hears(with_callers("p04"), "p04", False), "p04", True)
    m.give("p01", "hold-telephones", held=True).give("p01", "hold-telephones", held=False)
    return hang_up(press(m.open_vote(), "p04", "approve"), "p04")


def random_call_step(m: Meeting, chance: random.Random) -> None:
    person, chair = chance.choice(["p02", "p04", "p05"]), m.state.chair
    steps = [
        *[lambda: join(m, person)] * 3,
        *[lambda: press(m, person, chance.choice(["approve", "disapprove"]))] * 3,
        lambda: dial(m, person),
        lambda: hang_up(m, person),
        lambda: hears(m, person, chance.random() < 0.5),
        lambda: m.give(chair, chance.choice(["admit-call", "end-call"]), **call(m, person)),
        lambda: m.give(chance.choice([chair, "p03"]), "vouch", **call(m, person)),
    ]
    with suppress(Unlawful):
        chance.choice(steps)()
