"""A parameter that holds a command's context, a history or a log entry is named for it."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]

# Each rule is an annotation and the names that a parameter so annotated may have. An entry may
# also be named for its role, such as `first` or `log`, but a line is bytes or text.
RULES = (
    (r"^CommandContext\b", r"_?context"),
    (r"^(SessionHistory|FoldedLog)\b", r"\w*history"),
    (r"\b(Entry|VerifiedEntry|LoggedEvent)\b", r"(?!(\w*_)?lines?$)\w+"),
)


def misnamed_parameters(source: str) -> Iterator[ast.arg]:
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.arg) and node.annotation:
            annotation = ast.unparse(node.annotation)
            for type_pattern, name_pattern in RULES:
                if re.search(type_pattern, annotation) and not re.fullmatch(name_pattern, node.arg):
                    yield node


@pytest.mark.parametrize(
    ("parameter", "is_misnamed"),
    [
        ("case: CommandContext[Say]", True),
        ("course: SessionHistory | None", True),
        ("line: events.LoggedEvent", True),
        ("lines: Sequence[VerifiedEntry]", True),
        ("context: CommandContext", False),
        ("history: FoldedLog", False),
        ("first: VerifiedEntry", False),
        ("line: bytes", False),
    ],
)
def test_name_is_judged_by_its_annotation(parameter: str, is_misnamed: bool) -> None:
    assert any(misnamed_parameters(f"def check({parameter}): ...")) == is_misnamed


@pytest.mark.parametrize("package", ["server", "signaling", "recording", "voting"])
def test_parameters_are_named_for_their_types(package: str) -> None:
    misnamed = [
        f"{path.relative_to(ROOT)}:{parameter.lineno} {parameter.arg}"
        for path in sorted((ROOT / package).rglob("*.py"))
        for parameter in misnamed_parameters(path.read_text("utf-8"))
    ]
    assert misnamed == []
