"""Normalisation and sorting of names (of all Việt Nam's peoples) and phone numbers."""

import re
import unicodedata
from collections import Counter
from collections.abc import Collection
from typing import Literal, Protocol

DEFAULT_INSTALLATION_NAME = "Sinh hoạt chi bộ trực tuyến"
UNNAMED_COMMITTEE = "Cấp ủy cấp trên"
MAX_MARKS = 30  # on one letter
_MIN_NAME_LENGTH = 2  # characters
_MAX_NAME_LENGTH = 80
_FOREIGN_LETTER_RANK = 100  # added to a code point, so that it sorts after all of _LETTERS
_LETTERS = "aăâbcdđeêfghijklmnoôơpqrstuưvwxyz"
_MARKS = "\u0306\u0302\u031b"  # breve, circumflex, horn: they make another letter
_TONES = "\u0300\u0309\u0303\u0301\u0323"  # huyền, hỏi, ngã, sắc, nặng: in dictionary order
ETH = str.maketrans("ÐðƉɖ", "ĐđĐđ")  # letters of other languages that look like đ
_QUOTES = "'’‘ʼʻ`´′"  # H' Hen, H’Hen, H‘Hen: whichever the keyboard or Word has made
# Unicode has no single character for some letters, as the ô̆ of Ê Đê: marks follow them.
_WORD = r"(?:[^\W\d_ʼʻ][\u0300-\u036f]*)+"
_NAME = re.compile(rf"{_WORD}(?:[ .{_QUOTES}-]{{1,2}}{_WORD})*\.?")
# A name and the letter that tells namesakes apart. A and E are also given names, so they count
# only after three words. In `Lò Văn B` and `Lò Thị B`, the letter is the given name.
_LETTERED = re.compile(r"(\S+ (?!(?:văn|thị) .$)\S+(?= [bcdđgh]$)|\S+(?: \S+){2,}) [a-eđgh]", re.I)
_QUOTE = re.compile(rf"\s*[{_QUOTES}]\s*")
# Invisible characters pasted from phones, and Word's soft hyphen.
_HIDDEN = re.compile(r"[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]")
_VIETNAMESE_PHONE = re.compile(r"0[1-9]\d{8}|02\d{9}")  # only fixed lines have 11 digits
_FOREIGN_PHONE = re.compile(r"\+[1-9]\d{7,14}")  # E.164
# A country's calling code and the zero that is dialled only inside that country. In the countries
# of the lookahead a leading zero belongs to the number.
_CALLING_CODE = re.compile(
    r"(\+(?!39|37[89]|22[59]|24[12])"
    r"(?>[17]|2[07]|3[0-46]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3}))0?(\d+)"
)


def normalized(form: Literal["NFC", "NFD", "NFKC"], text: str) -> str:
    """Applies Unicode normalisation in linear time, keeping at most 30 marks on a letter.

    Sorting a megabyte of combining marks would take minutes. No language needs more than the limit
    (Unicode Standard Annex 15, Stream-Safe Text Format).
    """
    if text.isascii():
        return text
    chars = []
    marks_in_a_row = 0
    for char in text:
        marks_in_a_row = marks_in_a_row + 1 if unicodedata.combining(char) else 0
        if marks_in_a_row <= MAX_MARKS:
            chars.append(char)
    return unicodedata.normalize(form, "".join(chars))


def normalise_name(text: str) -> str | None:
    """Returns a person's name in NFC with single spaces, or None if it is invalid."""
    name = " ".join(_HIDDEN.sub("", normalized("NFC", text)).translate(ETH).split())
    return (
        name
        if _MIN_NAME_LENGTH <= len(name) <= _MAX_NAME_LENGTH and _NAME.fullmatch(name)
        else None
    )


def same_name(first: str, second: str) -> bool:
    """Compares names, ignoring word order, apostrophe style and tone position (Hòa, Hoà)."""
    return sorted(canonical_spelling(first).split()) == sorted(canonical_spelling(second).split())


