"""docs/specifications/log-format.md names every kind of line as it is written."""

from dataclasses import MISSING, fields
from pathlib import Path

from server.session.log.events import BY_TYPE
from server.verify.authors import AUTHORS


def row_of(kind: str) -> str:
    names = (
        one.name if one.default is one.default_factory is MISSING else f"{one.name}?"
        for one in fields(BY_TYPE[kind])
    )
    return f"| `{kind}` | {', '.join(AUTHORS[kind])} | {', '.join(names)} |"


def test_the_page_has_each_line_with_its_authors_and_fields():
    page = (Path(__file__).parents[3] / "docs/specifications/log-format.md").read_text()
    assert [row for row in map(row_of, BY_TYPE) if row not in page.splitlines()] == []
