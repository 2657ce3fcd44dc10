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
from pathlib import Path
from typing import Any

from server.verify import independent_count
from server.verify.amendments import AMENDED, listed_names
from server.verify.box_proofs import BoxEvidence, proof_findings
from server.verify.boxes import LoggedBox, ballots_in, logged_boxes
from server.verify.chain import VerifiedEntry, read_log
from server.verify.dossier import export_in
from server.verify.findings import Findings
from server.verify.paper_ballots import VERDICT_WORDS
from server.verify.source import DAMAGE, LOG, Unreadable, open_source, read_lines
from voting.errors import VotingError

_COLUMNS = {
    2: " (đồng ý/không đồng ý)",
    3: " (tán thành/không tán thành/không có ý kiến)",
    4: " (xuất sắc/tốt/hoàn thành/không hoàn thành)",
}
_RESULTS = ("vote-announced", "count-announced")
_MOTION_ENTRY_TYPES = (
    "motion-proposed",
    "vote-opened",
    "count-entered",
    "sheet-photographed",
    "box-counted",
)
_NEEDED = (
    "convened",
    "rescheduled",
    AMENDED,
    "ballot-cast",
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

    said: dict[str, Any] = field(default_factory=dict)
    ballots: dict[str, str] = field(default_factory=dict)
    hands: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class RecountResult:
    seq: int
    text: str
    announced: str
    agrees: bool
    told: Sequence[str]
    photo: bytes
    whole: bool = True  # False if a box's ballots were not there to be added up


def recount(
    log: Sequence[VerifiedEntry], ballots: Mapping[str, str] | None = None
) -> Iterator[RecountResult]:
    """`ballots` are the encrypted ones, by hash. With None, no box's proofs are checked."""
    boxes = {box.motion: box for box in logged_boxes(log)}
    piles: defaultdict[str, MotionEntries] = defaultdict(MotionEntries)
    names = listed_names(log)
    rules: dict[str, Any] = {}
    for entry in log:
        data = entry.data or {}
        if entry.type in ("convened", "rescheduled") and data.get("rules"):
            rules = {row["key"]: row["value"] for row in data["rules"]["rules"]}
        elif entry.type in _MOTION_ENTRY_TYPES:
            piles[data["motion"]].said.update(data)
        elif entry.type in ("ballot-cast", "box-ballot"):
            ballot = data["ballot"]
            piles[ballot["motion"]].ballots[ballot["member"]] = ballot["choice"]
        elif entry.type == "hand-entered":
            piles[data["motion"]].hands[data["person"]] = data["choice"]
        elif entry.type == "hand-struck":
            piles[data["motion"]].hands.pop(data["person"], None)
        elif entry.type in _RESULTS:
            pile = piles.pop(data["motion"])
            announced_vote = pile.said
            threshold = rules[f"decision.{announced_vote['decision']}.threshold"]
            if announced_vote.get("slip"):
                found, sentences = _on_paper(announced_vote, threshold, rules, names)
            else:
                found, sentences = _by_name(pile, threshold)
            agrees = bool(found) and all(data.get(key) == found[key] for key in found)
            photo = base64.b64decode(announced_vote.get("jpeg", ""))
            text = str(announced_vote["text"])
            result = RecountResult(entry.seq, text, data["sentence"], agrees, sentences, photo)
            if announced_vote.get("box"):
                result = _with_box(result, log, boxes[data["motion"]], pile, ballots)
            yield result


def _with_box(
    result: RecountResult,
    log: Sequence[VerifiedEntry],
    box: LoggedBox,
    pile: MotionEntries,
    ballots: Mapping[str, str] | None,
) -> RecountResult:
    found = [] if ballots is None else proof_findings(log, box, BoxEvidence(ballots))
    if sorted(box.counted) != sorted(pile.ballots.items()):
        found.append(("broken", "hòm phiếu không gồm đúng phiếu sau cùng của từng người."))
    if not set(pile.ballots) <= set(pile.said["base"]):
        found.append(("broken", "có phiếu của người không thuộc diện biểu quyết."))
    levels = {level for level, _ in found}
    sound = "broken" not in levels
    told = [f"bỏ phiếu kín trên máy: {what}" for level, what in found if sound or level != "ok"]
    agrees, whole = result.agrees and sound, not levels & {"unchecked", "erased"}
    return replace(result, agrees=agrees, told=[*result.told, *told], whole=whole)


def _by_name(pile: MotionEntries, threshold: str) -> tuple[dict[str, Any], list[str]]:
    base, if_voting = pile.said["base"], pile.said.get("if_voting", ())
    found = independent_count.count_by_name(base, if_voting, pile.ballots, pile.hands, threshold)
    template = (
        "{approve} tán thành, {disapprove} không tán thành, {abstain} không có ý kiến, "
        "{not_voted} không biểu quyết; cần {needed}/{base}: "
    )
    return found, [
        template.format(**found) + VERDICT_WORDS["passed" if found["passed"] else "failed"]
    ]


def _on_paper(
    said: Mapping[str, Any], threshold: str, rules: Mapping[str, Any], names: Mapping[str, str]
) -> tuple[dict[str, Any], list[str]]:
    slip, sheet, base = said["slip"], said["sheet"], len(said["base"])
    ballot_counts = "phát ra {issued}, thu về {returned}, hợp lệ {valid}, không hợp lệ {invalid}"
    ballot_counts = ballot_counts.format(**sheet)
    if not independent_count.adds_up(slip, sheet, base):
        return {}, [ballot_counts, "số phiếu cộng lại không khớp"]
    found = independent_count.count_on_paper(slip, sheet["marks"], base, threshold, rules)
    heads = [names[one] for one in slip["names"]] or ["kết quả"]
    rows = (
        f"{head}: {'/'.join(map(str, marks))} phiếu, {VERDICT_WORDS[verdict]}"
        for head, marks, verdict in zip(heads, sheet["marks"], found["verdicts"], strict=True)
    )
    columns = _COLUMNS.get(len(sheet["marks"][0]), "")
    return found, [f"{ballot_counts}; cần {found['needed']}/{base}{columns}", *rows]


def intact_log(lines: Sequence[bytes]) -> list[VerifiedEntry]:
    """Raises Unreadable."""
    findings = Findings()
    if not lines:
        raise Unreadable(f"Không có nhật ký ({LOG}).")
    log = read_log(lines, findings)
    if broken := findings.first_break:
        raise Unreadable(broken.sentence)
    return log


def recount_lines(
    lines: Sequence[bytes], ballots: Mapping[str, str] | None = None
) -> list[RecountResult]:
    """Raises Unreadable."""
    log = intact_log(lines)
    if gone := next((x for x in log if x.data is None and x.type in _NEEDED), None):
        raise Unreadable(f"Nội dung dòng {gone.seq} đã hủy.")
    try:
        return list(recount(log, ballots))
    except (AttributeError, LookupError, TypeError, ValueError, VotingError):
        raise Unreadable("Nhật ký không đúng mẫu; chibo verify nêu dòng sai.") from None


def print_sanitised(words: str) -> None:
    """What others wrote does not move the terminal's cursor."""
    print("".join(letter if letter.isprintable() else " " for letter in words))


def main(path: Path, sheets: Path | None = None) -> int:
    """0 when every result agrees, 1 when one does not, 2 when they could not all be counted."""
    try:
        with open_source(path) as source:
            export = export_in(source)
            results = recount_lines(read_lines(export, LOG), ballots_in(export))
        for one in results:
            print_sanitised(f"Dòng {one.seq}: {one.text}")
            for result_line in one.told:
                print_sanitised(f"  {result_line}")
            print_sanitised(f"  {'Khớp' if one.agrees else 'KHÁC'} với công bố: {one.announced}")
            if sheets and one.photo:
                sheets.mkdir(parents=True, exist_ok=True)
                file = sheets / f"kiem-phieu-dong-{one.seq}.jpg"
                file.write_bytes(one.photo)
                print_sanitised(f"  Ảnh biên bản kiểm phiếu: {file}")
    except (Unreadable, OSError, *DAMAGE) as error:
        print(f"chibo: không đếm lại được. {error}", file=sys.stderr)
        return 2
    agreeing = sum(one.agrees for one in results)
    print(f"Kết luận: {agreeing}/{len(results)} kết quả khớp khi đếm lại.")
    print("Chữ ký và danh sách người được tính do chibo verify kiểm tra.")
    if agreeing < len(results):
        return 1
    if partly := sum(not one.whole for one in results):
        print(f"{partly} kết quả bỏ phiếu kín không kèm phiếu nên chưa cộng lại được từ phiếu.")
    return 2 if partly else 0
