"""The English of the library's sentences and rules, and of stored sentences."""

import re
from string import Formatter

import pytest

from voting.rules import UNSAID
from voting.rules_data import ENTRIES
from voting.rules_english import rule_words
from voting.stored_english import recognise
from voting.texts import TEXTS, logged_text
from voting.translatable import translate

VIETNAMESE = re.compile("[À-ÖØ-öø-ưẠ-ỹ]")
TEMPLATES = [
    ("Do {name} ký.", "Signed by {name}."),
    ("Là {role}.", "Is {role}."),
    ("bí thư", "secretary"),
    ("Còn {n} ngày.", "{n} {n|day remains|days remain}."),
]


def test_every_built_in_note_source_and_criterion_has_english() -> None:
    for rule in (*ENTRIES, *UNSAID):
        for text in (rule.note_vi, rule.source, str(rule.value)):
            assert rule_words(text) == text
            english = translate(rule_words(text), "en")
            assert not VIETNAMESE.search(re.sub(r"QĐ/TW|\(đ\)", "", english)), rule.key


def test_the_words_of_a_ruling_are_not_translated() -> None:
    assert translate(rule_words("Chỉ thị 7 điều 2"), "en") == "Chỉ thị 7 điều 2"


def test_every_sentence_is_recognised_with_the_same_parameters_in_english() -> None:
    for code, (vi, en) in TEXTS.items():
        names = [{part[1] for part in Formatter().parse(text) if part[1]} for text in (vi, en)]
        assert names[0] == names[1], code
        params = {name: n for n, name in enumerate(sorted(names[0]), 10)}
        logged = logged_text(code.partition(".")[0], vi.format_map(params))
        assert translate(logged, "en") == en.format_map(params)


@pytest.mark.parametrize(
    ("stored", "english"),
    [
        ("Do An ký. Là bí thư.", "Signed by An. Is secretary."),
        ("Do bí thư ký.", "Signed by bí thư."),
        ("Do {role} \\1 ký.", "Signed by {role} \\1."),
        ("Còn 1 ngày. Còn 11 ngày.", "1 day remains. 11 days remain."),
        ("Do {n|a|b} ký.", "Signed by {n|a|b}."),
        ("Là TS. An.", "Is TS. An."),
        ("Do An ký. Câu lạ.", "Do An ký. Câu lạ."),
    ],
)
def test_stored_text_keeps_its_parameters_and_unknown_sentences(stored: str, english: str) -> None:
    text = recognise(stored, lambda: TEMPLATES, nested=["role"])
    assert (text, translate(text, "en")) == (stored, english)
