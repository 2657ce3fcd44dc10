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
from server.verify.log.session import uncounted_types
from server.verify.log.vote_history import History, read_history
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
    known = outside or Outside()
    grounds = [*map(_as_ground, checks), *known.grounds]
    intact = _intact(_of(grounds, "intact"))
    if any(row.code == CHECK_FAILED for row in grounds):  # it may have concerned any answer
        grounds += [replace(_INCOMPLETE, question=name) for name in ("lawful", "witnesses")]
    broken = intact.tone == "bad" or any(check.level == "broken" for check in checks)
    if not log:
        return with_points(_without_history(_UNREADABLE, grounds, intact, outside), log)
    if {entry.type for entry in log if entry.data is None} - uncounted_types(log):
        return with_points(_without_history(_ERASED, grounds, intact, outside), log)
    try:
        history = read_history(log)
        own = [*vote_grounds(history), *session_grounds(history), *correction_grounds(history)]
        own = _not_replaced([*own, *recovery_grounds(history)], grounds)
        first = _lawful(history, _of(own, "lawful"), _of(grounds, "lawful"), intact.tone == "bad")
        more = _of([*grounds, *own], "witnesses")
        third, votes = witnesses_answer(history, _recorded(manifest, known), outside, more)
        votes = tuple(_with_box(history, vote, intact) for vote in votes)
    except REFUSALS:
        return with_points(_without_history(_UNREADABLE, grounds, intact, outside), log)
    except Exception as error:
        why = _UNREADABLE
        if (failure := not_checked("answers", error, broken)).code == CHECK_FAILED:
            why = _as_ground(failure)
            intact = _intact([*_of(grounds, "intact"), why])
        return with_points(_without_history(why, grounds, intact, outside), log)
    if third.tone == "good" and any(row.code == CHECK_FAILED for row in grounds):
        third = replace(third, tone="open", headline=_UNKNOWN, sentence=_INCOMPLETE.sentence)
    if third.tone == "good" and broken:
        reasons = (_ALTERED, *third.grounds)
        third = replace(third, tone="open", sentence=_ALTERED.sentence, grounds=reasons)
    return with_points(Answers(replace(first, facts=tuple(known.facts)), intact, third, votes), log)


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


def _of(grounds: Iterable[Ground], question: Question) -> list[Ground]:
    return [row for row in grounds if row.question == question]


def _not_replaced(own: Sequence[Ground], others: Sequence[Ground]) -> list[Ground]:
    """Leaves out what the committee's evidence states better."""
    replaced = {row_of(row.key).replaces for row in others if row.key} - {""}
    if any(row.code.startswith("permit") for row in others):
        replaced.add("session.permit_cited")
    return [row for row in own if row.key not in replaced]


def _with_box(history: History, vote: VoteWitnesses, intact: Answer) -> VoteWitnesses:
    checks = [row for row in intact.grounds if row.code == box_code(vote.motion)]
    if intact.tone == "bad":  # its proofs may hold, though the log lists other ballots
        checks = [row for row in checks if row.tone == "bad"] or [_ALTERED]
    held = history.votes[vote.motion]
    return replace(vote, box=secret_vote(history, held, checks), paper=paper_count(history, held))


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


def _recorded(manifest: Sequence[Mapping[str, Any]], known: Outside) -> Recorded:
    try:
        return Recorded(manifest, known.presence)
    except DATA_ERRORS:  # the checks of the recording say so
        return Recorded((), known.presence)


def _intact(found: Sequence[Ground]) -> Answer:
    if not (grounds := worst_first(found)):
        return Answer("open", _UNKNOWN, _UNREADABLE.sentence, ())
    tone = worst(row.tone for row in grounds)
    leading = [
        row for row in grounds if row.tone == tone and "erased" not in (row.code, row.weight)
    ]
    if tone == "good":
        lost = [row.sentence for row in grounds if row.code == SPEECH_LOST]
        headline = "unchanged"
        sentence = join([_extent_checked(grounds), *lost])
    elif leading:
        headline = {"bad": "differs", "doubt": "look"}.get(tone, "in_part")
        sentence = _leading(leading)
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


