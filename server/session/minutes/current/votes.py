"""The passages on votes. Only a text that was voted on gets a table of results."""

from collections.abc import Iterator
from dataclasses import asdict

from server.base.texts import say
from server.session.log.state import MotionStage
from server.session.minutes.current.quotations import quotation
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
from server.session.record.missing_ballots import HINDRANCES, Outcome
from server.session.record.record import SessionRecord, Vote, left_out
from voting.decision import BaseKind
from voting.electorate import Exclusion


def held_votes(record: SessionRecord) -> Iterator[tuple[Vote, VoteFacts]]:
    """Yields the votes that were announced or voided."""
    for vote in record.votes.values():
        if vote.motion.result or vote.motion.stage is MotionStage.VOID:
            yield vote, vote_facts(record.state, vote.motion)


def each_vote(facts: SessionFacts) -> Iterator[Block]:
    for vote, vote_details in held_votes(facts.record):
        yield from vote_blocks(facts.record, vote, vote_details)


def vote_blocks(record: SessionRecord, vote: Vote, vote_details: VoteFacts) -> Iterator[Block]:
    if vote.motion.result:
        introduction = text(
            "put",
            time=time_in(record, vote.period.start),
            present=vote.present,
            base=vote.base,
            how=_method_text(vote_details),
            attempt=_attempt_text(vote_details),
            name=vote_names(record, [vote_details.motion]),
        )
        yield Paragraph(
            (Run(f"{introduction} "), Run(sentence(vote_details.text).cited(), bold=True))
        )
        yield from (
            _secret_vote_blocks(vote_details, vote_details.paper)
            if vote_details.paper
            else _open_vote_blocks(record, vote, vote_details)
        )
        if outcome_sentences := joined(*_outcome_sentences(record, vote)):
            yield paragraph(outcome_sentences)
        yield from map(paragraph, _excused_sentences(record, vote))
        yield from _comings_and_goings(record, vote)
    yield from map(paragraph, remarks_on(record, vote, vote_details))
    yield from map(paragraph, _telephone_ballot_sentences(vote_details))
    yield from objections_to(vote_details)


def _outcome_sentences(record: SessionRecord, vote: Vote) -> Iterator[str]:
    """Names the voters without a ballot, by outcome. In a secret vote the silent are counted."""
    outcomes: tuple[Outcome, ...] = ("silent", *HINDRANCES, "left", "remote", "absent")
    for outcome in outcomes:
        if not (people := vote.those(outcome)):
            continue
        if outcome == "silent" and vote.motion.slip:
            yield text("outcome.silent_in_secret", count=len(people))
        else:
            yield _outcome_sentence(record, vote, outcome)
    if outside_count := len(left_out(vote.motion, Exclusion.ABSENT)):
        yield text("outside_base", base=vote.base - outside_count, count=outside_count)


def _outcome_sentence(record: SessionRecord, vote: Vote, outcome: Outcome) -> str:
    who = comrades(map(record.state.name, vote.those(outcome)))
    return text(f"outcome.{outcome}", who=who)


def hindrance_sentences(record: SessionRecord, vote: Vote) -> Iterator[str]:
    """Names, for the report, the voters who lacked the fair time or a paper in a decided vote."""
    outcomes: tuple[Outcome, ...] = (*HINDRANCES, "remote")
    sentences = [
        _outcome_sentence(record, vote, outcome) for outcome in outcomes if vote.those(outcome)
    ]
    if sentences and vote.motion.result:
        yield joined(text("at_vote", name=vote_names(record, [vote.motion.id])), *sentences)


def _missing_counts(vote: Vote) -> dict[str, int]:
    """Counts the base's voters without a ballot by column. Rare columns are omitted if empty."""
    outside_base = left_out(vote.motion, Exclusion.ABSENT)

    def count(*outcomes: Outcome) -> int:
        return sum(person not in outside_base for person in vote.those(*outcomes))

    counts = {
        "not_voted": count("silent"),
        "hindered": count(*HINDRANCES) - count("barred_call"),
        "barred_call": count("barred_call"),
        "left": count("left"),
        "away": count("absent"),
    }
    return {column: n for column, n in counts.items() if n or column in ("not_voted", "away")}


