"""Session commands for the opening, the roll call, check-in and leaving."""

from dataclasses import replace
from datetime import date, datetime, timedelta

from server.base.texts import say
from server.base.times import VIETNAM, clock_vi, date_vi, to_text, vietnam_day
from server.session.law import recording
from server.session.law.context import (
    CommandContext,
    Events,
    member_of,
    require_here,
    require_no_pending_vote,
)
from server.session.law.devices import require_not_revoked
from server.session.law.draft_comments import received_comments
from server.session.law.latecomers import require_in_time
from server.session.law.refusal import Unlawful
from server.session.law.requests import (
    CheckIn,
    CheckInByCode,
    CheckInStatement,
    MarkAbsent,
    MarkInRoom,
    NameSecretary,
    PersonCommand,
)
from server.session.law.sites import require_link
from server.session.law.standing import require_fit_cell
from server.session.log import events
from server.session.log.attendance import base_now, needed_for_roll, quorum_now
from server.session.log.sites import has_own_link, is_cut_off, may_state_own_seat, site_of
from server.session.log.stages import GATHERING, Stage
from server.session.log.state import Attendance, Interval, Member, MotionStage, Place, State
from voting.electorate import not_expected
from voting.errors import RuleMissing
from voting.signing import PublicKey

MAX_NAMED = 4  # names per message; the people column has the full list
A_LITTLE_LATE = timedelta(hours=3)  # an opening this late may fall on the next day


def waiting_opens_at(state: State) -> datetime:
    return state.starts_at - timedelta(minutes=state.rules.number("waiting.opens_minutes"))


def may_open_at(state: State) -> datetime:
    """Returns the earliest opening time, so that punctual members miss no decision.

    A log from before the rule was written down lets the opening follow the waiting room.
    """
    try:
        early = state.rules.number("opening.early_minutes")
    except RuleMissing:
        return waiting_opens_at(state)
    return max(waiting_opens_at(state), state.starts_at - timedelta(minutes=early))


def day_has_passed(starts_at: datetime, now: datetime) -> bool:
    """Whether a session that opened now would meet on a later day than members were told."""
    return vietnam_day(now) > vietnam_day(starts_at) and now - starts_at > A_LITTLE_LATE


def is_opening_overdue(state: State, now: datetime) -> bool:
    """Whether the summoned time has come, and the session has yet to open on that day."""
    is_due = now >= state.starts_at and not day_has_passed(state.starts_at, now)
    return is_due and state.stage in GATHERING


def ready_to_open(context: CommandContext) -> None:
    # First check what would need an amended summons, so that nobody gathers in vain.
    if names := context.facts.changed:
        raise Unlawful("roster_changed", count=len(names), names=abbreviate_names(list(names)))
    if context.facts.permit_revoked and not context.state.convened.one_room:
        raise Unlawful("authorisation_revoked", number=context.state.authorisation.number)
    require_fit_cell(context.state)
    opens = may_open_at(context.state)
    if context.now < opens:
        raise Unlawful("too_early", time=clock_vi(opens), date=date_vi(opens))
    authorisation = context.state.authorisation
    today = context.now.astimezone(VIETNAM).date()
    required = context.state.rules.flag("online.authorisation_required")
    if required and date.fromisoformat(authorisation.valid_until) < today:
        raise Unlawful("authorisation_expired", number=authorisation.number)
    # From law 4 on, a session cannot be opened once its day has passed.
    if context.state.convened.under_law(4) and day_has_passed(context.state.starts_at, context.now):
        if context.state.stage is Stage.CONVENED:
            raise Unlawful("day_passed", date=date_vi(context.state.starts_at))
        raise Unlawful("day_passed_gathered", date=date_vi(context.state.starts_at))
    recording.require_recording(context)


def open_session(context: CommandContext) -> Events:
    recorder_status = recording.require_recording(context)
    version = context.state.rules.version
    arrived: Events = [events.WaitingOpened()] if context.state.stage is Stage.CONVENED else []
    arrived += received_comments(context)
    if recorder_status is None:
        return [
            *arrived,
            events.Opened(recorder="", tracks=0, confirmed_at="", rule_version=version),
        ]
    confirmed = events.Opened(
        "recording", len(recorder_status.tracks), to_text(recorder_status.at), version
    )
    return [*arrived, confirmed]


