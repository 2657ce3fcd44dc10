"""One statement assigns one thing, in all four packages."""

import ast
from pathlib import Path

import pytest

from tests.checks.assignments import packed_assignments

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize(
    ("statement", "is_packed"),
    [
        ("history, key = fold(entries), keys.seal", True),
        ("self.name, self.size = name, size", True),
        ("first, second = second, first", False),
        ("batch, more = batch[:9], len(batch) > 9", False),
        ("box.width, box.height = 640, 360", False),
        ("host, port = address", False),
        ("head, *rest = 1, 2, 3", False),
    ],
)
def test_only_unrelated_values_count_as_packed(statement: str, is_packed: bool) -> None:
    assert any(packed_assignments(ast.parse(statement))) == is_packed


@pytest.mark.parametrize("package", ["server", "signaling", "recording", "voting"])
def test_each_unrelated_value_has_its_own_statement(package: str) -> None:
    packed = [
        f"{path.relative_to(ROOT)}:{statement.lineno}"
        for path in sorted((ROOT / package).rglob("*.py"))
        for statement in packed_assignments(ast.parse(path.read_text("utf-8")))
    ]
    assert packed == []
