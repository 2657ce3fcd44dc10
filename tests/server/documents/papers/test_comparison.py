"""The comparison of extracted text with an independent reading."""

import random

import pytest

from server.documents.papers.comparison import SeenWord, compared
from server.documents.papers.text import PaperText, TextBlock, TextRun


def paper(lines: list[str]) -> PaperText:
    blocks = [TextBlock(kind="paragraph", runs=[TextRun(text=line)]) for line in lines]
    return PaperText(source="pdf", blocks=blocks)


def doubts(read: list[str], seen: list[str]) -> list[tuple[int, str, str]]:
    text = compared(paper(read), ([SeenWord(word) for word in line.split()] for line in seen))
    return [(at, d.kind, d.original) for at, block in enumerate(text.blocks) for d in block.doubts]


@pytest.mark.parametrize(
    ("seen", "read", "kind"),
    [
        ("12¹", "121", "joined"),
        ("2/3", "23", "joined"),
        ("m²", "m2", "joined"),
        ("1,5", "15", "joined"),
        ("bộ tỉnh", "bộtỉnh", "joined"),
        ("2/3", "2 3", "lost"),
        ("5%", "5", "lost"),
        ("không được", "được", "lost"),
        ("3", "", "lost"),
    ],
)
def test_a_difference_is_quoted_at_its_block(seen: str, read: str, kind: str) -> None:
    found = doubts(
        ["1. Họp bản", f"2. Có {read} hộ", "3. Làm đường"],
        ["Họp bản", f"Có {seen} hộ", "Làm đường"],
    )
    assert found == [(1, kind, f"Có {seen} hộ")]


def test_order_case_punctuation_and_the_form_of_a_footnote_mark_do_not_matter() -> None:
    assert not doubts(["CHI BỘ", "- Có 12[1] hộ;", "Nà Lúa"], ["Nà Lúa Chi bộ", "Có 12¹ hộ"])


def test_a_text_without_blocks_gets_the_doubt_with_its_page_and_box() -> None:
    words = [SeenWord("Họp", 2, (0.1, 0.2, 0.3, 0.4)), SeenWord("bản", 2, (0.3, 0.2, 0.5, 0.4))]
    ((doubt,),) = (block.doubts for block in compared(paper([]), [words]).blocks)
    assert (doubt.original, doubt.page, doubt.box) == ("Họp bản", 2, (0.1, 0.2, 0.5, 0.4))


@pytest.mark.parametrize("seed", range(10))
def test_a_common_word_is_missed_where_it_is_missing_in_any_order(seed: int) -> None:
    chance = random.Random(seed)
    words = "các hộ trong bản không được thả trâu bò ra đường vào ban đêm"
    lines = [chance.choices(words.split(), k=30) for _ in range(40)]
    seen = [" ".join(line) for line in lines]
    chance.shuffle(lines)
    assert not doubts([" ".join(line) for line in lines], seen)
    del lines[at := chance.randrange(40)][15]
    assert [found[0] for found in doubts([" ".join(line) for line in lines], seen)] == [at]