def _excused_sentences(record: SessionRecord, vote: Vote) -> Iterator[str]:
    """Explains why the base of an election or a congress is smaller than that of other votes."""
    if excused_people := left_out(vote.motion, Exclusion.EXCUSED_THROUGHOUT):
        who = comrades(map(record.state.name, excused_people))
        name = vote_names(record, [vote.motion.id])
        yield text("excused_outside_base", base=vote.base, name=name, who=who)


def _comings_and_goings(record: SessionRecord, vote: Vote) -> Iterator[Block]:
    """Explains why the counts differ from the number present at the opening."""
    if vote.joined:
        arrivals = text("joined", count=vote.joined)
        yield paragraph(text("meanwhile", name=vote_names(record, [vote.motion.id]), what=arrivals))
    if not (closing_quorum := vote.at_close).quorate:
        name = vote_names(record, [vote.motion.id])
        yield paragraph(
            text(
                "closed_with_few",
                name=name,
                present=closing_quorum.present,
                base=closing_quorum.base,
            )
        )


def _method_text(vote_details: VoteFacts) -> str:
    if vote_details.box:
        return text("how.box")
    return text("how.paper" if vote_details.paper else "how.open")


def _attempt_text(vote_details: VoteFacts) -> str:
    return (
        say("reports.minutes.attempt", n=vote_details.attempt) if vote_details.attempt > 1 else ""
    )


def _approval_share(vote_details: VoteFacts) -> str:
    if vote_details.approve is None or vote_details.base is None:
        return ""
    percent = percent_vi(vote_details.approve, vote_details.base)
    return f"{vote_details.approve}/{vote_details.base} ({percent})"


def _open_vote_counts(vote: Vote, vote_details: VoteFacts) -> dict[str, int | None]:
    """Returns by column the counts that, with the approvals, add up to the base."""
    cast_counts = {"disapprove": vote_details.disapprove, "abstain": vote_details.abstain}
    return {**cast_counts, **_missing_counts(vote)}


def _open_vote_blocks(
    record: SessionRecord, vote: Vote, vote_details: VoteFacts
) -> Iterator[Block]:
    counts = _open_vote_counts(vote, vote_details)
    weights = (6, *(4 if column == "away" else 7 for column in counts))
    row = (_approval_share(vote_details), *map(str, counts.values()))
    yield Table(weights, head("approve", *counts), (row,))
    name_sentences = (
        text(key, names=comrades(names))
        for key in ("against", "abstaining")
        if (names := getattr(vote_details, key))
    )
    hand_sentences = (
        text(f"site.{key}" if record.state.sites else key, names=comrades(names))
        for key in ("by_hand", "by_hand_chair")
        if (names := getattr(vote_details, key))
    )
    teller_sentences = (
        text("by_hand_teller", teller=teller, names=comrades(names))
        for teller, names in vote_details.by_hand_tellers
    )
    outcome = say("reports.minutes.passed" if vote_details.passed else "reports.minutes.failed")
    needed_sentence = text("needed", needed=vote_details.needed)
    yield paragraph(
        joined(needed_sentence, *name_sentences, *hand_sentences, *teller_sentences), outcome
    )


def _secret_vote_blocks(vote_details: VoteFacts, paper: PaperFacts) -> Iterator[Block]:
    yield from (slip_count_paragraph(paper, vote_details.box), paper_table(paper))
    yield paragraph(paper.effect, say("ballots.minutes.result", sentence=paper.sentence))
    if box := vote_details.box:
        yield paragraph(joined(text("box_ruling", ruling=box.ruling), *opening_sentences(box)))
    else:
        yield paragraph(text("count_confirmed", names=", ".join(paper.confirmed_by)))


def remarks_on(record: SessionRecord, vote: Vote, vote_details: VoteFacts) -> Iterator[str]:
    """Yields what was unusual: a voiding, discarded counts, overridden warnings."""
    words = quoted(vote_details.text)
    if vote.motion.result is None:
        vote_fields = {
            "name": vote_names(record, [vote_details.motion]),
            "time": time_vi(vote.period.start),
        }
        void_sentence = text(
            "void", **vote_fields, text=words, reason=sentence(vote_details.void_reason)
        )
        yield joined(void_sentence, *_count_when_voided(vote_details))
    yield from (*vote_details.earlier, *_late_attendee_sentences(record, vote))
    if vote_details.why_ordinary:
        yield cite(
            "ballots.minutes.ordinary", text=words, reason=sentence(vote_details.why_ordinary)
        )
    if vote_details.unheard:
        key = "ballots.minutes.unheard" + ("" if vote_details.why_unheard else "_silent")
        reason = sentence(vote_details.why_unheard)
        yield cite(key, text=words, names=comrades(vote_details.unheard), reason=reason)


