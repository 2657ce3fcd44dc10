"""Joins the characters of a PDF's text layer into words. Pure.

A PDF has only positions. Spaces, raised digits, fractions and struck text are inferred from them.
"""

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise, product
from statistics import median

from server.accounts.people.lists.legacy_fonts import tcvn3_letters
from server.accounts.people.lists.syllables import is_syllable
from server.documents.papers.fonts import FontRun, legacy_font, unicode_runs, unnamed_font
from server.documents.papers.formatting import Formatted, Position, written_out
from server.documents.papers.pdf.page_words import Box, Rule, Word, lines_of

_TCVN3_CODES = str.maketrans("μ−", "µ\xad")  # as PDF writers rename à and ư
_MISCODED = re.compile(r"[ƣƢ]|(?<=\b[HT])Õ(?=A\b)|(?<=\bPH)Õ(?=NG)|(?<=[HRX])Ö(?=(?:C|NG|Y)?\b)")
_MEANT = dict(zip("ƣƢÕÖ", "ưƯÒÚ", strict=True))
SPACE = 0.12  # of the font size: the least gap between words, beyond that between letters
CELL_GAP = 0.7  # of the font size: text that is further away may be in another cell
# Mathematical letters, and signs whose meaning depends on what stands under or around them.
_FORMULA = re.compile(r"[∑∏∫\u239b-\u23b3\ufffd\U0001d400-\U0001d7cd]|√.|\w[\ue000-\uf8ff]")


def words_of(characters: list[Word], rules: list[Rule]) -> list[Word]:
    """Builds words from characters in drawing order; `attached` is False after a typed space."""
    pieces: list[Word] = []
    for run in _runs(characters):
        pieces += _pieces(run)
    _convert_legacy_fonts(pieces)
    for rule in rules:
        pieces = _with_fraction(pieces, rule)
    return _respelled(list(_whole_words(pieces)))


def _runs(characters: list[Word]) -> Iterator[list[Word]]:
    """Splits the characters where the baseline changes or a column ends."""
    start = 0
    for at, (last, char) in enumerate(pairwise(characters), 1):
        level = abs(char.baseline - last.baseline) < 0.05 * last.size
        if not level or not -last.size < char.left - last.right < 1.8 * last.size:
            yield characters[start:at]
            start = at
    if characters:
        yield characters[start:]


def mark_struck(characters: list[Word], rules: list[Rule]) -> None:
    for run, rule in product(_runs(characters), rules):
        if 0.14 < (run[0].baseline - rule.at) / run[0].size < 0.5:
            for char in run:
                char.struck = char.struck or rule.start < (char.left + char.right) / 2 < rule.end


def _pieces(run: list[Word]) -> Iterator[Word]:
    """Joins neighbouring characters that look alike, allowing for condensed or expanded spacing."""
    gaps = [(b.left - a.right) / a.size for a, b in pairwise(run) if b.attached]
    usual = median(gaps) if len(gaps) > 4 else 0
    usual = usual if abs(usual) < 0.2 else 0
    piece = run[0]
    for char in run[1:]:
        near = char.left - piece.right < (usual + SPACE) * piece.size
        overtyped = (
            piece.text[-1] + char.text
        ).isdecimal() and piece.right - char.left > 0.3 * char.size
        char.attached = char.attached and near and not overtyped
        if char.attached and (char.struck, char.font) == (piece.struck, piece.font):
            piece.text = piece.text + char.text
            piece.right = max(piece.right, char.right)
        else:
            yield piece
            piece = char
    yield piece


def _convert_legacy_fonts(pieces: list[Word]) -> None:
    def run(piece: Word) -> FontRun:
        renamed = legacy_font(piece.font) or re.search(r"[^\W\d][μ−](?!\d)", piece.text)
        text = piece.text.translate(_TCVN3_CODES) if renamed else piece.text
        if legacy_font(piece.font) == "TCVN3":  # its ư has the code of a soft hyphen
            horned = text.replace("-", "\xad")
            text = (
                horned
                if len(text) > 1 and is_syllable(tcvn3_letters(horned).strip(".,;:()"))
                else text
            )
        return text if piece.attached else f" {text}", piece.font

    lines = {line: list(map(run, line.words)) for line in lines_of(pieces)}
    unnamed = unnamed_font(lines.values())
    for line, runs in lines.items():
        for piece, text in zip(line.words, unicode_runs(runs, unnamed), strict=True):
            piece.text = text.strip()


def _respelled(words: list[Word]) -> list[Word]:
    """Corrects the wrong codes that Word 2007 and 2010 write for some letters in Times."""
    for word in words:
        if not word.text.isascii():
            word.text = _MISCODED.sub(lambda match: _MEANT[match[0]], word.text)
    return words


