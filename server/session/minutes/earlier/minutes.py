"""Builds the minutes (biên bản) with the fields of 42-HD/BTCTW and 05-HD/VPTW.

The signed report has exactly the text that was read out, followed only by what happened between the
reading and the close.
"""

from collections.abc import Iterable
from datetime import date

from server.base.texts import UnknownText, say, wording_before
from server.base.times import from_text
from server.session.log.attendance import AttendanceFigures
from server.session.log.state import State
from server.session.minutes.amendments import amendment_sentence
from server.session.minutes.document import (
    Document,
    Paragraph,
    Signature,
    date_vi,
    moment_vi,
    paragraph,
    plain,
    superior_of,
    time_vi,
)
from server.session.minutes.document import sentence as sentence
from server.session.minutes.drafts import DraftFacts
from server.session.minutes.earlier import course, drafts
from server.session.minutes.earlier.votes import vote_paragraphs
from server.session.minutes.facts import (
    Absence,
    Attendee,
    GapFacts,
    ItemFacts,
    Remark,
    SessionFacts,
    session_facts,
)
from server.session.minutes.numbers import format_document_number
from server.session.minutes.origins import Origin, cite
from server.session.minutes.phrases import (
    comrade,
    footer,
    group_hex_digits,
    manner_of,
    names,
    quoted,
    text,
    within_sentence,
    without_stop,
)
from voting.kinds import ONE_ROOM


def read_out(state: State) -> str:
    assert state.opened_at is not None
    facts = session_facts(state, state.opened_at)
    lines = [f"{text('title')}\n{_subject(facts)}", *map(plain, _course(facts))]
    return "\n\n".join(lines) + "\n"


def minutes_document(facts: SessionFacts, read: SessionFacts | None = None) -> Document:
    """Builds the minutes. `read` holds the facts as of the reading that the cell approved."""
    # Wording 0 has a layout of its own.
    return Document(
        kind="minutes",
        superior=superior_of(facts.committee),
        issuer=facts.cell_name.upper(),
        number=format_document_number("minutes", facts.numbers),
        place_date="",
        title=text("title"),
        subject=_subject(facts),
        addressee="",
        blocks=tuple(
            _oldest_layout(facts)
            if wording_before(1)
            else (*_course(read or facts), *_closing(facts, read or facts))
        ),
        left=Signature((text("scribe"),), facts.secretary),
        recipients=(),
        right=Signature((text("presiding"),), facts.chair),
        footer=footer(facts.record.state),
    )


def _subject(facts: SessionFacts) -> str:
    return text("subject", title=within_sentence(facts.title))


def manner(facts: SessionFacts) -> str:
    return manner_of(facts.mode, facts.place)


def _course(facts: SessionFacts) -> Iterable[Paragraph]:
    """Yields the main part of the minutes, which is read out, approved and sealed verbatim."""
    start_fields = {"date": date_vi(facts.opened_at), "begin": time_vi(facts.opened_at)}
    yield paragraph(text("opening", **start_fields, cell=facts.cell_name, manner=manner(facts)))
    yield from _proceedings(facts)
    yield from _pauses(facts)


def _closing(facts: SessionFacts, facts_at_reading: SessionFacts) -> Iterable[Paragraph]:
    """Yields paragraphs on what happened after the minutes were read, and on the end."""
    lines_already_read = [*_coming_and_going(facts_at_reading), *_pauses(facts_at_reading)]
    yield from (line for line in _coming_and_going(facts) if line not in lines_already_read)
    yield from (line for line in _pauses(facts) if line not in lines_already_read)
    yield from _resolution_number(facts)
    yield from _end(facts)


def _oldest_layout(facts: SessionFacts) -> Iterable[Paragraph]:
    """Yields the minutes in the oldest layout (version 0), to verify reports signed in it."""
    yield paragraph(
        text(
            "opening_two_days" if facts.over_midnight else "opening_until",
            date=date_vi(facts.opened_at),
            begin=time_vi(facts.opened_at),
            end=time_vi(facts.ended_at),
            end_date=date_vi(facts.ended_at),
            cell=facts.cell_name,
            manner=manner(facts),
        )
    )
    yield from _proceedings(facts)
    yield from _resolution_number(facts)
    yield from _pauses(facts)
    yield from _end(facts)


