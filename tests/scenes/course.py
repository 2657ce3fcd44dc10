"""The session's usual course. Each step takes the session from the step before it."""

from server.base.times import to_text
from server.session.law.scoring import score_sheet
from server.session.log import events
from tests.scenes.cell import CHAIR, MEMBER, MINUTE_TAKER, Cell
from tests.support.hall import people

ON_TIME = [*people(1, 14), "p21"]
IN_HALL = ["p04", "p05", "p06", "p14"]
UNSTEADY = ["p09", "p10"]  # they lose their links during item 4
LATE = ["p15", "p16"]
EXCUSED = ["p19", "p20"]
APPROVING = ["p02", "p04", "p05", "p07", "p08", *people(12, 16)]


def sits_in_hall(m: Cell, person: str) -> bool:
    convened = m.state.convened
    return convened.one_room or (convened.has_room and person in IN_HALL)


def gather(m: Cell) -> Cell:
    m.excuses = dict.fromkeys(EXCUSED, "Đi công tác tại tỉnh")
    m.gather(MINUTE_TAKER, *(person for person in ON_TIME if not sits_in_hall(m, person)))
    return m.knowing(excuses=m.excuses).at("19:28")


def arrive(m: Cell, *arriving: str) -> Cell:
    for person in arriving:
        if sits_in_hall(m, person):
            m.give(MINUTE_TAKER, "mark-in-room", person=person)
        else:
            m.connect(person).check_in(person)
    return m


def begin_roll_call(m: Cell) -> Cell:
    m.at("19:30").give(CHAIR, "open").in_sound_and_picture()
    m.give(CHAIR, "name-secretary", person=MINUTE_TAKER)
    m.give(CHAIR, "start-roll-call")
    return arrive(m, CHAIR, "p02", MINUTE_TAKER)


def begin_item(m: Cell, number: int, clock: str) -> Cell:
    m.at(clock).give(CHAIR, "finish-item", item=f"i{number - 1}")
    m.item(f"i{number}")
    return m


def speak(m: Cell, person: str, seconds: int) -> Cell:
    m.give(CHAIR, "give-floor", person=person).wait(seconds).give(CHAIR, "end-floor")
    return m


def with_speaker(m: Cell) -> Cell:
    """Gives p02 the floor, while two members wait for it."""
    m.give(CHAIR, "give-floor", person="p02").give(MEMBER, "ask-floor").give("p08", "ask-floor")
    m.wait(40)
    return m


def begin_discussion(m: Cell) -> Cell:
    """Finishes the roll call, and goes on to item 3, on which two members speak."""
    arrive(m, *(person for person in ON_TIME if not m.state.members[person].checked_in))
    m.give(CHAIR, "finish-roll-call").to_items().item("i1")
    begin_item(m, 2, "19:42")
    result = {"outcome": "done", "result": "Xong 300 m."}
    m.give(MINUTE_TAKER, "review-task", task="s0:t1", **result)
    begin_item(m, 3, "19:48")
    speak(m, "p04", 190)
    speak(m, "p06", 120)
    text = "Đề nghị lùi thời hạn làm bể nước sang quý II năm 2027."
    m.give(MINUTE_TAKER, "note", person="p06", kind="reserved", text=text)
    return m


def begin_admission(m: Cell) -> Cell:
    """Goes on to item 4, whose vote lacks two of the 14 members that it needs."""
    begin_item(m, 4, "20:01:58")
    m.drop(*UNSTEADY)
    return m


def begin_resolution(m: Cell) -> Cell:
    """Postpones item 4. At item 5, 16 official members are present."""
    m.at("20:15").give(CHAIR, "postpone-item", item="i4", reason="Chưa đủ hai phần ba")
    m.connect(*UNSTEADY).item("i5")
    return arrive(m, *LATE).at("20:20")


def vote(m: Cell, choice: str, *voters: str) -> Cell:
    for person in voters:
        if sits_in_hall(m, person):
            m.give(MINUTE_TAKER, "enter-hand", motion=m.motion.id, person=person, choice=choice)
        else:
            m.cast(person, choice, m.motion.id)
    return m


def open_vote(m: Cell) -> Cell:
    """Opens the next vote. Ten approve, one fewer than needed; p01, p03, p09 and p11 hesitate."""
    m.at("20:30").press()
    vote(m, "approve", *APPROVING)
    vote(m, "disapprove", "p06")
    return vote(m, "abstain", "p10")


def close_vote(m: Cell) -> Cell:
    m.give(CHAIR, "close-vote", motion=m.motion.id)
    return m


def announce(m: Cell) -> Cell:
    return close_vote(m).press()


def give_task(m: Cell) -> Cell:
    m.give(CHAIR, "give-task", person=MEMBER, text="Làm bể nước", due="2027-03-30")
    return m


def claim_score(m: Cell) -> Cell:
    """Goes on to item 6. A member has lost the link, which nobody has explained."""
    begin_item(m, 6, "20:35").drop("p11")
    give_task(m).give(MINUTE_TAKER, "petition", text="Sửa cầu treo trước mùa mưa")
    sheet = score_sheet(m.at("20:50").state, m.now, {})
    points = {line.key: line.most - 1 for line in sheet if not line.whole}
    m.give(CHAIR, "claim-score", points=points)
    return m


def read_minutes(m: Cell) -> Cell:
    m.give(CHAIR, "agree-score", total=m.state.work.score.total)
    begin_item(m, 7, "20:55").give(CHAIR, "finish-item", item="i7")
    m.give(CHAIR, "conclude", text="Tập trung thực hiện nghị quyết.")
    m.at("21:05").give(CHAIR, "read-minutes")
    return m


def agree_minutes(m: Cell) -> Cell:
    m.give(CHAIR, "agree-minutes", minutes_hash=m.state.minutes_hash)
    return m


def close_and_deliver(m: Cell) -> Cell:
    m.at("21:12").give(CHAIR, "close")
    sha256 = "9f3ac07e51b2".ljust(64, "4")
    m.report(events.ReportSealed(sha256, (), m.cell_key.key_id, ""))
    receipt = (m.state.convened.committee, "BN 0412", to_text(m.now), sha256)
    m.report(events.ReportReceived(*receipt, m.committee_key.key_id, ""))
    return m.at("21:24")