def is_respelling(first: str, second: str) -> bool:
    """Whether one name is likely a correction of the other, and not another person's.

    Diacritics, the order of words and a namesake's letter may differ, or one word by a slip: two
    letters swapped or, except in the given name, one letter wrong, missing or added.
    """
    first_words = fold_for_matching(without_namesake_letter(first)).split()
    second_words = fold_for_matching(without_namesake_letter(second)).split()
    if sorted(first_words) == sorted(second_words):
        return True
    if len(first_words) != len(second_words):
        return False
    differing_pairs = [(a, b) for a, b in zip(first_words, second_words, strict=True) if a != b]
    if len(differing_pairs) != 1:
        return False
    shorter_word, longer_word = sorted(differing_pairs[0], key=len)
    if sorted(shorter_word) == sorted(longer_word):
        return True
    has_same_given_name = first_words[-1] == second_words[-1]
    return has_same_given_name and _differ_by_one_letter(shorter_word, longer_word)


def _differ_by_one_letter(shorter_word: str, longer_word: str) -> bool:
    """Checks if one letter was added (`van`, `vang`) or replaced (`van`, `vin`)."""
    for index in range(len(longer_word)):
        longer_rest = longer_word[:index] + longer_word[index + 1 :]
        shorter_rest = shorter_word[:index] + shorter_word[index + 1 :]
        if longer_rest in (shorter_word, shorter_rest):
            return True
    return False


def canonical_spelling(name: str) -> str:
    """Normalises a name for comparison: lower case, with each word's tone after its letters."""
    words = _QUOTE.sub("'", normalized("NFC", name).translate(ETH).casefold()).split()
    return " ".join(_tone_last(word) for word in words)


def without_namesake_letter(name: str) -> str:
    """Strips the letter that tells namesakes apart: in `Lò Văn An B`, but not `Vàng Thị A`."""
    match = _LETTERED.fullmatch(name)
    return match[1] if match else name


class Listed(Protocol):
    @property
    def id(self) -> str: ...
    @property
    def name(self) -> str: ...
    @property
    def phone(self) -> str: ...


def namesake_labels(people: Collection[Listed]) -> dict[str, str]:
    """Returns, by id, each shared name with the end of its bearer's number: `Lò Văn Em (0142)`.

    A session numbers namesakes by its roster instead, which the committee's register lacks.
    """
    names = Counter(person.name.casefold() for person in people)
    endings = Counter((person.name.casefold(), person.phone[-4:]) for person in people)

    def mark(person: Listed) -> str:
        ending = person.phone[-4:]
        is_unique = endings[person.name.casefold(), ending] == 1
        return (ending if is_unique else person.phone) or f"#{person.id[-4:]}"

    namesakes = [person for person in people if names[person.name.casefold()] > 1]
    return {person.id: f"{person.name} ({mark(person)})" for person in namesakes}


def name_order(name: str) -> tuple[object, ...]:
    """Returns a sort key in Vietnamese order: given name (the last word), then full name."""
    full_name = _fold_case(name)
    given_name = without_namesake_letter(full_name).rpartition(" ")[2]
    return (*_word_order(given_name), tuple(map(_word_order, full_name.split())))


def title_order(title: str) -> tuple[object, ...]:
    """Returns a sort key for names of cells and offices: word by word, numbers by value."""
    return tuple(
        (0, int(word), ()) if word.isdecimal() else (1, 0, _word_order(word))
        for word in _fold_case(title).split()
    )


