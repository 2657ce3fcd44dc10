"""Capitalises names in a transcript, and learns from users' corrections to them. Pure."""

import string
from collections.abc import Iterable, Mapping
from difflib import SequenceMatcher
from itertools import groupby

from server.base.texts import say
from server.recordings.transcription.models import Transcript, Utterance
from server.recordings.transcription.spelling import find_phrase, normalise_syllable, syllables

MAX_NAMES = 300  # of a cell; the oldest go first
MAX_NAME_SYLLABLES = 5
_ENDS = (".", "?", "!", "…", ":")


class Capitaliser:
    """Capitalises the start of a text and the names on the roster."""

    def __init__(self, roster: Iterable[str]) -> None:
        comrade = say("words.comrade")
        forms = (form for name in roster for form in (name, f"{comrade} {name.rpartition(' ')[2]}"))
        self._written = {syllables(form): form.split() for form in forms if len(form.split()) > 1}
        self._firsts = {key[0] for key in self._written if key}

    def is_member_name(self, heard: Iterable[str]) -> bool:
        """Whether these syllables name a member."""
        return tuple(heard) in self._written

    def __call__(self, text: str) -> str:
        parts = text.split()
        keys = tuple(map(normalise_syllable, parts))
        for n in (n for n, key in enumerate(keys) if key in self._firsts):
            for end in range(n + 2, n + MAX_NAME_SYLLABLES + 1):
                for at, written in enumerate(self._written.get(keys[n:end], ()), n):
                    if written[0].isupper() and at < len(parts):
                        parts[at] = _capital(parts[at])
        return _capital(" ".join(parts))


def apply_name_corrections(text: str, names: Mapping[str, str]) -> str | None:
    """Applies the learnt name corrections; None if none applies."""
    parts = text.split()
    keys = [normalise_syllable(part) for part in parts]
    for misheard, written in names.items():
        wrong = misheard.split()
        for n in reversed(find_phrase(wrong, keys)):
            parts[n : n + len(wrong)] = written.split()
            keys[n : n + len(wrong)] = [""] * len(written.split())  # prevents a second correction
    return None if parts == text.split() else " ".join(parts)


def apply_correction(text: Transcript, mended: Utterance) -> Transcript:
    """Applies a user's correction, and fixes the same misheard names in other utterances.

    Corrections learnt earlier from the same syllables are dropped, which undoes a wrong one.
    """
    recognised_syllables = syllables(mended.text)
    corrected_syllables = syllables(mended.said)
    still_valid = {
        wrong: right
        for wrong, right in text.names.items()
        if not find_phrase(wrong.split(), recognised_syllables)
        or find_phrase(syllables(right), corrected_syllables)
    }
    # One member mistaken for another, once, must not rename them everywhere.
    members = Capitaliser(text.roster)
    learned = learn_name_corrections(mended.text, mended.said).items()
    new = {wrong: right for wrong, right in learned if not members.is_member_name(wrong.split())}
    names = dict(list((still_valid | new).items())[-MAX_NAMES:])

    def corrected(line: Utterance) -> Utterance:
        if line.id == mended.id:
            return mended
        if line.mended_by or names == text.names:
            return line
        return line.model_copy(update={"mended": apply_name_corrections(line.text, names)})

    utterances = list(map(corrected, text.utterances))
    changed = {new.id for new, old in zip(utterances, text.utterances, strict=True) if new != old}
    advice = [entry.without(changed) for entry in text.advice]
    return text.model_copy(update={"names": names, "utterances": utterances, "advice": advice})


def learn_name_corrections(heard: str, written: str) -> dict[str, str]:
    """Maps misheard syllables to the capitalised names that a user wrote in their place.

    A one-syllable name includes the two syllables before it, since "xen" alone is also a word.
    """
    old = syllables(heard)
    parts = [word for word in written.split() if normalise_syllable(word)]
    new = [normalise_syllable(word) for word in parts]
    where: dict[int, int] = {}  # the borders between syllables that both texts have
    for _, a, b, c, d in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        where |= {c + n: a + n for n in range(d - c + 1)} if b - a == d - c else {c: a, d: b}
    names = {}
    for capital, run in groupby(range(len(parts)), lambda n: parts[n][0].isupper()):
        numbers = list(run)
        first = numbers[0]
        end = numbers[-1] + 1
        if not capital or any(word.endswith(_ENDS) for word in parts[first : end - 1]):
            continue
        name = parts[first:end]
        if len(name) == 1:
            if first == 0 or parts[first - 1].endswith(_ENDS):
                continue  # capitalised only as the start of a sentence
            first = max(0, first - 2)
            name = [*(word.lower() for word in parts[first : end - 1]), *name]
        if first in where and end in where and len(name) <= MAX_NAME_SYLLABLES:
            wrong = old[where[first] : where[end]]
            if 2 <= len(wrong) <= MAX_NAME_SYLLABLES:
                names[" ".join(wrong)] = " ".join(word.strip(string.punctuation) for word in name)
    return names


def _capital(text: str) -> str:
    return text[:1].upper() + text[1:]
