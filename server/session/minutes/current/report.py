"""Builds the report (báo cáo) to the upper committee; it has no official form."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import timedelta
from math import inf

from server.base.texts import say
from server.session.log.stages import Stage
from server.session.minutes.corrections import correction_sentence
from server.session.minutes.current import annex, attendance, sittings, slips, summons, votes, work
from server.session.minutes.current.calls import call_sentences
from server.session.minutes.current.guests import departure_sentences, guest_sentences
from server.session.minutes.current.minutes import is_changed_after_approval
from server.session.minutes.current.proceedings import conclusion_paragraph, unfinished_sentence
from server.session.minutes.current.sentences import (
    capital,
    comrades,
    item_title,
    joined,
    text,
    time_and_day,
    time_in,
)
from server.session.minutes.current.sites import room_kind, seating_count_sentences
from server.session.minutes.document import (
    Block,
    Document,
    Heading,
    Signature,
    paragraph,
    place_date,
    plain,
    superior_of,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.numbers import cited_number, format_document_number
from server.session.minutes.phrases import footer, on_behalf, within_sentence
from server.session.record.media import missing_media
from server.session.record.outages import stopped_at
from server.session.record.people import Absence
from server.session.record.periods import duration
from server.session.record.record import SessionRecord
from server.session.record.sittings import WholeSession, announced_at
from voting.kinds import least_minutes


def report_document(facts: SessionFacts) -> Document:
    signature_lines = (on_behalf(facts.course.kind), facts.chair_title.upper())
    return Document(
        kind="report",
        superior=superior_of(facts.committee),
        issuer=facts.cell_name.upper(),
        number=format_document_number("report", facts.numbers),
        place_date=place_date(facts.committee, facts.ended_at),
        title=say("reports.report.title"),
        subject=say("reports.report.subject", title=within_sentence(facts.title)),
        addressee=say("reports.report.to", committee=facts.committee),
        blocks=tuple(_blocks(facts)),
        left=None,
        recipients=(
            say("reports.report.recipients"),
            text("as_above"),
            say("reports.report.recipient_keep"),
        ),
        right=Signature(tuple(filter(None, signature_lines)), facts.chair),
        footer=footer(facts.record.state),
    )


def _blocks(facts: SessionFacts) -> Iterator[Block]:
    record = facts.record
    state = facts.record.state
    score = facts.course.score
    titles = "; ".join(
        f"({item.label}) {item_title(record, key)}" for key, item in state.items.items()
    )
    vote_count = sum(vote.motion.result is not None for vote in record.votes.values())
    results = text("votes", count=vote_count) if vote_count else text("no_votes")
    if record.state.convened.sittings:
        results = joined(text("sittings.this_one"), results)
    points = [paragraph(f"- {point}") for point in _points_to_note(facts)]
    # Each part has the sentences that follow its title, and further blocks.
    parts: dict[str, tuple[str, Iterable[Block]]] = {
        "session": (_session_summary(record), map(paragraph, _session_notes(record))),
        "agenda": (titles and f"{titles}.", ()),
        "results": (
            joined(
                work.marked_score_sentence(state, score) if score else "",
                *sittings.score_sentences(state),
                results,
            ),
            votes.result_blocks(facts),
        ),
        "points": ("" if points else text("nothing"), points),
        "recording": (annex.recorded_sentence(facts), ()),
        "petitions": ("", map(paragraph, work.petition_sentences(facts))),
        "opinions": ("", map(paragraph, _opinions(record))),
        "tasks": ("", _tasks(facts)),
        "score": ("", work.score_blocks(facts)),
        "grounds": (joined(*summons.summons_sentences(record), *_quorum_sentences(record)), ()),
    }
    number = 0  # empty parts are left out and take no number
    for key, (words, further_blocks) in parts.items():
        if (blocks := list(further_blocks)) or words:
            number += 1
            title = f"{number}. {text(f'report.{key}')}"
            yield from (paragraph(words, f"{title}.") if words else Heading(title), *blocks)
    numbers = {kind: cited_number(kind, facts.numbers) for kind in ("minutes", "resolution")}
    yield paragraph(text("sent_with_resolution" if facts.resolved else "sent", **numbers))


def introduction(facts: SessionFacts) -> Iterator[Block]:
    record = facts.record
    yield paragraph(_session_summary(record))
    yield from map(paragraph, summons.kind_sentences(record.state))
    yield from map(paragraph, sittings.citation_sentences(record.state))
    if length := joined(*sittings.length_sentences(record)):
        yield paragraph(length)
    if record.state.stage is not Stage.CLOSED:
        yield paragraph(text("broken_off"))


def session_blocks(facts: SessionFacts) -> Iterator[Block]:
    yield from introduction(facts)
    yield from map(paragraph, attendance.uncounted_sentences(facts.record))
    yield from map(paragraph, attendance.standing_sentences(facts.record.state))


def _session_notes(record: SessionRecord) -> Iterator[str]:
    yield from summons.kind_sentences(record.state)
    yield from sittings.earlier_work_sentences(record)
    if length := joined(*sittings.length_sentences(record)):
        yield length
    yield from sittings.attendance_sentences(record)


def _session_summary(record: SessionRecord) -> str:
    state = record.state
    recess_minutes = round(duration(record.recesses).total_seconds()) // 60
    meeting_sentence = text(
        "held",
        cell=summons.body_that_met(state),
        manner=attendance.manner_held(record),
        begin=time_and_day(record.opened_at),
        end=time_in(record, stopped_at(record)),
        minutes=record.minutes,
        recess=text("recess_minutes", n=recess_minutes) if recess_minutes else "",
    )
    partly_present_count = len(record.partly_present)
    attendance_sentence = text(
        "came",
        count=len(record.attendees),
        expected=len(record.expected),
        partly=f", {text('partly', count=partly_present_count)}" if partly_present_count else "",
        excused=sum(person.excused for person in record.expected),
        unexcused=sum(person.unexcused for person in record.expected),
    )
    unreached_count = sum(person.unreached for person in record.expected)
    unreached_key = f"{room_kind(state)}.never_reached_count"
    too_late_count = sum(person.checked_in_too_late for person in record.expected)
    kept_out_count = sum(person.kept_out for person in record.expected)
    kept_out_count -= unreached_count + too_late_count
    not_due_count = sum(person.not_yet_due for person in record.expected)
    outage_count = sum(person.excused_by_outage for person in record.expected)
    own_member_count = sum(member.line.temporary != "here" for member in state.members.values())
    uncounted_count = own_member_count - len(record.expected)
    uncounted_sentence = (
        text("not_counted", count=uncounted_count) if uncounted_count and state.roll_seq else ""
    )
    offices = attendance.office_sentences(record)
    guests = guest_sentences(state)
    return joined(
        meeting_sentence,
        text("rounded_down") if _clock_shows_more(record, recess_minutes) else "",
        *offices,
        text("sittings.this_one") if state.roll_seq and state.convened.sittings else "",
        attendance_sentence if state.roll_seq else "",
        text("kept_out_count", count=kept_out_count) if kept_out_count else "",
        text("too_late_count", count=too_late_count) if too_late_count else "",
        text(unreached_key, count=unreached_count) if unreached_count else "",
        text("not_yet_due_count", count=not_due_count) if not_due_count else "",
        text("excused_by_outage_count", count=outage_count) if outage_count else "",
        uncounted_sentence,
        *seating_count_sentences(record),
        *guests,
        *departure_sentences(record),
    )


def _clock_shows_more(record: SessionRecord, recess_minutes: int) -> bool:
    """Whether only the omitted seconds make the clock times differ from the stated lengths."""
    begin = record.opened_at.replace(second=0, microsecond=0)
    clock_minutes = (record.ended_at - begin) // timedelta(minutes=1)
    has_other_gaps = bool(record.outages or record.idle)
    return not has_other_gaps and clock_minutes > record.minutes + recess_minutes


def _points_to_note(facts: SessionFacts) -> Iterator[str]:
    """Yields what an officer should know, the most serious first."""
    record = facts.record
    state = facts.record.state
    if state.stage is not Stage.CLOSED or state.ended_at != record.ended_at:
        yield joined(*summons.ending_sentences(record))
    if record.approval is None or not record.count_at(record.approval).quorate:
        yield summons.approval_sentence(record)
    if record.approval and is_changed_after_approval(record):
        yield text("changed_after_approval", time=time_in(record, record.approval.at))
    yield from _procedure_points(record)
    yield from attendance.interruption_sentences(record, as_points=True)
    for vote, vote_details in votes.held_votes(record):
        yield from votes.hindrance_sentences(record, vote)
        yield from votes.remarks_on(record, vote, vote_details)
    yield from votes.telephone_ballot_points(record)
    yield from sittings.lost_change_sentences(state)
    yield from annex.recording_faults(facts)
    if missing_media(record).picture:
        yield text("no_picture")
    if unfinished_items := joined(
        *(unfinished_sentence(record, item) for item in state.items.values())
    ):
        yield unfinished_items
    if record.missed_early_opening:
        yield from attendance.early_opening_sentences(record)
    yield from attendance.wait_sentences(record)
    yield from attendance.too_late_sentences(record)
    yield from attendance.unexcused_sentences(record)
    yield from _absence_points(record)
    yield from attendance.uncounted_sentences(record)
    yield from attendance.standing_sentences(state)
    yield from attendance.recovery_sentences(state)
    yield from (words for words, had_effect in attendance.roll_mistakes(record) if had_effect)
    yield from (correction_sentence(state, step) for step in slips.denied_requests(state))
    yield from call_sentences(state)
    yield from sittings.point_sentences(state)
    yield from work.outdated_score_sentences(facts)


def _procedure_points(record: SessionRecord) -> Iterator[str]:
    """Yields where the session fell short of its least length, and of due notice."""
    state = record.state
    least = least_minutes(state.convened.kind, state.rules)
    session = WholeSession(record)
    if state.stage is Stage.CLOSED and session.minutes < least:
        key = "counted_too_short" if session.minutes_without_quorum else "too_short"
        if session.is_short_by_outage(least):
            key = "short_by_outage"
        yield text(key, minutes=session.minutes, least=least)
    if state.convened.sittings:
        yield from sittings.short_notice_sentences(state)
        return
    lead_days = state.rules.number("materials.lead_days")
    if state.starts_at - announced_at(state) < timedelta(days=lead_days):
        key = "short_notice.moved" if state.moves else "short_notice.summoned"
        yield text(key, time=time_and_day(announced_at(state)), days=lead_days)


def _absence_points(record: SessionRecord) -> Iterator[str]:
    """Yields each member's absences in one point. Those with the same absences share it."""

    def is_point(absence: Absence) -> bool:
        return not attendance.is_brief_removal(record, absence)

    people_and_absences = (
        (person, list(filter(is_point, record.absences_to_note(person))))
        for person in record.people.values()
    )
    names_by_words = defaultdict[str, list[str]](list)
    for person, absences in sorted(people_and_absences, key=lambda pair: _first_start(pair[1])):
        clauses = [attendance.absence_clause(record, absence) for absence in absences]
        if person.is_recess_only:
            clauses.insert(0, text("recess_only"))
        if person.reconnects:
            clauses.append(attendance.reconnects_clause(record, person))
        if clauses:
            first, *later = dict.fromkeys(clauses)
            names_by_words[". ".join((first, *map(capital, later)))].append(person.name)
    for words, names in names_by_words.items():
        yield capital(f"{comrades(names)} {words}.")


