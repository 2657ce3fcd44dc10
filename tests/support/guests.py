"""Guests who attend a `Meeting` online."""

from server.session.law import guests
from server.session.log import events
from tests.support.meeting import Meeting

NAMES = {"g1": "Bế Thị Cán", "g2": "Vũ Văn Tư"}


def asks(m: Meeting, guest: str = "g1", kind: events.GuestKind = "officer") -> Meeting:
    who = guest, NAMES[guest], "Đảng ủy xã Thử"
    m.append(guests.invite(m.state, events.GuestInvited(*who, kind, "remote", ())), "p01")
    m.append(guests.request_admission(m.state, events.GuestAsked(*who, "")), events.SYSTEM)
    return m


def let_in(m: Meeting, guest: str) -> Meeting:
    """The chair admits a guest, whose page takes up the admission at once."""
    m.give(m.state.chair, "answer-guest", guest=guest, admitted=True)
    m.append(guests.enter(m.state, guest), events.SYSTEM)
    return m


def leaves(m: Meeting, guest: str = "g1") -> Meeting:
    m.append(guests.leave(m.state, guest), events.SYSTEM)
    return m
