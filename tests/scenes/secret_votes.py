"""Secret votes on devices, with real keys and ballots."""

from tests.scenes import course
from tests.scenes.cell import CHAIR, Cell
from tests.support.ballot_box import RULING
from tests.support.hall import people

BOARD = ("p07", "p08", "p12")
EARLY_VOTERS = [*people(1, 8), "p10", "p12", "p13", "p15"]


def request_box(session_id: str, purpose: str, *names: str, seats: int = 0) -> Cell:
    """Returns an online session of 16 voters that has elected its board and asked for a key."""
    m = Cell(session_id, mode="online", rules=RULING)
    course.begin_discussion(course.begin_roll_call(course.gather(m)))
    course.arrive(m, *course.LATE)
    m.give(CHAIR, "propose-matter", item="i3", purpose=purpose, names=names, seats=seats)
    m.give(CHAIR, "propose-matter", item="i3", purpose="board", names=BOARD)
    m.openly()
    m.give(CHAIR, "request-box", motion=m.motion.id)
    return m


def cast_ballots(m: Cell) -> Cell:
    """Of four candidates, two get every vote and two are tied. p11 is still marking."""
    for place, person in enumerate(EARLY_VOTERS):
        m.mark(person, [0, 0, 0, None] if place % 2 else [0, 0, None, 0])
    m.give("p11", "show-slip", motion=m.motion.id)
    return m
