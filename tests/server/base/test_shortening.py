import random
import unicodedata

import pytest

from server.base.user_text import distinct_name, shorten


@pytest.mark.parametrize(
    ("text", "keep_end", "short"),
    [
        ("Thu đảng phí quý bốn", 0, "Thu đảng phí quý bốn"),
        ("Thu đảng phí, nộp cấp trên", 0, "Thu đảng phí, nộp…"),
        ("Báo cáo kết quả năm, phần 2", 7, "Báo cáo kết… phần 2"),
        ("x" * 30, 4, "x" * 15 + "…xxxx"),
    ],
)
def test_shortening_cuts_between_words_and_adds_ellipsis(text: str, keep_end: int, short: str):
    assert shorten(text, 20, keep_end) == short


def test_shortening_respects_limit_and_keeps_combining_accents() -> None:
    chance = random.Random(1)
    for _ in range(500):
        text = "".join(chance.choices(["a", " ", "ô\u0306"], [3, chance.random(), 3], k=40))
        short = shorten(text, 20, chance.choice([0, 7]))
        assert len(short) <= 20
        assert short.count("ô") == sum(map(bool, map(unicodedata.combining, short)))


def test_duplicate_name_gets_next_free_number() -> None:
    assert distinct_name("Ảnh", ["ảnh", "Ảnh (2)"], 20) == "Ảnh (3)"
