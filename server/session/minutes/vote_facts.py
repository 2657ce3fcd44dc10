"""The outcome of one motion, as plain data."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Annotated

from pydantic import Field

from server.session.log.attendance import tally_of
from server.session.log.state import Motion, State
from server.session.minutes.origins import TypedText, members_own, motion_text, noted, said_by_chair
from server.session.minutes.paper_ballots import (
    MatterFacts,
    PaperFacts,
    discarded_count_sentences,
    matter_facts,
    paper_facts,
    repeated_question_sentences,
)
from server.session.minutes.secret_ballots import BoxFacts, box_facts
from voting.ballot import Choice
from voting.paper import PaperResult
from voting.tally import Origin


@dataclass(frozen=True, slots=True)
class DiscardedCount:
    """The counts of an open vote at the moment when the chair voided it."""

    closed: bool  # voting had ended
    base: int
    approve: int
    disapprove: int
    abstain: int
    needed: int


@dataclass(frozen=True, slots=True)
class VoteFacts:
    """A vote's data for the minutes and report. The counts are None if it has no result.

    For elections and member ratings the counts are None too, and `paper` has a row per name.
    """

    motion: str  # the motion's id
    text: TypedText
    attempt: int
    void_reason: TypedText
    base: int | None
    approve: int | None
    disapprove: int | None
    abstain: int | None
    not_voted: int | None
    needed: int | None
    passed: bool | None
    sentence: str
    rule_version: str
    decision: str
    against: tuple[str, ...]  # names
    abstaining: tuple[str, ...]
    by_hand: tuple[str, ...]
    objections: tuple[tuple[str, TypedText], ...]  # name, text
    why_ordinary: TypedText  # the chair's reason for overriding a warning about the wording
    why_unheard: TypedText  # the chair's reason for opening the vote while speakers were waiting
    matter: MatterFacts | None = None
    paper: PaperFacts | None = None
    unheard: tuple[str, ...] = ()  # names of those who still waited for the floor
    earlier: tuple[str, ...] = ()  # sentences on failed votes and counts that were set aside
    by_hand_chair: tuple[str, ...] = ()  # hands that the chair entered; not in `by_hand`
    away: int = 0  # those of `not_voted` who were not present at any time of the vote
    discarded: DiscardedCount | None = None  # of a voided open vote in which somebody had voted
    # Of a secret ballot on devices. The data of other votes lacks the key, as it always has.
    box: Annotated[BoxFacts | None, Field(exclude_if=lambda box: box is None)] = None
    # The name of each site's teller, and the hands that they entered; not in `by_hand`.
    by_hand_tellers: Annotated[
        tuple[tuple[str, tuple[str, ...]], ...], Field(exclude_if=lambda tellers: not tellers)
    ] = ()
    by_telephone: Annotated[tuple[str, ...], Field(exclude_if=lambda names: not names)] = ()


def in_order_held(motions: Sequence[Motion]) -> Sequence[Motion]:
    """Sorts motions by the opening of their votes, if any is about people or procedure.

    Plain motions keep the order of their proposal, in which minutes have always been sealed.
    """
    has_matter = any(motion.matter for motion in motions)
    return sorted(motions, key=lambda motion: motion.opened_seq) if has_matter else motions


def vote_facts(state: State, motion: Motion) -> VoteFacts:
    vote = _facts_without_result(state, motion)
    if motion.result is None:
        return replace(vote, discarded=_discarded_count(motion))
    if isinstance(motion.result, PaperResult):
        return _with_paper_result(state, motion, motion.result, vote)
    return _with_counted_result(state, motion, vote)


def _facts_without_result(state: State, motion: Motion) -> VoteFacts:
    objections = tuple(
        (state.name(person), members_own(text)) for person, text in motion.objections
    )
    return VoteFacts(
        motion=motion.id,
        text=motion_text(motion),
        attempt=motion.attempt,
        void_reason=noted(state, "void", motion.id, motion.void_reason).brief(),
        rule_version=motion.rule.rule_version,
        decision=motion.kind.value,
        objections=objections,
        matter=matter_facts(state, motion),
        box=box_facts(state, motion),
        why_ordinary=said_by_chair(motion.why_ordinary).brief(),
        unheard=tuple(map(state.name, motion.unheard)),
        why_unheard=said_by_chair(motion.why_unheard).brief(),
        earlier=(
            *repeated_question_sentences(state, motion),
            *discarded_count_sentences(state, motion),
        ),
        base=None,
        approve=None,
        disapprove=None,
        abstain=None,
        not_voted=None,
        needed=None,
        passed=None,
        sentence="",
        against=(),
        abstaining=(),
        by_hand=(),
    )


def _hands_by_teller(
    state: State, motion: Motion, hands: list[str]
) -> tuple[tuple[str, tuple[str, ...]], ...]:
    names_by_teller: dict[str, list[str]] = {}
    for person in hands:
        if teller := motion.hands[person].teller:
            names_by_teller.setdefault(teller, []).append(state.name(person))
    return tuple((state.name(teller), tuple(names)) for teller, names in names_by_teller.items())


def _with_counted_result(state: State, motion: Motion, vote: VoteFacts) -> VoteFacts:
    """Adds the counts and the voters' names of an open vote."""
    result = tally_of(motion)
    all_hands = [v.member for v in result.by_member if v.origin is Origin.HAND]
    hands = [person for person in all_hands if motion.hands[person].teller is None]
    # Logs from before this rule were sealed with minutes that give every hand to the secretary.
    distinguishes_chair = state.rules.flag("vote.hears_queue")
    hands_by_chair = [
        person for person in hands if distinguishes_chair and motion.hands[person].by_chair
    ]

    def voter_names(choice: Choice) -> tuple[str, ...]:
        return tuple(state.name(v.member) for v in result.by_member if v.choice is choice)

    return replace(
        vote,
        base=result.base,
        approve=result.approve,
        disapprove=result.disapprove,
        abstain=result.abstain,
        not_voted=result.not_voted,
        needed=result.needed,
        passed=result.passed,
        sentence=result.sentence_vi,
        against=voter_names(Choice.DISAPPROVE),
        abstaining=voter_names(Choice.ABSTAIN),
        by_hand=tuple(state.name(person) for person in hands if person not in hands_by_chair),
        by_hand_tellers=_hands_by_teller(state, motion, all_hands),
        by_hand_chair=tuple(map(state.name, hands_by_chair)),
        by_telephone=tuple(
            state.name(v.member) for v in result.by_member if v.origin is Origin.TELEPHONE
        ),
        away=sum(
            v.choice is None and _was_away_throughout(state, motion, v.member)
            for v in result.by_member
        ),
    )


def _was_away_throughout(state: State, motion: Motion, person: str) -> bool:
    assert motion.opened_at is not None
    assert motion.closed_at is not None
    return not any(
        presence.start <= motion.closed_at
        and (presence.end is None or presence.end > motion.opened_at)
        for presence in state.members[person].intervals
    )


def _discarded_count(motion: Motion) -> DiscardedCount | None:
    if not motion.ballots and not motion.hands:
        return None
    count = tally_of(motion)
    return DiscardedCount(
        closed=motion.closed_at is not None,
        base=count.base,
        approve=count.approve,
        disapprove=count.disapprove,
        abstain=count.abstain,
        needed=count.needed,
    )


def _with_paper_result(
    state: State, motion: Motion, result: PaperResult, vote: VoteFacts
) -> VoteFacts:
    if result.slip.form == "question":
        yes, no, neither = result.sheet.marks[0]
        not_voted_count = result.base - result.sheet.valid
        vote = replace(vote, approve=yes, disapprove=no, abstain=neither, not_voted=not_voted_count)
    vote = replace(vote, base=result.base, needed=result.needed, passed=result.passed)
    return replace(vote, sentence=result.sentence_vi, paper=paper_facts(state, motion, result))
