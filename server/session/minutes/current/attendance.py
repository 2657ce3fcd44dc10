"""Sentences on who held office, who attended, and who was away when."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import groupby
from typing import Literal

from server.base.texts import say
from server.base.times import from_text
from server.session.log import events
from server.session.log.history import Step
from server.session.log.state import Arrival, Attendance, Member, Place, State
from server.session.minutes.amendments import amendment_sentence
from server.session.minutes.corrections import correction_sentence
from server.session.minutes.current.calls import call_sentences
from server.session.minutes.current.guests import departure_sentences, guest_sentences
from server.session.minutes.current.sentences import (
    capital,
    circumstance,
    closed_period_text,
    comrades,
    day_text,
    during_votes,
    in_quotes,
    joined,
    period_text,
    text,
    time_and_day,
    time_in,
    vote_names,
)
from server.session.minutes.current.sites import (
    lost_link_sentences,
    manner_at_sites,
    room_kind,
    seat_words,
    seating_sentences,
    site_words,
)
from server.session.minutes.document import Paragraph, paragraph, time_vi
from server.session.minutes.origins import cite, noted
from server.session.minutes.phrases import comrade, manner_of, quoted
from server.session.record.outages import outages_before_opening
from server.session.record.people import Absence, Person, Wait
from server.session.record.periods import Period, duration, whole_minutes, within
from server.session.record.record import SessionRecord
from server.session.record.sites import (
    attended_moves,
    cause_key,
    has_undeducted_loss,
    listed_site,
    other_hall_outages,
)
from server.session.record.sittings import WholeSession
from server.session.record.unseen_hall import is_hall_unseen

# A removal that was undone sooner, and touched no vote or quorum, appears only in the annex.
BRIEF_REMOVAL = timedelta(minutes=5)

Office = Literal["chair", "secretary"]

_TimedClause = tuple[datetime, str, str]  # its start, its words, and the member's name


def attendance_paragraphs(record: SessionRecord) -> Iterator[Paragraph]:
    for line in office_sentences(record):
        yield circumstance(f"- {line}")
    for line in _headcount_sentences(record):
        yield paragraph(f"- {line}")
    for line in _doubt_sentences(record):
        yield circumstance(f"- {line}")
    for line in _blameless_lists(record):
        yield paragraph(f"- {line}")
    for line in standing_sentences(record.state):
        yield paragraph(line)
    # Minutes are approved before the session ends. Like the minutes of a running session, they
    # therefore say that an absent member is "not back yet", not away "until the end".
    so_far = record.running or record.approval is not None
    for line in circumstance_sentences(record, so_far):
        yield circumstance(line)
    for line, had_effect in roll_mistakes(record):
        if had_effect:
            yield paragraph(line)


def early_opening_sentences(record: SessionRecord) -> Iterator[str]:
    if minutes := record.state.minutes_early:
        yield text("opened_early", minutes=minutes, time=time_vi(record.state.starts_at))


def _headcount_sentences(record: SessionRecord) -> Iterator[str]:
    yield from guest_sentences(record.state)
    yield _totals_sentence(record)
    yield from _attendance_lists(record)


def circumstance_sentences(record: SessionRecord, so_far: bool = False) -> Iterator[str]:
    """Yields who was away when, from where members took part, and what interrupted the session."""

    def is_worth_mention(absence: Absence) -> bool:
        return not is_brief_removal(record, absence)

    yield from early_opening_sentences(record)
    yield from _absence_and_wait_sentences(record, is_worth_mention, so_far)
    yield from _outside_work_sentences(record)
    yield from too_late_sentences(record)
    yield from departure_sentences(record)
    yield from _place_sentences(record)
    yield from call_sentences(record.state)
    yield from recovery_sentences(record.state)
    yield from interruption_sentences(record, so_far)


def is_brief_removal(record: SessionRecord, absence: Absence) -> bool:
    was_undone = absence.cause == "removed" and not absence.lasting
    return was_undone and _is_harmless(record, absence.period)


def _is_harmless(record: SessionRecord, removal: Period) -> bool:
    had_effect = record.votes_during(removal) or any(map(removal.overlaps, record.without_quorum))
    return duration([removal]) < BRIEF_REMOVAL and not had_effect


def office_sentences(record: SessionRecord) -> Iterator[str]:
    """Yields who presided since the opening, and who took the minutes since the roll call."""
    state = record.state
    opening_seq = record.steps(events.Opened)[0].seq
    roll_call_seq = state.roll_seq or state.history.steps[-1].seq
    yield _office_sentence(state, "chair", opening_seq)
    yield _office_sentence(state, "secretary", roll_call_seq)


def _holder_of(office: Office, step: Step) -> str | None:
    return step.chair if office == "chair" else step.secretary


def _office_sentence(state: State, office: Office, first_seq: int) -> str:
    """Names the successive holders of an office, from the log entry `first_seq` on."""
    steps = [step for step in state.history.steps if step.seq >= first_seq]
    steps_with_holder = [step for step in steps if _holder_of(office, step)]
    holders: list[str] = []
    for person, term in groupby(steps_with_holder, lambda step: _holder_of(office, step)):
        assert person is not None
        line = state.members[person].line
        holder = comrade(line.name, line.title if office == "chair" else "")
        start_time = time_vi(next(term).at)
        holders.append(text("successor", who=holder, time=start_time) if holders else holder)
    return text(office, who="; ".join(holders) or say("reports.none"))


def _membership_counts(people: list[Person]) -> dict[str, int]:
    official = sum(person.member.line.official for person in people)
    return {"count": len(people), "official": official, "probationary": len(people) - official}


def _own_members(record: SessionRecord) -> list[Person]:
    """Returns the cell's own members, without those who attend it temporarily."""
    return [person for person in record.people.values() if person.member.line.temporary != "here"]