def permit_sentence(facts: SessionFacts) -> str:
    if facts.mode == ONE_ROOM:
        return course.text("unrecorded")
    permit = facts.authorisation
    if not permit.date:  # the session's rules asked for none
        return course.text("no_permit")
    year, month, day = permit.date.split("-")
    return text(
        "authorised",
        number=permit.number,
        date=f"{day}/{month}/{year}",
        issuer=permit.issuer,
        eligibility=facts.eligibility.rstrip("."),
    )


def notice_sentence(facts: SessionFacts) -> str:
    """Returns the sentence on when members were invited, and for what starting time."""
    summons_time = f"{time_vi(facts.convened_at)}, {date_vi(facts.convened_at)}"
    start_time = f"{time_vi(facts.starts_at)}, {date_vi(facts.starts_at)}"
    return text("notice", sent=summons_time, begins=start_time)


def _proceedings(facts: SessionFacts) -> Iterable[Paragraph]:
    yield paragraph(permit_sentence(facts))
    # Wording 2 added the sentence about the notice of the session.
    if not wording_before(2):
        yield paragraph(notice_sentence(facts))
    yield from course.kind_paragraphs(facts)
    yield paragraph(
        text(
            "chair",
            chair=comrade(facts.chair, facts.chair_title),
            secretary=comrade(facts.secretary) if facts.secretary else say("reports.none"),
        )
    )
    if facts.chairs_before:
        yield paragraph(text("chairs_before", names=names(map(comrade, facts.chairs_before))))
    if facts.secretaries_before:
        former_secretaries = names(map(comrade, facts.secretaries_before))
        yield paragraph(text("secretaries_before", names=former_secretaries))
    yield from _attendance(facts)
    yield from _agenda(facts)
    yield from course.carried_over_paragraphs(facts)
    for item in facts.items:
        draft = next((draft for draft in facts.drafts if draft.item == item.number), None)
        yield from _item(item, course.step_paragraphs(facts, item.number), draft)
    yield from map(paragraph, facts.corrected_steps)
    if facts.speakers:
        yield paragraph(text("spoke_besides", names=names(map(comrade, facts.speakers))))
    for remark in facts.said:
        yield paragraph(remark_text(remark))
    if facts.conclusion:
        yield paragraph(sentence(facts.conclusion).cited(), text("chair_conclusion"))
    yield from course.follow_up_paragraphs(facts)


def _agenda(facts: SessionFacts) -> Iterable[Paragraph]:
    planned_items = [item for item in facts.items if item.title.origin is Origin.SUMMONS]
    # From wording 2 on, the items' titles are quoted.
    titles = (
        (item_facts.number, item_facts.title if wording_before(2) else quoted(item_facts.title))
        for item_facts in planned_items
    )
    items = names(text("agenda_item", number=number, title=title) for number, title in titles)
    if planned_items:
        wording = text("agenda", count=len(planned_items), items=items)
        approved_at = facts.agenda_approved_at
        approval_sentence = (
            text("agenda_approved", time=time_vi(approved_at))
            if approved_at
            else text("agenda_open")
        )
        yield paragraph(f"{wording} {approval_sentence}")


def _resolution_number(facts: SessionFacts) -> Iterable[Paragraph]:
    if "resolution" in dict(facts.numbers):
        number = format_document_number("resolution", facts.numbers)
        yield paragraph(say("reports.resolution_numbered", number=number.removeprefix("Số ")))


def _pauses(facts: SessionFacts) -> Iterable[Paragraph]:
    for begin, end in facts.recesses:
        yield paragraph(text("recess", begin=time_vi(begin), end=time_vi(end)))
    for gap in facts.recording.gaps:
        yield paragraph(_gap(gap, facts.running))


def _end(facts: SessionFacts) -> Iterable[Paragraph]:
    """Yields the minutes' ending as one paragraph, to keep it on the signatures' page."""
    sentences = [_ending(facts)]
    if facts.minutes_agreed_at:
        sentences.append(text("hash", hash=group_hex_digits(facts.minutes_hash)))
    # Before wording 2, each sentence was a paragraph of its own.
    yield from map(paragraph, sentences if wording_before(2) else [" ".join(sentences)])


