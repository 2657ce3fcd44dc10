"""Capitalises names in a transcript, and learns from users' corrections to them. Pure."""

import string
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import groupby

from server.base.texts import say
from server.recordings.transcription.models import Transcript, Utterance
from server.recordings.transcription.spelling import find_phrase, normalise_syllable, syllables

MAX_NAMES = 300  # corrections stored per cell; the oldest are dropped first
MAX_NAME_SYLLABLES = 5
MIN_MISHEARD_SYLLABLES = 2
CONTEXT_SYLLABLES = 2  # stored in front of a one-syllable name
_SENTENCE_ENDS = (".", "?", "!", "…", ":")


class Capitaliser:
    """Capitalises the start of a text and the names on the roster."""

    def __init__(self, roster: Iterable[str]) -> None:
        comrade = say("words.comrade")
        forms = (form for name in roster for form in (name, f"{comrade} {name.rpartition(' ')[2]}"))
        self._spellings = {syllables(form): form.split() for form in forms if len(form.split()) > 1}
        self._first_syllables = {key[0] for key in self._spellings if key}

    def is_member_name(self, heard: Iterable[str]) -> bool:
        """Whether these syllables name a member."""
        return tuple(heard) in self._spellings

    def __call__(self, text: str) -> str:
        parts = text.split()
        keys = tuple(map(normalise_syllable, parts))
        for start, key in enumerate(keys):
            if key in self._first_syllables:
                self._capitalise_names_at(start, keys, parts)
        return _capitalise_first(" ".join(parts))

    def _capitalise_names_at(self, start: int, keys: tuple[str, ...], parts: list[str]) -> None:
        """Capitalises, in `parts`, each name of two or more syllables that begins at `start`."""
        for end in range(start + 2, start + MAX_NAME_SYLLABLES + 1):
            spelling = self._spellings.get(keys[start:end], ())
            for index, word in enumerate(spelling, start):
                if word[0].isupper() and index < len(parts):
                    parts[index] = _capitalise_first(parts[index])


def apply_name_corrections(text: str, names: Mapping[str, str]) -> str | None:
    """Applies the learnt name corrections; None if none applies."""
    parts = text.split()
    keys = [normalise_syllable(part) for part in parts]
    for misheard_name, correct_name in names.items():
        misheard_syllables = misheard_name.split()
        for start in reversed(find_phrase(misheard_syllables, keys)):
            parts[start : start + len(misheard_syllables)] = correct_name.split()
            keys[start : start + len(misheard_syllables)] = [""] * len(
                correct_name.split()
            )  # prevents a second correction
    return None if parts == text.split() else " ".join(parts)


def apply_correction(text: Transcript, mended: Utterance) -> Transcript:
    """Applies a user's correction, and fixes the same misheard names in other utterances.

    Corrections learnt earlier from the same syllables are dropped, which undoes a wrong one.
    """
    recognised_syllables = syllables(mended.text)
    corrected_syllables = syllables(mended.said)
    valid_corrections = {
        misheard_name: correct_name
        for misheard_name, correct_name in text.names.items()
        if not find_phrase(misheard_name.split(), recognised_syllables)
        or find_phrase(syllables(correct_name), corrected_syllables)
    }
    # One member mistaken for another, once, must not rename them everywhere.
    members = Capitaliser(text.roster)
    corrections = learn_name_corrections(mended.text, mended.said).items()
    new_corrections = {
        misheard_name: correct_name
        for misheard_name, correct_name in corrections
        if not members.is_member_name(misheard_name.split())
    }
    names = dict(list((valid_corrections | new_corrections).items())[-MAX_NAMES:])

    def correct_line(line: Utterance) -> Utterance:
        if line.id == mended.id:
            return mended
        if line.mended_by or names == text.names:
            return line
        return line.model_copy(update={"mended": apply_name_corrections(line.text, names)})

    utterances = list(map(correct_line, text.utterances))
    changed_ids = {
        line.id
        for line, original in zip(utterances, text.utterances, strict=True)
        if line != original
    }
    advice = [entry.without(changed_ids) for entry in text.advice]
    return text.model_copy(update={"names": names, "utterances": utterances, "advice": advice})


def learn_name_corrections(heard: str, written: str) -> dict[str, str]:
    """Maps misheard syllables to the capitalised names that a user wrote in their place.

    A one-syllable name includes the two syllables before it, since "xen" alone is also a word.
    """
    heard_syllables = syllables(heard)
    words = [word for word in written.split() if normalise_syllable(word)]
    borders = _matching_borders(heard_syllables, [normalise_syllable(word) for word in words])
    names = {}
    for start, end in _capitalised_runs(words):
        name = words[start:end]
        first = start
        if len(name) == 1:
            if start == 0 or words[start - 1].endswith(_SENTENCE_ENDS):
                continue  # capitalised only as the start of a sentence
            first = max(0, start - CONTEXT_SYLLABLES)
            context = [word.lower() for word in words[first:start]]
            name = context + name
        if first not in borders or end not in borders or len(name) > MAX_NAME_SYLLABLES:
            continue
        misheard_name = heard_syllables[borders[first] : borders[end]]
        if MIN_MISHEARD_SYLLABLES <= len(misheard_name) <= MAX_NAME_SYLLABLES:
            bare_words = [word.strip(string.punctuation) for word in name]
            names[" ".join(misheard_name)] = " ".join(bare_words)
    return names


def _matching_borders(
    heard_syllables: Sequence[str], written_syllables: Sequence[str]
) -> dict[int, int]:
    """Maps positions between written syllables to the same positions between heard syllables.

    Where a stretch was replaced by one of another length, only its two ends correspond. If
    "a b c" was heard and "a x y c" was written, the result is {0: 0, 1: 1, 3: 2, 4: 3}.
    """
    matcher = SequenceMatcher(None, heard_syllables, written_syllables, autojunk=False)
    borders = {}
    for _, heard_start, heard_end, written_start, written_end in matcher.get_opcodes():
        length = written_end - written_start
        if heard_end - heard_start == length:
            for offset in range(length + 1):
                borders[written_start + offset] = heard_start + offset
        else:
            borders[written_start] = heard_start
            borders[written_end] = heard_end
    return borders


def _capitalised_runs(words: Sequence[str]) -> Iterator[tuple[int, int]]:
    """Yields the start and end of each run of capitalised words that lies within one sentence."""
    for is_capitalised, run in groupby(range(len(words)), lambda index: words[index][0].isupper()):
        indexes = list(run)
        start = indexes[0]
        end = indexes[-1] + 1
        if is_capitalised and not any(
            word.endswith(_SENTENCE_ENDS) for word in words[start : end - 1]
        ):
            yield start, end


def _capitalise_first(text: str) -> str:
    return text[:1].upper() + text[1:]