def _totals_sentence(record: SessionRecord) -> str:
    exempt = sum(person.member.line.exempt for person in _own_members(record))
    totals = text("totals", **_membership_counts(_own_members(record)))
    return joined(totals, text("exempt", count=exempt) if exempt else "")


def _attendance_lists(record: SessionRecord) -> Iterator[str]:
    if record.state.roll_seq:
        expected_people = record.expected
        yield text(
            "attended", **_membership_counts(record.attendees), expected=len(expected_people)
        )
        yield text("excused", who=_with_reasons([p for p in expected_people if p.excused]))
        yield text("unexcused", who=_with_reasons([p for p in expected_people if p.unexcused]))


def _doubt_sentences(record: SessionRecord) -> Iterator[str]:
    if is_hall_unseen(record):
        yield text("doubt.hall")


def _blameless_lists(record: SessionRecord) -> Iterator[str]:
    """Yields those who did not attend, and are absent neither with nor without a reason."""
    if record.state.roll_seq:
        expected_people = record.expected
        if unreached_names := [person.name for person in expected_people if person.unreached]:
            yield text(f"{room_kind(record.state)}.never_reached", who=comrades(unreached_names))
        kept_out_people = [p for p in expected_people if p.kept_out and not p.unreached]
        if uncounted_names := [p.name for p in kept_out_people if not p.checked_in_too_late]:
            yield text("kept_out", who=comrades(uncounted_names))
        if too_late_names := [p.name for p in kept_out_people if p.checked_in_too_late]:
            yield text("too_late", who=comrades(too_late_names))
        if not_due_people := [person for person in expected_people if person.not_yet_due]:
            yield text("not_yet_due", who=comrades(person.name for person in not_due_people))
        if outage_names := [p.name for p in expected_people if p.excused_by_outage]:
            yield text("excused_by_outage", who=comrades(outage_names))
        if unexpected_people := [person for person in _own_members(record) if not person.expected]:
            yield text("not_expected", who=_with_reasons(unexpected_people))
    yield from uncounted_sentences(record)


def roll_sentences(record: SessionRecord) -> Iterator[str]:
    for step in record.steps(events.RollCallFinished):
        count = record.count_at(step)
        figures = {"present": count.present, "base": count.base, "needed": count.needed}
        yield text("roll", time=time_vi(step.at), **figures)


def uncounted_sentences(record: SessionRecord) -> Iterator[str]:
    """Yields sentences on those who count neither as attending nor as absent."""
    yield from _uncalled_sentences(record)
    yield from _turned_away_sentences(record)
    yield from _readmission_sentences(record)
    people = record.people.values()
    if visitors := [person for person in people if person.member.line.temporary == "here"]:
        attendee_names = comrades(person.name for person in visitors if person.attended)
        yield text("visitors", count=len(visitors), who=attendee_names)


def _uncalled_sentences(record: SessionRecord) -> Iterator[str]:
    if not record.state.roll_seq:
        if not record.running:
            yield say("reports.minutes.no_roll")
        return
    people = [p for p in record.expected if p.member.attendance is Attendance.EXPECTED]
    if connected_names := [p.name for p in people if record.is_connected_uncalled(p)]:
        yield text("connected_uncalled", who=comrades(connected_names))
    if other_names := [p.name for p in people if not record.is_connected_uncalled(p)]:
        yield say("reports.minutes.not_yet_called", names=comrades(other_names))


