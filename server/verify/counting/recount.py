"""`chibo recount`: recounts every announced result of a log with the naive count.

It takes the ballots and each vote's base from the log as they are; `chibo verify`
checks whether they are genuine. Of a secret vote on devices it also checks every proof and adds
the ballots up again.
"""

import base64
import sys
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry, read_log
from server.verify.counting import independent_count
from server.verify.files.box_proofs import BoxEvidence, proof_findings
from server.verify.files.dossier import export_in
from server.verify.findings import Findings, finding
from server.verify.guard import not_checked
from server.verify.log.amendments import AMENDED, listed_names
from server.verify.log.box_reader import LoggedBox, ballots_in, logged_boxes
from server.verify.log.paper_ballots import VERDICT_WORDS
from server.verify.malformed import DATA_ERRORS, REFUSALS
from server.verify.source import DAMAGE, LOG, Unreadable, open_source, read_lines
from voting.texts import logged_text
from voting.translatable import Language, join, translate

_COLUMNS = {
    2: phrase("counting.two_columns"),
    3: phrase("counting.three_columns"),
    4: phrase("counting.four_columns"),
}
_RESULTS = ("vote-announced", "count-announced")
_MOTION_ENTRY_TYPES = (
    "motion-proposed",
    "vote-opened",
    "count-entered",
    "sheet-photographed",
    "box-counted",
)
_REQUIRED_ENTRY_TYPES = (
    "convened",
    "rescheduled",
    AMENDED,
    "ballot-cast",
    "telephone-ballot",
    "box-requested",
    "box-keyed",
    "box-ballot",
    "box-closed",
    "box-share",
    "hand-entered",
    "hand-struck",
    *_MOTION_ENTRY_TYPES,
    *_RESULTS,
)


@dataclass(slots=True)
class MotionEntries:
    """All log entries about one motion."""

    data: dict[str, Any] = field(default_factory=dict)
    ballots: dict[str, str] = field(default_factory=dict)
    hands: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class RecountResult:
    seq: int
    text: str
    announced: str
    agrees: bool
    told: Sequence[str]  # the sentences that describe the recount
    photo: bytes
    whole: bool = True  # False if a box's ballots were not there to be added up


def recount(
    log: Sequence[VerifiedEntry], ballots: Mapping[str, str] | None = None
) -> Iterator[RecountResult]:
    """Recounts each announced vote. Proofs are checked only if encrypted `ballots` are given."""
    boxes = {box.motion: box for box in logged_boxes(log)}
    piles: defaultdict[str, MotionEntries] = defaultdict(MotionEntries)
    names = listed_names(log)
    rules: dict[str, Any] = {}
    for entry in log:
        data = entry.data or {}
        if entry.type in ("convened", "rescheduled") and data.get("rules"):
            rules = {row["key"]: row["value"] for row in data["rules"]["rules"]}
        elif entry.type in _MOTION_ENTRY_TYPES:
            piles[data["motion"]].data.update(data)
        elif entry.type in ("ballot-cast", "box-ballot"):
            ballot = data["ballot"]
            piles[ballot["motion"]].ballots[ballot["member"]] = ballot["choice"]
        elif entry.type == "telephone-ballot":
            piles[data["motion"]].ballots[data["person"]] = data["choice"]
        elif entry.type == "hand-entered":
            piles[data["motion"]].hands[data["person"]] = data["choice"]
        elif entry.type == "hand-struck":
            piles[data["motion"]].hands.pop(data["person"], None)
        elif entry.type in _RESULTS:
            pile = piles.pop(data["motion"])
            result = _recount_vote(entry, pile, rules, names)
            if pile.data.get("box"):
                result = _with_box(result, log, boxes[data["motion"]], pile, ballots)
            yield result


def _recount_vote(
    announcement: VerifiedEntry,
    pile: MotionEntries,
    rules: Mapping[str, Any],
    names: Mapping[str, str],
) -> RecountResult:
    """Counts one vote again, and compares the figures with those that were announced."""
    data = announcement.data or {}
    vote = pile.data
    threshold = rules[f"decision.{vote['decision']}.threshold"]
    if vote.get("slip"):
        count, sentences = _count_secret_vote(vote, threshold, rules, names)
    else:
        count, sentences = _count_open_vote(pile, threshold)
    agrees = bool(count) and all(data.get(key) == count[key] for key in count)
    photo = base64.b64decode(vote.get("jpeg", ""))
    return RecountResult(
        seq=announcement.seq,
        text=str(vote["text"]),
        announced=logged_text("result", str(data["sentence"])),
        agrees=agrees,
        told=sentences,
        photo=photo,
    )


def _with_box(
    result: RecountResult,
    log: Sequence[VerifiedEntry],
    box: LoggedBox,
    pile: MotionEntries,
    ballots: Mapping[str, str] | None,
) -> RecountResult:
    checks = [] if ballots is None else proof_findings(log, box, BoxEvidence(ballots))
    if sorted(box.counted) != sorted(pile.ballots.items()):
        checks.append(finding("counting.not_last_ballots"))
    if not set(pile.ballots) <= set(pile.data["base"]):
        checks.append(finding("counting.not_a_voter"))
    levels = {check.level for check in checks}
    is_sound = "broken" not in levels
    lines = [
        phrase("counting.box", what=check.sentence)
        for check in checks
        if is_sound or check.level != "ok"
    ]
    agrees = result.agrees and is_sound
    is_complete = not levels & {"unchecked", "erased"}
    return replace(result, agrees=agrees, told=[*result.told, *lines], whole=is_complete)


