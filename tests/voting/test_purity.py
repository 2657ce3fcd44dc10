import ast
import sys
from pathlib import Path

import pytest

import voting

MODULES = sorted(Path(voting.__file__).parent.rglob("*.py"))
LIBRARIES = {
    "curve": {"cryptography"},
    "signing": {"rfc8785"},
    "edwards": {"nacl"},
    "channel": {"cryptography"},
}
EDGES = {"asyncio", "io", "os", "pathlib", "random", "secrets", "socket", "threading", "time"}


def imported(module: Path) -> set[str]:
    names: set[str] = set()
    for node in ast.walk(ast.parse(module.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names |= {alias.name.split(".")[0] for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            names.add((node.module or "").split(".")[0])
    return names


@pytest.mark.parametrize("module", MODULES, ids=lambda path: path.stem)
def test_only_cryptographic_modules_import_third_party_libraries(module: Path) -> None:
    outside = imported(module) - sys.stdlib_module_names - {"voting"}
    assert outside == LIBRARIES.get(module.stem, set())


@pytest.mark.parametrize("module", MODULES, ids=lambda path: path.stem)
def test_voting_modules_use_no_clock_disk_or_randomness(module: Path) -> None:
    source = module.read_text(encoding="utf-8")
    assert not imported(module) & EDGES
    assert not any(clock in source for clock in (".now(", ".today(", ".utcnow(", "open("))