def normalise_phone(text: str) -> str | None:
    """Normalises a phone number to `0912345678`, or `+4915…` if foreign; None if invalid.

    Repairs spreadsheet damage: a mobile's lost 0 or +, a leading apostrophe, a trailing `.0`.
    """
    phone = _HIDDEN.sub("", normalized("NFKC", text)).strip().lstrip(_QUOTES)
    phone = re.sub(r"^(\d{8,})\.0$", r"\1", phone)  # a spreadsheet took it for a number
    phone = re.sub(r"[\s.\-()]", "", phone)
    # Replaces Việt Nam's calling code with 0, and restores the lost 0 of a mobile number.
    phone = re.sub(r"^(?:\+|00)84(?:0(?=\d{9,10}$))?|^(?:84)?(?=[35789]\d{8}$)", "0", phone)
    if not phone.isascii():
        return None
    if _VIETNAMESE_PHONE.fullmatch(phone):
        return phone
    phone = re.sub(r"^00", "+", phone)
    if parts := _CALLING_CODE.fullmatch(phone):
        calling_code, national_number = parts.groups()
        phone = calling_code + national_number
    return phone if _FOREIGN_PHONE.fullmatch(phone) else None


def stored_phone_forms(phone: str) -> list[str]:
    """Lists the forms a number may be stored in; before 0.3.0 foreign ones kept a trunk zero."""
    parts = _CALLING_CODE.fullmatch(phone)
    if not parts:
        return [phone]
    calling_code, national_number = parts.groups()
    return [phone, f"{calling_code}0{national_number}"]


def pasted_mail_address(text: str) -> str:
    """Extracts the address from `Name <address>` or `mailto:address`, minus hidden characters."""
    text = _HIDDEN.sub("", text).strip()
    match = re.fullmatch(r"[^<>@]*<([^<>]*)>", text)
    return (match[1] if match else text).removeprefix("mailto:")


def is_generated_number(phone: str) -> bool:
    """Whether this is a sign-in number generated for somebody without a telephone."""
    return re.fullmatch(r"[1-9][0-9]{5}", phone) is not None


def sign_in_number(text: str) -> str:
    """Normalises the typed phone number, or generated number, with which a person signs in."""
    return normalise_phone(text) or re.sub(r"[\s.\-]", "", text)


def fold_for_matching(text: str) -> str:
    """Folds text for matching: lower case, no diacritics or punctuation, single spaces."""
    base = normalized("NFD", text.casefold().replace("đ", "d"))
    letters = "".join(c for c in base if not unicodedata.combining(c))
    return " ".join(re.sub(r"[\W_]+", " ", letters).split())


def names_a_committee(name: str) -> bool:
    """Returns False for what stands in for a committee's name: the default, or a cell's name."""
    return name != DEFAULT_INSTALLATION_NAME and not fold_for_matching(name).startswith("chi bo ")


def committee_heading(name: str) -> str:
    """Returns what documents print for a committee, whose name may not have been entered."""
    return name if names_a_committee(name) else UNNAMED_COMMITTEE


def known_committee(name: str) -> str:
    """Returns what a form proposes as an issuer: the committee's name, or nothing if unknown."""
    return name if names_a_committee(name) else ""


def _tone_last(word: str) -> str:
    parts = unicodedata.normalize("NFD", word)
    tones = "".join(c for c in parts if c in _TONES)
    return "".join(c for c in parts if c not in _TONES) + tones


def _fold_case(name: str) -> str:
    return " ".join(normalized("NFC", name).translate(ETH).casefold().split())


def _word_order(word: str) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """Returns a word's Vietnamese sort key: letters first, then tones."""
    letters = []
    tones = []
    for char in word:
        if unicodedata.combining(char):
            continue  # belongs to the letter before it, which has no place of its own in the order
        parts = unicodedata.normalize("NFD", char)
        letter = unicodedata.normalize("NFC", parts[0] + "".join(c for c in parts if c in _MARKS))
        letters.append(
            _LETTERS.find(letter) if letter in _LETTERS else _FOREIGN_LETTER_RANK + ord(letter[0])
        )
        tones.append(next((1 + _TONES.index(c) for c in parts if c in _TONES), 0))
    return tuple(letters), tuple(tones)
