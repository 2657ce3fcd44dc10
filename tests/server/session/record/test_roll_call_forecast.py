"""During the roll call, the console is told whom its end will not blame."""

from server.session.record.record import SessionRecord
from tests.support import sites
from tests.support.meeting import Meeting, convened


def spared(m: Meeting) -> list[str]:
    return [person.id for person in m.view("p01").people if person.site_cut_off]


def test_members_of_a_site_without_a_link_are_those_whom_the_record_calls_unreached():
    m = sites.cut_school(sites.with_sites_named()).wait(60)
    m.give("p03", "mark-all-in-room", people=[*sites.MAIN, *sites.STATION])
    assert spared(m) == sites.SCHOOL
    record = SessionRecord(m.give("p01", "finish-roll-call").state)
    assert [person.id for person in record.expected if person.unreached] == sites.SCHOOL


def test_online_session_spares_nobody():
    m = Meeting(convened(mode="online")).gather("p01", "p03").open().in_sound_and_picture()
    assert spared(m.give("p01", "start-roll-call")) == []
