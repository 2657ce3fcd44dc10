"""The demo's short session in memory, with the real rules and views."""

from server.demo import script
from server.demo.people import TOUR_CAST
from server.session.log.events import AgendaLine
from tests.support.meeting import Meeting, convened

CHAIR = "p01"
IDS = {person: f"p{number:02}" for number, person in enumerate(TOUR_CAST, 1)}
ITEM = AgendaLine(
    id="i1",
    number=1,
    kind="vote",
    title=script.ITEM,
    minutes=5,
    motion=script.MOTION,
    decision="resolution",
)
DRAFT = {
    "title": script.RESOLUTION_TITLE,
    "parts": [{"id": "money", "kind": "point", "text": script.MONEY_POINT}],
}


def opened() -> Meeting:
    names = {number: person.name for number, person in enumerate(TOUR_CAST, 1)}
    first = convened(official=20, probationary=0, mode="online", items=(ITEM,), names=names)
    return Meeting(first).gather(*IDS.values()).open()


def in_discussion() -> Meeting:
    session = opened().roll_call().to_items().item("i1")
    return session.give(CHAIR, "edit-draft", item="i1", version=0, text=DRAFT)
