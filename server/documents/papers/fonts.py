"""Converts text in the legacy Vietnamese fonts to Unicode, for every file format. Pure.

A run's font names its encoding. Authors also type Unicode under a legacy font's name, so the
spelling of the words decides whether they are converted.
"""

import re
from bisect import bisect
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import accumulate, pairwise

from server.accounts.people.lists.legacy_fonts import (
    Font,
    detect_font,
    from_vni,
    is_mostly_unicode,
    tcvn3_letters,
)
from server.accounts.people.lists.syllables import is_syllable

FontRun = tuple[str, str]  # text, and the name of its font

# A PDF writes .VnTimeH as "ABCDEF+VnTimeH,Bold".
_FAMILY = re.compile(
    r"['\" ]*(?:[A-Z]{6}\+)?(.*?)(?:[-, ]*(?:Bold|Italic|Regular|Normal))*(?:[;'\"].*)?", re.DOTALL
)
_WORD = re.compile(r"(?:[^\W\d_]|[\xa1-\xff\u0300-\u036f])+")
_CONVERT = {"TCVN3": tcvn3_letters, "VNI": from_vni}


@lru_cache(256)
def _family(font: str) -> str:
    match = _FAMILY.fullmatch(font[:100])
    return match[1] if match else font


def legacy_font(font: str) -> Font | None:
    """Returns the encoding of the font with this name; None for a Unicode font."""
    family = _family(font)
    if family.upper().startswith("VNI"):
        return "VNI"
    return "TCVN3" if family.lower().startswith(".vn") or family.startswith("Vn") else None


def unnamed_font(paragraphs: Iterable[Sequence[FontRun]]) -> Font | None:
    """Returns the legacy encoding of a document whose fonts' names do not tell it."""
    texts = ["".join(text for text, font in runs if not legacy_font(font)) for runs in paragraphs]
    font = None if is_mostly_unicode(texts) else detect_font(texts)
    words = (word for text in texts for word in _WORD.findall(text))
    return font if font and sum(_is_legacy(word, font) is True for word in words) > 1 else None


def unicode_runs(runs: Sequence[FontRun], unnamed: Font | None = None) -> list[str]:
    """Returns the text of each run of a paragraph or line, in Unicode.

    `unnamed` is the document's `unnamed_font`.
    """
    unnamed = unnamed or unnamed_font([runs])
    fonts = [legacy_font(font) or unnamed for _, font in runs]
    if not any(fonts):
        return [text for text, _ in runs]
    paragraph_text = "".join(text for text, _ in runs)
    font_at = [font for (text, _), font in zip(runs, fonts, strict=True) for _ in text]
    letters = list(paragraph_text)
    for font in sorted({font for font in fonts if font}):
        words = [w for w in _WORD.finditer(paragraph_text) if font in font_at[w.start() : w.end()]]
        for word in _legacy_words(words, font):
            _convert_word(word, font, font_at, letters)
    spans = pairwise(accumulate((len(text) for text, _ in runs), initial=0))
    return [
        _in_case("".join(letters[start:end]), font)
        for (start, end), (_, font) in zip(spans, runs, strict=True)
    ]


def _convert_word(
    word: re.Match[str], font: Font, font_at: list[Font | None], letters: list[str]
) -> None:
    """Converts a word within `letters`, which has one entry for each character of the paragraph.

    A letter and its diacritics may be two characters, even in two runs. The first entry then takes
    the converted letter and the second becomes empty, so that the runs keep their positions.
    """
    convert = _CONVERT[font]
    for index in range(*word.span()):
        if not letters[index] or not (font_at[index] == font or _is_legacy(word[0], font)):
            continue
        converted_pair = convert(word.string[index : index + 2])
        if index + 1 < word.end() and len(converted_pair) == 1:
            letters[index : index + 2] = converted_pair, ""
        else:
            letters[index] = convert(word.string[index])


def _in_case(text: str, font: str) -> str:
    """.VnTimeH and the other TCVN3 fonts that end in H draw every letter as a capital."""
    return text.upper() if legacy_font(font) == "TCVN3" and _family(font).endswith("H") else text


def _legacy_words(words: list[re.Match[str]], font: Font) -> list[re.Match[str]]:
    """Selects the words to convert. One that reads well both ways follows its neighbours."""
    verdicts = {
        index: verdict
        for index, w in enumerate(words)
        if (verdict := _is_legacy(w[0], font)) is not None
    }
    verdict_indices = list(verdicts)
    is_mostly_legacy = 2 * sum(verdicts.values()) > len(verdicts)
    if not verdict_indices or (is_mostly_legacy and all(max(word[0]) <= "\xff" for word in words)):
        return words

    def should_convert(index: int) -> bool:
        position = bisect(verdict_indices, index)
        neighbours = verdict_indices[max(position - 1, 0) : position + 1]
        if (
            index not in verdicts and words[index][0].islower()
        ):  # what is typed in later is mostly a name
            return any(verdicts[place] for place in neighbours)
        return verdicts[min(neighbours, key=lambda place: (abs(place - index), verdicts[place]))]

    return [word for index, word in enumerate(words) if should_convert(index)]


@lru_cache(8192)
def _is_legacy(word: str, font: Font) -> bool | None:
    """Whether the spelling shows that a word is in this encoding; None if it shows nothing."""
    is_valid_as_typed = is_syllable(word)
    is_valid_converted = is_syllable(_CONVERT[font](word))
    if (
        is_valid_as_typed != is_valid_converted and len(word) > 1
    ):  # alone, × is as likely a sign as TCVN3's ì
        return is_valid_converted
    return False if max(word) > "\xff" else None
