"""Reads facts from the text of minutes and report. A missing sentence reads as empty."""

import re
from collections.abc import Iterator
from typing import Any

from tests.stories.truth import Facts

CLOCK = r"\d\d giờ \d\d"
DAY = r" ngày \d\d/\d\d/\d{4}"
PERIOD = rf"(?:từ {CLOCK} đến {CLOCK}|trong chưa đầy một phút lúc {CLOCK})"
CAUSES = {
    "vào họp": "late",
    "mất kết nối": "disconnected",
    "rời họp": "left",
    "được chủ trì mời rời phòng họp": "removed",
}
CAUSE = "|".join(CAUSES)


def _all(pattern: str, text: str) -> list[Any]:
    return re.findall(pattern, text, re.MULTILINE)


def _last(pattern: str, text: str) -> Any:
    """Returns the last match, since what is appended to the minutes replaces what was read."""
    return (_all(pattern, text) or [""])[-1]


def _number(pattern: str, text: str) -> int:
    return int(_last(pattern, text) or 0)


def _names(words: str) -> list[str]:
    bare = re.sub(r"(?i)(các )?đồng chí | \(“.*?”\)", "", words)
    return [] if bare in ("", "không") else sorted(re.split("[,;] ", bare))


def _period(words: str) -> tuple[str, str]:
    start = _last(rf"(?:(?<!vào lại )từ|một phút lúc) ({CLOCK})", words)
    return start, _last("chưa đầy một phút", words) or _last(rf"(?:đến|họp lúc) ({CLOCK})", words)


def _absences(name: str, words: str) -> Iterator[tuple[str, ...]]:
    for clause, cause in _all(rf"(({CAUSE})(?! ngắn)[^.]*)", words.lower()):
        yield name, CAUSES[cause], *_period(clause), _last("không dự biểu quyết mục (.*)", clause)


def _stated_absences(text: str) -> set[tuple[str, ...]]:
    lines = _all(rf"^(?:- )?((?:Các đ|Đ)ồng chí [^:\n]*?) ((?:{CAUSE}).*)", text)
    return {a for who, words in lines for name in _names(who) for a in _absences(name, words)}


def _in_both(text: str) -> Facts:
    lengths = (r"Trong ([\w ]+) làm việc", r"có tiếng trong ([\w ]+)", r"có hình trong ([\w ]+)")
    chair = rf"(?:từ ({CLOCK}) là )?đồng chí ([^,;]+)"
    return {
        "chairs": _all(chair, _last(r"Chủ trì: ([^.]+)", text)),
        "roll": _last(rf"điểm danh xong lúc ({CLOCK}), có mặt (\S+)", text),
        "approved": not re.search("Biên bản[^.]* chưa được thông qua", text),
        "approval": _last(rf"thông qua lúc ({CLOCK})(?:{DAY})?, khi có mặt (\S+)", text),
        "disconnected": {a[0] for a in _stated_absences(text) if a[1] == "disconnected"},
        "no quorum": set(map(_period, _all(f"không đủ số lượng có mặt ({PERIOD})", text))),
        "hall outages": set(map(_period, _all(f"Phòng họp không có kết nối ({PERIOD})", text))),
        "guests": _all(rf"(Báo cáo viên|Cán bộ)[^.]* (Khách \d+) [^.]* tuyến từ ({CLOCK})", text),
        "postponed": _all(r"Mục (\w+) chưa giải quyết", text),
        "void": _all(rf"Lần biểu quyết lúc ({CLOCK}) ở mục (.*?) về .* đã hủy", text),
        "unrecorded votes": _last(r"tiếng hay hình lúc biểu quyết mục ([^.]+)", text),
        "recorded": tuple(_number(r"(\d+) phút", _last(pattern, text)) for pattern in lengths),
    }


def _times(opened: str, ended: str) -> Facts:
    return {"opened": opened, "ended": ended if "ngày" in ended else ended + _last(DAY, opened)}


def _votes(minutes: str) -> Facts:
    passage = (
        rf"^Lúc ({CLOCK})(?:{DAY})?, với (\S+) .* ở mục (.*?): “?(.*)\.”?\nTán thành.*\n"
        r"(\S+) \S+ · (.*)\n"
        r"(.*(?:\n(?:Được tính có mặt).*)?)"
    )
    results, others, presences = [], [], []
    for time, present, name, text, share, counts, rest in _all(passage, minutes):
        passed = "Nội dung được thông qua" in rest
        results.append((name, text, share, _number(r"cần có: (\d+)", rest), passed))
        presences.append(present)
        labels = ("Không tán thành", "Không có ý kiến", "không biểu quyết")
        named = (_names(_last(f"{label}: ([^.]+)", rest)) for label in labels)
        against, abstaining, silent, *without_ballot = map(int, counts.split(" · "))
        others.append((time, against, abstaining, silent, sum(without_ballot), *named))
    return {"results": results, "other ballots": others, "present at openings": presences}


def read_minutes(text: str) -> Facts:
    rows = _all(r"^\d+ · (.+?) · (\d+)(.*)", text.partition("PHỤ LỤC")[2])
    opened = "/".join(_last(rf"Hồi ({CLOCK} ngày \d+) tháng (\d+) năm (\d+)", text))
    return {
        **_in_both(text),
        **_votes(text),
        **_times(
            re.sub(r"/(\d)/", r"/0\1/", opened),
            _last(rf"Hội nghị (?:kết thúc|dừng) lúc ({CLOCK}(?:{DAY})?)", text),
        ),
        "attendance": _last(r"Dự họp: (\S+)", text),
        "excused names": _names(_last(r"^- Vắng có lý do: (.*)\.", text)),
        "unexcused names": _names(_last(r"^- Vắng không lý do: (.*)\.", text)),
        "length": _number(r"Hội nghị làm việc (\d+) phút", text),
        "minutes of each": {(name, int(minutes)) for name, minutes, _ in rows},
        "absences": {absence for name, _, notes in rows for absence in _absences(name, notes)},
        "recesses": set(map(_period, _all(f"giải lao ({PERIOD})", text))),
        "items": _all(rf"^(\d\w?)\. .* \(từ ({CLOCK})(?:{DAY})?\)", text),
        "adopted": _last(r"nội dung, nêu tại mục ([^.]+)", text),
        "speeches": _all("Đồng chí (?!Khách )(.*?) phát biểu: “(.*?)”", text),
        "guests left": _all(rf"Khách mời ([^.]*?) ra phòng chờ lúc ({CLOCK})", text),
        "speeches of guests": _all(r"Đồng chí (.*?) \(khách mời\) phát biểu: “(.*?)”", text),
    }


def read_report(text: str) -> Facts:
    rows = _all(r"^(.*) · “?(.*?)”? · (\S+) · (\S+) \S+ · (\d+) · (.*)", text)
    return {
        **_in_both(text),
        **_times(*_last(rf"từ ({CLOCK}{DAY}) đến ({CLOCK}(?:{DAY})?) \(", text) or ("", "")),
        "attendance": _last(r"Dự họp có (\S+)", text),
        "partly present": _number(r"(\d+) đồng chí không dự trọn buổi", text),
        "excused": _number(r"vắng có lý do (\d+)", text),
        "unexcused": _number(r"vắng không lý do (\d+)", text),
        "length": _number(r"\((\d+) phút làm việc", text),
        "recess minutes": _number(r"(\d+) phút giải lao", text),
        "absences": _stated_absences(text),
        "present at openings": [row[2] for row in rows],
        "results": [(*row[:2], row[3], int(row[4]), row[5] == "Thông qua") for row in rows],
    }
