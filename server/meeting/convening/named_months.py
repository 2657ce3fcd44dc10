"""Advances the months that a copied agenda names, and finds those changes again. Pure."""

import re
from collections.abc import Iterable, Iterator, Sequence

from server.meeting.convening.models import MonthChange
from server.store.tables.meeting import AgendaItemRow

_BEFORE_YEAR = r"(?:,? năm | ?[/–-] ?|\.| (?=(?:19|20)\d\d\b))"
_QUARTER_OR_YEAR = rf"\b(?:quý (?:IV|I{{1,3}}|[1-4])\b(?:{_BEFORE_YEAR}\d{{4}}\b)?|năm \d{{4}}\b)"
_LINK = r"(?:,? (?:và |của |trong )?(?:cả )?| [(–-] ?)"
# A month, with the quarters and years that stand beside it.
_MONTH = re.compile(
    rf"(?i)(?P<lead>(?:{_QUARTER_OR_YEAR}{_LINK})*)"
    r"\b(?P<word>tháng )(?P<month>1[0-2]|0?[1-9])\b"
    rf"(?:(?P<separator>{_BEFORE_YEAR})(?P<year>\d{{4}})\b)?"
    rf"(?P<tail>(?:{_LINK}{_QUARTER_OR_YEAR})*)"
)
_NUMBER = re.compile(r"(?i)\b(?:\d+|[IV]+)\b")
_ROMAN_QUARTERS = ("I", "II", "III", "IV")
_MONTHLY_BUSINESS = re.compile(
    r"(?i)\b(?:báo cáo|kết quả|kết luận|nhiệm vụ|nghị quyết|công tác|việc|tình hình|đảng phí"
    r"|kế hoạch|phương hướng|chương trình|thời sự|thông tin|bản tin|sinh hoạt|hoạt động|đánh giá"
    r"|kiểm điểm|sơ kết|chuyên đề|thu chi)\b"
)
# The end of what precedes a rate, a full date, a deadline, or the month of an event.
_OTHER_BEFORE = re.compile(
    r"(?i)(?:\d |/ ?|\b(?:mỗi|hàng|hằng|một|từng|nửa|rằm|từ|đến|tới|trước|sau|hết|vào|hạn"
    r"|xong trong|hoàn thành trong|cách mạng|bão|lũ|lụt) (?:đầu |giữa |cuối )?"
    r"|\b(?:kỷ niệm|kỉ niệm|đại hội|vắng|(?<!và )ban hành)\b[^,;:.]*"
    r"|tháng \d+(?:,| và) )$"
)
# The start of what follows an amount, the first of several months, or a month of another year.
_OTHER_AFTER = re.compile(
    r"(?i)(?: ?(?:[.,/–+-]|và|đến) ?| |(?:,| và) tháng )\d| ?%"
    r"| \(?(?:lần|lượt|buổi|ngày|giờ|kỳ|đợt|hộ|người|suất"
    r"|đồng(?! thời| chí)|nghìn|ngàn|triệu|tỷ|kg|tạ|tấn|âm|âl|đến|năm(?! nay)|h[àằ]ng năm)\b"
)


def shift_months(text: str, written_for: int, wanted_for: int) -> str:
    """Advances the clear references to a session's period. Months count from the year 0.

    A clear reference follows a word for monthly business, and names the session's own month
    or one next to it. That month's quarter and year advance with it where they stand beside it.
    """

    def shifted(match: re.Match[str]) -> str:
        lead, word, month, separator, year, tail = match.groups()
        before = text[: match.start("word")]
        if (
            not _MONTHLY_BUSINESS.search(before)
            or _OTHER_BEFORE.search(before)
            or (not year and _OTHER_AFTER.match(text, match.end("month")))
        ):
            return match[0]
        for step in (-1, 0, 1):
            old_year, old_month = divmod(written_for + step, 12)
            if (int(year or old_year), int(month)) == (old_year, old_month + 1):
                new_year, new_month = divmod(wanted_for + step, 12)
                number = str(new_month + 1).zfill(2 if month[0] == "0" else 1)
                named_month = word + number + (f"{separator}{new_year}" if year else "")
                lead = _shift_periods(lead, written_for + step, wanted_for + step)
                tail = _shift_periods(tail, written_for + step, wanted_for + step)
                return lead + named_month + tail
        return match[0]

    return _MONTH.sub(shifted, text)


def _shift_periods(text: str, old_month: int, new_month: int) -> str:
    """Replaces each quarter and year that contains the old month by that of the new one."""
    old_year, old_quarter = divmod(old_month // 3, 4)
    new_year, new_quarter = divmod(new_month // 3, 4)
    successors = {
        str(old_year): str(new_year),
        str(old_quarter + 1): str(new_quarter + 1),
        _ROMAN_QUARTERS[old_quarter]: _ROMAN_QUARTERS[new_quarter],
    }

    def shifted(period: re.Match[str]) -> str:
        if any(number.upper() not in successors for number in _NUMBER.findall(period[0])):
            return period[0]
        return _NUMBER.sub(lambda number: successors[number[0].upper()], period[0])

    return re.sub(_QUARTER_OR_YEAR, shifted, text, flags=re.I)


def month_changes(
    agenda: Sequence[AgendaItemRow], earlier: Sequence[AgendaItemRow]
) -> Iterator[MonthChange]:
    """Yields the changed months of each title and motion that otherwise repeats an earlier one."""
    for field in ("title", "motion"):
        unpaired_texts = [getattr(item, field) or "" for item in earlier]
        for item in agenda:
            text = getattr(item, field) or ""
            if (source := _same_but_for_months(text, unpaired_texts)) is None:
                continue
            unpaired_texts.remove(source)
            for old_month, new_month in _differing_months(source, text):
                yield MonthChange(
                    item_id=item.id,
                    field=field,
                    start=new_month.start(),
                    text=new_month[0],
                    was=old_month[0],
                )


def _differing_months(old_text: str, new_text: str) -> list[tuple[re.Match[str], re.Match[str]]]:
    """Pairs the months that two texts name, in order, and returns the pairs that differ."""
    month_pairs = zip(_MONTH.finditer(old_text), _MONTH.finditer(new_text), strict=True)
    return [(old, new) for old, new in month_pairs if old[0] != new[0]]


def _same_but_for_months(text: str, candidates: Iterable[str]) -> str | None:
    def between_months(wording: str) -> list[str]:
        # `split` also returns the groups of each match, which the step skips.
        return _MONTH.split(wording)[:: _MONTH.groups + 1]

    text_parts = between_months(text)
    return next(
        (candidate for candidate in candidates if between_months(candidate) == text_parts), None
    )