def _turned_away_sentences(record: SessionRecord) -> Iterator[str]:
    """Yields a sentence for each member who was removed without having attended."""
    for person in record.people.values():
        member = person.member
        if not person.attended and member.attendance is Attendance.REMOVED and member.since:
            params = {"name": member.line.name, "time": time_vi(member.since)}
            yield text("turned_away", **params, reason=in_quotes(member.reason))


def _readmission_sentences(record: SessionRecord) -> Iterator[str]:
    """Yields the undone removals of members who had not yet been present, unless harmless."""
    for step in record.state.corrected_steps:
        if isinstance(step.event, events.Readmitted) and step.removed_at:
            stays = record.state.members[step.event.person].intervals
            period = Period(step.removed_at, step.at)
            was_uncounted = not stays or stays[0].start > step.removed_at
            if was_uncounted and not _is_harmless(record, period):
                yield joined(correction_sentence(record.state, step), during_votes(record, period))


def _with_reasons(people: list[Person]) -> str:
    """Names absent members. Those with the same reason share it."""
    names_by_reason = defaultdict[str, list[str]](list)
    for person in people:
        names_by_reason[person.member.reason].append(person.name)
    groups = (
        text("with_reason", who=comrades(names), reason=in_quotes(reason))
        if reason
        else comrades(names)
        for reason, names in names_by_reason.items()
    )
    return "; ".join(groups) or say("reports.none")


def absence_clause(record: SessionRecord, absence: Absence, so_far: bool = False) -> str:
    period = absence.period
    open_period_text = text("so_far" if so_far else "lasting", begin=time_in(record, period.start))
    # Closing the session ends a hold, but brings nobody back.
    is_held_to_end = so_far and absence.cause == "on_hold" and period.end == record.ended_at
    period_words = (
        open_period_text if absence.lasting or is_held_to_end else closed_period_text(period)
    )
    cause = "after_wait" if absence.follows_wait else cause_key(record.state, absence.cause)
    clauses = [text(f"away.{cause}", when=period_words, end=time_in(record, period.end))]
    if absence.by_outage:
        clauses.append(text("cut_by_outage"))
    if absence.reason:
        key = "chairs_reason" if absence.cause == "removed" else "noted_reason"
        clauses.append(text(key, reason=in_quotes(absence.reason)))
    if absence.readmitted_at:
        clauses.append(text("readmitted", time=time_vi(absence.readmitted_at)))
    if absence.missed:
        clauses.append(text("missed", votes=vote_names(record, absence.missed)))
    return "; ".join(clauses)


def _absence_and_wait_sentences(
    record: SessionRecord, is_wanted: Callable[[Absence], bool], so_far: bool = False
) -> Iterator[str]:
    """Yields absences and waits in time order. Those who were away together share a sentence."""
    people = record.people.values()
    absences = ((a, p) for p in people for a in p.stated_absences if is_wanted(a))
    read_out = _open_at_reading(record) if so_far else set()
    clauses: list[_TimedClause] = []
    for absence, person in absences:
        clause = absence_clause(record, absence, so_far)
        open_clause = absence_clause(record, replace(absence, lasting=True), so_far)
        # To what was read out, only the member's return is added.
        if (person.id, time_in(record, absence.period.start), open_clause) in read_out:
            if clause == open_clause:
                continue
            if any(stay.start == absence.period.end for stay in person.member.intervals):
                clause = text("back", time=time_in(record, absence.period.end))
        clauses.append((absence.period.start, clause, person.name))
    yield from _shared_sentences([*clauses, *_wait_clauses(record, so_far)])
    for person in (person for person in record.people.values() if person.reconnects):
        yield capital(f"{comrade(person.name)} {reconnects_clause(record, person)}.")


def _open_at_reading(record: SessionRecord) -> set[tuple[str, str, str]]:
    """Returns who was not back yet according to the approved minutes, since when, and the words."""
    if record.approval is None or record.state.at_reading is None:
        return set()
    read = SessionRecord(replace(record.state.at_reading, minutes_agreed=False))
    return {
        (person.id, time_in(read, absence.period.start), absence_clause(read, absence, so_far=True))
        for person in read.people.values()
        for absence in person.stated_absences
        if absence.lasting
    }