def _part_fact(part: Part, grounds: Sequence[Ground], whole: Tone) -> Fact:
    checks = [row for row in grounds if row.part == part and row.tone != "info"]
    state = "skipped" if whole == "bad" else "none"
    if part != "log" and any((row.part, row.tone) == ("log", "bad") for row in grounds):
        state = "log_altered"
    elif checks:
        state = "pending" if is_pending(checks) else checks[0].tone
    unsigned = any(row.key == "issuing.awaited" for row in grounds)
    if unsigned and (part, state) == ("documents", "good"):
        state = "awaited"
    return Fact(phrase(f"facts.{part}"), phrase(f"facts.{state}"))


def _lawful(history: History, own: list[Ground], others: list[Ground], altered: bool) -> Answer:
    if altered:
        own = [_ALTERED, *(row for row in own if row.tone != "good")]
    elif count := len(history.announced):
        own.append(ground("votes.majorities", count=count))
    if not altered and all(row.code != LAW_REPLAYED for row in others):
        own.append(_NO_LAW)
    grounds = worst_first([*own, *others])
    if worst(row.tone for row in grounds) != "good":
        return _not_plainly_lawful(grounds)
    permit = _permit_state(history, grounds)
    headline = "answers.yes_permit_unchecked" if permit == "permit_cited" else "answers.yes"
    if any(row.code == SIGNATURE_PASSED for row in grounds):
        headline = "answers.yes_other_signer"
    return Answer("good", phrase(headline), _summary(history, grounds, permit), grounds)


def _permit_state(history: History, grounds: Sequence[Ground]) -> str:
    if history.terms["mode"] == ONE_ROOM:
        return "one_room"
    if any(row.code.startswith("permit") and row.tone == "good" for row in grounds):
        return "permitted"
    return "permit_cited" if history.terms["authorisation"]["number"] else "online"


def _not_plainly_lawful(grounds: tuple[Ground, ...]) -> Answer:
    first = grounds[0]
    if first in (_ALTERED, _ERASED, _UNREADABLE) or first.code == CHECK_FAILED:
        return Answer("open", _UNKNOWN, first.sentence, grounds)
    usual = {"bad": "answers.unlawful", "doubt": "answers.look"}.get(first.tone, "answers.in_part")
    try:
        headline = phrase(f"answers.on_{first.code}")
    except KeyError:
        headline = phrase(usual)
    return Answer(first.tone, headline, _leading(grounds), grounds)


def _summary(history: History, grounds: Sequence[Ground], permit: str) -> Text:
    attended, expected = attendance(history)
    needed = any(row.code == "telephone_quorum" for row in grounds)
    key = "answers.callers_made_quorum" if needed else "answers.callers"
    callers = len(history.roll.telephones.identified)
    return phrase(
        "answers.summary",
        permit=phrase(f"answers.{permit}"),
        attended=attended,
        expected=expected,
        calls=phrase(key, count=callers) if callers else "",
    )


def _leading(grounds: Sequence[Ground]) -> str:
    """Returns the text of a verdict's first reason, and how many others are equally severe."""
    more = sum(row.tone == grounds[0].tone for row in grounds) - 1
    return join([grounds[0].sentence, phrase("answers.more", count=more) if more else ""])


def _without_history(
    why: Ground, known: Sequence[Ground], intact: Answer, outside: Outside | None
) -> Answers:
    """Builds the verdict for an unreadable or erased log, still showing members' disputes."""
    grounds = worst_first([why, *disputes(outside), *_of(known, "witnesses")])
    third = (
        Answer("open", _UNKNOWN, why.sentence, grounds) if grounds[0] == why else alarmed(grounds)
    )
    first = _not_plainly_lawful(worst_first([why, *_of(known, "lawful")]))
    return Answers(first, intact, third, (), votes_known=False)
