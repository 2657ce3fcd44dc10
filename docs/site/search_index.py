"""Writes Pagefind's index of a built site: `python -m docs.site.search_index FOLDER`."""

import asyncio
import sys
from pathlib import Path

from pagefind.index import IndexConfig, PagefindIndex

# Pagefind ignores combining marks, but Unicode has đ as a letter of its own. Written as d with
# a combining stroke, "điểm danh" is found by "diem danh". static/search.js writes it back.
WITH_COMBINING_STROKE = str.maketrans({"đ": "d\u0335", "Đ": "D\u0335"})


def searchable_pages(site: Path) -> dict[str, str]:
    """Returns the HTML of each page that is marked for the search, by its path in the site."""
    paths = sorted(site.rglob("*.html"))
    pages = {path.relative_to(site).as_posix(): path.read_text("utf-8") for path in paths}
    return {path: html for path, html in pages.items() if "data-pagefind-body" in html}


async def write_index(site: Path) -> None:
    config = IndexConfig(
        force_language="en",  # one index, so that a search covers both languages
        exclude_selectors=[".headerlink", ".highlight-mermaid"],
        output_path=str(site / "pagefind"),
    )
    async with PagefindIndex(config=config) as index:
        for path, html in searchable_pages(site).items():
            content = html.translate(WITH_COMBINING_STROKE)
            await index.add_html_file(content=content, source_path=path)


if __name__ == "__main__":
    asyncio.run(write_index(Path(sys.argv[1])))