def wait_clause(record: SessionRecord, person: Person, wait: Wait, so_far: bool = False) -> str:
    period_words = closed_period_text(wait.period)
    if wait.lasting and so_far:
        has_been_present = person.attended and person.member.intervals[0].start < wait.period.start
        key = "so_far" if has_been_present else "still_waiting"
        if wait.cause == "awaiting_check_in":  # nobody needs to let this member in
            key = "since"
        period_words = text(key, begin=time_in(record, wait.period.start))
    clause = text(f"wait.{wait.cause}", when=period_words)
    if motions := [vote.motion.id for vote in record.votes_during(wait.period)]:
        return f"{clause}; {text('wait.votes', votes=vote_names(record, motions))}"
    return clause


def wait_sentences(record: SessionRecord) -> Iterator[str]:
    return _shared_sentences(_wait_clauses(record, so_far=False))


def _wait_clauses(record: SessionRecord, so_far: bool) -> list[_TimedClause]:
    return [
        (wait.period.start, wait_clause(record, person, wait, so_far), person.name)
        for person in record.people.values()
        for wait in person.waits
    ]


def _shared_sentences(clauses: list[_TimedClause]) -> Iterator[str]:
    """Yields the clauses in time order. Members with the same clause share a sentence."""
    names_by_clause = defaultdict(list)
    for _, clause, name in sorted(clauses, key=lambda row: row[0]):
        names_by_clause[clause].append(name)
    for clause, group in names_by_clause.items():
        yield capital(f"{comrades(dict.fromkeys(group))} {clause}.")


def outside_work_clauses(record: SessionRecord, person: Person) -> Iterator[str]:
    """Says so if a member came only while the cell was not at work."""
    if person.is_recess_only:
        yield text("recess_only")
    if person.came_after_end:
        yield text("came_after_end", time=time_in(record, person.came_after_end))


def _outside_work_sentences(record: SessionRecord) -> Iterator[str]:
    for person in record.people.values():
        for clause in outside_work_clauses(record, person):
            yield capital(f"{comrade(person.name)} {clause}.")


def too_late_clauses(record: SessionRecord, person: Person) -> Iterator[str]:
    if not person.stays_after_end:
        return
    clause = text("checked_in_after_end", time=time_in(record, person.stays_after_end[0].start))
    if record.approval is None:
        when = ", ".join(map(closed_period_text, person.stays_after_end))
        clause = f"{clause}; {text('awaited_chair', when=when)}"
    yield clause


def too_late_sentences(record: SessionRecord) -> Iterator[str]:
    for person in record.people.values():
        for clause in too_late_clauses(record, person):
            yield capital(f"{comrade(person.name)} {clause}.")


def unexcused_sentences(record: SessionRecord) -> Iterator[str]:
    session = WholeSession(record)
    if session.earlier and session.unexcused:
        names = comrades(member.name for member in session.unexcused)
        yield text("sittings.unexcused", who=names)
    elif session.unexcused:
        yield text("unexcused", who=_with_reasons([p for p in record.expected if p.unexcused]))
    if session.unexcused:
        yield from _doubt_sentences(record)


def reconnects_clause(record: SessionRecord, person: Person) -> str:
    minutes = whole_minutes(within(person.reconnects, record.working))
    return text("reconnects", count=len(person.reconnects), minutes=minutes)


def interruption_sentences(
    record: SessionRecord, so_far: bool = False, as_points: bool = False
) -> Iterator[str]:
    for outage in outages_before_opening(record):
        yield text("down_before_opening", when=closed_period_text(outage))
    if record.late_quorum_at:
        late_key = "late_roll_call" if record.is_roll_call_late else "late_quorum"
        yield text(late_key, time=time_in(record, record.late_quorum_at))
    yield from lost_link_sentences(record, so_far)
    hall_key = "site.chairs_lost" if record.state.sites else "hall_lost"
    for key, periods, holds_now in (
        ("server_down", record.outages, False),
        ("rejoining", record.rejoining_to_note if as_points else record.rejoining, False),
        ("no_quorum", record.quorum_lost, record.lacks_quorum_now),
        (hall_key, other_hall_outages(record), record.state.history.hall_cut_off),
        ("idle", record.idle, False),
    ):
        for period in periods:
            votes = list(record.votes_during(period))
            all_began_earlier = all(vote.period.start < period.start for vote in votes)
            earlier_vote_note = text("vote_begun") if votes and all_began_earlier else ""
            period_words = period_text(record, period, holds_now=holds_now, so_far=so_far)
            yield joined(
                text(key, when=period_words), during_votes(record, period), earlier_vote_note
            )


