"""The passages on votes. Only a text that was voted on gets a table of results."""

from collections.abc import Iterator
from dataclasses import asdict

from server.base.texts import say
from server.session.log.state import MotionStage
from server.session.minutes.current.sentences import (
    comrades,
    head,
    joined,
    text,
    time_in,
    vote_names,
)
from server.session.minutes.document import (
    Block,
    Paragraph,
    Run,
    Table,
    paragraph,
    percent_vi,
    sentence,
    time_vi,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.origins import cite
from server.session.minutes.paper_ballots import PaperFacts, paper_table, slip_count_paragraph
from server.session.minutes.phrases import quoted
from server.session.minutes.secret_ballots import opening_sentences, voided_box_sentences
from server.session.minutes.vote_facts import VoteFacts, vote_facts
from server.session.record.record import SessionRecord, Vote, left_out
from voting.decision import BaseKind
from voting.electorate import Exclusion


def held_votes(record: SessionRecord) -> Iterator[tuple[Vote, VoteFacts]]:
    """Yields the votes that were announced or voided."""
    for vote in record.votes.values():
        if vote.motion.result or vote.motion.stage is MotionStage.VOID:
            yield vote, vote_facts(record.state, vote.motion)


def each_vote(facts: SessionFacts) -> Iterator[Block]:
    for vote, counted in held_votes(facts.record):
        yield from vote_blocks(facts.record, vote, counted)


def vote_blocks(record: SessionRecord, vote: Vote, counted: VoteFacts) -> Iterator[Block]:
    if vote.motion.result:
        put = text(
            "put",
            time=time_in(record, vote.period.start),
            present=vote.present,
            base=vote.base,
            how=text("how.box" if counted.box else "how.paper" if counted.paper else "how.open"),
            attempt=_attempt(counted),
            name=vote_names(record, [counted.motion]),
        )
        yield Paragraph((Run(f"{put} "), Run(sentence(counted.text).cited(), bold=True)))
        yield from (
            _secret(counted, counted.paper) if counted.paper else _open(record, vote, counted)
        )
        if vote.away:
            yield paragraph(text("away_at_vote", who=comrades(map(record.state.name, vote.away))))
        yield from _comings_and_goings(record, vote)
    yield from map(paragraph, (*remarks_on(record, vote, counted), *objections_to(counted)))


def _comings_and_goings(record: SessionRecord, vote: Vote) -> Iterator[Block]:
    """Explains why the counts differ from the number present at the opening."""
    gone = vote.present + vote.joined + len(vote.away) - vote.base
    changes = (text(key, count=n) for key, n in (("joined", vote.joined), ("gone", gone)) if n)
    if clauses := ", ".join(changes):
        yield paragraph(text("meanwhile", name=vote_names(record, [vote.motion.id]), what=clauses))
    if not (last := vote.at_close).quorate:
        name = vote_names(record, [vote.motion.id])
        yield paragraph(text("closed_with_few", name=name, present=last.present, base=last.base))


def _attempt(counted: VoteFacts) -> str:
    return say("reports.minutes.attempt", n=counted.attempt) if counted.attempt > 1 else ""


def _share(counted: VoteFacts) -> str:
    if counted.approve is None or counted.base is None:
        return ""
    return f"{counted.approve}/{counted.base} ({percent_vi(counted.approve, counted.base)})"


def _open(record: SessionRecord, vote: Vote, counted: VoteFacts) -> Iterator[Block]:
    silent = [record.state.name(person) for person in vote.not_cast if person not in vote.away]
    counts = (counted.disapprove, counted.abstain, len(silent), len(vote.away))
    columns = head("approve", "disapprove", "abstain", "not_voted", "away")
    yield Table((6, 7, 7, 7, 4), columns, ((_share(counted), *map(str, counts)),))
    named = (
        text(key, names=comrades(names))
        for key in ("against", "abstaining", "by_hand", "by_hand_chair")
        if (names := getattr(counted, key))
    )
    outcome = say("reports.minutes.passed" if counted.passed else "reports.minutes.failed")
    not_cast = text("silent", names=comrades(silent)) if silent else ""
    yield paragraph(joined(text("needed", needed=counted.needed), *named, not_cast), outcome)


def _secret(counted: VoteFacts, paper: PaperFacts) -> Iterator[Block]:
    yield from (slip_count_paragraph(paper, counted.box), paper_table(paper))
    yield paragraph(paper.effect, say("ballots.minutes.result", sentence=paper.sentence))
    if box := counted.box:
        yield paragraph(joined(text("box_ruling", ruling=box.ruling), *opening_sentences(box)))
    else:
        yield paragraph(text("count_confirmed", names=", ".join(paper.confirmed_by)))


def remarks_on(record: SessionRecord, vote: Vote, counted: VoteFacts) -> Iterator[str]:
    """Yields what was unusual: a voiding, discarded counts, overridden warnings, telephones."""
    words = quoted(counted.text)
    if vote.motion.result is None:
        which = {"name": vote_names(record, [counted.motion]), "time": time_vi(vote.period.start)}
        voided = text("void", **which, text=words, reason=sentence(counted.void_reason))
        yield joined(voided, *_count_when_voided(counted))
    yield from (*counted.earlier, *_came_after_all(record, vote))
    if counted.why_ordinary:
        yield cite("ballots.minutes.ordinary", text=words, reason=sentence(counted.why_ordinary))
    if counted.unheard:
        key = "ballots.minutes.unheard" + ("" if counted.why_unheard else "_silent")
        why = sentence(counted.why_unheard)
        yield cite(key, text=words, names=comrades(counted.unheard), reason=why)
    if counted.by_telephone:
        yield cite("reports.telephone.ballots", text=words, names=comrades(counted.by_telephone))


def _came_after_all(record: SessionRecord, vote: Vote) -> Iterator[str]:
    """States who was left out of a majority as absent throughout, and then attended."""
    motion = vote.motion
    excused = (record.people[p] for p in left_out(motion, Exclusion.EXCUSED_THROUGHOUT))
    came = [person.name for person in excused if person.attended]
    if came and motion.result and motion.rule.base is not BaseKind.PRESENT:
        whole = vote.base + len(came)
        counts = {"base": vote.base, "whole": whole, "needed": motion.rule.threshold.needed(whole)}
        name = vote_names(record, [motion.id])
        yield text("came_after_all", name=name, who=comrades(came), **counts)


def _count_when_voided(counted: VoteFacts) -> Iterator[str]:
    if counted.box:
        yield from voided_box_sentences(counted.box)
    elif count := counted.discarded:
        yield say(f"reports.minutes.void_{'closed' if count.closed else 'open'}", **asdict(count))


def objections_to(counted: VoteFacts) -> Iterator[str]:
    for name, words in counted.objections:
        yield cite("reports.minutes.objection", name=name, text=sentence(words))


def result_blocks(facts: SessionFacts) -> Iterator[Block]:
    """Yields one table of all results, and then the count of each secret ballot."""
    record = facts.record
    decided = [(vote, counted) for vote, counted in held_votes(record) if vote.motion.result]
    if rows := tuple(_row(record, vote, counted) for vote, counted in decided):
        columns = head("item", "motion", "present", "approve", "needed", "result")
        yield Table((5, 14, 4, 8, 3, 6), columns, rows)
    for vote, counted in decided:
        yield from _comings_and_goings(record, vote)
        silent = len(vote.not_cast) - len(vote.away)
        others = {"against": counted.disapprove, "abstain": counted.abstain, "silent": silent}
        if any(others.values()) and not counted.paper:
            yield paragraph(text("split", name=vote_names(record, [counted.motion]), **others))
        if counted.paper:
            how = text("how.box" if counted.box else "how.paper")
            yield paragraph(text("secret", name=vote_names(record, [counted.motion]), how=how))
            yield from _secret(counted, counted.paper)


def _row(record: SessionRecord, vote: Vote, counted: VoteFacts) -> tuple[str, ...]:
    outcome = say("reports.report.passed" if counted.passed else "reports.report.failed")
    return (
        vote_names(record, [counted.motion]),
        counted.text.cited(),
        f"{vote.present}/{vote.base}",
        _share(counted),
        str(counted.needed),
        outcome if _share(counted) else say("ballots.minutes.below"),
    )
