"""An English text that puts a count before a noun or verb chooses its form: `{n|day|days}`."""

import re
from collections.abc import Callable
from pathlib import Path

import pytest

from server.base.texts import english_catalogue
from server.verify import catalogue
from voting.texts import TEXTS

WEB_TEXTS = Path(__file__).parents[2] / "web/src/texts/en"

# Parameters that name something. In "{name} signs" the word with an s is no plural.
NOT_COUNT = re.compile(
    "at|body|by|cell|day|document|file|folder|host|issuer|last|line|name|number|person|phone|place|"
    "seq|share|source|table|url|user|value|version|wanted|what"
)
# Each pattern matches the start of a phrase whose count cannot be 1, for the reason beside it.
NEVER_ONE = {
    r"\{\w+\} (characters|pixels)": "no limit on a text or an image is that low",
    r"\{most\}|\{each\} photos": "a limit that is fixed in the code",
    r"\{base\} votes": "a secret vote has a counting board of several voters",
    r"\{tables\} tables": "the database has over a hundred",
    r"\{needed\} ports": "one call takes four",
    r"\{count\} dossiers here|\{n\} (bodies match|cells:)": "refused for being more than one",
    r"\{count\} (\w+ have the same|files of the recording are identical|people: )": (
        "it takes two to be alike or to share"
    ),
}

# A plural that follows one of these words does not belong to the count: "{n} of the members".
LINKING_WORD = (
    r"(?:a|after|an|and|as|at|before|by|for|from|has|in|is|of|on|or|per|that|the|to|was|with)\b"
)
UNIT = r"(?:h|min|s)\b"
NOT_PLURAL = r"(?:across|always|as|does|has|is|its|this|was)\b"
PLURAL_VERB = r"(?:are|do|have|remain|were)\b"
PLURAL = rf"(?!{NOT_PLURAL})(?:[a-z]+[a-rtv-z]s\b|people\b|{PLURAL_VERB})"
ADJECTIVES = rf"(?: (?!{LINKING_WORD}|{UNIT})[a-z-]+){{0,2}}?"
COUNTED_NOUN = r"(?: \{\w+\|[^}]*\}| of the \w+)"
COUNT_AND_PLURAL = re.compile(rf"\{{(\w+)\}}{ADJECTIVES}(?: {PLURAL}|{COUNTED_NOUN} {PLURAL_VERB})")
CHOICE = re.compile(r"\{\w+\|[^{|}]*\|[^{|}]*\}")


def web_texts() -> list[str]:
    sources = (file.read_text("utf-8") for file in sorted(WEB_TEXTS.glob("*.ts")))
    return [text for source in sources for _, text in re.findall(r"(['\"`])(.*?)\1", source)]


TABLES: dict[str, Callable[[], list[str]]] = {
    "server": lambda: list(english_catalogue().values()),
    "verifier": lambda: [row.en for row in map(catalogue.row_of, catalogue.keys())],
    "library": lambda: [english for _, english in TEXTS.values()],
    "web": web_texts,
}


def fixed_plurals(text: str) -> list[str]:
    """Returns the rest of a text from each count that is followed by a plural without a choice."""
    matches = COUNT_AND_PLURAL.finditer(text)
    return [text[match.start() :] for match in matches if not NOT_COUNT.fullmatch(match[1])]


@pytest.mark.parametrize("table", TABLES)
def test_no_count_is_followed_by_a_fixed_plural(table: str) -> None:
    texts = TABLES[table]()
    assert len(texts) > 50
    phrases = [phrase for text in texts for phrase in fixed_plurals(text)]
    assert not [phrase for phrase in phrases if not re.match("|".join(NEVER_ONE), phrase)]


@pytest.mark.parametrize("table", TABLES)
def test_no_plural_is_written_in_brackets(table: str) -> None:
    assert not [text for text in TABLES[table]() if re.search(r"\w\((s|es|ies)\)", text)]


@pytest.mark.parametrize("table", TABLES)
def test_every_choice_has_two_forms_without_parameters(table: str) -> None:
    assert not [text for text in TABLES[table]() if re.search(r"\{\w+\|", CHOICE.sub("", text))]


def test_every_exception_is_needed() -> None:
    texts = [text for table in TABLES.values() for text in table()]
    phrases = [phrase for text in texts for phrase in fixed_plurals(text)]
    assert not [rule for rule in NEVER_ONE if not any(re.match(rule, one) for one in phrases)]


@pytest.mark.parametrize(
    ("text", "is_found"),
    [
        ("{count} entries arrived", True),
        ("{n}/{base} official members", True),
        ("{left} remain.", True),
        ("{count} {count|entry|entries} were late", True),
        ("{n} of the members have paid", True),
        ("{count} {count|entry|entries} arrived", False),
        ("{n} of the members", False),
        ("{name} signs first", False),
    ],
)
def test_the_check_tells_a_fixed_plural_from_other_words(text: str, is_found: bool) -> None:
    assert bool(fixed_plurals(text)) == is_found
