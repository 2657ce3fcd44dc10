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

_KEY_PREFIX = "voice.abbreviations."
_FULL_FORMS = {
    key.removeprefix(_KEY_PREFIX): full_form
    for key, full_form in catalogue().items()
    if key.startswith(_KEY_PREFIX)
}
_ABBREVIATION = re.compile(
    rf"(?<!\w)({'|'.join(map(re.escape, sorted(_FULL_FORMS, key=len, reverse=True)))})(?!\w)"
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

    The passages also tell the listener where a part or one of the `unread` pages is skipped.
    """
    return [
        Passage(passage.block, words)
        for passage in _unsplit_passages(blocks, unread)
        for words in _split_text(passage.words)
        if any(character.isalnum() for character in words)
    ]


def _unsplit_passages(blocks: Sequence[TextBlock], unread: Sequence[int]) -> Iterator[Passage]:
    """Yields each block's text, followed by the warnings about it and about skipped pages."""
    is_scanned = any(doubt.kind == "scanned" for block in blocks for doubt in block.doubts)
    if is_scanned:
        yield Passage(0, say("voice.scanned"))
    pages_to_announce = list(unread)
    for index, block in enumerate(blocks):
        if not block.aside:
            yield Passage(index, f"{_spoken_label(block.label)} {spoken(block.text)}".strip())
        for warning in _warnings(block, is_scanned=is_scanned):
            yield Passage(index, warning)
        is_last = index + 1 == len(blocks)
        while pages_to_announce and (is_last or pages_to_announce[0] < blocks[index + 1].page):
            yield Passage(index, say("voice.skipped_page", page=pages_to_announce.pop(0)))


def _warnings(block: TextBlock, *, is_scanned: bool) -> list[str]:
    doubts = {doubt.kind for doubt in block.doubts} - {"scanned"}
    if is_scanned and block.aside:
        doubts -= {"lost"}  # OCR's guesses at words that are not spoken
    kinds = {"skipped" if kind == "unread" else "doubtful" for kind in doubts}
    return [say(f"voice.{kind}") for kind in sorted(kinds)]


def spoken(text: str) -> str:
    """Writes out dates, times, fractions, Roman numerals and abbreviations."""
    text = _DATE.sub(lambda m: say("voice.date", day=m[1], month=m[2], year=m[3]), text)
    text = _DAY.sub(lambda m: say("voice.day", day=m[1], month=m[2]), text)
    text = _MONTH.sub(lambda m: say("voice.month", month=m[1], year=m[2]), text)
    text = _HOUR.sub(lambda m: say("voice.hour", hour=m[1], minute=m[2] or m[3] or ""), text)
    text = _SHARE.sub(lambda m: say("voice.share", part=m[1], whole=m[2]), text)
    text = _NUMBERED.sub(lambda m: f"{m[1]} {_roman_value(m[2])}", text)
    text = _ABBREVIATION.sub(lambda m: _FULL_FORMS[m[1]], text)
    # Piper takes what stands in double brackets for phonemes.
    return re.sub(r" +", " ", re.sub(r"[\[\]/|]|(?<=\d)-(?=[^\W\d])", " ", text))


def _spoken_label(label: str) -> str:
    if roman := _LABEL.fullmatch(label):
        return say("voice.section", number=_roman_value(roman[1]))
    return f"{label.rstrip('.)/-')}." if any(char.isalnum() for char in label) else ""


def _roman_value(roman: str) -> int:
    """A digit that precedes a greater one is subtracted: "XIV" is 10 - 1 + 5."""
    values = [{"I": 1, "V": 5, "X": 10}[letter] for letter in roman]
    total = 0
    for value, next_value in zip(values, [*values[1:], 0], strict=True):
        total += -value if value < next_value else value
    return total


def _split_text(text: str) -> Iterator[str]:
    """Splits text into passages of whole sentences; a long sentence is cut between words."""
    passage = ""
    for sentence in _BREAK.split(text):
        is_too_long = len(sentence) > MAX_PASSAGE
        pieces = re.findall(rf"\S{{1,{MAX_PASSAGE}}}", sentence) if is_too_long else [sentence]
        for piece in pieces:
            if passage and len(passage) + 1 + len(piece) > MAX_PASSAGE:
                yield passage
                passage = ""
            passage = f"{passage} {piece}".strip()
        if passage[-1:].isalnum():
            passage += "."  # a pause after a heading or a table's row
    if passage:
        yield passage
