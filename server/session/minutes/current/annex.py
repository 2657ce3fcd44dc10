"""The annex of the minutes: attendance, corrected slips, the recording and the codes."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from operator import itemgetter

from server.base.texts import say, wording_before
from server.session.log import events
from server.session.log.decided import adopted_texts
from server.session.log.resolution import ResolutionText, labels
from server.session.log.state import Attendance, CorrectedStep
from server.session.minutes import drafts
from server.session.minutes.corrections import correction_sentence
from server.session.minutes.current import slips
from server.session.minutes.current.attendance import (
    absence_clause,
    delay_sentences,
    outside_work_clauses,
    reconnects_clause,
    roll_mistakes,
    too_late_clauses,
    wait_clause,
)
from server.session.minutes.current.calls import move_clauses
from server.session.minutes.current.guests import waiting_room_sentences
from server.session.minutes.current.sentences import (
    capital,
    closed_period_text,
    day_text,
    during_votes,
    head,
    in_quotes,
    joined,
    length_text,
    text,
    vote_names,
)
from server.session.minutes.current.sites import seat_clauses
from server.session.minutes.current.times import time_sentences
from server.session.minutes.document import (
    Block,
    Heading,
    Paragraph,
    Table,
    paragraph,
    plain,
    time_vi,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.numbers import cited_number
from server.session.minutes.phrases import group_hex_digits
from server.session.minutes.table_layout import document_table
from server.session.record.media import missing_media
from server.session.record.outages import recess_outages
from server.session.record.people import Absence, Person
from server.session.record.periods import Period, duration
from server.session.record.record import SessionRecord
from server.session.record.sites import cause_key
from server.session.record.unseen_hall import is_hall_unseen
from voting.decision import DecisionKind

_NOT_ATTENDED = {
    Attendance.ABSENT: "absent",
    Attendance.ABSENT_REASON: "absent_with_reason",
    Attendance.REMOVED: "turned_away",
}


def annex_blocks(facts: SessionFacts, body: Sequence[Block]) -> Iterator[Block]:
    """Yields the annex of minutes whose main text is `body`."""
    record = facts.record
    number = cited_number("minutes", facts.numbers)
    subtitle = text("annex.of", number=number, day=f"{record.day:%d/%m/%Y}")
    yield Heading(text("annex.title"), subtitle, centred=True)
    timed_sentences = () if wording_before(6) else time_sentences(record, body)
    times: list[Block] = list(map(paragraph, timed_sentences))
    parts: dict[str, list[Block]] = {
        "attendance": list(attendance_list(facts)),
        "times": times,
        "guests": list(map(paragraph, waiting_room_sentences(record))),
        "corrections": list(map(paragraph, _corrections_not_in([*body, *times], record))),
        "recording": [paragraph(joined(*_recording_sentences(facts)))],
        "texts": list(_adopted_texts(facts)),
        "codes": [Table((2, 3), head("document", "code"), tuple(_codes(facts)))],
    }
    for n, key in enumerate(filter(parts.get, parts), 1):
        yield from (Heading(f"{n}. {text(f'annex.{key}')}"), *parts[key])


def attendance_list(facts: SessionFacts) -> Iterator[Block]:
    record = facts.record
    rows = tuple(
        (str(n), person.name, str(person.minutes), ". ".join(map(capital, _notes(record, person))))
        for n, person in enumerate(record.people.values(), 1)
    )
    length_sentence = text("annex.minutes", minutes=record.minutes)
    marks_sentence = text("annex.late_marks") if record.has_late_marks else ""
    yield paragraph(joined(length_sentence, marks_sentence, *delay_sentences(record)))
    yield Table((2, 9, 5, 17), head("n", "name", "minutes", "remarks"), rows)


def _stated_at(absence: Absence) -> datetime:
    """Of a latecomer only the arrival is stated, which follows their wait."""
    return absence.period.end if absence.cause in ("late", "unreached") else absence.period.start


def _notes(record: SessionRecord, person: Person) -> Iterator[str]:
    state = record.state
    member = person.member
    line = person.member.line
    if person.id in (state.chair, *state.chairs):
        yield text("by_chair")
    if person.id in (state.secretary, *state.secretaries):
        yield text("by_secretary")
    is_in_room = member.place == "in_room" and not state.convened.one_room
    yield from seat_clauses(record, person, is_in_room)
    is_counted = person.expected and not person.absence_waived
    has_called = state.attended_by_telephone(person.id)
    has_attended_otherwise = any(arrival.how != "telephone" for arrival in member.arrivals)
    facts = {
        "probationary": not line.official,
        "exempt": line.exempt,
        line.temporary: line.temporary != "none",
        "in_room": is_in_room and not state.sites,
        "telephone": has_called and not has_attended_otherwise,
        "telephone_in_part": has_called and has_attended_otherwise,
        _absence_key(record, person) if is_counted else "not_counted": not person.attended,
    }
    yield from (say(f"issuing.roll.{key}") for key, applies in facts.items() if applies)
    if person.expected and person.unexcused and is_hall_unseen(record):
        yield text("doubt.hall_briefly")
    yield from outside_work_clauses(record, person)
    yield from move_clauses(member)
    if member.reason and not person.attended:
        yield text("noted_reason", reason=in_quotes(member.reason))
    timed_clauses = [
        *((_stated_at(away), absence_clause(record, away)) for away in person.stated_absences),
        *((wait.period.start, wait_clause(record, person, wait)) for wait in person.waits),
    ]
    yield from (clause for _, clause in sorted(timed_clauses, key=itemgetter(0)))
    yield from too_late_clauses(record, person)
    if person.reconnects:
        yield reconnects_clause(record, person)
    for loss in person.closing_losses:
        yield text("annex.closing_loss", loss=absence_clause(record, loss))


def _absence_key(record: SessionRecord, person: Person) -> str:
    if record.is_connected_uncalled(person):
        return "connected_uncalled"
    if person.checked_in_too_late:
        return "too_late"
    if person.kept_out:
        return cause_key(record.state, "unreached") if person.unreached else "kept_out"
    return _NOT_ATTENDED.get(person.member.attendance, "uncalled")


def _corrections_not_in(body: Sequence[Block], record: SessionRecord) -> Iterator[str]:
    paragraphs = [plain(block).removeprefix("- ") for block in body if isinstance(block, Paragraph)]
    for correction in dict.fromkeys(_correction_sentences(record)):
        if not any(_states(words, correction) for words in paragraphs):
            yield correction


def _states(words: str, correction: str) -> bool:
    # From wording 6 on, the sentence may follow others in the part on times.
    return words.startswith(correction) if wording_before(6) else correction in words


def _correction_sentences(record: SessionRecord) -> Iterator[str]:
    state = record.state
    yield from (words for words, _ in roll_mistakes(record))
    for step in state.corrected_steps:
        if not (isinstance(step.event, events.ItemAdded) or _is_in_attendance_list(record, step)):
            yield correction_sentence(state, step)
    for recess in record.recesses:
        if slips.is_mistaken_recess(record, recess):
            yield slips.recess_sentence(record, recess)
    for approval in record.steps(events.MinutesAgreed):
        if approval is not record.approval:
            yield text("approved_earlier", time=time_vi(approval.at))


def _is_in_attendance_list(record: SessionRecord, step: CorrectedStep) -> bool:
    """Whether the step is a readmission that the member's row states with the removal."""
    if not isinstance(step.event, events.Readmitted) or step.event.person not in record.people:
        return False
    absences = record.people[step.event.person].stated_absences
    return any(absence.readmitted_at == step.at for absence in absences)


