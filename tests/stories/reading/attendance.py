"""Reads who attended, who was away and who waited."""

import re
from collections.abc import Iterator

from tests.stories.reading.patterns import CLOCK, every, last, names, number, period, periods
from tests.stories.truth import Facts

CAUSES = {
    "vào họp lúc": "late",
    "được điểm danh lúc": "unreached",
    "mất kết nối": "disconnected",
    "bị tạm ngắt cuộc gọi": "on_hold",
    "vắng từ": "call_ended",
    "vắng trong": "call_ended",
    "rời họp": "left",
    "sau khi chờ vẫn không có mặt": "after wait",
    "được chủ trì mời rời phòng họp": "removed",
    "thôi dự họp": "barred",
}
CAUSE = "|".join(CAUSES)
WAIT = "có cuộc gọi chờ|đã kết nối, chưa|chờ được cấp lại|không thể dự trực tuyến"
SUBJECT = r"^(?:- )?((?:Các đ|Đ)ồng chí [^:\n]*?)"


def _absences(name: str, words: str) -> Iterator[tuple[str, ...]]:
    for clause, lead in every(rf"(({CAUSE})(?! ngắn)[^.]*)", words.lower()):
        cause = "permitted" if "đã xin phép" in clause else CAUSES[lead]
        yield name, cause, *period(clause), last("không dự biểu quyết mục (.*)", clause)


def _stated_absences(text: str) -> set[tuple[str, ...]]:
    lines = every(rf"{SUBJECT} ((?:{CAUSE}).*)", text)
    return {a for who, words in lines for name in names(who) for a in _absences(name, words)}


def _in_both(text: str) -> Facts:
    chair = rf"(?:từ ({CLOCK}) là )?đồng chí ([^,;]+)"
    departed = last("đồng chí ([^:;]*) không còn trong danh sách", text)
    # The minutes state the change in their body, and again with its time in the annex.
    added = every(r"Danh sách triệu tập được sửa lúc.* thêm đồng chí ([^.]+)", text)
    return {
        "chairs": every(chair, last(r"Chủ trì: ([^.]+)", text)),
        "roll": last(rf"điểm danh xong lúc ({CLOCK}), có mặt (\S+)", text),
        "waited": {name for who in every(rf"{SUBJECT} (?:{WAIT})", text) for name in names(who)},
        "no quorum": periods("không đủ số lượng có mặt", text),
        "late quorum": last(rf"đến ({CLOCK})[^.]* mới ghi nhận đủ số lượng", text),
        "site outages": set(every(rf"Điểm cầu “(.*?)” không có kết nối \D*({CLOCK})", text)),
        "moved": (departed, *added),
    }


def _listed_apart(title: str, text: str) -> list[str]:
    """Returns the last such list, unless the minutes withdraw it after the reading."""
    line = rf"{title}[^:]*: (.*)\."
    withdrawn = every(f"^Đoạn đã được sửa hoặc bỏ: {line}", text)
    who = last(f"^(?:- |Đoạn(?! đã được sửa)[^:]*: ){line}", text)
    return [] if who in withdrawn else names(who)


def attendance_in_minutes(text: str) -> Facts:
    # A loss after the approval is checked by the minutes that it costs.
    annex = re.sub(r"Sau khi thông qua biên bản, [^.\n]*", "", text.partition("PHỤ LỤC")[2])
    rows = every(r"^\d+ · (.+?) · (\d+)(.*)", annex)
    seats = every(r"Dự tại điểm cầu “(.*?)” có \d+ đồng chí: ([^.]+)", text)
    return {
        **_in_both(text),
        "seated": {(site, name) for site, who in seats for name in names(who)},
        "attendance": last(r"Dự họp: (\S+)", text),
        "excused names": names(last(r"^- Vắng có lý do: (.*)\.", text)),
        "unexcused names": names(last(r"^- Vắng không lý do: (.*)\.", text)),
        "kept out names": _listed_apart("Đã kết nối hoặc xin", text),
        "unreached names": _listed_apart("Không điểm danh được vì", text),
        "minutes of each": {(name, int(minutes)) for name, minutes, _ in rows},
        "absences": {absence for name, _, notes in rows for absence in _absences(name, notes)},
        "disconnected": {a[0] for a in _stated_absences(text) if a[1] == "disconnected"},
    }


def attendance_in_report(text: str) -> Facts:
    return {
        **_in_both(text),
        "attendance": last(r"Dự họp có (\S+)", text),
        "partly present": number(r"trong đó (\d+) đồng chí không dự trọn buổi", text),
        "excused": number(r"; vắng có lý do (\d+)", text),
        "unexcused": number(r"vắng không lý do (\d+)", text),
        "kept out": number(r"Dự họp có .* Có (\d+) đảng viên đã kết nối hoặc xin", text),
        "unreached": number(r"Có (\d+) đảng viên không điểm danh được", text),
        "absences to note": _stated_absences(text),
    }
