"""Notes in a vote who was present, absent or hindered."""

from copy import deepcopy
from datetime import datetime, timedelta

from server.verify.chain import VerifiedEntry
from server.verify.log.drops import Drop
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from server.verify.log.people import AttendanceChecker
from server.verify.values import parse_log_time
from voting.kinds import ONE_ROOM

JUST_BEFORE = timedelta(minutes=5)  # before a vote opens


def linked_members(history: History) -> list[str]:
    """Returns those present, without the members of the chair's hall if it has no link."""
    roll = history.roll
    if roll.sites.names:
        return _linked_at_sites(roll)
    if history.media is None or "hall" in history.media:
        return roll.present
    if any(person.here and person.in_room and person.connected for person in roll.people.values()):
        return roll.present
    return [person for person in roll.present if not roll.people[person].in_room]


def _linked_at_sites(roll: AttendanceChecker) -> list[str]:
    sites = roll.sites
    seated = {person for person in roll.present if roll.people[person].in_room}
    callers = roll.telephones.counted
    connected = [person for person in seated if roll.people[person].connected or person in callers]
    linked_sites = sites.linked(connected)
    return [p for p in roll.present if p not in seated or sites.of(p) in linked_sites]


def follow_links(history: History, vote: HeldVote, entry: VerifiedEntry) -> None:
    """Notes who gains or loses their link while a vote is open, or loses it just afterwards."""
    people = history.roll.people
    if vote.state == "open":
        vote.turned_away_earlier = vote.turned_away_earlier.difference(
            history.roll.telephones.calls, history.roll.present
        )
        unbroken_links = {} if entry.type == "server-restarted" else vote.linked_since
        vote.linked_since = {
            person: unbroken_links.get(person, entry.time) for person in linked_members(history)
        }
    elif entry.actor not in people:
        since_close = entry.time - vote.ended_at
        if since_close < history.seconds("vote.drop_noticed_seconds"):
            calls = history.roll.telephones
            dropped_members = {person for person in vote.here if people[person].dropped}
            vote.hindered |= dropped_members - calls.kept_out - calls.barred


def callers_kept_out(history: History) -> frozenset[str]:
    return frozenset(history.roll.telephones.kept_out).difference(history.roll.present)


def trying_to_attend(history: History, at: datetime) -> frozenset[str]:
    """Returns whoever has a page or a call, has lost one, or waits for a recovery or the roll."""
    roll = history.roll
    with_page = (name for name, person in roll.people.items() if person.connected or person.dropped)
    waiting = roll.attempts.awaiting_recovery(at) | roll.unreached
    return frozenset(with_page).union(roll.telephones.calls, waiting, _cut_before_check_in(roll))


def _cut_before_check_in(roll: AttendanceChecker) -> set[str]:
    """Returns those whom an outage cut off while they waited to be counted for the first time."""
    people = ((name, roll.people.get(name)) for name in roll.attempts.unlinked_since_outage)
    return {name for name, person in people if person and not (person.attended or person.gone)}


