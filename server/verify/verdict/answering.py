"""Decides whether a session was lawful, is unaltered and is confirmed by its members.

Pure. The committee, the cell's own check, `chibo verify` and the verifier page all call `answer`.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, get_args

from server.verify.answers import (
    Answer,
    Answers,
    Fact,
    Ground,
    Outside,
    Tone,
    VoteWitnesses,
    ground,
    ground_from,
    worst,
    worst_first,
)
from server.verify.catalogue import WEIGHTS, Part, Question, Text, phrase, row_of
from server.verify.chain import VerifiedEntry
from server.verify.findings import (
    CHECK_FAILED,
    FILES_SAMPLED,
    LAW_REPLAYED,
    SIGNATURE_PASSED,
    SPEECH_LOST,
    Finding,
    box_code,
    finding,
)
from server.verify.guard import not_checked
from server.verify.log.history import History
from server.verify.log.session import uncounted_types
from server.verify.log.vote_history import read_history
from server.verify.malformed import DATA_ERRORS, REFUSALS
from server.verify.verdict.box_grounds import paper_count, secret_vote
from server.verify.verdict.corrections import correction_grounds
from server.verify.verdict.lawful import attendance, session_grounds
from server.verify.verdict.lawful_votes import vote_grounds
from server.verify.verdict.points import is_pending, with_points
from server.verify.verdict.recoveries import recovery_grounds
from server.verify.verdict.vote_witnesses import Recorded
from server.verify.verdict.witnesses import alarmed, disputes, witnesses_answer
from voting.kinds import ONE_ROOM
from voting.translatable import join, translate

QUESTIONS: Mapping[Question, str] = {name: phrase(f"answers.{name}") for name in get_args(Question)}
_UNKNOWN = phrase("answers.unknown")
_UNREADABLE = ground("answers.unreadable")
_ERASED = ground("answers.erased")
_ALTERED = ground("answers.altered")
_NO_LAW = ground("answers.law_unchecked")
_INCOMPLETE = ground("answers.incomplete")


def answer(
    log: Sequence[VerifiedEntry],
    findings: Iterable[Finding],
    outside: Outside | None = None,
    manifest: Sequence[Mapping[str, Any]] = (),
) -> Answers:
    """Answers whether a session was lawful, is unaltered, and who confirms it.

    `outside` is given only at the committee. `manifest` holds the recorder's records.
    """
    checks = list(findings)
    outside_evidence = outside or Outside()
    grounds = [*map(_as_ground, checks), *outside_evidence.grounds]
    intact = _intact_answer(_grounds_for(grounds, "intact"))
    if any(row.code == CHECK_FAILED for row in grounds):  # it may have concerned any answer
        grounds += [replace(_INCOMPLETE, question=name) for name in ("lawful", "witnesses")]
    is_broken = intact.tone == "bad" or any(check.level == "broken" for check in checks)
    if not log:
        return with_points(_without_history(_UNREADABLE, grounds, intact, outside), log)
    if {entry.type for entry in log if entry.data is None} - uncounted_types(log):
        return with_points(_without_history(_ERASED, grounds, intact, outside), log)
    try:
        history = read_history(log)
        log_grounds = [
            *vote_grounds(history),
            *session_grounds(history),
            *correction_grounds(history),
        ]
        log_grounds = _without_superseded([*log_grounds, *recovery_grounds(history)], grounds)
        lawful = _lawful_answer(
            history,
            _grounds_for(log_grounds, "lawful"),
            _grounds_for(grounds, "lawful"),
            intact.tone == "bad",
        )
        witness_grounds = _grounds_for([*grounds, *log_grounds], "witnesses")
        witnesses, votes = witnesses_answer(
            history, _recorded_people(manifest, outside_evidence), outside, witness_grounds
        )
        votes = tuple(_with_box(history, vote, intact) for vote in votes)
    except REFUSALS:
        return with_points(_without_history(_UNREADABLE, grounds, intact, outside), log)
    except Exception as error:
        cause = _UNREADABLE
        if (failure := not_checked("answers", error, is_broken)).code == CHECK_FAILED:
            cause = _as_ground(failure)
            intact = _intact_answer([*_grounds_for(grounds, "intact"), cause])
        return with_points(_without_history(cause, grounds, intact, outside), log)
    witnesses = _downgrade_if_unreliable(witnesses, grounds, is_broken)
    return with_points(
        Answers(replace(lawful, facts=tuple(outside_evidence.facts)), intact, witnesses, votes), log
    )


def _downgrade_if_unreliable(
    witnesses: Answer, grounds: Sequence[Ground], is_broken: bool
) -> Answer:
    """Turns a good answer on witnesses into an open one if a check failed to run or to pass."""
    if witnesses.tone != "good":
        return witnesses
    if any(row.code == CHECK_FAILED for row in grounds):
        return replace(witnesses, tone="open", headline=_UNKNOWN, sentence=_INCOMPLETE.sentence)
    if is_broken:
        reasons = (_ALTERED, *witnesses.grounds)
        return replace(witnesses, tone="open", sentence=_ALTERED.sentence, grounds=reasons)
    return witnesses


def own_failures(answers: Answers) -> list[Finding]:
    """Returns the finding that `answer` itself failed, if it did, to add to those of the checks."""
    subject = phrase("checks.answers")
    return [
        finding("checks.failed", subject=subject, error=row.params["error"])
        for row in answers.intact.grounds
        if row.code == CHECK_FAILED and row.params["subject"] == subject
    ]


def _as_ground(check: Finding) -> Ground:
    code = check.code or check.level
    words = check.sentence
    if isinstance(words, Text) and row_of(words.key).weight:
        return replace(ground_from(words, check.moment), code=code)
    tone = "doubt" if check.doubt and check.level != "broken" else WEIGHTS[check.level][1]
    return Ground(tone, code, words, question=check.topic, english=translate(words, "en"))


def _grounds_for(grounds: Iterable[Ground], question: Question) -> list[Ground]:
    return [row for row in grounds if row.question == question]


def _without_superseded(log_grounds: Sequence[Ground], others: Sequence[Ground]) -> list[Ground]:
    """Leaves out each ground from the log that a ground from the committee's evidence replaces."""
    replaced_keys = {row_of(row.key).replaces for row in others if row.key} - {""}
    if any(row.code.startswith("permit") for row in others):
        replaced_keys.add("session.permit_cited")
    return [row for row in log_grounds if row.key not in replaced_keys]