def _telephone_ballot_sentences(vote_details: VoteFacts) -> Iterator[str]:
    if vote_details.by_telephone:
        names = comrades(vote_details.by_telephone)
        yield cite("reports.telephone.ballots", text=quoted(vote_details.text), names=names)


def telephone_ballot_points(record: SessionRecord) -> Iterator[str]:
    """Yields who voted by telephone. Votes with the same callers share a sentence."""
    votes_by_callers: dict[tuple[str, ...], list[VoteFacts]] = {}
    for _, vote_details in held_votes(record):
        if callers := tuple(sorted(vote_details.by_telephone)):
            votes_by_callers.setdefault(callers, []).append(vote_details)
    for first, *later in votes_by_callers.values():
        if later:
            votes = vote_names(record, [vote.motion for vote in (first, *later)])
            yield text("telephone_ballots", votes=votes, names=comrades(first.by_telephone))
        else:
            yield from _telephone_ballot_sentences(first)


def _late_attendee_sentences(record: SessionRecord, vote: Vote) -> Iterator[str]:
    """States who was left out of a majority as absent throughout, and then attended."""
    motion = vote.motion
    excused_people = (record.people[p] for p in left_out(motion, Exclusion.EXCUSED_THROUGHOUT))
    attendee_names = [person.name for person in excused_people if person.attended]
    if attendee_names and motion.result and motion.rule.base is not BaseKind.PRESENT:
        enlarged_base = vote.base + len(attendee_names)
        counts = {
            "base": vote.base,
            "whole": enlarged_base,
            "needed": motion.rule.threshold.needed(enlarged_base),
        }
        name = vote_names(record, [motion.id])
        yield text("came_after_all", name=name, who=comrades(attendee_names), **counts)


def _count_when_voided(vote_details: VoteFacts) -> Iterator[str]:
    if vote_details.box:
        yield from voided_box_sentences(vote_details.box)
    elif count := vote_details.discarded:
        yield say(f"reports.minutes.void_{'closed' if count.closed else 'open'}", **asdict(count))


def objections_to(vote_details: VoteFacts) -> Iterator[Paragraph]:
    for name, words in vote_details.objections:
        yield quotation("reports.minutes.objection", sentence(words), name=name)


def result_blocks(facts: SessionFacts) -> Iterator[Block]:
    """Yields one table of all results, and then the count of each secret ballot."""
    record = facts.record
    decided_votes = [
        (vote, vote_details) for vote, vote_details in held_votes(record) if vote.motion.result
    ]
    if rows := tuple(
        _result_row(record, vote, vote_details) for vote, vote_details in decided_votes
    ):
        columns = head("item", "motion", "present", "approve", "needed", "result")
        yield Table((5, 14, 4, 8, 3, 6), columns, rows)
    for vote, vote_details in decided_votes:
        yield from map(paragraph, _excused_sentences(record, vote))
        yield from _comings_and_goings(record, vote)
        counts = _open_vote_counts(vote, vote_details)
        if any(counts.values()) and not vote_details.paper:
            clauses = (f"{text(f'column.{column}').lower()} {n}" for column, n in counts.items())
            name = vote_names(record, [vote_details.motion])
            yield paragraph(text("other_counts", name=name, counts="; ".join(clauses)))
        if vote_details.paper:
            method = text("how.box" if vote_details.box else "how.paper")
            yield paragraph(
                text("secret", name=vote_names(record, [vote_details.motion]), how=method)
            )
            yield from _secret_vote_blocks(vote_details, vote_details.paper)


def _result_row(record: SessionRecord, vote: Vote, vote_details: VoteFacts) -> tuple[str, ...]:
    outcome = say("reports.report.passed" if vote_details.passed else "reports.report.failed")
    return (
        vote_names(record, [vote_details.motion]),
        vote_details.text.cited(),
        f"{vote.present}/{vote.base}",
        _approval_share(vote_details),
        str(vote_details.needed),
        outcome if _approval_share(vote_details) else say("ballots.minutes.below"),
    )
