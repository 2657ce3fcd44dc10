"""Reports logged rules that a Party body set itself or that differ from the defaults."""

from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.findings import Findings
from voting.matter import OFFICES, PROCEDURE
from voting.rules import UNSAID, Confidence, RuleSet, RuleValue, rules_at


def note_rule_differences(rules: RuleSet, day: date, findings: Findings) -> None:
    """Notes where the log's rules differ from the built-in ones; people must check the source."""
    decided = [rule for rule in rules.entries if rule.confidence is Confidence.DECIDED]
    for document, number in Counter(rule.source for rule in decided).items():
        findings.note(
            f"{number} quy định được đặt hoặc xác nhận theo văn bản {document}.", "lawful"
        )
    known = {rule.key: rule for rule in rules_at(day).entries}
    stated = {rule.key for rule in (*rules.entries, *UNSAID)}
    unsaid = dict.fromkeys(known[key].note_vi.rstrip(".") for key in sorted(known.keys() - stated))
    if unsaid:
        findings.note(
            "Nhật ký không ghi những quy định mà chương trình kiểm tra này biết, cần hỏi lại: "
            f"{'; '.join(unsaid)}.",
            "lawful",
        )
    for rule in rules.entries:
        default = known.get(rule.key, rule)
        if rule.value == default.value or rule in UNSAID:
            continue
        if permitted := rule in decided and default.adjustable:
            who = "Quy định theo văn bản mà chi bộ dẫn, khác mức có sẵn"
        else:
            who = "Nhật ký ghi khác với văn bản mà chương trình kiểm tra này biết, cần hỏi lại"
        sentence = f"{who}: {default.note_vi}{_compared(rule.value, default.value)}"
        findings.note(sentence, "lawful", doubt=not permitted)


def note_decision_mismatches(
    log: Iterable[VerifiedEntry], rules: RuleSet, findings: Findings
) -> None:
    """Flags agenda items whose vote used another decision type (majority) than was planned."""
    payloads = [entry.data or {} for entry in log if entry.type in ("convened", "motion-proposed")]
    results = (entry for entry in log if entry.type in ("vote-announced", "count-announced"))
    announced = {(entry.data or {}).get("motion") for entry in results}
    motions = [motion for motion in payloads[1:] if motion.get("motion") in announced]
    for item in payloads[0].get("items", ()) if payloads else ():
        voted = [motion for motion in motions if motion["item"] == item["id"]]
        kinds = [motion["decision"] for motion in voted]
        wanted = item.get("decision") or ""
        if wanted and kinds and wanted not in kinds:
            findings.note(
                f"Mục {item['number']} được triệu tập để quyết định theo mức “"
                f"{_majority(rules, wanted)}”, nhưng đã biểu quyết theo mức “"
                f"{_majority(rules, kinds[-1])}”: cần hỏi lại.",
                "lawful",
                doubt=not all(map(_preliminary, voted)),
            )


def _preliminary(motion: Mapping[str, Any]) -> bool:
    """Whether a motion only prepares the item's decision: procedure, or part of a draft."""
    matter, draft = motion.get("matter") or {}, motion.get("draft") or {}
    on_part = bool(draft.get("amendment") or draft.get("part"))
    return on_part or matter.get("purpose") in (*OFFICES, *PROCEDURE)


def _majority(rules: RuleSet, decision: str) -> str:
    key = f"decision.{decision}.threshold"
    return next((rule.note_vi.rstrip(".") for rule in rules.entries if rule.key == key), decision)


_WORDS: Mapping[RuleValue, str] = {
    None: "không đặt",
    True: "có",
    False: "không",
    "official": "trên tổng số đảng viên chính thức",
    "official_not_exempt": "trên số đảng viên chính thức không được miễn",
    "present": "trên số có mặt",
    "election": "theo quy chế bầu cử",
    "more_than_half": "hơn một nửa",
    "at_least_two_thirds": "ít nhất hai phần ba",
    "open": "công khai",
    "secret": "phiếu kín",
}


def _compared(logged: RuleValue, default: RuleValue) -> str:
    """Returns a sentence comparing a logged rule value with the default; "" for lists."""
    if isinstance(default, tuple) or isinstance(logged, tuple):
        return ""
    there, here = (_word(value) for value in (logged, default))
    return f" Trong nhật ký: {there}; mức có sẵn: {here}."


def _word(value: RuleValue) -> str:
    named = value is None or isinstance(value, bool | str)
    return _WORDS.get(value, str(value)) if named else str(value)
