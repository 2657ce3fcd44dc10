"""The passages on a session's earlier sittings. A session of one sitting has none of them."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import timedelta

from server.base.times import from_text
from server.session.log import events
from server.session.log.events import OpenAmendment, Sitting
from server.session.log.state import State
from server.session.minutes.current.sentences import (
    comrades,
    day_text,
    head,
    in_quotes,
    joined,
    text,
    time_and_day,
)
from server.session.minutes.document import Block, Table
from server.session.minutes.numbers import cited_number
from server.session.record.draft_changes import lost_changes
from server.session.record.record import SessionRecord
from server.session.record.sittings import WholeSession, earlier_score


def citation_sentences(state: State) -> Iterator[str]:
    """Says which sitting this is, and cites each earlier one by its date and number."""
    if earlier := state.convened.sittings:
        citations = "; ".join(_citation(n, sitting) for n, sitting in enumerate(earlier, 1))
        yield text("sittings.continues", n=len(earlier) + 1, earlier=citations)


def _citation(n: int, sitting: Sitting) -> str:
    begin = time_and_day(from_text(sitting.opened_at))
    if sitting.minutes_number is None:
        return text("sittings.cited_unnumbered", n=n, begin=begin)
    number = cited_number("minutes", [("minutes", sitting.minutes_number)])
    return text("sittings.cited", n=n, begin=begin, number=number)


def earlier_work_sentences(record: SessionRecord) -> Iterator[str]:
    """Yields the citations, then a paragraph on what each earlier sitting did and left open."""
    earlier = record.state.convened.sittings
    for citation in citation_sentences(record.state):
        yield joined(citation, text("sittings.scope"))
    for n, sitting in enumerate(earlier, 1):
        yield joined(*_work_sentences(n, sitting))
    for amendment in _dropped_amendments(record):
        yield text(
            f"sittings.dropped.{amendment.action}",
            name=amendment.name,
            text=in_quotes(amendment.text or amendment.part_text),
        )


def _work_sentences(n: int, sitting: Sitting) -> Iterator[str]:
    came = sum(member.attended for member in sitting.members)
    yield text(
        "sittings.held" if sitting.items else "sittings.no_item", n=n, minutes=sitting.minutes
    )
    if not sitting.quorate:
        yield text("sittings.no_quorum")
    if came:
        yield text("sittings.came", count=came, expected=len(sitting.members))
    for item in sitting.items:
        key = "finished" if item.finished else "unfinished"
        yield text(f"sittings.{key}", title=in_quotes(item.title))
        if item.rejected:
            yield text("sittings.rejected", count=item.rejected)
    counts = {
        "passed": sitting.passed,
        "reserved": sitting.reserved,
        "petitions": sitting.petitions,
        "reviews": len(sitting.reviews),
        "tasks": len(sitting.tasks),
        "amendments": len(sitting.amendments),
    }
    yield from (text(f"sittings.count.{key}", count=n) for key, n in counts.items() if n)
    if sitting.score is not None:
        yield text("sittings.scored", total=sitting.score)
    if sitting.resolution_number is not None:
        number = cited_number("resolution", [("resolution", sitting.resolution_number)])
        yield text("sittings.resolution", number=number)


def _dropped_amendments(record: SessionRecord) -> list[OpenAmendment]:
    """Returns the last sitting's open amendments that this one did not take over."""
    state = record.state
    people = {**state.former, **state.members}
    proposals = (step.event for step in record.steps(events.AmendmentProposed))
    carried = {
        (people[proposal.person].line.member_id, proposal.action, proposal.part, proposal.text)
        for proposal in proposals
        if isinstance(proposal, events.AmendmentProposed) and proposal.carried
    }
    return [
        row
        for sitting in state.convened.sittings[-1:]
        for row in sitting.amendments
        if (row.member_id, row.action, row.part, row.text) not in carried
    ]


