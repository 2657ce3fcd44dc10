"""Short names: what people are called, lengthened until it tells them apart. Pure."""

import re
from collections import Counter
from collections.abc import Iterable
from functools import lru_cache

from server.base.names import canonical_spelling, fold_for_matching, without_namesake_letter

# Brackets hold a remark, and a guest's title follows a comma or a dash.
_REMARK = re.compile(r"\([^()]*\)|(?:,| [-–] ).*")
# What `namesake_labels` and a session's `distinct_names` add to a name that several people have.
_NAMESAKE_NUMBER = re.compile(r" \((?:số |[+#])?[\w-]*\d[\w-]*\)")
# In the Central Highlands a letter stands before the given name: Y Thim, H'Bia, K' Brêu, A Pớt.
_PREFIXES = ("y", "h", "k", "a")
_MIDDLE_NAMES = ("văn", "thị")  # they tell only a person's sex
# Ê-đê clans, which follow the given name, as `fold_for_matching` writes them.
_CLAN = re.compile(
    r"(?:adrong|alio|ayun|bkrong|buon (?:dap|krong|to|ya)|bya|eban|ecam|enuol|hdok|hmok|hwing"
    r"|kbuor|knul|kpa|ksor|ktla|ktul|mlo|nie)\b"
)


def short_name(name: str) -> str:
    """Returns what a person is called where nobody else can be meant."""
    return short_names([name])[name]


def short_names(names: Iterable[str]) -> dict[str, str]:
    """Returns, by full name, the shortest form of each that fits none of the others.

    People with the same full name differ only by the number that the caller has given them.
    """
    bare_names = {name: _without_remarks(name) for name in names}
    bearers = Counter(key for bare in set(bare_names.values()) for key in _forms(bare))
    shortened = {}
    for name, bare in bare_names.items():
        own_forms = (form for key, form in _forms(bare).items() if bearers[key] == 1)
        number = _NAMESAKE_NUMBER.search(name)
        shortened[name] = next(own_forms, bare) + (number[0] if number else "")
    return shortened


def _without_remarks(name: str) -> str:
    return " ".join(_REMARK.sub("", name).split()) or name


@lru_cache(maxsize=4096)  # every version of a session's view asks for the whole roster
def _forms(name: str) -> dict[str, str]:
    """Returns the ways to call a person, shortest first, by their spelling for comparison."""
    unlettered = without_namesake_letter(name)
    letter = name.removeprefix(unlettered)
    words = unlettered.split()
    forms = [" ".join(form) + letter for form in _called_words(words)] if words else []
    return {canonical_spelling(form): form for form in (*forms, name)}


def _called_words(words: list[str]) -> list[list[str]]:
    """Returns the given name, and then the given name with the word that usually specifies it."""
    own_words = _before_clan(words)
    if prefix_length := _prefixed_length(words):
        # An unknown clan is taken to begin right after the given name's first word.
        return [own_words if own_words != words else words[:prefix_length]]
    *earlier_words, given_name = own_words
    telling_words = [word for word in earlier_words if word.casefold() not in _MIDDLE_NAMES]
    return [[given_name], [*telling_words[-1:], given_name]]


def _before_clan(words: list[str]) -> list[str]:
    for place in range(1, len(words)):
        if _CLAN.match(fold_for_matching(" ".join(words[place : place + 2]))):
            return words[:place]
    return words


def _prefixed_length(words: list[str]) -> int:
    """Returns how many words a leading letter and the given name's first word are, or else 0."""
    letter, *joined = re.findall(r"[^-'’‘ʼʻ`´′]+", words[0].casefold()) or [""]
    if letter not in _PREFIXES or any(word.casefold() in _MIDDLE_NAMES for word in words[1:2]):
        return 0
    return 1 if joined else 2
