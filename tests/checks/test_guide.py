"""The guide names buttons that exist, and the pages link to parts of it that exist."""

import re
import unicodedata
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
PAGES = sorted(ROOT.glob("docs/guide/*.md"))
TEXT_FILES = ("web/src/texts/vi/*.ts", "server/**/*.toml")
LABEL = re.compile(r"(?<!\*)\*([^*\n]+)\*(?!\*)")
GUIDE_LINK = re.compile(r"""(?:guide: |to=)['"]([a-z-]+)#([a-z-]+)['"]""")


def sources(*patterns: str) -> str:
    files = (file for pattern in patterns for file in ROOT.glob(pattern))
    return "\n".join(file.read_text("utf-8") for file in files)


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_italic_labels_in_user_guide_exist_in_ui_texts(page: Path) -> None:
    texts = sources(*TEXT_FILES).replace("\\u00a0", " ")
    labels = {
        re.sub(r" \d+$", " {number}", label) for label in LABEL.findall(page.read_text("utf-8"))
    }
    assert labels
    assert [
        label for label in labels if not re.search(f"['\"]{re.escape(label)}['\"]", texts)
    ] == []


def test_screens_link_to_headings_of_the_guide() -> None:
    anchors = {
        (page.stem, anchor_of(heading))
        for page in PAGES
        for heading in re.findall(r"^#+ (.+)$", page.read_text("utf-8"), re.M)
    }
    linked = set(GUIDE_LINK.findall(sources("web/src/**/*.svelte", "web/src/*.ts")))
    assert len(linked) > 5
    assert linked - anchors == set()


def anchor_of(heading: str) -> str:
    plain = unicodedata.normalize("NFD", heading.lower().replace("đ", "d"))
    return re.sub(r"[^a-z\d -]", "", plain).replace(" ", "-")