def _first_start(absences: list[Absence]) -> float:
    return absences[0].period.start.timestamp() if absences else inf


def _opinions(record: SessionRecord) -> Iterator[str]:
    state = record.state
    reserved_notes = (note for note in state.notes if note.kind == "reserved")
    opinions = [(note.item, work.marked_note_sentence(state, note)) for note in reserved_notes]
    for vote, vote_details in votes.held_votes(record):
        objections = votes.objections_to(vote_details)
        opinions += ((vote.motion.item, plain(objection)) for objection in objections)
    for item, words in opinions:
        yield joined(text("at_item", label=state.items[item].label) if item else "", words)


def _tasks(facts: SessionFacts) -> Iterator[Block]:
    state = facts.record.state
    for item in (item for item in state.items.values() if item.conclusion):
        yield paragraph(
            joined(text("at_item", label=item.label), plain(conclusion_paragraph(item.conclusion)))
        )
    for note in (note for note in state.notes if note.kind == "conclusion"):
        yield paragraph(work.marked_note_sentence(state, note))
    if state.conclusion:
        yield paragraph(joined(text("overall"), plain(conclusion_paragraph(state.conclusion))))
    adopted_count = sum(len(draft.tasks) for draft in facts.drafts)
    if adopted_count and state.convened.kind != "group":
        yield paragraph(text("adopted_tasks", count=adopted_count))
    yield from work.review_table(facts)
    yield from sittings.earlier_task_table(state)
    yield from work.task_blocks(facts, with_adopted=False)


def _quorum_sentences(record: SessionRecord) -> Iterator[str]:
    yield from attendance.roll_sentences(record)
    if record.approval:
        yield summons.approval_sentence(record)