def _place_sentences(record: SessionRecord) -> Iterator[str]:
    members = [person.member for person in record.people.values() if person.attended]
    in_room_count = sum(
        any(arrival.place is Place.IN_ROOM for arrival in member.arrivals) for member in members
    )
    if record.state.sites:
        yield from seating_sentences(record)
    elif in_room_count and not record.state.convened.one_room:
        yield text("in_room", count=in_room_count)
    for member in members:
        for move, present_from in attended_moves(record, member):
            yield _move_sentence(record.state, member, move, present_from)
    if vouched_names := [member.line.name for member in members if member.vouched]:
        yield say("reports.minutes.vouched", names=comrades(vouched_names))


def _move_sentence(state: State, member: Member, move: Arrival, present_from: datetime) -> str:
    previous = member.arrivals[member.arrivals.index(move) - 1]
    key = f"site.to_{move.place}"
    if move.how == "telephone":
        key = "site.to_call"
    elif previous.how == "telephone":
        key = "site.from_call"
    site = seat_words(state, member.line.id, move.at) if state.sites else text("site.only")
    return text(key, name=member.line.name, time=time_vi(present_from), site=site)


def standing_sentences(state: State) -> Iterator[str]:
    """Yields sentences on changes since the convening: of the roster, and of members' standing.

    A standing is a change of a member's status that a `standing-noted` entry logs.
    """
    yield from map(amendment_sentence, state.amendments)
    for at, note in state.standings:
        yield cite(
            f"reports.standing.{note.standing}",
            time=time_vi(at),
            name=state.name(note.person),
            document=quoted(noted(state, "standing", (note.person, at), note.document).brief()),
            since=note.since and day_text(note.since),
        )


def recovery_sentences(state: State) -> Iterator[str]:
    return (_recovery_sentence(state, recovery) for recovery in state.recoveries)


def _recovery_sentence(state: State, recovery: events.AccountRecovered) -> str:
    people = text("recovered.on_host")
    if recovery.verifier and recovery.approver:
        people = text(
            "recovered.two_people",
            verifier=recovery.verifier,
            how=text(f"recovered.{recovery.how or 'unstated'}"),
            approver=recovery.approver,
        )
    time = time_and_day(from_text(recovery.at))
    return text("recovered.sentence", name=state.name(recovery.person), time=time, people=people)


def roll_mistakes(record: SessionRecord) -> Iterator[tuple[str, bool]]:
    """Yields each mistake in the roll, and whether it touched a vote or the quorum."""
    for person, mistaken_presence in record.state.struck:
        period = Period(mistaken_presence.start, mistaken_presence.end or record.ended_at)
        times = {"since": time_vi(period.start), "until": time_vi(period.end)}
        name = record.state.name(person)
        if record.state.sites:
            site = site_words(record.state, listed_site(record.state, person, period.start))
            struck_sentence = text("site.struck", name=name, site=site, **times)
        else:
            struck_sentence = say("reports.minutes.struck", name=name, **times)
        votes = during_votes(record, period)
        yield (
            joined(struck_sentence, votes),
            bool(votes) or any(map(period.overlaps, record.without_quorum)),
        )
    for member in record.state.members.values():
        if at := record.state.absence_corrected_at(member):
            correction = say("reports.minutes.misnoted", name=member.line.name, time=time_vi(at))
            votes = during_votes(record, Period(record.opened_at, at))
            yield joined(correction, votes), bool(votes)


def manner_held(record: SessionRecord) -> str:
    """Says how the cell met. A hybrid session may have had nobody in one of its two places."""
    state = record.state
    read_at = next((step.at for step in record.steps(events.MinutesRead)), state.time)
    arrivals = (arrival for member in state.members.values() for arrival in member.arrivals)
    # Only arrivals up to the first reading of the minutes count.
    places = {arrival.place for arrival in arrivals if arrival.at <= read_at}
    if manner := manner_at_sites(state, read_at):
        return manner
    for guest in state.guests.values():
        if any(stay.start <= read_at for stay in guest.stays):
            places.add(Place.IN_ROOM if guest.in_room else Place.REMOTE)
    # An unfinished roll call does not show that a place was empty.
    if state.convened.mode == "hybrid" and state.roll_at and len(places) == 1:
        return text(f"only.{places.pop()}", place=state.place)
    return manner_of(state.convened.mode, state.place)


def delay_sentences(record: SessionRecord) -> Iterator[str]:
    absences = (absence for person in record.people.values() for absence in person.stated_absences)
    if any(absence.cause == "disconnected" for absence in absences):
        yield text("annex.delay")
    if has_undeducted_loss(record):
        yield text("annex.short_site_loss")
