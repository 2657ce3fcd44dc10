"""What the documents point to is there."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parent.parent
PAGES = [*ROOT.glob("docs/*.md"), *ROOT.glob("README*.md"), ROOT / "web/README.md"]
ELSEWHERE = {"web/dist", "recording/manifest.jsonl"}  # built, and in an export
PLACE = re.compile(r"`((?:server|signaling|recording|voting|web|tests)/[\w./-]+)`")
LINK = re.compile(r"\]\((?!https?:|mailto:)([^)#]*)(?:#([^)]*))?\)")


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_files_and_pages_that_are_named_exist(page: Path) -> None:
    text = page.read_text("utf-8")
    places = set(PLACE.findall(text)) - ELSEWHERE
    missing = [place for place in places if not (ROOT / place).exists()]
    missing += [path for path, _ in LINK.findall(text) if not (page.parent / path).exists()]
    assert not missing


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_links_lead_to_a_heading(page: Path) -> None:
    wrong = []
    for path, part in LINK.findall(page.read_text("utf-8")):
        there = page if not path else page.parent / path
        if part and there.suffix == ".md":
            headings = re.findall(r"^#+ (.+)$", there.read_text("utf-8"), re.M)
            if part not in {_anchor(heading) for heading in headings}:
                wrong.append(f"{path}#{part}")
    assert not wrong


def _anchor(heading: str) -> str:
    """As GitHub makes it."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