def name_secretary(context: CommandContext[NameSecretary]) -> Events:
    body = context.body
    member = member_of(context.state, body.person)
    name = member.line.name
    if body.person == context.state.chair:
        raise Unlawful("secretary_is_chair")
    if member.attendance is Attendance.REMOVED:
        raise Unlawful("person_removed", name=name)
    if not member.connected and not member.present and not context.state.convened.one_room:
        raise Unlawful("secretary_not_here", name=name)
    require_may_attend(member)
    require_here(context.state, body.person)
    if body.person == context.state.secretary:
        return []
    return [events.SecretaryNamed(body.person)]


def ready_for_roll_call(context: CommandContext) -> None:
    if context.state.secretary is None:
        raise Unlawful("no_secretary")


def start_roll_call(context: CommandContext) -> Events:
    return [events.RollCallStarted()]


def require_may_attend(member: Member) -> None:
    """Raises Unlawful if the member is suspended or prosecuted."""
    if member.barred:
        raise Unlawful("may_not_attend", name=member.line.name, why=member.barred.text_vi)


def check_in(context: CommandContext[CheckIn]) -> Events:
    body = context.body
    member = member_of(context.state, context.actor)
    require_in_time(context.state, context.actor)
    counted = member.present and not member.checked_in_by_telephone
    if body.in_room and not may_state_own_seat(context.state, context.actor):
        raise Unlawful("room_code_needed")
    place = Place.IN_ROOM if body.in_room else Place.REMOTE
    if counted and not _moves_to(place, member, body.statement):
        return []
    require_factor(context, member)
    _check_statement(context, member, body.statement, body.signature)
    statement = body.statement.model_dump()
    event = events.CheckedIn(
        person=context.actor,
        place=place.value,
        how="device",
        statement=statement,
        signature=body.signature,
    )
    return [with_sign_in(context, event)]


def _moves_to(place: Place, member: Member, statement: CheckInStatement) -> bool:
    """Whether this check-in moves a member between a room and remote attendance.

    The device must have seen the last check-in: a request that was already in flight does not
    count.
    """
    return member.place is not place and statement.seen_seq >= member.arrivals[-1].seq


def _check_statement(
    context: CommandContext, member: Member, signed: CheckInStatement, signature: str
) -> None:
    state = context.state
    if signed.session != state.session or signed.installation != state.convened.installation:
        raise Unlawful("check_in_of_another_session")
    certificate = member.certificate(signed.device)
    if signed.member != context.actor or certificate is None:
        raise Unlawful("device_not_certified")
    require_not_revoked(certificate)
    if not PublicKey(certificate.spki).verify(signed.model_dump(), signature):
        raise Unlawful("signature_invalid")
    if state.ledger.head_hash(signed.seen_seq) != signed.seen_head:
        raise Unlawful("history_differs")
    if signed.seen_seq < state.roll_seq:
        raise Unlawful("check_in_too_early")
    if signed.counter <= member.counters.get(signed.device, 0):
        raise Unlawful("check_in_repeated")


def require_factor(context: CommandContext, member: Member) -> None:
    """Raises Unlawful without a recent second factor, unless chair and secretary vouched."""
    if len(set(member.vouched_by)) >= 2:
        return
    minutes = context.state.rules.number("factor.fresh_minutes")
    factor_at = context.facts.factor_at
    sso = context.facts.sso
    if sso and sso.factor == "provider" and logged_sso(context) is None:
        factor_at = None  # the entry would read as a factor checked here
    if factor_at is None or context.now - factor_at > timedelta(minutes=minutes):
        raise Unlawful("factor_stale", minutes=minutes)


def logged_sso(context: CommandContext) -> events.SingleSignOn | None:
    """Returns the single sign-on details to log; None before procedure version 2 added them."""
    return context.facts.sso if context.state.convened.under_law(2) else None


def with_sign_in(
    context: CommandContext, event: events.CheckedIn | events.DeviceCertified
) -> events.Event:
    """Adds how the device signed in. Raises Unlawful if the session's law cannot record that."""
    # Before law 3, a passkey alone is not accepted.
    if context.facts.passkey_alone and not context.state.convened.under_law(3):
        raise Unlawful("password_needed")
    return replace(event, sso=logged_sso(context), passkey_alone=context.facts.passkey_alone)