def _with_box(history: History, vote: VoteWitnesses, intact: Answer) -> VoteWitnesses:
    checks = [row for row in intact.grounds if row.code == box_code(vote.motion)]
    if intact.tone == "bad":  # the box's proofs may be valid although the log was altered
        checks = [row for row in checks if row.tone == "bad"] or [_ALTERED]
    held_vote = history.votes[vote.motion]
    return replace(
        vote, box=secret_vote(history, held_vote, checks), paper=paper_count(history, held_vote)
    )


def vote_sentences(answers: Answers) -> list[str]:
    return [vote_sentence(vote) for vote in answers.votes if vote.box or not vote.secret]


def vote_sentence(vote: VoteWitnesses) -> str:
    """Summarises a vote's counts in one sentence. Not for paper ballots."""
    if box := vote.box:
        return phrase("answers.box_vote", title=vote.title, result=box.sentence, count=box.voted)
    names = ("title", "in_favour", "base", "needed", "signed", "by_hand")
    return phrase(
        "answers.vote",
        **{name: getattr(vote, name) for name in names},
        outcome=phrase(f"answers.{vote.outcome}"),
        calls=phrase("answers.callers", count=vote.by_telephone) if vote.by_telephone else "",
    )


def _recorded_people(manifest: Sequence[Mapping[str, Any]], outside_evidence: Outside) -> Recorded:
    try:
        return Recorded(manifest, outside_evidence.presence)
    except DATA_ERRORS:  # the checks of the recording report a malformed manifest
        return Recorded((), outside_evidence.presence)


def _intact_answer(intact_grounds: Sequence[Ground]) -> Answer:
    if not (grounds := worst_first(intact_grounds)):
        return Answer("open", _UNKNOWN, _UNREADABLE.sentence, ())
    tone = worst(row.tone for row in grounds)
    leading_grounds = [
        row for row in grounds if row.tone == tone and "erased" not in (row.code, row.weight)
    ]
    if tone == "good":
        lost_speech_notes = [row.sentence for row in grounds if row.code == SPEECH_LOST]
        headline = "unchanged"
        sentence = join([_extent_checked(grounds), *lost_speech_notes])
    elif leading_grounds:
        headline = {"bad": "differs", "doubt": "look"}.get(tone, "in_part")
        sentence = _leading_sentence(leading_grounds)
    else:
        headline = "destroyed"
        sentence = phrase("answers.rest_unchanged")
    facts = tuple(_part_fact(part, grounds, tone) for part in get_args(Part) if part)
    return Answer(
        tone=tone,
        headline=phrase(f"answers.{headline}"),
        sentence=sentence,
        grounds=grounds,
        facts=facts,
    )