def _count_open_vote(pile: MotionEntries, threshold: str) -> tuple[dict[str, Any], list[str]]:
    base = pile.data["base"]
    if_voting = pile.data.get("if_voting", ())
    count = independent_count.count_by_name(base, if_voting, pile.ballots, pile.hands, threshold)
    verdict = VERDICT_WORDS["passed" if count["passed"] else "failed"]
    return count, [phrase("counting.by_name", verdict=verdict, **count)]


def _count_secret_vote(
    vote: Mapping[str, Any], threshold: str, rules: Mapping[str, Any], names: Mapping[str, str]
) -> tuple[dict[str, Any], list[str]]:
    slip = vote["slip"]
    sheet = vote["sheet"]
    base = len(vote["base"])
    ballot_counts = phrase("counting.slips", **sheet)
    if not independent_count.adds_up(slip, sheet, base):
        return {}, [ballot_counts, phrase("counting.wrong_sum")]
    count = independent_count.count_on_paper(slip, sheet["marks"], base, threshold, rules)
    heads = [names[person] for person in slip["names"]] or [phrase("counting.result")]
    rows = (
        phrase(
            "counting.row",
            name=head,
            marks="/".join(map(str, marks)),
            verdict=VERDICT_WORDS[verdict],
        )
        for head, marks, verdict in zip(heads, sheet["marks"], count["verdicts"], strict=True)
    )
    columns = _COLUMNS.get(len(sheet["marks"][0]), "")
    return count, [
        phrase(
            "counting.needed",
            slips=ballot_counts,
            needed=count["needed"],
            base=base,
            columns=columns,
        ),
        *rows,
    ]


def intact_log(lines: Sequence[bytes]) -> list[VerifiedEntry]:
    """Parses a log and verifies its hash chain. Raises Unreadable if it is empty or broken."""
    findings = Findings()
    if not lines:
        raise Unreadable(phrase("counting.no_log", file=LOG))
    log = read_log(lines, findings)
    if broken := findings.first_break:
        raise Unreadable(broken.sentence)
    return log


def recount_lines(
    lines: Sequence[bytes], ballots: Mapping[str, str] | None = None
) -> list[RecountResult]:
    """Verifies a log's raw lines and recounts its votes. Raises Unreadable."""
    log = intact_log(lines)
    if erased_entry := next(
        (entry for entry in log if entry.data is None and entry.type in _REQUIRED_ENTRY_TYPES), None
    ):
        raise Unreadable(phrase("counting.erased", seq=erased_entry.seq))
    try:
        return list(recount(log, ballots))
    except REFUSALS:
        raise Unreadable(phrase("counting.malformed")) from None
    except DATA_ERRORS as error:
        raise Unreadable(not_checked("secret_votes", error).sentence) from None


def failure_reason(error: BaseException) -> str:
    return error.sentence if isinstance(error, Unreadable) else str(error)


def print_sanitised(words: str, language: Language) -> None:
    """Prints untrusted text with control characters replaced by spaces."""
    print("".join(letter if letter.isprintable() else " " for letter in translate(words, language)))


def _print_vote(vote: RecountResult, sheets: Path | None, language: Language) -> None:
    """Prints one recount, and saves the photo of its tally sheet in the folder `sheets`."""
    print_line = partial(print_sanitised, language=language)
    print_line(phrase("counting.heading", seq=vote.seq, title=vote.text))
    for result_line in vote.told:
        print_line(join(["  ", result_line], ""))
    key = "counting.agrees" if vote.agrees else "counting.differs"
    print_line(phrase(key, announced=vote.announced))
    if sheets and vote.photo:
        sheets.mkdir(parents=True, exist_ok=True)
        file = sheets / f"kiem-phieu-dong-{vote.seq}.jpg"
        file.write_bytes(vote.photo)
        print_line(phrase("counting.photo", file=file))


def main(path: Path, sheets: Path | None = None, language: Language = "vi") -> int:
    """Runs `chibo recount`. Returns 0 if all results agree, 1 if not, 2 if it is incomplete."""
    print_line = partial(print_sanitised, language=language)
    try:
        with open_source(path) as source:
            export = export_in(source)
            results = recount_lines(read_lines(export, LOG), ballots_in(export))
        for vote in results:
            _print_vote(vote, sheets, language)
    except (Unreadable, OSError, *DAMAGE) as error:
        failure = phrase("counting.recount_failed", why=failure_reason(error))
        print(translate(failure, language), file=sys.stderr)
        return 2
    agreeing_count = sum(vote.agrees for vote in results)
    print_line(phrase("counting.conclusion", agreeing=agreeing_count, count=len(results)))
    print_line(phrase("counting.recount_scope"))
    if agreeing_count < len(results):
        return 1
    if incomplete_count := sum(not vote.whole for vote in results):
        print_line(phrase("counting.without_ballots", count=incomplete_count))
    return 2 if incomplete_count else 0