def ready_with_room(context: CommandContext) -> None:
    if not context.state.convened.has_room:
        raise Unlawful("no_meeting_room")


def check_in_by_code(context: CommandContext[CheckInByCode]) -> Events:
    _body = context.body
    member = member_of(context.state, context.actor)
    if member.present and member.place is Place.IN_ROOM:
        return []
    require_in_time(context.state, context.actor)
    if not context.facts.code_good:
        raise Unlawful("room_code_wrong")
    require_factor(context, member)
    return [with_sign_in(context, events.CheckedIn(context.actor, "in_room", "code"))]


def mark_in_room(context: CommandContext[MarkInRoom]) -> Events:
    body = context.body
    member = member_of(context.state, body.person)
    require_may_attend(member)
    if member.attendance is Attendance.REMOVED:
        raise Unlawful("person_removed", name=member.line.name)
    require_in_time(context.state, body.person)
    marked = member.attendance in (Attendance.ABSENT, Attendance.ABSENT_REASON)
    if body.all_along and (context.state.roll_at is None or not marked or member.attended):
        raise Unlawful("not_marked_absent", name=member.line.name)
    if member.present:
        if member.place is Place.IN_ROOM:
            return []
        raise Unlawful("present_remotely", name=member.line.name)
    # The chair may be about to check in to the main room, which then needs no link.
    if not has_own_link(member) and site_of(context.state, body.person) in context.state.sites:
        require_link(context.state, body.person)
    # Nobody was present while their site had no link, even if they sat there.
    all_along = body.all_along and member.unreached is None
    return [events.CheckedIn(body.person, "in_room", "secretary", all_along=all_along)]


def mark_absent(context: CommandContext[MarkAbsent]) -> Events:
    body = context.body
    member = member_of(context.state, body.person)
    name = member.line.name
    if body.person == context.state.chair:
        seconds = context.state.rules.number("chair.takeover_seconds")
        raise Unlawful("chair_not_absent", name=name, seconds=seconds)
    if body.with_reason and not body.reason.strip():
        raise Unlawful("absence_reason_missing", name=name)
    match member.attendance:
        case Attendance.REMOVED:
            raise Unlawful("person_removed", name=name)
        case Attendance.PRESENT if member.place is Place.REMOTE:
            raise Unlawful("is_present", name=name)
        case Attendance.PRESENT | Attendance.DROPPED:
            return [events.Left(body.person, body.reason.strip())]
        case Attendance.LEFT:
            return []
        case _:
            return [events.MarkedAbsent(body.person, body.with_reason, body.reason.strip())]


def strike_check_in(context: CommandContext[PersonCommand]) -> Events:
    """Undoes a mistaken check-in of a member who is not in the meeting room."""
    body = context.body
    state = context.state
    member = member_of(state, body.person)
    if member.unmarked is None or not member.present:
        raise Unlawful("not_entered_in_room", name=member.line.name)
    if body.person == state.chair:
        seconds = state.rules.number("chair.takeover_seconds")
        raise Unlawful("chair_not_absent", name=member.line.name, seconds=seconds)
    _require_idle_since(state, member)
    after_roll = state.roll_at is not None and member.arrivals[0].at > state.roll_at
    # From law 3 on, a first check-in after the roll call can be struck however narrow the quorum of
    # the roll call was.
    uncounted = after_roll and state.convened.under_law(3)
    if state.roll is not None and member.line.id in base_now(state) and not uncounted:
        counted, base = state.roll
        here = counted - len(_struck_from_roll(state) | {body.person})
        if here < needed_for_roll(state, base):
            raise Unlawful("quorum_rests_on_entry", name=member.line.name, here=here, base=base)
    struck = events.CheckInStruck(body.person)
    if state.stage is Stage.ROLL_CALL or member.unmarked.attendance is not Attendance.EXPECTED:
        return [struck]
    return [struck, _absence(member, context.facts.excuses.get(body.person, ""))]


