"""Reads the summary of a round, as the API gives it."""

from datetime import datetime
from typing import Any

from tests.stories.reading.patterns import last, number
from tests.stories.truth import Facts

Row = tuple[object, ...]
Json = dict[str, Any]
OPINIONS = {
    "ý kiến theo biên bản": "speech",
    "bảo lưu, tự ghi": "reservation",
    "ý kiến khác về lần biểu quyết": "objection",
    "kiến nghị với cấp trên": "petition",
    "chủ trì đã rút dự thảo": "withdrawal",
    "biểu quyết": "vote",
}
CHANGES = {
    "đề nghị sửa": "proposed",
    "đã sửa": "changed",
    "biểu quyết riêng": "put",
    "đã bỏ": "deleted",
}
FATES = {
    "Tổ chưa xem xét.": "open",
    "Đã tiếp thu, không biểu quyết riêng.": "taken",
    "Không tiếp thu, không biểu quyết riêng.": "set aside",
    "Đề nghị đã được rút.": "withdrawn",
    "Bản cuối của tổ giữ thay đổi này.": "stands",
    "Khi dừng họp, bản của tổ có thay đổi này.": "stood",
}
OBSTACLES = {
    "chưa có văn bản của cấp ủy": "no ruling",
    "còn tổ chưa báo cáo": "incomplete",
    "không biểu quyết đúng văn bản này": "other text",
}
APPROVED = "Tổ biểu quyết và tán thành."
PLACE = r"(điểm \d)(?: \(theo bản số 1\))?"
CHANGE = rf"^(?:(.*), )?({'|'.join(CHANGES)}) {PLACE}(?: theo ý kiến của đồng chí (.*))?$"
OPINION = rf"^(?:(.*?), )?({'|'.join(OPINIONS)})$"


def read_summary(summary: Json) -> Facts:
    rows = summary["opinions"]
    return {
        "month": [(summary["month"], summary["met"])],
        "groups": list(map(_group, summary["groups"])),
        "attendance": [_attendance(summary["attendance"])],
        "warnings": list(map(_warning, summary["warnings"])),
        "votes": list(map(_vote, summary["votes"])),
        "opinions": [_opinion(row) for row in rows if not last(CHANGE, row["source"])],
        "changes": [_change(row) for row in rows if last(CHANGE, row["source"])],
    }


def _label(group: str) -> tuple[int, bool]:
    return number(r"Tổ (\d)", group), "dừng giữa chừng" not in group


def _warning(text: str) -> tuple[int, ...] | str:
    """Returns the group and the count of a warning on lost changes; any other as it is."""
    numbers = last(r"^Tổ (\d+): .* không giữ (\d+) thay đổi", text)
    return tuple(map(int, numbers)) if numbers else text


def _attendance(counts: Json | None) -> Row | None:
    return (counts["attended"], counts["expected"], counts["excused"]) if counts else None


def _group(group: Json) -> Row:
    opened = group["meets_at"] and datetime.fromisoformat(group["meets_at"])
    attendance = _attendance(group["attendance"])
    return _label(group["name"])[0], group["progress"], opened, group["chair"], attendance


def _vote(vote: Json) -> Row:
    counts = tuple(
        (*_label(row["group"]), row["approve"], row["base"], row["outcome"] == APPROVED)
        for row in vote["groups"]
    )
    sentence = vote["sentence"]
    total: object = OBSTACLES.get(last("|".join(OBSTACLES), sentence), sentence)
    if f"{vote['approve']}/{vote['base']} tán thành" in sentence:
        needed = number(r"cần (\d+)", sentence)
        total = vote["approve"], vote["base"], needed, sentence.endswith(": đủ.")
    return vote["text"], counts, total


def _count(outcome: str) -> Row | None:
    found = last(r"Tán thành: (\d+)/(\d+)\.$", outcome)
    return (*map(int, found), outcome.startswith(APPROVED)) if found else None


def _opinion(row: Json) -> Row:
    name, words = last(OPINION, row["source"]) or (row["source"], "")
    return *_label(row["group"]), OPINIONS.get(words), name, row["text"], _count(row["outcome"])


def _change(row: Json) -> Row:
    author, words, place, requester = last(CHANGE, row["source"])
    count = _count(row["outcome"])
    fate = "voted" if count else FATES.get(row["outcome"], row["outcome"])
    change = CHANGES[words], requester or author, place, row["text"], row["replaced"]
    return *_label(row["group"]), *change, fate, count