def _attendance(facts: SessionFacts) -> Iterable[Paragraph]:
    if facts.running and not facts.roll_called:
        return
    yield paragraph(f"{_totals(facts)} {_presence(facts)}")
    if facts.roll:
        present_count, base = facts.roll
        yield paragraph(text("roll", present=present_count, base=base))
    for name, since, until in facts.struck:
        params = {"since": time_vi(since), "until": time_vi(until)}
        yield paragraph(text("struck", name=name, **params))
    yield from map(paragraph, standing_sentences(facts))
    for name, committee, at in facts.officers:
        yield paragraph(say("desk.sat_in", name=name, committee=committee, time=time_vi(at)))
    if facts.in_room and facts.mode != ONE_ROOM:
        yield paragraph(text("in_room", count=facts.in_room))
    if facts.absent_with_reason:
        absent_names = names(map(_absence, facts.absent_with_reason))
        yield paragraph(text("excused_names", names=absent_names))
    if facts.absent_without:
        absent_names = names(map(_absence, facts.absent_without))
        yield paragraph(text("absent_names", names=absent_names))
    if facts.roll_called and facts.uncalled:
        key = "not_yet_called" if facts.running else "uncalled"
        yield paragraph(text(key, names=names(map(comrade, facts.uncalled))))
    vouched_names = [comrade(attender.name) for attender in facts.attenders if attender.vouched]
    if vouched_names:
        yield paragraph(text("vouched", names=names(vouched_names)))
    yield from _coming_and_going(facts)


def standing_sentences(facts: SessionFacts) -> Iterable[str]:
    """Yields sentences on roster amendments and status changes since the convening."""
    yield from map(amendment_sentence, facts.amendments)
    for note in facts.standings:
        since = f"{date.fromisoformat(note.since):%d/%m/%Y}" if note.since else ""
        params = {"time": time_vi(note.at), "name": note.name, "document": quoted(note.document)}
        yield cite(f"reports.standing.{note.standing}", **params, since=since)


def _coming_and_going(facts: SessionFacts) -> Iterable[Paragraph]:
    for attendee in facts.turned_away:
        yield paragraph(_departure_sentence(attendee, "turned_away"))
    for attender in facts.attenders:
        if attender.came_at:
            yield paragraph(text("late", name=attender.name, time=time_vi(attender.came_at)))
        if attender.misnoted:
            until = time_vi(attender.misnoted)
            yield paragraph(text("misnoted", name=attender.name, time=until))
        for left_at, returned_at in attender.returns:
            wording = text(
                "back", name=attender.name, left=time_vi(left_at), back=time_vi(returned_at)
            )
            yield paragraph(wording)
        for at, place in attender.moves:
            yield paragraph(text(f"to_{place}", name=attender.name, time=time_vi(at)))
        if attender.left_at:
            yield paragraph(_departure_sentence(attender))
    yield from map(paragraph, facts.calls)


def own_attendance(facts: SessionFacts) -> AttendanceFigures:
    """Returns attendance figures without visiting members, except in text version 0."""
    if not wording_before(1):
        return facts.own
    return AttendanceFigures(
        members=facts.members,
        official=facts.official,
        probationary=facts.probationary,
        exempt=facts.exempt,
        attended=facts.attended,
        absent_with_reason=len(facts.absent_with_reason),
        absent=len(facts.absent_without),
    )


def guests_text(facts: SessionFacts) -> str:
    """Returns the phrase on temporary members from other cells, or "" if there are none."""
    if not facts.guests:
        return ""
    attended_count = facts.attended - facts.own.attended
    return say("reports.guests", count=facts.guests, attended=attended_count)


def _totals(facts: SessionFacts) -> str:
    own = own_attendance(facts)
    return text(
        "totals",
        members=own.members,
        official=own.official,
        probationary=own.probationary,
        exempt=own.exempt,
        guests=guests_text(facts),
    )


def _presence(facts: SessionFacts) -> str:
    if not facts.roll_called:
        return text("no_roll")
    own = own_attendance(facts)
    return text(
        "presence",
        attended=own.attended,
        excused=own.absent_with_reason,
        absent=own.absent,
        guests=guests_text(facts),
    )


def _absence(absence: Absence) -> str:
    person = comrade(absence.name)
    # From wording 1 on, a visiting member is marked as such.
    if absence.guest and not wording_before(1):
        person = text("guest", name=person)
    if absence.reason:
        return text("reason", name=person, reason=quoted(absence.reason))
    return person


