"""Guests who attend a `Meeting` online."""

from server.session.law import guests
from server.session.log.events import SYSTEM
from tests.support.meeting import Meeting


def let_in(m: Meeting, guest: str) -> Meeting:
    """The chair admits a guest, whose page takes up the admission at once."""
    m.give(m.state.chair, "answer-guest", guest=guest, admitted=True)
    m.append(guests.enter(m.state, guest), SYSTEM)
    return m
