"""Tests that the public Python API stays compatible with every release."""

import importlib
import json
import re
from pathlib import Path

import pytest

from tests.releases.python_api import MODULES, Argument, arguments_of

HERE = Path(__file__).parent


def resolve(name: str) -> object:
    module, _, path = name.partition(":")
    thing = importlib.import_module(module)
    for part in path.split("."):
        fields = getattr(thing, "__dataclass_fields__", {})
        thing = fields[part] if part in fields else getattr(thing, part)
    return thing


def incompatibility(name: str, released: list[Argument]) -> str:
    try:
        current = arguments_of(resolve(name))
    except ImportError, AttributeError:
        return "is gone"
    if current is None:
        return ""
    if gone := {arg.name for arg in released} - {arg.name for arg in current}:
        return f"no longer takes {sorted(gone)}"
    required = {arg.name for arg in released if arg.required}
    if added := {arg.name for arg in current if arg.required} - required:
        return f"now requires {sorted(added)}"
    before, after = (
        [arg.name for arg in arguments if arg.kind != "KEYWORD_ONLY"]
        for arguments in (released, current)
    )
    return "" if after[: len(before)] == before else "takes its arguments in another order"


@pytest.mark.parametrize("file", sorted(HERE.glob("*/python.json")), ids=lambda f: f.parent.name)
def test_released_python_api_signatures_stay_compatible(file: Path) -> None:
    faults = {
        name: incompatibility(name, [Argument(*fields) for fields in arguments or ()])
        for name, arguments in json.loads(file.read_text()).items()
        if arguments is not None or incompatibility(name, []) == "is gone"
    }
    assert {name: fault for name, fault in faults.items() if fault} == {}


def test_manual_lists_exactly_the_public_api_modules() -> None:
    page = (HERE.parents[1] / "docs/reference/python-api.md").read_text("utf-8")
    table = page[page.index("| module |") :].partition("\n\n")[0]
    documented = set(re.findall(r"^\| `([\w.*]+)` \|", table, re.MULTILINE))
    assert documented == {re.sub(r"^voting\..*", "voting.*", name) for name in MODULES}
