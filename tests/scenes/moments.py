"""The moments that scenes show. Each function returns a session of its own."""

from collections.abc import Callable
from datetime import timedelta
from functools import cache

from server.base.times import to_text
from server.session.law.guests import raise_hand
from server.session.law.leaderless import automatic_end_at
from server.session.log import events
from server.session.view.agenda_models import Recess
from server.session.view.context import DeliveryFacts, DocumentShown
from tests.scenes import course, drafts, secret_votes
from tests.scenes.cell import CHAIR, DEPUTY, LATECOMER, MEMBER, Cell
from tests.support import callers, guests
from tests.support.hall import people

LONG_MOTION = (
    "Chi bộ thống nhất ưu tiên kinh phí xây dựng nông thôn mới năm 2027 cho đường liên bản, giao"
    " đồng chí Bí thư phụ trách và báo cáo chi bộ trước ngày 15/01"
)
# The point on clean water in web/mock/papers.ts, as the chair's page names it.
SHOWN_BLOCK = {"block": 3, "mark": "69b8"}


def played_once[**P](play: Callable[P, Cell]) -> Callable[P, Cell]:
    first = cache(play)
    return lambda *arguments: first(*arguments).copy()


def waiting() -> Cell:
    return course.gather(Cell())


def roll_call(**settings: object) -> Cell:
    return course.begin_roll_call(course.gather(Cell(**settings)))


def online_roll_call() -> Cell:
    """Twelve have checked in; p13 and p14 have joined and have not."""
    m = roll_call(mode="online").drop("p21")
    return course.arrive(m, *people(3, 6), *people(8, 12))


@played_once
def discussion(mode: str) -> Cell:
    return course.begin_discussion(roll_call(mode=mode))


def speaking() -> Cell:
    return course.with_speaker(discussion("hybrid"))


def without_committee() -> Cell:
    return speaking().knowing(upper_connected=False)


def with_guest() -> Cell:
    """An admitted guest has asked for the floor."""
    m = speaking()
    guests.let_in(guests.asks(m), "g1").append(raise_hand(m.state, "g1"), "g1")
    return m


def with_callers() -> Cell:
    """p15 attends by telephone and has the floor; p16's voice is yet to be recognised."""
    m = course.begin_discussion(roll_call(rules=callers.TELEPHONE_RULING))
    callers.join(m, "p15").give(CHAIR, "give-floor", person="p15")
    callers.dial(m, "p16").give(CHAIR, "admit-call", **callers.call(m, "p16"))
    return m


@played_once
def admission() -> Cell:
    return course.with_speaker(course.begin_admission(discussion("hybrid")))


def with_latecomer() -> Cell:
    return admission().connect(LATECOMER)


def gone_home() -> Cell:
    """p05, who was counted in the hall, has connected from elsewhere."""
    return admission().connect("p05")


def showing_paper(m: Cell) -> Cell:
    paper = {"id": "d1", "item_id": "i4", "name": "Báo cáo tháng 11", "pages": 2, "size": 182_000}
    line = events.DocumentLine(**paper, sha256="d" * 64, uploaded_at=to_text(m.now))
    m.append([events.DocumentAdded(line, CHAIR)], CHAIR)
    m.give(CHAIR, "show-paper", document="d1", **SHOWN_BLOCK)
    shown = DocumentShown(
        **paper, sha256=line.sha256, uploaded_at=m.now, late_reason=None, last_pages={"member2": 2}
    )
    return m.knowing(documents=(shown,))


def chair_away() -> Cell:
    """Only the deputy is there, and the recorder has stopped as well."""
    return admission().connect(DEPUTY).drop(CHAIR).wait(120).recorder_stops()


def leaderless() -> Cell:
    return admission().drop(CHAIR).at("20:20")


def ending_itself() -> Cell:
    m = leaderless()
    end = automatic_end_at(m.state, None)
    return m.wait((end - m.now).total_seconds() - 290)


