"""Sentences on the guests who attended, and on their comings and goings."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from server.base.texts import say
from server.session.log.history import BRIEF
from server.session.log.state import Guest, State
from server.session.minutes.current.sentences import closed_period_text, text
from server.session.minutes.document import time_vi
from server.session.record.periods import Period, duration, without
from server.session.record.record import SessionRecord
from server.session.record.restarts import cutting_outage
from server.session.record.whereabouts import before_opening, periods_of


@dataclass(frozen=True, slots=True)
class _Move:
    at: datetime
    sentence: str
    is_wait: bool  # in the waiting room, or to or from it as the session required


def guest_sentences(state: State) -> Iterator[str]:
    """Yields a sentence for each guest who attended, in the order in which they came."""
    attendees = (guest for guest in state.guests.values() if guest.stays)
    for guest in sorted(attendees, key=lambda guest: guest.stays[0].start):
        guest_fields = {
            "name": guest.name,
            "committee": guest.committee,
            "time": time_vi(guest.stays[0].start),
        }
        if (invitation := guest.invitation) is None:
            yield say("desk.sat_in", **guest_fields)
            continue
        labels = ", ".join(str(state.items[item].label) for item in guest.attended)
        items = text("guest.items", labels=labels) if labels else ""
        place = text(f"guest.{invitation.place}")
        yield text(f"guest.{invitation.kind}", **guest_fields, place=place, items=items)


def departure_sentences(record: SessionRecord) -> list[str]:
    return [move.sentence for move in _moves(record) if not move.is_wait]


def waiting_room_sentences(record: SessionRecord) -> list[str]:
    return [move.sentence for move in _moves(record) if move.is_wait]


def _moves(record: SessionRecord) -> list[_Move]:
    guests = record.state.guests
    moves = [move for guest in guests.values() for move in _moves_of(record.state, guest)]
    moves += [wait for guest_id in guests for wait in _waits_of(record, guest_id)]
    return sorted((move for move in moves if move.at <= record.ended_at), key=lambda move: move.at)


def _waits_of(record: SessionRecord, guest_id: str) -> Iterator[_Move]:
    """Yields the waits that the guest began by asking, if they were long or led to nothing."""
    guest = record.state.guests[guest_id]
    spans = [*before_opening(record.state, guest_id), *record.whereabouts(guest_id)]
    periods = periods_of(spans, "waiting")
    if periods and not guest.stays:
        when = ", ".join(map(closed_period_text, periods))
        sentence = text("guest.kept_out", name=guest.name, committee=guest.committee, when=when)
        yield _Move(periods[0].start, sentence, is_wait=True)
        return
    # A wait that began when the session sent the guest out is stated by its two moves.
    sent_out_at = {guest.stays[index].end for index, _ in guest.barred}
    imposed_waits = [
        Period(wait.start, wait.end or record.ended_at)
        for wait in guest.waits
        if wait.start in sent_out_at
    ]
    for period in without(periods, imposed_waits):
        if duration([period]) >= BRIEF:
            sentence = text("guest.waited", name=guest.name, when=closed_period_text(period))
            yield _Move(period.start, sentence, is_wait=True)


def _moves_of(state: State, guest: Guest) -> Iterator[_Move]:
    def move(key: str, at: datetime, *, is_wait: bool) -> _Move:
        return _Move(at, text(key, name=guest.name, time=time_vi(at)), is_wait)

    prefix = "guest." if guest.invitation else "guest_"
    bars = dict(guest.barred)
    for index, stay in enumerate(guest.stays):
        if index:
            yield move(f"{prefix}back", stay.start, is_wait=index - 1 in bars)
        if stay.end and index in bars:
            yield move(f"guest.barred.{bars[index]}", stay.end, is_wait=True)
        elif stay.end and guest.in_room:
            yield move("guest.left", stay.end, is_wait=False)
        elif stay.end and (outage := cutting_outage(state, Period(stay.start, stay.end))):
            times = {"time": time_vi(outage.start), "until": time_vi(stay.end)}
            yield _Move(stay.end, text(f"{prefix}cut_off", name=guest.name, **times), is_wait=False)
        elif stay.end:  # the log does not tell leaving from a lost link
            yield move(f"{prefix}gone", stay.end, is_wait=False)
