"""Joins the characters of a PDF's text layer into words.

A PDF has only positions. Spaces, raised digits, fractions and struck text are inferred from them.
The characters that are passed in are changed in place.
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
_INTENDED_LETTERS = dict(zip("ƣƢÕÖ", "ưƯÒÚ", strict=True))
SPACE = 0.12  # of the font size: the least gap between words, beyond that between letters
CELL_GAP = 0.7  # of the font size: text that is further away may be in another cell
# The following distances and sizes are also shares of the font size.
SAME_BASELINE = 0.05  # baselines that are closer count as one
COLUMN_GAP = 1.8
MAX_LETTER_SPACING = 0.2  # a wider usual gap is not taken for condensed or expanded type
MIN_OVERTYPING = 0.3  # digits that overlap more were typed over each other
MAX_GAP_IN_WORD = 0.2
MIN_STRIKE_HEIGHT = 0.14  # above the baseline
MAX_STRIKE_HEIGHT = 0.5
SMALL_TYPE = 0.87  # of the neighbouring text's size
MIN_RISE = 0.18
MIN_DROP = 0.05
MAX_GAP_AT_GUESSED_SPACE = 0.06  # in the second reading, where PDFium guessed a space
MAX_GAP_ELSEWHERE = 0.5

MIN_GAPS_TO_MEASURE = 5  # a shorter run is assumed to have normal letter spacing
# Text is garbled if more than this share of its words has unknown characters,
MAX_UNKNOWN_SHARE = 0.1
# or if the accented words that are not Vietnamese syllables exceed all three of these limits.
MAX_MISSPELT_WORDS = 5
MAX_MISSPELT_SHARE_OF_ACCENTED = 0.4
MAX_MISSPELT_SHARE_OF_ALL = 0.2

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
    return _fix_miscoded_letters(list(_whole_words(pieces)))


def _runs(characters: list[Word]) -> Iterator[list[Word]]:
    """Splits the characters where the baseline changes or a column ends."""
    start = 0
    for index, (previous_char, char) in enumerate(pairwise(characters), 1):
        is_level = abs(char.baseline - previous_char.baseline) < SAME_BASELINE * previous_char.size
        if (
            not is_level
            or not -previous_char.size
            < char.left - previous_char.right
            < COLUMN_GAP * previous_char.size
        ):
            yield characters[start:index]
            start = index
    if characters:
        yield characters[start:]


def mark_struck(characters: list[Word], rules: list[Rule]) -> None:
    for run, rule in product(_runs(characters), rules):
        if MIN_STRIKE_HEIGHT < (run[0].baseline - rule.at) / run[0].size < MAX_STRIKE_HEIGHT:
            for char in run:
                char.struck = char.struck or rule.start < (char.left + char.right) / 2 < rule.end


def _pieces(run: list[Word]) -> Iterator[Word]:
    """Joins neighbouring characters that look alike, allowing for condensed or expanded spacing."""
    gaps = [
        (second.left - first.right) / first.size
        for first, second in pairwise(run)
        if second.attached
    ]
    usual_gap = median(gaps) if len(gaps) >= MIN_GAPS_TO_MEASURE else 0
    usual_gap = usual_gap if abs(usual_gap) < MAX_LETTER_SPACING else 0
    piece = run[0]
    for char in run[1:]:
        is_near = char.left - piece.right < (usual_gap + SPACE) * piece.size
        are_digits = (piece.text[-1] + char.text).isdecimal()
        is_overtyped = are_digits and piece.right - char.left > MIN_OVERTYPING * char.size
        char.attached = char.attached and is_near and not is_overtyped
        if char.attached and (char.struck, char.font) == (piece.struck, piece.font):
            piece.text = piece.text + char.text
            piece.right = max(piece.right, char.right)
        else:
            yield piece
            piece = char
    yield piece


def _convert_legacy_fonts(pieces: list[Word]) -> None:
    runs_by_line = {line: list(map(_font_run, line.words)) for line in lines_of(pieces)}
    document_font = unnamed_font(runs_by_line.values())
    for line, runs in runs_by_line.items():
        for piece, text in zip(line.words, unicode_runs(runs, document_font), strict=True):
            piece.text = text.strip()


def _font_run(piece: Word) -> FontRun:
    """The piece's text with the character codes of its legacy font restored, and its font."""
    text = piece.text
    encoding = legacy_font(piece.font)
    if encoding or re.search(r"[^\W\d][μ−](?!\d)", text):
        text = text.translate(_TCVN3_CODES)
    if encoding == "TCVN3":
        # TCVN3 gives ư the code of a soft hyphen, so a hyphen is ư if that makes a syllable.
        candidate = text.replace("-", "\xad")
        if len(text) > 1 and is_syllable(tcvn3_letters(candidate).strip(".,;:()")):
            text = candidate
    return text if piece.attached else f" {text}", piece.font


def _fix_miscoded_letters(words: list[Word]) -> list[Word]:
    """Corrects the wrong codes that Word 2007 and 2010 write for some letters in Times."""
    for word in words:
        if not word.text.isascii():
            word.text = _MISCODED.sub(lambda match: _INTENDED_LETTERS[match[0]], word.text)
    return words


