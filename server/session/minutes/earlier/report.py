"""Builds the report (báo cáo) to the upper committee; it has no official form."""

from collections.abc import Iterable

from server.base.texts import say, wording_before
from server.base.times import from_text
from server.session.minutes.document import (
    Block,
    Document,
    Heading,
    Signature,
    Table,
    date_vi,
    moment_vi,
    paragraph,
    place_date,
    superior_of,
    time_vi,
)
from server.session.minutes.earlier import course, drafts
from server.session.minutes.earlier.minutes import (
    guests_text,
    leaderless_text,
    manner,
    notice_sentence,
    own_attendance,
    permit_sentence,
    remark_text,
    removal_sentences,
    sentence,
    standing_sentences,
)
from server.session.minutes.earlier.votes import (
    not_voted_text,
    override_paragraphs,
    paper_vote_paragraph,
    telephone_paragraphs,
    voided_vote_text,
)
from server.session.minutes.facts import Remark, SessionFacts, VoteFacts
from server.session.minutes.numbers import format_document_number
from server.session.minutes.origins import cite
from server.session.minutes.paper_ballots import paper_outcome, paper_table, slip_count_paragraph
from server.session.minutes.phrases import (
    comrade,
    footer,
    group_hex_digits,
    names,
    on_behalf,
    within_sentence,
    without_stop,
)
from server.session.minutes.secret_ballots import box_text
from voting.kinds import ONE_ROOM

WEIGHTS = (2, 9, 3, 3, 3, 3, 2, 4)


def text(key: str, **params: object) -> str:
    return cite(f"reports.report.{key}", **params)


def report_document(facts: SessionFacts) -> Document:
    signs = (on_behalf(facts.course.kind), facts.chair_title.upper()) if facts.chair_title else ()
    return Document(
        kind="report",
        superior=superior_of(facts.committee),
        issuer=facts.cell_name.upper(),
        number=format_document_number("report", facts.numbers),
        place_date=place_date(facts.committee, facts.ended_at),
        title=text("title"),
        subject=text("subject", title=within_sentence(facts.title)),
        addressee=text("to", committee=facts.committee),
        blocks=tuple(_blocks(facts)),
        left=None,
        recipients=(
            text("recipients"),
            text("recipient_committee", committee=facts.committee),
            text("recipient_keep"),
        ),
        right=Signature(signs or (on_behalf(facts.course.kind),), facts.chair),
        footer=footer(facts.record.state),
    )


def _capital(words: str) -> str:
    return words[:1].upper() + words[1:]


def _blocks(facts: SessionFacts) -> Iterable[Block]:
    yield Heading(text("section_session"))
    yield from session_blocks(facts)
    # Wording 2 added the paragraphs about the procedure.
    if not wording_before(2):
        yield from map(paragraph, _procedure(facts))
    yield Heading(text("section_votes"))
    yield from vote_blocks(facts)
    for draft in facts.drafts:
        yield from drafts.around_votes(draft, ())
    yield Heading(text("section_tasks"))
    yield from _tasks(facts)
    yield from course.review_table(facts)
    yield from course.task_table(facts)
    yield from course.score_blocks(facts)
    yield Heading(text("section_opinions"))
    yield from _opinions(facts)
    yield Heading(text("section_evidence"))
    yield from _evidence(facts)
    if facts.course.petitions:
        yield Heading(text("section_petitions"))
        yield from course.petitions_listed(facts)


def session_blocks(facts: SessionFacts) -> Iterable[Block]:
    begun = date_vi(facts.opened_at)
    ended = date_vi(facts.ended_at)
    yield paragraph(
        text(
            "held" if begun == ended else "held_two_days",
            cell=facts.cell_name,
            manner=manner(facts),
            begin=time_vi(facts.opened_at),
            begin_date=begun,
            end=time_vi(facts.ended_at),
            date=ended,
            chair=comrade(facts.chair, facts.chair_title),
            secretary=comrade(facts.secretary) if facts.secretary else say("reports.none"),
        )
    )
    yield from course.kind_paragraphs(facts)
    yield paragraph(" ".join(_attendance(facts)))
    yield from map(paragraph, standing_sentences(facts))
    done = sum(item.state == "done" for item in facts.items)
    count = len(facts.items)
    yield paragraph(text("items", count=count, done=done, left=count - done))
    if facts.stage == "adjourned":
        until = from_text(facts.adjourned_until)
        when = f"{time_vi(until)}, {date_vi(until)}"
        yield paragraph(text("adjourned", until=when, reason=sentence(facts.end_reason)))
    if facts.stage == "abandoned":
        key = "abandoned_resolved" if facts.resolved else "abandoned"
        ending = text(key, reason=sentence(facts.end_reason))
        yield paragraph(" ".join(filter(None, (ending, leaderless_text(facts)))))


def _procedure(facts: SessionFacts) -> Iterable[str]:
    """Yields the sentences on authorisation, notice period, roll call and removals."""
    if facts.mode != ONE_ROOM:
        yield permit_sentence(facts)
    yield notice_sentence(facts)
    if facts.roll:
        here, base = facts.roll
        roll = say("reports.minutes.roll", present=here, base=base)
        in_room = say("reports.minutes.in_room", count=facts.in_room)
        yield f"{roll} {in_room}" if facts.in_room and facts.mode != ONE_ROOM else roll
    yield from removal_sentences(facts)
    yield from facts.corrected_steps
    yield from facts.calls


