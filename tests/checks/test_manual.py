"""The Vietnamese operating manual is a whole translation, and the program names its real pages."""

import re
from collections import Counter

import pytest

from tests.support.manual import CODE_BLOCK, ENGLISH, ROOT, VIETNAMESE, page

NAMES = sorted({path.name for folder in (ENGLISH, VIETNAMESE) for path in folder.glob("*.md")})


def outline(text: str) -> list[str]:
    """How each heading, table row and list item begins, in order."""
    return re.findall(r"^(#+|\||-|\d+\.) ", CODE_BLOCK.sub("", text), re.M)


def code(text: str) -> Counter[str]:
    """Commands, settings and paths: all that is marked as code, without the comments."""
    blocks = [re.sub(r" *#.*", "", block) for block in CODE_BLOCK.findall(text)]
    return Counter(blocks + re.findall(r"`([^`]+)`", CODE_BLOCK.sub("", text)))


@pytest.mark.parametrize("name", NAMES)
def test_both_languages_have_the_same_sections_steps_and_commands(name: str) -> None:
    english, vietnamese = page("en", name), page("vi", name)
    assert outline(english) == outline(vietnamese)
    assert code(english) == code(vietnamese)


def test_the_pages_that_the_program_names_exist() -> None:
    named = {
        name
        for pattern in ("*.py", "*.toml", "*.yaml", "*.sh")
        for path in (ROOT / "server").rglob(pattern)
        for name in re.findall(r"docs/operating/[\w/]+\.md", path.read_text("utf-8"))
    }
    assert "docs/operating/vi/settings.md" in named
    assert [name for name in named if not (ROOT / name).exists()] == []