def _with_fraction(pieces: list[Word], bar: Rule) -> list[Word]:
    """If the rule is a fraction's bar, replaces what stands over and under it by "2/3"."""
    near = [p for p in pieces if -0.8 * p.size < p.baseline - bar.at < 1.5 * p.size]
    within = [p for p in near if p.right > bar.start + 1 and p.left < bar.end - 1]
    over = [p for p in within if p.baseline < bar.at]
    under = [p for p in within if p.baseline > bar.at + p.size / 2]
    if not over or not under:
        return pieces
    boxes = [Box.around(p.box for p in part) for part in (over, under)]
    size = over[0].size
    centred = all(abs(b.left + b.right - bar.start - bar.end) < 0.5 * size for b in boxes)
    if not centred or not -0.2 < (bar.end - bar.start - max(b.width for b in boxes)) / size < 0.6:
        return pieces
    # Unlike an underline or a border, the bar is at half the height of the letters beside it.
    beside = [p for p in near if p not in within]
    level = [
        p
        for p in beside
        if 0.1 < (p.baseline - bar.at) / p.size < 0.5
        and max(bar.start - p.right, p.left - bar.end) < p.size
    ]
    if not level and (beside or not all(p.text.isdigit() for p in within)):
        return pieces
    terms = [" ".join(word.text for word in _whole_words(part)) for part in (over, under)]
    text = "/".join(term if re.fullmatch(r"[\w.,]+", term) else f"({term})" for term in terms)
    model = level[0] if level else replace(over[0], baseline=bar.at + size / 4)
    fraction = replace(model, text=text, left=bar.start, right=bar.end, attached=False)
    return [fraction if p is within[0] else p for p in pieces if p not in within[1:]]


def _whole_words(pieces: list[Word]) -> Iterator[Word]:
    for line in lines_of(pieces, CELL_GAP):
        words: list[Word] = []
        for at, piece in enumerate(line.words):
            last = words[-1] if words else None
            touches = last is not None and piece.left - last.right < 0.2 * last.size
            piece.attached = piece.attached and touches
            if (position := _position(piece, line.words[max(0, at - 3) : at + 3])) != "normal":
                piece.text = next(written_out([Formatted(piece.text, position=position)]))[0]
            if last and piece.attached and last.struck == piece.struck:
                last.text = last.text + piece.text
                last.right = max(last.right, piece.right)
                last.size, last.baseline = max((w.size, w.baseline) for w in (last, piece))
            elif piece.text:
                words.append(replace(piece))
        yield from words


def _position(piece: Word, around: list[Word]) -> Position:
    main = max(around, key=lambda word: (round(word.size), len(word.text)))
    rise = (main.baseline - piece.baseline) / main.size
    smaller = piece.size < 0.87 * main.size
    if rise > 0.18 and (smaller or (piece.attached and piece.left > main.left)):
        return "raised"
    return "lowered" if rise < -0.05 and smaller else "normal"


def second_reading(characters: list[Word], guessed: set[Word]) -> list[Word]:
    """The words as PDFium divides them, which guessed a space before the given characters.

    Small digits beside larger text are left out, so that their neighbours must stand alone.
    """
    words: list[Word] = []
    for last, char in pairwise([*characters[:1], *characters]):
        gap = (char.left - last.right) / last.size
        level = (
            abs(char.baseline - last.baseline) < 0.05 * last.size
            or (last.text + char.text).isalpha()
        )
        spaced = not char.attached or not -1 < gap < (0.06 if char in guessed else 0.5)
        if (
            words
            and level
            and char.struck == last.struck
            and not spaced
            and abs(char.baseline - last.baseline) < 0.18 * last.size
        ):
            words[-1].text = words[-1].text + char.text
            words[-1].right = char.right
        else:
            words.append(replace(char, attached=False))
    _convert_legacy_fonts(words)
    return [
        word
        for line in lines_of(_respelled(words))
        for word in line.words
        if word.size > 0.87 * max(other.size for other in line.words)
    ]


def illegible(words: list[Word]) -> Iterator[Box]:
    """The places of formulas, unknown characters, ticked fields and overtyped numbers."""
    yield from (
        word.box.grown(word.size / 2)
        for word in words
        if _FORMULA.search(word.text) or "Dingbats" in word.font
    )
    numbers = sorted((w for w in words if re.search(r"\d", w.text)), key=lambda w: w.baseline)
    for at, word in enumerate(numbers):
        for other in numbers[at + 1 : at + 12]:
            overlap = min(word.right, other.right) - max(word.left, other.left)
            if other.baseline - word.baseline < word.size / 2 and overlap > word.size / 5:
                yield word.box


def is_garbled(words: list[Word]) -> bool:
    """Whether the extracted text is gibberish, as from a font with a wrong encoding."""
    texts = [unicodedata.normalize("NFC", word.text) for word in words if len(word.text) > 1]
    unknown = sum(
        any(c == "\ufffd" or unicodedata.category(c) in ("Cc", "Co") for c in text[1:])
        for text in texts
    )
    latin = [
        run for text in texts for run in re.findall(r"[a-zA-Z\xa1-\u024f\u1e00-\u1eff]+", text)
    ]
    marked = [run for run in latin if not run.isascii() and not run.isupper()]
    strange = sum(not is_syllable(run) for run in marked)
    return unknown > 0.1 * len(texts) or strange > max(5, 0.4 * len(marked), 0.2 * len(latin))