def _attendance(facts: SessionFacts) -> Iterable[str]:
    own = own_attendance(facts)
    if facts.roll_called:
        yield text(
            "attended",
            attended=own.attended,
            members=own.members,
            official=own.official,
            probationary=own.probationary,
            guests=guests_text(facts),
            excused=own.absent_with_reason,
            absent=own.absent,
        )
        if facts.uncalled:
            yield text("uncalled", count=len(facts.uncalled))
    else:
        yield text("no_roll", members=own.members)
    if facts.turned_away:
        yield text("turned_away", count=len(facts.turned_away))


def vote_blocks(facts: SessionFacts) -> Iterable[Block]:
    rows = [_row(str(item.number), vote) for item in facts.items for vote in item.votes]
    if not rows:
        yield paragraph(text("no_votes"))
        return
    columns = ("number", "motion", "approve", "disapprove", "abstain", "not_voted", "needed")
    head = tuple(text(f"column_{name}") for name in (*columns, "result"))
    yield Table(WEIGHTS, head, tuple(rows))
    for vote in facts.votes:
        if vote.base is None:
            yield paragraph(voided_vote_text(vote))
        yield from override_paragraphs(vote)
        yield from telephone_paragraphs(vote)
        if paper_ballot := vote.paper:
            yield from (
                paper_vote_paragraph(vote),
                slip_count_paragraph(paper_ballot, vote.box),
                paper_table(paper_ballot),
            )
            yield from paper_outcome(paper_ballot, vote.box)
    if "resolution" in dict(facts.numbers):
        number = format_document_number("resolution", facts.numbers)
        yield paragraph(say("reports.resolution_numbered", number=number.removeprefix("Số ")))


def _row(number: str, vote: VoteFacts) -> tuple[str, ...]:
    motion = vote.text.cited() + (text("attempt", n=vote.attempt) if vote.attempt > 1 else "")
    if vote.base is None:
        return (number, motion, "", "", "", "", "", text("void"))
    if vote.paper:
        return (number, motion, "", "", "", "", str(vote.needed), say("ballots.minutes.below"))
    counts = (vote.disapprove, vote.abstain, not_voted_text(vote, "report"), vote.needed)
    return (
        number,
        motion,
        f"{vote.approve}/{vote.base}",
        *map(str, counts),
        text("passed" if vote.passed else "failed"),
    )


def _tasks(facts: SessionFacts) -> Iterable[Block]:
    blocks: list[Block] = []
    for item in facts.items:
        blocks += _noted_tasks(item.said)
        if item.conclusion:
            lead = cite("reports.minutes.item", number=item.number, title=without_stop(item.title))
            blocks.append(paragraph(_remark(Remark("conclusion", "", item.conclusion)), lead))
    blocks += _noted_tasks(facts.said)
    if facts.conclusion:
        blocks.append(paragraph(_remark(Remark("conclusion", "", facts.conclusion))))
    if blocks or facts.course.tasks or facts.course.reviewed:
        return blocks
    return [paragraph(text("no_tasks"))]


def _noted_tasks(remarks: Iterable[Remark]) -> Iterable[Block]:
    for remark in remarks:
        if remark.kind in ("task", "conclusion"):
            yield paragraph(_capital(_remark(remark)))


def _remark(remark: Remark) -> str:
    # From wording 3 on, the sentence depends on the kind of the remark.
    if not wording_before(3):
        return remark_text(remark)
    return (f"{comrade(remark.name)}: " if remark.name else "") + sentence(remark.text).cited()


def _opinions(facts: SessionFacts) -> Iterable[Block]:
    remarks = [*(s for item in facts.items for s in item.said), *facts.said]
    lines = [remark_text(remark) for remark in remarks if remark.kind == "reserved"]
    lines += [
        cite("reports.minutes.objection", name=name, text=sentence(words))
        for vote in facts.votes
        for name, words in vote.objections
    ]
    if not lines:
        yield paragraph(text("no_opinions"))
    for line in lines:
        yield paragraph(line)


def _evidence(facts: SessionFacts) -> Iterable[Block]:
    recording = facts.recording
    # Wording 2 added a sentence for a recorder that ran but recorded nothing.
    if recording.checkpoints and not recording.segments and not wording_before(2):
        yield paragraph(text("recorded_nothing"))
    elif recording.checkpoints:
        yield paragraph(
            text(
                "recorded",
                segments=recording.segments,
                checkpoints=recording.checkpoints,
                checkpoint=group_hex_digits(recording.last_checkpoint[:16]),
            )
        )
    elif facts.mode == ONE_ROOM:
        yield paragraph(course.text("unrecorded"))
    else:
        yield paragraph(text("not_recorded"))
    if recording.gaps:
        spans = (
            text("gap", begin=moment_vi(g.start), end=moment_vi(g.end or facts.ended_at))
            for g in recording.gaps
        )
        yield paragraph(text("gaps", count=len(recording.gaps), list=names(spans)))
    elif recording.checkpoints:
        yield paragraph(text("no_gaps"))
    if boxes := [vote.box for vote in facts.votes if vote.box]:
        if any(box.paused for box in boxes):
            yield paragraph(box_text("evidence_paused"))
        yield paragraph(box_text("evidence"))
    if facts.minutes_agreed_at:
        yield paragraph(text("minutes", hash=group_hex_digits(facts.minutes_hash[:16])))
    yield paragraph(
        text(
            "sealed",
            seq=facts.head_seq,
            head=group_hex_digits(facts.head[:16]),
            rules=facts.rule_version,
        )
    )
