"""Converts text from the legacy Vietnamese font encodings TCVN3 and VNI to Unicode.

Without those fonts it shows as other letters. TCVN3 (also called ABC; its font
names begin with .Vn) encodes each letter with its tone as one character of the Western
code page. VNI encodes most as a letter and a character for the diacritics.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Literal

from server.accounts.people.lists.syllables import is_syllable

Font = Literal["TCVN3", "VNI"]

_TCVN3 = dict(
    zip(
        map(chr, range(0xA1, 0xFF)),
        "ĂÂÊÔƠƯĐăâêôơưđẰ\u0300\u0309\u0303\u0301\u0323àảãáạẲằẳẵắẴẮẦẨẪẤỀặầẩẫấậèỂẻẽéẹềểễếệìỉỄẾỒĩíịò"
        "ỔỏõóọồổỗốộờởỡớợùỖủũúụừửữứựỳỷỹýỵ",
        strict=True,
    )
)
_HUYEN = "\u0300"
_HOI = "\u0309"
_NGA = "\u0303"
_SAC = "\u0301"
_NANG = "\u0323"
_TONES = {"ø": _HUYEN, "û": _HOI, "õ": _NGA, "ù": _SAC, "ï": _NANG}
_CIRCUMFLEX = {"â": "", "à": _HUYEN, "å": _HOI, "ã": _NGA, "á": _SAC, "ä": _NANG}
_BREVE = {"ê": "", "è": _HUYEN, "ú": _HOI, "ü": _NGA, "é": _SAC, "ë": _NANG}
_VNI_ALONE = {"ñ": "đ", "ô": "ơ", "ö": "ư", "æ": "ỉ", "ó": "ĩ", "ò": "ị", "î": "ỵ"}


def _vni() -> dict[str, str]:
    """Builds the map from VNI characters and pairs to Unicode, in both letter cases."""
    pairs = {
        f"{letter}{mark}": letter + tone for letter in "aeouy" for mark, tone in _TONES.items()
    }
    pairs |= {old + mark: _VNI_ALONE[old] + t for old in "ôö" for mark, t in _TONES.items()}
    pairs |= {letter + m: letter + "\u0302" + t for letter in "aeo" for m, t in _CIRCUMFLEX.items()}
    pairs |= {"a" + mark: "a\u0306" + tone for mark, tone in _BREVE.items()}
    table = pairs | _VNI_ALONE
    table |= {old.upper(): new.upper() for old, new in table.items()}
    table |= {old[0].upper() + old[1:]: new[0].upper() + new[1:] for old, new in table.items()}
    return {old: unicodedata.normalize("NFC", new) for old, new in table.items()}


_VNI = _vni()
_VNI_PIECE = re.compile("|".join(sorted(map(re.escape, _VNI), key=len, reverse=True)))
_WORDS = re.compile(r"[^\W\d_\u0300-\u036f][^\s\d(),;:/.\-]*|[\u00a1-\u00ff][^\s\d(),;:/.\-]*")


def tcvn3_letters(text: str) -> str:
    return unicodedata.normalize("NFC", "".join(_TCVN3.get(char, char) for char in text))


def from_tcvn3(text: str) -> str:
    new = tcvn3_letters(text)
    # These fonts have no capitals with a tone: ".VnTimeH" draws the small letter as one.
    return re.sub(r"(?<!\S)[^\W\d_](?=[^\W\d_]*[^\W\d_])", lambda m: m[0].upper(), new)


def from_vni(text: str) -> str:
    return _VNI_PIECE.sub(lambda piece: _VNI[piece[0]], text)


CONVERT: Mapping[Font, Callable[[str], str]] = {"TCVN3": from_tcvn3, "VNI": from_vni}


def detect_font(texts: Iterable[str]) -> Font | None:
    """Returns the legacy font encoding that turns these garbled texts into Vietnamese, if any."""
    suspects = [text for text in texts if _could_be_old(text)][:200]
    garbled_count = _count_garbled(suspects)
    if not garbled_count:
        return None
    garbled_by_font = {
        font: _count_garbled(map(convert, suspects)) for font, convert in CONVERT.items()
    }
    font = min(garbled_by_font, key=lambda name: garbled_by_font[name])
    return font if garbled_by_font[font] * 4 <= garbled_count else None


def is_in_legacy_font(western: str, vietnamese: str) -> bool:
    """Returns whether a file is in a legacy font, given its text by each of the two code pages."""
    lines = western.splitlines()
    return detect_font(lines) is not None and _count_garbled(vietnamese.splitlines()[:1000]) > 0


def to_unicode(text: str, font: Font, *, names: bool = True) -> str:
    """Converts text from a legacy font encoding, unless it is not in that encoding."""
    if not _could_be_old(text):
        return text
    new = tcvn3_letters(text) if font == "TCVN3" and not names else CONVERT[font](text)
    return text if _count_garbled([new]) > _count_garbled([text]) else new


def is_mostly_unicode(texts: Sequence[str]) -> bool:
    """Returns whether most non-ASCII texts are Unicode rather than in a legacy font encoding."""
    non_ascii_texts = [text for text in texts if not text.isascii()]
    return 2 * sum(map(_could_be_old, non_ascii_texts)) < len(non_ascii_texts)


def is_strange(text: str) -> bool:
    return _count_garbled([text]) > 0


def _could_be_old(text: str) -> bool:
    """Returns whether text may be in a legacy font: not ASCII, but with only Latin-1 letters."""
    return not text.isascii() and all(char < "\u0100" or not char.isalpha() for char in text)


def _count_garbled(texts: Iterable[str]) -> int:
    """Counts the non-ASCII words that are not Vietnamese syllables."""
    words = (word for text in texts for word in _WORDS.findall(text[:200]))
    return sum(1 for word in words if not word.isascii() and not is_syllable(word))