def _recording_sentences(facts: SessionFacts) -> Iterator[str]:
    yield recorded_sentence(facts)
    yield from recording_faults(facts)
    for outage in recess_outages(facts.record):
        yield text("down_in_recess", when=closed_period_text(outage))


def recorded_sentence(facts: SessionFacts) -> str:
    record = facts.record
    if record.state.convened.one_room:
        return say("course.minutes.unrecorded")
    sound = record.recorded("sound")
    picture = record.recorded("picture")
    lengths = {"sound": sound, "picture": picture, "working": record.working}
    figures = {key: length_text(duration(periods)) for key, periods in lengths.items()}
    media = [medium for medium in ("sound", "picture") if lengths[medium]]
    was_paused = any(vote.box and vote.box.paused for vote in facts.votes)
    sentence = text(f"recorded.{'_and_'.join(media) or 'nothing'}", **figures)
    return joined(sentence, say("ballots.minutes.box.evidence_paused") if was_paused else "")


def recording_faults(facts: SessionFacts) -> Iterator[str]:
    """Yields the recorder's outages, and the parts of the session that have no sound."""
    record = facts.record
    for gap in (gap for gap in facts.recording.gaps if gap.start < record.ended_at):
        period = Period(gap.start, min(gap.end or record.ended_at, record.ended_at))
        reason = gap.reason or say("recordings.gap.unknown")
        gap_sentence = text("gap", when=closed_period_text(period), reason=reason)
        yield joined(gap_sentence, during_votes(record, period))
    missing = missing_media(record)
    silent_parts = (
        text("without_sound.roll_call") if missing.roll_call else "",
        text("without_sound.discussion") if missing.discussion else "",
        text("without_sound.votes", votes=vote_names(record, missing.votes))
        if missing.votes
        else "",
    )
    if parts := list(filter(None, silent_parts)):
        yield text("without_sound.sentence", parts=text("without_sound.and").join(parts))