def _with_fraction(pieces: list[Word], bar: Rule) -> list[Word]:
    """If the rule is a fraction's bar, replaces what stands over and under it by "2/3"."""
    nearby_pieces = [piece for piece in pieces if _is_at_height_of(bar, piece)]
    terms = [
        piece for piece in nearby_pieces if piece.right > bar.start + 1 and piece.left < bar.end - 1
    ]
    numerator = [piece for piece in terms if piece.baseline < bar.at]
    denominator = [piece for piece in terms if piece.baseline > bar.at + piece.size / 2]
    if not numerator or not denominator or not _bar_fits(bar, numerator, denominator):
        return pieces

    side_pieces = [piece for piece in nearby_pieces if piece not in terms]
    neighbour = next((piece for piece in side_pieces if _adjoins_bar(piece, bar)), None)
    stands_alone = not side_pieces and all(piece.text.isdigit() for piece in terms)
    if not neighbour and not stands_alone:
        return pieces

    text = f"{_term_text(numerator)}/{_term_text(denominator)}"
    template = neighbour or replace(numerator[0], baseline=bar.at + numerator[0].size / 4)
    fraction = replace(template, text=text, left=bar.start, right=bar.end, attached=False)
    return [fraction if piece is terms[0] else piece for piece in pieces if piece not in terms[1:]]


def _is_at_height_of(bar: Rule, piece: Word) -> bool:
    return -0.8 * piece.size < piece.baseline - bar.at < 1.5 * piece.size


def _bar_fits(bar: Rule, numerator: list[Word], denominator: list[Word]) -> bool:
    """Whether both terms are centred on the bar, and the bar is about as wide as the wider one."""
    boxes = [Box.around(piece.box for piece in term) for term in (numerator, denominator)]
    size = numerator[0].size
    are_centred = all(abs(box.left + box.right - bar.start - bar.end) < size / 2 for box in boxes)
    overhang = (bar.end - bar.start - max(box.width for box in boxes)) / size
    return are_centred and -0.2 < overhang < 0.6


def _adjoins_bar(piece: Word, bar: Rule) -> bool:
    """Unlike an underline or a border, a bar is at half the height of the letters beside it."""
    bar_height = (piece.baseline - bar.at) / piece.size
    gap = max(bar.start - piece.right, piece.left - bar.end)
    return 0.1 < bar_height < 0.5 and gap < piece.size


def _term_text(pieces: list[Word]) -> str:
    text = " ".join(word.text for word in _whole_words(pieces))
    return text if re.fullmatch(r"[\w.,]+", text) else f"({text})"


def _whole_words(pieces: list[Word]) -> Iterator[Word]:
    """Joins touching pieces into words, and writes raised or lowered pieces as "²" or "₂"."""
    for line in lines_of(pieces, CELL_GAP):
        words: list[Word] = []
        for at, piece in enumerate(line.words):
            last = words[-1] if words else None
            touches = last is not None and piece.left - last.right < MAX_GAP_IN_WORD * last.size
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


def _position(piece: Word, neighbours: list[Word]) -> Position:
    main_piece = max(neighbours, key=lambda word: (round(word.size), len(word.text)))
    rise = (main_piece.baseline - piece.baseline) / main_piece.size
    is_smaller = piece.size < SMALL_TYPE * main_piece.size
    if rise > MIN_RISE and (is_smaller or (piece.attached and piece.left > main_piece.left)):
        return "raised"
    return "lowered" if rise < -MIN_DROP and is_smaller else "normal"


def second_reading(characters: list[Word], word_starts: set[Word]) -> list[Word]:
    """The words as PDFium divides them, which guessed a space before the given characters.

    Small digits beside larger text are left out, so that their neighbours must stand alone.
    """
    words: list[Word] = []
    for last, char in pairwise([*characters[:1], *characters]):
        if words and _continues_word(last, char, follows_guessed_space=char in word_starts):
            words[-1].text = words[-1].text + char.text
            words[-1].right = char.right
        else:
            words.append(replace(char, attached=False))
    _convert_legacy_fonts(words)
    return [
        word
        for line in lines_of(_fix_miscoded_letters(words))
        for word in line.words
        if word.size > SMALL_TYPE * max(other.size for other in line.words)
    ]


def _continues_word(previous_char: Word, char: Word, *, follows_guessed_space: bool) -> bool:
    size = previous_char.size
    gap = (char.left - previous_char.right) / size
    max_gap = MAX_GAP_AT_GUESSED_SPACE if follows_guessed_space else MAX_GAP_ELSEWHERE
    are_letters = (previous_char.text + char.text).isalpha()
    max_shift = MIN_RISE if are_letters else SAME_BASELINE
    is_level = abs(char.baseline - previous_char.baseline) < max_shift * size
    return char.attached and -1 < gap < max_gap and is_level and char.struck == previous_char.struck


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
    unknown_count = sum(
        any(c == "\ufffd" or unicodedata.category(c) in ("Cc", "Co") for c in text[1:])
        for text in texts
    )
    latin_words = [
        run for text in texts for run in re.findall(r"[a-zA-Z\xa1-\u024f\u1e00-\u1eff]+", text)
    ]
    accented_words = [run for run in latin_words if not run.isascii() and not run.isupper()]
    misspelt_count = sum(not is_syllable(run) for run in accented_words)
    max_misspelt = max(
        MAX_MISSPELT_WORDS,
        MAX_MISSPELT_SHARE_OF_ACCENTED * len(accented_words),
        MAX_MISSPELT_SHARE_OF_ALL * len(latin_words),
    )
    return unknown_count > MAX_UNKNOWN_SHARE * len(texts) or misspelt_count > max_misspelt