def _struck_from_roll(state: State) -> set[str]:
    """Returns the voters whom the roll call counted, but who turned out not to have been there."""
    at = state.roll_at
    assert at is not None

    def covers_roll(period: Interval) -> bool:
        return period.start <= at <= (period.end or at)

    counted = {person for person, wrong in state.struck if covers_roll(wrong)}
    return {
        person
        for person in counted
        if person in base_now(state) and not any(map(covers_roll, state.members[person].intervals))
    }


def _require_idle_since(state: State, member: Member) -> None:
    """Raises Unlawful if the member has spoken, or voted in a valid vote, since checking in."""
    person = member.line.id
    entered = member.arrivals[-1]
    standing = [m for m in state.motions.values() if m.stage is not MotionStage.VOID]
    casts = (motion.cast_of(person) for motion in standing)
    given_paper = any(person in motion.counting.voters for motion in standing)
    if given_paper or any(cast is not None and cast.seq > entered.seq for cast in casts):
        raise Unlawful("entered_and_voted", name=member.line.name)
    if any(t.person == person and t.began_at >= entered.at for t in state.turns):
        raise Unlawful("entered_and_spoke", name=member.line.name)


def vouch(context: CommandContext[PersonCommand]) -> Events:
    body = context.body
    state = context.state
    member = member_of(state, body.person)
    require_may_attend(member)
    name = member.line.name
    if body.person == context.actor:
        raise Unlawful("vouch_for_oneself")
    if member.checked_in and not member.checked_in_by_telephone:
        return []
    if member.attendance is Attendance.REMOVED:
        raise Unlawful("person_removed", name=name)
    require_in_time(state, body.person)
    if not member.connected:
        raise Unlawful("vouch_unseen", name=name)
    if context.actor in member.vouched_by:
        return []
    vouched = events.Vouched(body.person, "chair" if context.actor == state.chair else "secretary")
    if {*member.vouched_by, context.actor} >= {state.chair, state.secretary}:
        return [vouched, events.CheckedIn(body.person, "remote", "vouch")]
    return [vouched]


def ready_to_finish_roll_call(context: CommandContext) -> None:
    state = context.state
    waiting = [
        m.line.name
        for m in state.members.values()
        if m.attendance is Attendance.EXPECTED and m.connected
    ]
    if waiting:
        raise Unlawful("not_all_checked_in", count=len(waiting), names=abbreviate_names(waiting))
    if not state.members[state.chair].checked_in:
        raise Unlawful("chair_not_checked_in")


def abbreviate_names(names: list[str]) -> str:
    """Joins names for a sentence, shortening a long list to the first few and a count."""
    if len(names) <= MAX_NAMED:
        return ", ".join(names)
    first = names[: MAX_NAMED - 1]
    return say("session.names.others", names=", ".join(first), count=len(names) - len(first))


def finish_roll_call(context: CommandContext) -> Events:
    state = context.state
    absent: Events = [
        _unless_unreached(state, _absence(m, context.facts.excuses.get(person, "")))
        for person, m in state.members.items()
        if m.attendance is Attendance.EXPECTED
    ]
    count = quorum_now(state)
    # Marking the rest absent does not touch the base: an absent official member stays in it.
    return [*absent, events.RollCallFinished(count.present, base_now(state).size)]


def _unless_unreached(state: State, absence: events.MarkedAbsent) -> events.MarkedAbsent:
    """Adds the site at which the member may sit, if they gave no excuse and it has no link."""
    site = site_of(state, absence.person)
    if absence.with_reason or not is_cut_off(state, site):
        return absence
    return replace(absence, site=site)


def _absence(member: Member, excuse: str) -> events.MarkedAbsent:
    """Builds a member's absence event: excused if they gave a reason or were not expected."""
    why = not_expected(member.standing)
    if why is not None:
        return events.MarkedAbsent(member.line.id, True, why.text_vi)
    return events.MarkedAbsent(member.line.id, bool(excuse), excuse)


def leave(context: CommandContext) -> Events:
    member = member_of(context.state, context.actor)
    if not member.checked_in:
        return []
    if context.actor == context.state.chair:
        raise Unlawful("chair_may_not_leave")
    return [events.Left(context.actor, "")]


def approve_agenda(context: CommandContext) -> Events:
    return [events.AgendaApproved()]


def ready_to_approve_agenda(context: CommandContext) -> None:
    require_no_pending_vote(context.state)