def _adopted_texts(facts: SessionFacts) -> Iterator[Block]:
    """Yields the drafts that passed, except those that the attached resolution prints."""
    state = facts.record.state
    is_group = state.convened.kind == "group"
    resolutions = {vote.motion for vote in facts.votes if vote.decision == DecisionKind.RESOLUTION}
    for adoption in adopted_texts(state):
        if adoption.motion in resolutions:
            continue
        adopted_text = adoption.text
        title = adopted_text.title.rstrip(".")
        if is_group:
            yield Heading(text("group_text", title=title, version=adoption.version))
        else:
            yield Heading(drafts.text("adopted", title=title, version=adoption.version))
        yield from _text_blocks(adopted_text)
        tasks = (
            (adopted_text.words_of(t), state.name(t.person), day_text(t.due) if t.due else "")
            for t in adopted_text.tasks
        )
        if rows := tuple(tasks):
            task_column = "drafted_task" if is_group else "adopted_task"
            yield Table((11, 5, 3), head(task_column, "who", "due"), rows)
        yield paragraph(drafts.text("end", version=adoption.version))


def _text_blocks(adopted_text: ResolutionText) -> Iterator[Block]:
    numbers = labels(adopted_text.parts)
    for part in adopted_text.parts:
        if part.rows:
            yield document_table(part.rows)
            continue
        for line in filter(None, f"{numbers[part.id]} {part.text}".strip().split("\n")):
            is_heading = part.kind == "section" or not part.text
            yield Heading(line) if is_heading else replace(paragraph(line), leads_in=line.isupper())


def _codes(facts: SessionFacts) -> Iterator[tuple[str, str]]:
    record = facts.record
    if facts.minutes_hash:
        yield text("code.minutes"), _digits(facts.minutes_hash)
    for draft in facts.drafts:
        if draft.motion:
            name = vote_names(record, [draft.motion])
            yield text("code.text", name=name, version=draft.version), _digits(draft.hash)
    for vote in facts.votes:
        if vote.paper and vote.paper.photo:
            name = vote_names(record, [vote.motion])
            yield (
                text("code.photo", name=name, line=vote.paper.photo_seq),
                _digits(vote.paper.photo),
            )
    yield text("code.log", lines=facts.head_seq), _digits(facts.head)
    yield text("code.session"), facts.session
    yield text("code.rules"), facts.rule_version


def _digits(digest: str) -> str:
    return f"{group_hex_digits(digest[:32])}\n{group_hex_digits(digest[32:])}"