def end_voting(vote: HeldVote, at: datetime, history: History) -> None:
    """Records in the vote who was present, absent or kept out when the voting ended."""
    people = history.roll.people.items()
    vote.lasted = at - vote.opening.time
    vote.here = frozenset(name for name, person in people if person.here)
    vote.callers_kept_out |= callers_kept_out(history)
    vote.callers_barred = frozenset(history.roll.telephones.barred) - vote.here
    vote.came = frozenset(name for name, person in people if person.attended)
    vote.there = frozenset(name for name, person in people if person.here or person.dropped)
    if history.has_fair_time:  # the minutes count them as absent, and not as cut off
        vote.there -= history.roll.not_back - vote.here
    vote.in_room = frozenset(name for name, person in people if person.here and person.in_room)
    vote.online = vote.there.difference(name for name, person in people if person.in_room)
    vote.sites = deepcopy(history.roll.sites)
    vote.put_out = frozenset(
        name for name, person in people if person.barred or (person.removed and person.gone)
    )
    # A late readmission must not hide that the member was kept from voting.
    for step in history.corrections:
        if step.type == "readmitted" and vote.opening.time - step.time < JUST_BEFORE:
            member = (step.data or {})["person"]
            if step.seq > vote.opening.seq or member not in vote.here_at_opening:
                vote.put_out |= {member}
    if history.has_fair_time:  # a caller on hold has been let in again
        vote.put_out -= vote.callers_barred
    vote.cut_off = (vote.there - vote.in_room) & _disconnected_members(vote, history)
    vote.cut_off |= {name for name in vote.there if _lost_site_during(vote, history, name)}
    vote.why_gone = {
        name: str((entry.data or {})["reason"]).rstrip(". ")
        for name, entry in history.noted_gone.items()
        if vote.opening.time - entry.time < JUST_BEFORE
    }
    # An open page is no request in one room. Sessions of earlier laws keep their verdict.
    do_pages_ask = not (history.has_fair_time and history.terms["mode"] == ONE_ROOM)
    with_page = {name for name, person in people if person.connected and do_pages_ask}
    not_checked_in = with_page - vote.came
    vote.not_checked_in = frozenset(not_checked_in)
    vote.marked_away = frozenset(vote.why_gone.keys() | not_checked_in) - vote.there - vote.put_out
    fair_since = at - history.seconds("vote.fair_seconds")
    short_of_time = {name for name, since in vote.linked_since.items() if since > fair_since}
    asking = history.roll.attempts.awaiting_recovery(at)
    asking |= history.roll.unreached | with_page
    waiting = {name for name, person in people if name in asking and not person.gone} - vote.here
    vote.hindered = vote.there.difference(vote.linked_since) | short_of_time | waiting
    waited = frozenset(history.roll.attempts.waited_in_vote())
    vote.stopped_waiting = waited.difference(vote.here, waiting, history.roll.telephones.calls)
    vote.hindered |= vote.stopped_waiting | _cut_before_check_in(history.roll)
    if history.has_fair_time:  # whoever is outside the base gets no ballot by coming later
        vote.hindered &= {*vote.base.members, *vote.base.if_voting, *vote.trying_at_opening}
    if history.has_fair_time and at < parse_log_time(history.terms["starts_at"]):
        missing = {name for name, person in people if not (person.attended or person.excused)}
        vote.not_yet_due = frozenset(missing) - vote.put_out


def _lost_site_during(vote: HeldVote, history: History, person: str) -> bool:
    return history.roll.people[person].site_lost >= vote.opening.seq


def _disconnected_members(vote: HeldVote, history: History) -> set[str]:
    """Returns the members whose connection or call was down at some time during the vote."""
    people = history.roll.people.items()
    members = {
        name
        for name, person in people
        if person.dropped
        or (person.disconnected_at and person.disconnected_at >= vote.opening.time)
    }
    members -= vote.callers_kept_out | vote.callers_barred  # their connection did not fail
    members |= {name for name, person in people if person.call_lost > vote.opening.seq}
    return members


def take_as_leaving(history: History, vote: HeldVote, drop: Drop) -> None:
    """Follows the minutes, in which a member is gone from the start of a drop that is so noted."""
    if drop.person not in vote.hindered - vote.stopped_waiting:
        return
    if not drop.lasts_beyond(vote.ended_at):
        return
    if drop.person not in vote.here:
        if drop.since <= vote.ended_at:
            vote.hindered -= {drop.person}
            vote.noted_gone_later |= {drop.person}
        return
    is_just_after = drop.since - vote.ended_at < history.seconds("vote.drop_noticed_seconds")
    linked_time = vote.ended_at - vote.linked_since.get(drop.person, vote.ended_at)
    if is_just_after and linked_time >= history.seconds("vote.fair_seconds"):
        vote.hindered -= {drop.person}
