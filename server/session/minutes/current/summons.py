"""Sentences on how a session was convened, and how it ended."""

from collections.abc import Iterator

from server.base.months import month_of
from server.base.texts import say
from server.base.times import date_vi, from_text, vietnam_day
from server.session.log.events import SYSTEM
from server.session.log.stages import Stage
from server.session.log.state import State
from server.session.minutes.course_facts import cell_counted_at, course_facts
from server.session.minutes.current.sentences import (
    closed_period_text,
    day_text,
    in_quotes,
    joined,
    text,
    time_and_day,
    time_in,
)
from server.session.minutes.origins import noted
from server.session.minutes.phrases import quoted
from server.session.record.outages import final_outage, outages_after_end, stopped_at
from server.session.record.record import SessionRecord
from voting.guidance import online_test_changed, online_test_source


def summons_sentences(record: SessionRecord) -> Iterator[str]:
    state = record.state
    hours = [*(move.starts_at for move in state.moves), state.starts_at]
    places = [*(move.place for move in state.moves), state.place]
    times = {"sent": time_and_day(state.convened_at), "begins": time_and_day(hours[0])}
    yield text("summoned", **times, day=date_vi(state.convened_at))
    for move, hour, place in zip(state.moves, hours[1:], places[1:], strict=True):
        to = (time_and_day(hour) if move.time_changed else "", place if move.place_changed else "")
        params = {"at": time_and_day(move.at), "to": ", ".join(filter(None, to))}
        yield text("moved", **params, day=date_vi(move.at), reason=in_quotes(move.reason))
    if state.month != month_of(record.day):
        yield text("for_month", month=int(state.month[5:]), year=state.month[:4])
    permit = state.authorisation
    count = state.eligibility
    if state.convened.one_room:
        return
    if online_test_changed(state.rules):
        source = online_test_source(state.rules)
        if count.needed:
            yield text("guidance", source=source, needed=count.needed, members=count.denominator)
        else:
            yield text("guidance_no_share", source=source)
    if not permit.date:  # the session's rules asked for none
        yield say("course.minutes.no_permit")
        return
    document = {"issuer": permit.issuer, "number": permit.number, "day": day_text(permit.date)}
    yield text("permit", **document, hindered=count.cannot_meet, members=count.denominator)


def body_that_met(state: State) -> str:
    kind = state.convened.kind
    cell = state.convened.cell_name
    return text(f"body.{kind}", cell=cell) if kind in ("committee", "group") else cell


def kind_sentences(state: State) -> Iterator[str]:
    course = course_facts(state)
    if course.kind != "monthly":
        sizes = {"summoned": len(state.members), "members": course.cell_members}
        day = f"{vietnam_day(cell_counted_at(state)):%d/%m/%Y}"
        quorum = course.quorum and say("course.minutes.quorum", share=course.quorum)
        yield joined(say(f"course.minutes.kind.{course.kind}", **sizes, day=day), quorum)
    if line := state.convened.round:
        yield say("course.minutes.round", group=line.group_name, groups=len(line.groups))
    if course.secretary_unelected:
        yield say("course.minutes.secretary_unelected")
    if course.secret_items:
        yield say("course.minutes.secret", numbers=", ".join(map(str, course.secret_items)))


def approval_sentence(record: SessionRecord) -> str:
    if record.approval is None:
        return text("read_only" if record.state.minutes_text else "unapproved")
    count = record.count_at(record.approval)
    time = time_in(record, record.approval.at)
    too_few = "" if count.quorate else text("approved_by_too_few", needed=count.needed)
    return joined(text("approved", time=time, present=count.present, base=count.base), too_few)


def ending_sentences(record: SessionRecord) -> Iterator[str]:
    state = record.state
    end = time_in(record, record.ended_at)
    assert state.ended_at is not None
    reason = quoted(noted(state, "end", None, state.end_reason).brief())
    logged = time_in(record, state.ended_at)
    outage = final_outage(record)
    if outage and state.stage is Stage.ABANDONED and stopped_at(record) == outage.start:
        times = {"end": time_in(record, outage.start), "back": time_in(record, outage.end)}
        yield text("abandoned_by_outage", **times, time=logged)
        return
    if state.stage is Stage.CLOSED:
        yield text("closed", end=end)
    elif state.stage is Stage.ADJOURNED:
        until = time_and_day(from_text(state.adjourned_until))
        yield text("adjourned", end=end, until=until, reason=reason)
    else:
        yield text("abandoned", end=end, reason=reason)
    for later_outage in outages_after_end(record):
        yield text("down_after_end", when=closed_period_text(later_outage))
    if outage:
        yield text("ended_after_outage", time=logged)
    elif state.leaderless_since:
        since = time_in(record, from_text(state.leaderless_since))
        name = state.name(state.ended_by)
        key = "ended_by_secretary" if name else "ended_by_itself"
        yield text(key, since=since, name=name, time=logged)
    elif state.ended_by == SYSTEM:
        yield text("ended_idle", time=logged)
    elif state.ended_at != record.ended_at:
        yield text("ended_later", time=logged)
