"""The English catalogues, and what keeps a sentence translatable."""

import copy
import json
import pickle
import re
from pathlib import Path
from string import Formatter
from typing import Any

from sqlalchemy import literal, select

from server.base.interface_text import InterfaceText, translate_model
from server.base.model import Model
from server.base.texts import catalogue, english_catalogue, say
from server.store.database import Database
from voting.electorate import Exclusion
from voting.signing import canonical_bytes
from voting.translatable import join, transform, translate

# Tables and keys that serve only the log, documents, files, speech and messages that are sent.
RECORD_ONLY = Path(__file__).with_name("record_only.txt").read_text().split()
ABSENT = "không có mặt"


def parameters(text: str) -> set[tuple[str | None, ...]]:
    """Returns each parameter with its format. A plural such as `{n|day|days}` counts as `{n}`."""
    fields = (part[1:] for part in Formatter().parse(text))
    return {(name.partition("|")[0], spec, conversion) for name, spec, conversion in fields if name}


def test_every_text_is_translated_or_declared_as_record_only() -> None:
    current = {code for code in catalogue() if not re.search(r"\.wording\d+\.", code)}
    record = tuple(f"{name}." for name in RECORD_ONLY)
    left_out = {code for code in current if f"{code}.".startswith(record)}
    assert all(any(f"{code}.".startswith(name) for code in left_out) for name in record)
    assert set(english_catalogue()) == current - left_out


def test_no_vietnamese_text_is_copied_into_an_english_catalogue() -> None:
    same = [text for code, text in english_catalogue().items() if text == catalogue()[code]]
    assert not [text for text in same if re.search("[À-ỹ]", text)]


def test_both_languages_have_the_same_parameters() -> None:
    english = english_catalogue().items()
    assert not [code for code, text in english if parameters(text) != parameters(catalogue()[code])]


def test_a_count_chooses_the_english_plural() -> None:
    texts = [say("rule_number.box.fewest_ballots", n=n) for n in (0, 1, "1", 21)]
    english = [translate(text, "en") for text in texts]
    assert english == ["0 ballots", "1 ballot", "1 ballot", "21 ballots"]


def test_nested_sentences_are_translated_and_the_same_words_typed_are_not() -> None:
    both = transform(join([Exclusion.ABSENT.text_vi, "", ABSENT], ", "), str.capitalize)
    text = say("archive.fault.lost", name=join([both, "{x}"]))
    assert text == translate(text, "vi") == f"Mất: Không có mặt, {ABSENT} {{x}}."
    assert translate(text, "en") == f"Missing: Not present, {ABSENT} {{x}}."
    assert translate(copy.deepcopy(text), "en") == translate(text, "en")


async def test_a_sentence_is_stored_and_signed_as_plain_vietnamese(database_url: str) -> None:
    text = join([Exclusion.ABSENT.text_vi])
    assert json.dumps(text) == json.dumps(ABSENT)
    assert canonical_bytes({text: [text]}) == f'{{"{ABSENT}":["{ABSENT}"]}}'.encode()
    assert translate(pickle.loads(pickle.dumps(text)), "en") == ABSENT
    database = Database(database_url)
    try:
        assert await database.read(lambda conn: conn.scalar(select(literal(text)))) == ABSENT
    finally:
        database.close()


class Button(Model):
    labels: list[InterfaceText]
    body: dict[str, Any]


def test_only_marked_fields_are_translated() -> None:
    text = Exclusion.ABSENT.text_vi
    button = Button(labels=[text, ABSENT], body={"reason": text})
    shown = translate_model(button, "en")
    assert (shown.labels, shown.body) == (["not present", ABSENT], {"reason": ABSENT})
    assert button.labels == [ABSENT, ABSENT]
    assert type(button.model_dump(mode="json")["labels"][0]) is str  # as patches of lists require
