"""The account of where everybody was. Expected times are minutes since the opening."""

from itertools import pairwise

from server.session.law import guests
from server.session.log import events
from server.session.record.record import SessionRecord
from tests.support import callers
from tests.support.hall import people
from tests.support.meeting import Meeting, meeting

MINUTE = 60


def begun(browsers: int = 6) -> Meeting:
    """Returns a session of seven voters, in which the roll was called within half a minute."""
    m = meeting(official=7, probationary=0, rules=callers.TELEPHONE_RULING)
    m.gather(*people(1, browsers)).wait(10 * MINUTE)
    return m.open().roll_call().to_items()


def account(m: Meeting, person: str) -> list[tuple[int, str, str, str]]:
    """Returns the person's spans ten minutes later, each with the minute in which it began."""
    record = SessionRecord(m.wait(10 * MINUTE).give("p01", "recess").state)
    spans = record.whereabouts(person)
    assert (spans[0].period.start, spans[-1].period.end) == (record.opened_at, record.ended_at)
    assert all(one.period.end == following.period.start for one, following in pairwise(spans))
    return [
        ((s.period.start - record.opened_at).seconds // MINUTE, s.presence, s.source, s.cause)
        for s in spans
    ]


def test_member_who_loses_the_connection_is_unreachable_until_it_is_back() -> None:
    m = begun().wait(5 * MINUTE).drop("p04").wait(3 * MINUTE).connect("p04")
    assert account(m, "p04") == [
        (0, "present", "device", ""),
        (5, "unreachable", "device", "disconnected"),
        (8, "present", "device", ""),
    ]


def test_caller_waits_from_keying_in_the_code_until_hanging_up() -> None:
    m = callers.dial(begun().wait(5 * MINUTE), "p07").wait(20 * MINUTE)
    assert account(callers.hang_up(m, "p07"), "p07") == [
        (0, "absent", "word", "never_came"),
        (5, "waiting", "device", "awaiting_admission"),
        (25, "absent", "word", "never_came"),
    ]


def test_latecomer_waits_from_connecting_until_being_checked_in() -> None:
    m = begun().wait(5 * MINUTE).connect("p07").wait(20 * MINUTE).check_in("p07")
    assert account(m, "p07") == [
        (0, "absent", "device", "late"),
        (5, "waiting", "device", "awaiting_check_in"),
        (25, "present", "device", ""),
    ]


def test_outage_lasts_until_a_member_has_reconnected() -> None:
    m = begun().wait(5 * MINUTE).server_down(5 * MINUTE).wait(MINUTE).alive(*people(1, 6))
    assert account(m, "p04") == [
        (0, "present", "device", ""),
        (5, "unreachable", "outage", "server_down"),
        (11, "present", "device", ""),
    ]


def test_member_in_the_room_is_present_on_the_secretarys_word_through_an_outage() -> None:
    m = begun().wait(5 * MINUTE).give("p03", "mark-in-room", person="p07")
    m.wait(MINUTE).server_down(5 * MINUTE).alive(*people(1, 6))
    assert account(m, "p07") == [(0, "absent", "device", "late"), (5, "present", "word", "")]


def test_member_who_left_does_not_wait_although_the_page_stays_open() -> None:
    m = begun().wait(5 * MINUTE).give("p04", "leave")
    assert account(m, "p04") == [(0, "present", "device", ""), (5, "absent", "device", "left")]


def test_guest_waits_from_asking_until_being_refused() -> None:
    m = begun().wait(5 * MINUTE)
    request = events.GuestAsked("g1", "Bế Thị Cán", "Đảng ủy xã Thử", "")
    m.append(guests.request_admission(m.state, request), events.SYSTEM)
    m.wait(3 * MINUTE).give("p01", "answer-guest", guest="g1", admitted=False)
    assert account(m, "g1") == [
        (0, "absent", "device", "never_came"),
        (5, "waiting", "device", "awaiting_admission"),
        (8, "absent", "device", "never_came"),
    ]
