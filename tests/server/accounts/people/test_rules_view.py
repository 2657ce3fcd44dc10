"""The rules page is wholly in Vietnamese: no English enum value reaches a reader."""

import ast
import re
from datetime import date
from functools import cache
from pathlib import Path

import pytest

from server.accounts.people.rules_view import format_value, rules_in_force
from tests.support.desk import Desk
from voting.rules_data import ENTRIES

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[4]
TODAY = date(2026, 11, 23)


@cache
def words_of_the_code() -> set[str]:
    """Returns the English words used in the enum values of `voting` and `server`."""
    words: set[str] = set()
    for path in (*ROOT.glob("voting/*.py"), *ROOT.glob("server/**/*.py")):
        source = path.read_text("utf-8")
        if "Enum" not in source:
            continue
        for node in ast.walk(ast.parse(source)):
            if not isinstance(node, ast.ClassDef):
                continue
            if not any(isinstance(base, ast.Name) and "Enum" in base.id for base in node.bases):
                continue
            for line in node.body:
                if isinstance(line, ast.Assign) and isinstance(line.value, ast.Constant):
                    words |= set(re.split("[_-]", str(line.value.value)))
    return {word for word in words if len(word) > 2}


def english(text: str) -> set[str]:
    return set(re.findall(r"\w+", text.casefold().replace("_", " "))) & words_of_the_code()


def test_english_word_detector_finds_known_enum_values() -> None:
    assert {"suspended", "open", "official", "discipline", "present"} <= words_of_the_code()
    assert english("suspended, prosecuted") == {"suspended", "prosecuted"}


def test_all_rule_values_are_displayed_in_vietnamese() -> None:
    read = [(rule.key, f"{format_value(rule.key, rule.value)}. {rule.note_vi}") for rule in ENTRIES]
    assert len(read) > 60
    assert not [(key, words) for key, words in read if english(words) or "_" in words]


async def words_today(desk: Desk) -> dict[str, str]:
    shown = await desk.services.database.read(rules_in_force, TODAY)
    return {rule.key: rule.words for rule in shown.rules}


async def test_numeric_rule_values_are_displayed_with_units(desk: Desk) -> None:
    words = await words_today(desk)
    assert words["chair.takeover_seconds"] == "60 giây"
    assert words["session.regular_day"] == "ngày 3 hằng tháng"
    assert not [key for key, text in words.items() if text.isdecimal()]


async def test_attendance_rule_displays_barred_member_categories(desk: Desk) -> None:
    words = await words_today(desk)
    assert words["attendance.barred"] == (
        "bị đình chỉ sinh hoạt; bị khởi tố, truy tố hoặc tạm giam"
    )
