"""Shared test code lives in `tests/support`, or in a plain module beside its feature's tests."""

import ast
import re
import subprocess
import sys
from functools import cache
from pathlib import Path

TESTS = Path(__file__).parents[1]
IMPORT = re.compile(r"^ *((?:from [\w.]+ )?import (?:\([^)]*\)|[\w., ]+))(?:#.*)?$", re.MULTILINE)


def imported_names(source: str) -> list[str]:
    """Returns the dotted names imported by statements that mention "test".

    Only those statements are parsed: whole files would take seconds.
    """
    return [
        f"{node.module}.{alias.name}" if isinstance(node, ast.ImportFrom) else alias.name
        for statement in IMPORT.findall(source)
        if "test" in statement
        for node in ast.parse(statement).body
        for alias in node.names
    ]


@cache
def imports() -> list[tuple[str, str]]:
    return [
        (str(path.relative_to(TESTS)), name)
        for path in sorted(TESTS.rglob("*.py"))
        for name in imported_names(path.read_text("utf-8"))
    ]


def test_import_scanner_finds_plain_nested_multiline_and_aliased_imports():
    source = "import tests.a  # why\nif True:\n    from tests.b import (\n c,\n d as e,\n)\n"
    assert imported_names(source) == ["tests.a", "tests.b.c", "tests.b.d"]


def test_nothing_imports_a_test_module_or_a_conftest():
    forbidden = re.compile(r"(tests\.(\w+\.)*)?(test_|conftest)")
    assert [(file, name) for file, name in imports() if forbidden.match(name)] == []


def test_the_support_package_imports_no_other_test_code():
    names = [name for file, name in imports() if file.startswith("support/")]
    assert names
    assert [name for name in names if re.match(r"tests\.(?!support\b)", name)] == []


def test_concurrent_processes_get_different_ports_before_any_is_bound():
    program = "from tests.support.ports import *; print(*(free_port() for _ in range(150)))"
    children = [
        subprocess.Popen([sys.executable, "-c", program], cwd=TESTS.parent, stdout=subprocess.PIPE)
        for _ in range(2)
    ]
    firsts = [int(port) for child in children for port in child.communicate()[0].split()]
    assert len({first + offset for first in firsts for offset in range(4)}) == 2 * 150 * 4