def attendance_sentences(record: SessionRecord) -> Iterator[str]:
    """Yields one paragraph on who attended the whole session, and who only some sittings."""
    session = WholeSession(record)
    if not session.earlier:
        return
    totals = text(
        "sittings.attendance",
        sittings=len(session.earlier) + 1,
        count=len(session.attendees),
        expected=len(session.expected),
        excused=sum(member.excused for member in session.expected),
        unexcused=sum(member.unexcused for member in session.expected),
    )
    names_by_sittings = defaultdict[tuple[int, ...], list[str]](list)
    for member in session.attendees:
        attended = tuple(n for n, row in member.sittings.items() if row.attended)
        if len(attended) <= len(session.earlier):
            names_by_sittings[attended].append(member.name)
    some_sittings = (
        text("sittings.only", n=", ".join(map(str, attended)), who=comrades(names))
        for attended, names in sorted(names_by_sittings.items())
    )
    kept_out_names = [member.name for member in session.expected if member.is_waived]
    kept_out = text("sittings.kept_out", who=comrades(kept_out_names)) if kept_out_names else ""
    yield joined(totals, kept_out, *some_sittings, *_waived_sentences(session))


def _waived_sentences(session: WholeSession) -> Iterator[str]:
    """Names the attendees who missed a sitting, and are not to blame for that."""
    for n in range(1, len(session.earlier) + 2):
        if names := [member.name for member in session.attendees if member.was_hindered(n)]:
            yield text("sittings.waived", n=n, who=comrades(names))


def length_sentences(record: SessionRecord) -> Iterator[str]:
    session = WholeSession(record)
    if session.earlier:
        yield text(
            "sittings.length", sittings=len(session.earlier) + 1, minutes=session.working_minutes
        )
    if uncounted_minutes := session.minutes_without_quorum:
        yield text("counted_length", minutes=session.minutes, n=uncounted_minutes)
        if record.without_quorum and record.outages:
            yield text("reconnecting_counts")


def earlier_decision_sentences(state: State) -> Iterator[str]:
    for n, sitting in enumerate(state.convened.sittings, 1):
        if sitting.passed:
            yield text("sittings.passed_earlier", n=n, count=sitting.passed)
        if rejected_count := sum(item.rejected for item in sitting.items):
            yield text("sittings.rejected_earlier", n=n, count=rejected_count)


def lost_change_sentences(state: State) -> Iterator[str]:
    for lost in lost_changes(state):
        change = lost.change
        action = "add" if not change.old else "change" if change.new else "delete"
        yield text(
            "sittings.lost.adopted" if lost.draft.adopted_by else "sittings.lost.draft",
            label=state.items[lost.draft.item].label,
            n=lost.sitting,
            change=text(f"sittings.lost.{action}", text=in_quotes(change.new or change.old)),
        )


def score_sentences(state: State) -> Iterator[str]:
    """Says which score stands, if an earlier sitting agreed one."""
    if (total := earlier_score(state)) is not None:
        yield text("sittings.score_stands", total=total)
    elif any(sitting.score is not None for sitting in state.convened.sittings):
        yield text("sittings.score_replaced")


def short_notice_sentences(state: State) -> Iterator[str]:
    """States the first sitting's short notice. A later one may follow on the next day."""
    lead_days = state.rules.number("materials.lead_days")
    for first in state.convened.sittings[:1]:
        announced_at = from_text(first.announced_at)
        if from_text(first.starts_at) - announced_at < timedelta(days=lead_days):
            yield text("sittings.short_notice", time=time_and_day(announced_at), days=lead_days)


def point_sentences(state: State) -> Iterator[str]:
    if earlier := state.convened.sittings:
        yield text("sittings.point", sittings=len(earlier) + 1)


def earlier_task_table(state: State) -> Iterator[Block]:
    tasks = (task for sitting in state.convened.sittings for task in sitting.tasks)
    if rows := tuple((in_quotes(t.text).cited(), t.name, day_text(t.due)) for t in tasks):
        yield Table((11, 5, 3), head("sitting_task", "who", "due"), rows)