def removal_sentences(facts: SessionFacts) -> Iterable[str]:
    """Returns a sentence for each attendee whom the chair removed."""
    return (_departure_sentence(who) for who in facts.attenders if who.removed)


def _departure_sentence(attendee: Attendee, key: str | None = None) -> str:
    """Says when and why a member left. `key` overrides the choice of wording."""
    assert attendee.left_at is not None
    if key is None and attendee.removed:
        key = "removed"
    elif key is None:
        key = "left_reason" if attendee.reason else "left"
    reason = sentence(attendee.reason)
    return text(key, name=attendee.name, time=time_vi(attendee.left_at), reason=reason)


def _item(
    item: ItemFacts, steps: Iterable[Paragraph], draft: DraftFacts | None
) -> Iterable[Paragraph]:
    lead = text("item", number=item.number, title=without_stop(item.title))
    is_postponed = item.state == "postponed"
    postponement = text("postponed", reason=sentence(item.postponed_why)) if is_postponed else ""
    if item.started_at is None:
        yield paragraph(postponement or text("not_reached"), lead)
        yield from drafts.around_votes(draft, ())
        return
    wording = text("started", begin=time_vi(item.started_at))
    if item.speakers:
        wording += " " + text("spoke", names=names(map(comrade, item.speakers)))
    yield paragraph(wording, lead)
    yield from steps
    for remark in item.said:
        yield paragraph(remark_text(remark))
    votes = (line for vote in item.votes for line in vote_paragraphs(vote))
    yield from drafts.around_votes(draft, votes)
    if item.conclusion:
        yield paragraph(text("conclusion", text=sentence(item.conclusion)))
    if postponement:
        yield paragraph(postponement)


def remark_text(remark: Remark) -> str:
    speaker = comrade(remark.name) if remark.name else ""
    words = sentence(remark.text)
    match remark.kind:
        case "opinion":
            return text("opinion" if speaker else "opinion_nobody", who=speaker, text=words)
        case "reserved":
            return text("reserved" if speaker else "reserved_nobody", who=speaker, text=words)
        case "task":
            return text("task" if speaker else "task_nobody", who=speaker, text=words)
        case "conclusion":
            return text("conclusion", text=words)
        case "question" | "reply" | "self_criticism" | "criticism" | "information":
            kind_name = course.text(f"note.{remark.kind}")
            return course.text(
                "said" if speaker else "said_nobody", what=kind_name, who=speaker, text=words
            )
        case other:
            raise ValueError(f"unknown kind of note {other}")


def _gap(gap: GapFacts, running: bool) -> str:
    try:
        reason = say(f"recordings.gap.{gap.reason}")
    except UnknownText:
        reason = gap.reason  # the recorder's own sentence
    if gap.end is None:
        return text("gap_now" if running else "gap_open", begin=moment_vi(gap.start), reason=reason)
    return text("gap", begin=moment_vi(gap.start), end=moment_vi(gap.end), reason=reason)


def _ending(facts: SessionFacts) -> str:
    end = time_vi(facts.ended_at)
    # From wording 1 on, an end after midnight is given with its date.
    if facts.over_midnight and not wording_before(1):
        end = f"{end}, {date_vi(facts.ended_at)}"
    match facts.stage:
        case "closed":
            assert facts.minutes_agreed_at is not None
            return text("closed", agreed=time_vi(facts.minutes_agreed_at), end=end)
        case "adjourned":
            until = from_text(facts.adjourned_until)
            when = f"{time_vi(until)}, {date_vi(until)}"
            return text("adjourned", end=end, until=when, reason=sentence(facts.end_reason))
        case "abandoned":
            key = "abandoned_resolved" if facts.resolved else "abandoned"
            ending = text(key, end=end, reason=sentence(facts.end_reason))
            return " ".join(filter(None, (ending, leaderless_text(facts))))
        case other:
            raise ValueError(f"{other} is no end")


def leaderless_text(facts: SessionFacts) -> str:
    """Returns the sentence on who ended a leaderless session; "" for any other session."""
    if facts.leaderless_since is None:
        return ""
    since = facts.leaderless_since
    params = {"since": f"{time_vi(since)}, {date_vi(since)}"}
    if facts.ended_by:
        return say("reports.leaderless_secretary", **params, name=facts.ended_by)
    return say("reports.leaderless_itself", **params)
