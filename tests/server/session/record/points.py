"""Plays a plain session of two items, and reads the officer's list of points."""

from server.oversight.verdict.record_points import RepeatedAbsence, record_grounds
from server.session.record.record import SessionRecord
from server.verify.answers import Ground, Outside
from tests.server.verify.answering import ALL, CAMERA, FULL_LENGTH, MICROPHONE, YES, answers
from tests.support.meeting import AGENDA, DUE_NOTICE, Meeting, convened
from tests.support.sealed import sealed_texts

CUT_BY_OUTAGE = "kết nối bị ngắt do máy chủ ngừng hoạt động"
OTHERS = ALL[:-1]


def opened(people=ALL, notice=DUE_NOTICE, tracks=(MICROPHONE, CAMERA), **settings) -> Meeting:
    m = Meeting(convened(official=7, probationary=0, items=AGENDA[:2], **settings), notice=notice)
    return m.gather(*people).wait(600).open().confirm(*tracks)


def long_roll_call(seconds: int, first=3, mode="hybrid", waited=0) -> Meeting:
    """The roll call marks the `first` voters in the room at once, and the others later."""
    m = opened(ALL[:3], mode=mode).wait(waited).give("p01", "start-roll-call")
    for person in ALL[:first]:
        m.give("p01", "mark-in-room", person=person)
    m.wait(seconds)
    for person in ALL[first:]:
        m.give("p01", "mark-in-room", person=person)
    return m.give("p01", "finish-roll-call").to_items().item("i1")


def decided(m: Meeting, seconds=FULL_LENGTH) -> Meeting:
    m.wait(seconds).give("p01", "finish-item", item="i1").item("i2")
    voters = [person for person in m.connected() if person in m.keys]
    return m.voted(**dict.fromkeys(voters, YES)).give("p01", "finish-item", item="i2")


def closed(m: Meeting) -> Meeting:
    m.give("p01", "conclude", text="Xong.").give("p01", "read-minutes")
    return m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")


def ended(m: Meeting) -> Meeting:
    return closed(decided(m))


def officers_points(m: Meeting, *repeated: RepeatedAbsence) -> tuple[Ground, ...]:
    grounds = list(record_grounds(SessionRecord(m.state), *repeated))
    return answers(m, Outside(grounds=grounds, asked=True)).points


def documents(m: Meeting) -> list[str]:
    return [*sealed_texts(m), " ".join(str(point.sentence) for point in officers_points(m))]


def at_item(m: Meeting) -> Meeting:
    m.give("p01", "start-roll-call")
    for person in OTHERS:
        m.check_in(person)
    if "p07" in m.connected():
        m.give("p01", "mark-absent", person="p07", with_reason=False)
    return m.give("p01", "finish-roll-call").to_items().item("i1")
