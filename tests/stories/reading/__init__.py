"""Reads facts from the text of the sealed documents. Imports nothing of chibo."""

import re

from tests.stories.reading.attendance import attendance_in_minutes, attendance_in_report
from tests.stories.reading.elections import elections_in
from tests.stories.reading.patterns import CLOCK, DAY, every, last, names, number, periods
from tests.stories.reading.votes import votes_in_minutes, votes_in_report
from tests.stories.truth import Facts

SOURCE = r" \(thư ký ghi\)"
GUEST = rf"(Báo cáo viên|Cán bộ)[^.]* (Khách \d+) [^.]* dự ([\w ]+) từ ({CLOCK})"


def _in_both(text: str) -> Facts:
    lengths = (
        r"Trong ([\w ]+) làm việc",
        r"nhận có tiếng trong ([\w ]+)",
        r"có hình trong ([\w ]+)",
    )
    return {
        "approved": not re.search("Biên bản[^.]* chưa được thông qua", text),
        "in one room": "họp tập trung tại" in text.lower(),
        "approval": last(rf"thông qua lúc ({CLOCK})(?:{DAY})?, khi có mặt (\S+)", text),
        "outages": periods("Máy chủ ngừng hoạt động", text),
        "hall outages": periods("(?:Phòng họp|Điểm cầu của chủ trì) không có kết nối", text),
        "guests": every(GUEST, text),
        "elections": elections_in(text),
        "postponed": every(r"Mục (\w+) chưa giải quyết", text),
        "void": every(rf"Lần biểu quyết lúc ({CLOCK}) ở mục (.*?) về .* đã hủy", text),
        "unrecorded votes": last(r"là có tiếng [^.]*?lúc biểu quyết mục ([^.]+)", text),
        "recorded": tuple(number(r"(\d+) phút", last(pattern, text)) for pattern in lengths),
        "cited": every(rf"lần họp \d lúc ({CLOCK}{DAY})", text),
        "totals of the sittings": _totals(text),
        "reservations": every("Đồng chí (.*?) bảo lưu ý kiến[^“]*“(.*?)”", text),
        "petitions": every(r"kiến nghị với cấp trên[^“\n]*“(.*?)\.”", text),
    }


def _totals(text: str) -> tuple[object, ...]:
    roll = r"Tính chung \d lần họp, có (\S+) .*? có lý do (\d+), không lý do (\d+)(.*)"
    if not (found := last(roll, text)):
        return ()
    attendance, excused, unexcused, rest = found
    minutes = number(r"lần họp, hội nghị làm việc (\d+) phút", text)
    return (
        attendance,
        int(excused),
        int(unexcused),
        len(names(last(r"Không dự lần nào, không tính vắng: ([^.]+)\.", rest))),
        minutes,
    )


def _times(opened: str, ended: str) -> Facts:
    return {"opened": opened, "ended": ended if "ngày" in ended else ended + last(DAY, opened)}


def read_minutes(text: str) -> Facts:
    opened = "/".join(last(rf"Hồi ({CLOCK} ngày \d+) tháng (\d+) năm (\d+)", text))
    amendments = every(r"Đồng chí ([^.\n]*?) đề nghị sửa điểm .*?“(.*?)”", text)
    return {
        **_in_both(text),
        **attendance_in_minutes(text),
        **votes_in_minutes(text),
        **_times(
            re.sub(r"/(\d)/", r"/0\1/", opened),
            last(rf"Hội nghị (?:kết thúc|dừng) lúc ({CLOCK}(?:{DAY})?)", text),
        ),
        "minutes early": number(r"khai mạc sớm (\d+) phút", text),
        "length": number(r"^Hội nghị làm việc (\d+) phút", text),
        "outages in a recess": periods("giải lao, máy chủ không chạy", text),
        "recesses": periods("giải lao", text),
        "headings": every(r"^(\d\w?)\. .*(?:Tình hình|Khắc phục)", text),
        "items": every(rf"^Mục (\d\w?) được bàn từ ({CLOCK})", text),
        "presentations": every(r"^Đồng chí (.*?) trình bày \(soạn trước\):\s“([^”]*)”", text),
        "shown papers": set(every(r"^Tài liệu đã chiếu: “(.*?)”", text)),
        "speeches": every(rf"Đồng chí (?!Khách )(.*?) phát biểu{SOURCE}: “(.*?)”", text),
        "speeches of guests": every(
            rf"Đồng chí (.*?) \(khách mời\) phát biểu{SOURCE}: “(.*?)”", text
        ),
        "guests left": every(rf"Khách mời ([^.]*?) ra phòng chờ lúc ({CLOCK})", text),
        "guests gone": every(
            rf"Khách mời ([^.]*?) (?:rời họp|thôi dự họp trực tuyến) lúc ({CLOCK})", text
        ),
        "amendments": [(name, f"{words}.") for name, words in amendments],
        "tasks": every("ghi việc giao đồng chí (.*?), không qua biểu quyết: “(.*?)”", text),
    }


def read_report(text: str) -> Facts:
    return {
        **_in_both(text),
        **attendance_in_report(text),
        **votes_in_report(text),
        **_times(*last(rf"từ ({CLOCK}{DAY}) đến ({CLOCK}(?:{DAY})?) \(", text) or ("", "")),
        "length": number(r"\((\d+) phút làm việc", text),
        "too short": "ngắn hơn mức" in text,
        "silent discussion": "phần lớn thời gian thảo luận" in text,
        "short notice": "trước giờ họp chưa đủ" in text,
        "recess minutes": number(r"(\d+) phút giải lao", text),
        "tasks of earlier sittings": _earlier_tasks(text),
        "score": _score(text.partition("Tiêu chí · ")[2]),
    }


def _earlier_tasks(text: str) -> list[tuple[str, str]]:
    table = last(r"^Việc đã giao ở lần họp trước.*\n((?:“.*\n)*)", text)
    return sorted((name, words) for words, name in every(r"^“(.*?)”.*? · (.*?) · ", table))


def _score(table: str) -> tuple[object, ...]:
    if not table:
        return ()
    return (
        number(r"^Thời lượng · (\d+) phút", table),
        last(r"^Dự họp · (\d+/\d+)", table),
        "có vắng không lý do" in table,
        last(r"^Tổ chức sinh hoạt · (\d+/\d+)", table),
        last(r"hoàn thành (\d+/\d+) việc", table),
        number(r"tự chấm (\d+)/100", table),
    )


def read_draft(text: str) -> Facts:
    """Reads the points of the resolution, or of a group's text in the annex of its minutes."""
    rows = every(r"^(?:\d+ · )?.*?điểm (\d)[^·\n]* · ([^·\n]*) · (\d\d/\d\d/\d{4})$", text)
    return {
        "adopted draft": every(r"^\d\. (Sửa .*)", text),
        "table of tasks": sorted((int(point), name, due) for point, name, due in rows),
    }
