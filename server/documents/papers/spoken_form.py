"""Prepares an attachment's text for text-to-speech, split into short passages.

Speech synthesisers spell out or garble the abbreviations, Roman numerals and dates of Party
documents, so these are written out first.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from server.base.texts import catalogue, say
from server.documents.papers.text import TextBlock

MAX_PASSAGE = 400  # characters: about 25 seconds of speech, and a few seconds to synthesise

_TABLE = "voice.abbreviations."
_SHORT = {k.removeprefix(_TABLE): full for k, full in catalogue().items() if k.startswith(_TABLE)}
_ABBREVIATION = re.compile(
    rf"(?<!\w)({'|'.join(map(re.escape, sorted(_SHORT, key=len, reverse=True)))})(?!\w)"
)
_ROMAN = r"(?=[IVX])X{0,3}(?:IX|IV|V?I{0,3})"
# Alone, "V" and "X" are as often an initial or a tick.
_NUMBERED = re.compile(rf"(?i:\b(khóa|khoá|thứ|hội|phần|mục|chương|quý)) ({_ROMAN})\b")
_LABEL = re.compile(rf"({_ROMAN})[.)/-]?")
_DATE = re.compile(r"(?i)(?:ngày )?(?<![\d/])0?(\d\d?)[/.-]0?(\d\d?)[/.-](\d{4})\b")
_DAY = re.compile(r"(?i)\bngày 0?(\d\d?)/0?(\d\d?)\b(?!/)")
_MONTH = re.compile(r"(?i)\btháng 0?(\d\d?)/(\d{4})\b")
_HOUR = re.compile(r"\b([01]?\d|2[0-3])(?:h([0-5]\d)?|:([0-5]\d))(?!\w)")
_SHARE = re.compile(r"(?<![\d/])(\d+)/(\d+)(?![\d/])")
_BREAK = re.compile(r"(?<=[.!?;:])\s+|\n+")


@dataclass(frozen=True, slots=True)
class Passage:
    block: int  # its index in the paper's text
    words: str


def passages(blocks: Sequence[TextBlock], unread: Sequence[int] = ()) -> list[Passage]:
    """Splits a paper into passages to read aloud, without letterhead and signatures.

    It says where it skips a passage or one of the `unread` pages.
    """
    said: list[tuple[int, str]] = []
    if scanned := any(doubt.kind == "scanned" for block in blocks for doubt in block.doubts):
        said.append((0, say("voice.scanned")))
    skipped = list(unread)
    for index, block in enumerate(blocks):
        if not block.aside:
            said.append((index, f"{_spoken_label(block.label)} {spoken(block.text)}".strip()))
        doubts = {doubt.kind for doubt in block.doubts} - {"scanned"}
        if scanned and block.aside:
            doubts -= {"lost"}  # OCR's guesses at words that are not spoken
        kinds = {"skipped" if kind == "unread" else "doubtful" for kind in doubts}
        said += [(index, say(f"voice.{kind}")) for kind in sorted(kinds)]
        while skipped and (index + 1 == len(blocks) or skipped[0] < blocks[index + 1].page):
            said.append((index, say("voice.skipped_page", page=skipped.pop(0))))
    return [
        Passage(index, words)
        for index, text in said
        for words in _cut(text)
        if any(character.isalnum() for character in words)
    ]


def spoken(text: str) -> str:
    text = _DATE.sub(lambda m: say("voice.date", day=m[1], month=m[2], year=m[3]), text)
    text = _DAY.sub(lambda m: say("voice.day", day=m[1], month=m[2]), text)
    text = _MONTH.sub(lambda m: say("voice.month", month=m[1], year=m[2]), text)
    text = _HOUR.sub(lambda m: say("voice.hour", hour=m[1], minute=m[2] or m[3] or ""), text)
    text = _SHARE.sub(lambda m: say("voice.share", part=m[1], whole=m[2]), text)
    text = _NUMBERED.sub(lambda m: f"{m[1]} {_arabic(m[2])}", text)
    text = _ABBREVIATION.sub(lambda m: _SHORT[m[1]], text)
    # Piper takes what stands in double brackets for phonemes.
    return re.sub(r" +", " ", re.sub(r"[\[\]/|]|(?<=\d)-(?=[^\W\d])", " ", text))


def _spoken_label(label: str) -> str:
    if roman := _LABEL.fullmatch(label):
        return say("voice.section", number=_arabic(roman[1]))
    return f"{label.rstrip('.)/-')}." if any(char.isalnum() for char in label) else ""


def _arabic(roman: str) -> int:
    values = [{"I": 1, "V": 5, "X": 10}[letter] for letter in roman]
    return sum(-v if v < after else v for v, after in zip(values, [*values[1:], 0], strict=True))


def _cut(text: str) -> Iterator[str]:
    """Splits text into passages of whole sentences; a long sentence is cut between words."""
    passage = ""
    for sentence in _BREAK.split(text):
        long = len(sentence) > MAX_PASSAGE
        for piece in re.findall(rf"\S{{1,{MAX_PASSAGE}}}", sentence) if long else [sentence]:
            if passage and len(passage) + 1 + len(piece) > MAX_PASSAGE:
                yield passage
                passage = ""
            passage = f"{passage} {piece}".strip()
        if passage[-1:].isalnum():
            passage += "."  # a pause after a heading or a table's row
    if passage:
        yield passage