@played_once
def resolution(mode: str) -> Cell:
    return course.begin_resolution(course.begin_admission(discussion(mode)))


@played_once
def vote_begun(mode: str) -> Cell:
    return course.open_vote(resolution(mode))


@played_once
def voting() -> Cell:
    """Only p09 and p11 have not voted."""
    return course.vote(vote_begun("hybrid"), "approve", CHAIR, MEMBER)


def online_voting() -> Cell:
    """Only the chair and p09 have not voted."""
    return course.vote(vote_begun("online"), "approve", MEMBER, "p11")


def links_lost() -> Cell:
    """Three voters have lost their links, and their ballots could carry the motion."""
    return course.vote(vote_begun("online"), "disapprove", CHAIR).drop(MEMBER, "p09", "p11")


def long_motion() -> Cell:
    m = resolution("hybrid")
    m.give(CHAIR, "propose-motion", item="i5", text=LONG_MOTION)
    return m.open_vote(list(m.state.motions)[-1])


def long_motion_voted() -> Cell:
    return course.vote(long_motion(), "approve", MEMBER)


def with_site() -> Cell:
    """p04 is the teller of a site of three, where nobody has voted."""
    m = resolution("hybrid").connect("p04")
    m.give(CHAIR, "name-site", name="Điểm trường bản", people=people(4, 6), teller="p04")
    return m.press()


def rejected() -> Cell:
    return course.announce(course.vote(vote_begun("hybrid"), "disapprove", MEMBER))


@played_once
def adopted() -> Cell:
    """The motion has passed against p03's vote."""
    m = course.vote(vote_begun("hybrid"), "approve", CHAIR)
    return course.announce(course.vote(m, "disapprove", MEMBER))


def crowded() -> Cell:
    """The discussion goes on; p03 has a new task, chat is allowed, and the recorder has stopped."""
    m = course.with_speaker(course.give_task(adopted()))
    return m.give(CHAIR, "allow-chat", allowed=True).recorder_stops()


@played_once
def amended() -> Cell:
    m = course.begin_roll_call(course.gather(drafts.circulate_draft(Cell())))
    course.begin_resolution(course.begin_admission(course.begin_discussion(m)))
    return drafts.amend(m)


def amending() -> Cell:
    """One amendment was taken in, and another waits."""
    return drafts.propose_second_change(amended())


def recess() -> Cell:
    m = amending().at("20:25").give(CHAIR, "recess", minutes=10)
    planned = Recess(began_at=m.now, planned_end=m.now + timedelta(minutes=10))
    return m.knowing(recess=planned).at("20:28:40")


@played_once
def scoring() -> Cell:
    return course.claim_score(adopted())


@played_once
def reading() -> Cell:
    return course.read_minutes(scoring())


def minutes_agreed() -> Cell:
    return course.agree_minutes(reading())


def delivered() -> Cell:
    m = course.close_and_deliver(minutes_agreed())
    return m.knowing(delivery=DeliveryFacts(attempts=1, documents=("minutes", "report")))


@played_once
def box_keying() -> Cell:
    candidates = ("p01", "p02", "p04", "p05")
    return secret_votes.request_box("hom-da-kiem", "committee", *candidates, seats=3)


@played_once
def box_ready() -> Cell:
    return box_keying().keyed()


@played_once
def box_open() -> Cell:
    return secret_votes.cast_ballots(box_ready().press())


def box_closed() -> Cell:
    return course.close_vote(box_open())


def box_without_key() -> Cell:
    """Of the board, p07's device has lost its part of the key, and p12 has left."""
    m = box_closed().drop("p12")
    return m.knowing(without_part=frozenset({(m.box.id, "p07")}))


def box_voided() -> Cell:
    m = box_closed()
    reason = "Máy của hai đồng chí ban kiểm phiếu hết pin."
    return m.give(CHAIR, "void-vote", motion=m.motion.id, reason=reason)
