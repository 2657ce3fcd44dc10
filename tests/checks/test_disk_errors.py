"""Source asks about files through `signaling.shared.files`, which hides no disk error.

Ruff can ban `os.path.exists`, but not a method such as `path.exists()`.
"""

import ast
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
HIDING = {"exists", "is_file", "is_dir", "is_symlink", "glob", "rglob", "iglob", "walk"}
HIDING |= {"lexists", "isfile", "isdir", "islink", "F_OK"}
# `os.scandir`'s entries raise, ZIP entries are no files, and the rest are SQL or other objects.
OTHER_THINGS = {"entry", "info", "sa", "sign_ins", "self", "report_month", "shown_month"}
# Here no answer leads to writing, deleting or skipping stored data.
EXEMPT = (
    "server/base/confined/",  # a path that seems absent gets no rights; sizes are polled again
    "server/base/texts.py",  # chibo's own files
    "server/store/columns.py",
    "server/store/schema.py",
    "server/packaging/",  # runs before chibo is installed
    "server/documents/papers/ocr.py",  # looks for an installed program's data
    "server/documents/papers/office_formats.py",  # the streams of an OLE file
    "server/ops/setup/checks.py",  # gives advice about folders that its user may not enter
    "server/ops/setup/questions.py",
    "server/verify/",  # only reads, and imports nothing of the other packages
)


def hiding_lines(source: str) -> list[int]:
    tree = ast.parse(source)
    has_sql = "from sqlalchemy import" in source and "pathlib" not in source
    called = {node.func for node in ast.walk(tree) if isinstance(node, ast.Call)}
    return [
        node.lineno
        for node in ast.walk(tree)
        if isinstance(node, ast.Attribute)
        and node.attr in HIDING
        and (node in called or ast.unparse(node.value) in ("os", "os.path", "Path"))
        and ast.unparse(node.value) not in OTHER_THINGS
        and not (has_sql and node.attr == "exists")
    ]


@pytest.mark.parametrize(
    ("source", "lines"),
    [
        ("(folder / name).exists()", [1]),
        ("filter(Path.is_dir, folders)", [1]),
        ("os.path.isfile(name)", [1]),
        ("os.access(name, os.F_OK)", [1]),
        ("folder.glob('*.tar')", [1]),
        ("exists(folder / name)", []),
        ("from sqlalchemy import select\nselect(roles.exists())", []),
    ],
)
def test_calls_that_hide_a_disk_error_are_found(source: str, lines: list[int]) -> None:
    assert hiding_lines(source) == lines


@pytest.mark.parametrize("package", ["server", "signaling", "recording", "voting"])
def test_source_never_takes_a_disk_error_for_a_missing_file(package: str) -> None:
    found = [
        f"{name}:{line}"
        for path in sorted((ROOT / package).rglob("*.py"))
        if not (name := path.relative_to(ROOT).as_posix()).startswith(EXEMPT)
        for line in hiding_lines(path.read_text("utf-8"))
    ]
    assert found == []
