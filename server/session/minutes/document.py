"""The format-independent document model: paragraphs and tables, before HTML or PDF.

It also formats dates and times in Vietnamese.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from server.base.texts import has_stop, say, wording_before
from server.base.times import VIETNAM
from server.session.minutes.origins import TypedText

# Where a document is dated: the commune whose body the cell reports to, if its name tells one.
_COMMUNE = re.compile(r"đảng ủy ((?:xã|phường|thị trấn|đặc khu) (.+))", re.I)


@dataclass(frozen=True, slots=True)
class Run:
    text: str
    bold: bool = False
    italic: bool = False


@dataclass(frozen=True, slots=True)
class Paragraph:
    runs: tuple[Run, ...]
    leads_in: bool = False  # it stays on one page with the next block


@dataclass(frozen=True, slots=True)
class Heading:
    text: str
    note: str = ""  # follows it in italics
    centred: bool = False


@dataclass(frozen=True, slots=True)
class Table:
    """A document's table of text cells. `weights` are the relative column widths."""

    weights: tuple[int, ...]
    head: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    # Only without `head`: row, column, height and width of each merged cell. Its text stands in
    # its first place, and the others are empty.
    merged: tuple[tuple[int, int, int, int], ...] = ()

    def cells(self, row: int) -> Iterator[tuple[int, int, range]]:
        """Yields the column, width and rows of each cell that begins in or crosses this row."""
        spans = {x: (w, range(y, y + h)) for y, x, h, w in self.merged if y <= row < y + h}
        column = 0
        while column < len(self.rows[row]):
            width, rows = spans.get(column, (1, range(row, row + 1)))
            yield column, width, rows
            column += width


@dataclass(frozen=True, slots=True)
class Aside:
    """Framed paragraphs whose heading is repeated on each page."""

    heading: str
    paragraphs: tuple[Paragraph, ...]


Block = Paragraph | Heading | Table | Aside


@dataclass(frozen=True, slots=True)
class Signature:
    """A document's signature block: the role lines in capitals, and the signer's name."""

    lines: tuple[str, ...]
    name: str


@dataclass(frozen=True, slots=True)
class Document:
    kind: str  # minutes, report
    superior: str
    issuer: str
    number: str
    place_date: str  # empty for minutes
    title: str
    subject: str
    addressee: str
    blocks: tuple[Block, ...]
    left: Signature | None
    recipients: tuple[str, ...]
    right: Signature
    footer: str
    annex: tuple[Block, ...] = ()  # on pages of its own, after the signatures


def paragraph(text: str, lead: str = "") -> Paragraph:
    """A paragraph; `lead` is its bold beginning."""
    runs = (Run(lead + " ", True),) if lead else ()
    return Paragraph((*runs, Run(text)) if text else runs)


def sentence[Words: (str, TypedText)](words: Words) -> Words:
    """Appends a full stop to typed text that lacks final punctuation."""
    if isinstance(words, TypedText):
        return words.map(sentence)
    return words if not words.strip() or has_stop(words.rstrip()) else words.rstrip() + "."


def plain(block: Paragraph | Heading) -> str:
    if isinstance(block, Heading):
        return f"{block.text} {block.note}" if block.note else block.text
    return "".join(run.text for run in block.runs)


def time_vi(time: datetime) -> str:
    local = time.astimezone(VIETNAM)
    return say("reports.time", hour=local.hour, minute=local.minute)


def moment_vi(time: datetime) -> str:
    """Formats a time in Vietnamese with seconds, as gaps in a recording are short."""
    second = time.astimezone(VIETNAM).second
    return say("reports.moment", time=time_vi(time), second=second)


def date_vi(time: datetime) -> str:
    """Formats a date by 05-HD/VPTW: days below 10 and months 1 and 2 get a leading zero."""
    local = time.astimezone(VIETNAM)
    month = f"{local.month:02d}" if local.month < 3 else str(local.month)
    return say("reports.date", day=local.day, month=month, year=local.year)


def place_date(committee: str, time: datetime) -> str:
    """Formats a document's place and date line; only the date if no commune is known."""
    date = date_vi(time)
    commune = _COMMUNE.fullmatch(committee)
    # Wording 0 never names the place.
    if commune is None or wording_before(1):
        return date[:1].upper() + date[1:]
    full, place = commune.groups()
    place = full[:1].upper() + full[1:] if place.isdecimal() else place
    return say("reports.place_date", place=place, date=date)


def superior_of(committee: str) -> str:
    """Returns the parent Party organisation's name for the letterhead, in capitals."""
    if committee.casefold().startswith("đảng ủy "):
        committee = "Đảng bộ " + committee[len("đảng ủy ") :]
    return committee.upper()


def percent_vi(part: int, whole: int) -> str:
    """Formats a percentage in Vietnamese, truncated to two decimals: 66,66%."""
    # Wording 0 has a space before the percent sign.
    sign = " %" if wording_before(1) else "%"
    if whole <= 0:
        return f"0{sign}"
    hundredths = part * 10000 // whole
    text = f"{hundredths // 100},{hundredths % 100:02d}".rstrip("0").rstrip(",")
    return f"{text}{sign}"
