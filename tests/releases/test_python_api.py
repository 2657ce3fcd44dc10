"""A program that was written against any release can still import and call what it used."""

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
    except (ImportError, AttributeError):
        return "is gone"
    if current is None:
        return ""
    if gone := {one.name for one in released} - {one.name for one in current}:
        return f"no longer takes {sorted(gone)}"
    required = {one.name for one in released if one.required}
    if added := {one.name for one in current if one.required} - required:
        return f"now requires {sorted(added)}"
    before, after = (
        [one.name for one in arguments if one.kind != "KEYWORD_ONLY"]
        for arguments in (released, current)
    )
    return "" if after[: len(before)] == before else "takes its arguments in another order"


@pytest.mark.parametrize("file", sorted(HERE.glob("*/python.json")), ids=lambda f: f.parent.name)
def test_every_released_name_takes_its_released_arguments(file: Path) -> None:
    found = {
        name: incompatibility(name, [Argument(*one) for one in arguments or ()])
        for name, arguments in json.loads(file.read_text()).items()
        if arguments is not None or incompatibility(name, []) == "is gone"
    }
    assert {name: fault for name, fault in found.items() if fault} == {}


def test_the_manual_names_the_modules_that_are_recorded() -> None:
    page = (HERE.parents[1] / "docs/reference/python-api.md").read_text("utf-8")
    table = page[page.index("| module |") :].partition("\n\n")[0]
    documented = set(re.findall(r"^\| `([\w.*]+)` \|", table, re.MULTILINE))
    assert documented == {re.sub(r"^voting\..*", "voting.*", name) for name in MODULES}