def _extent_checked(grounds: Sequence[Ground]) -> str:
    """Says that nothing was found, and whether that covers all of the recording's files."""
    if any(row.key == "manifest.files_absent" for row in grounds):
        return phrase("answers.without_files")
    if any(row.code == FILES_SAMPLED for row in grounds):
        return phrase("answers.sampled")
    return phrase("answers.nothing_altered")


def _part_fact(part: Part, grounds: Sequence[Ground], overall_tone: Tone) -> Fact:
    checks = [row for row in grounds if row.part == part and row.tone != "info"]
    state = "skipped" if overall_tone == "bad" else "none"
    if part != "log" and any((row.part, row.tone) == ("log", "bad") for row in grounds):
        state = "log_altered"
    elif checks:
        state = "pending" if is_pending(checks) else checks[0].tone
    awaits_signature = any(row.key == "issuing.awaited" for row in grounds)
    if awaits_signature and (part, state) == ("documents", "good"):
        state = "awaited"
    return Fact(phrase(f"facts.{part}"), phrase(f"facts.{state}"))


def _lawful_answer(
    history: History, log_grounds: list[Ground], others: list[Ground], is_altered: bool
) -> Answer:
    if is_altered:
        log_grounds = [_ALTERED, *(row for row in log_grounds if row.tone != "good")]
    elif count := len(history.announced):
        log_grounds.append(ground("votes.majorities", count=count))
    if not is_altered and all(row.code != LAW_REPLAYED for row in others):
        log_grounds.append(_NO_LAW)
    grounds = worst_first([*log_grounds, *others])
    if worst(row.tone for row in grounds) != "good":
        return _not_plainly_lawful(grounds)
    if finishing := next((row for row in grounds if row.code == "finished_later"), None):
        continued = phrase("answers.finished_later")
        return Answer("good", continued, finishing.sentence, grounds)
    permit = _permit_state(history, grounds)
    headline = "answers.yes_permit_unchecked" if permit == "permit_cited" else "answers.yes"
    if any(row.code == SIGNATURE_PASSED for row in grounds):
        headline = "answers.yes_other_signer"
    return Answer("good", phrase(headline), _summary(history, grounds, permit), grounds)


def _permit_state(history: History, grounds: Sequence[Ground]) -> str:
    if history.terms["mode"] == ONE_ROOM:
        return "one_room_this_sitting" if history.terms.get("sittings") else "one_room"
    if any(row.code.startswith("permit") and row.tone == "good" for row in grounds):
        return "permitted"
    return "permit_cited" if history.terms["authorisation"]["number"] else "online"


def _not_plainly_lawful(grounds: tuple[Ground, ...]) -> Answer:
    first = grounds[0]
    if first in (_ALTERED, _ERASED, _UNREADABLE) or first.code == CHECK_FAILED:
        return Answer("open", _UNKNOWN, first.sentence, grounds)
    default_key = {"bad": "answers.unlawful", "doubt": "answers.look"}.get(
        first.tone, "answers.in_part"
    )
    try:
        headline = phrase(f"answers.on_{first.code}")
    except KeyError:
        headline = phrase(default_key)
    return Answer(first.tone, headline, _leading_sentence(grounds), grounds)


def _summary(history: History, grounds: Sequence[Ground], permit: str) -> Text:
    attended_count, expected_count = attendance(history)
    callers_made_quorum = any(row.code == "telephone_quorum" for row in grounds)
    key = "answers.callers_made_quorum" if callers_made_quorum else "answers.callers"
    roll = history.roll
    callers = len(roll.telephones.identified if callers_made_quorum else roll.telephone_only)
    return phrase(
        "answers.summary",
        permit=phrase(f"answers.{permit}"),
        attended=attended_count,
        expected=expected_count,
        calls=phrase(key, count=callers) if callers else "",
    )


def _leading_sentence(grounds: Sequence[Ground]) -> str:
    """Returns the text of a verdict's first reason, and how many others are equally severe."""
    other_count = sum(row.tone == grounds[0].tone for row in grounds) - 1
    return join(
        [grounds[0].sentence, phrase("answers.more", count=other_count) if other_count else ""]
    )


def _without_history(
    cause: Ground, check_grounds: Sequence[Ground], intact: Answer, outside: Outside | None
) -> Answers:
    """Builds the verdict for an unreadable or erased log, still showing members' disputes."""
    grounds = worst_first([cause, *disputes(outside), *_grounds_for(check_grounds, "witnesses")])
    witnesses = (
        Answer("open", _UNKNOWN, cause.sentence, grounds)
        if grounds[0] == cause
        else alarmed(grounds)
    )
    lawful = _not_plainly_lawful(worst_first([cause, *_grounds_for(check_grounds, "lawful")]))
    return Answers(lawful, intact, witnesses, (), votes_known=False)
