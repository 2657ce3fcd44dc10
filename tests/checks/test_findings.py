"""The catalogue of findings is consistent, and fits the code in every branch, however rare."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path
from string import Formatter
from typing import get_args

from server.verify.catalogue import WEIGHTS, Affects, Level, Part, Question, keys, row_of

SERVER = Path(__file__).parents[2] / "server"
VIETNAMESE = re.compile(r"[À-ÖØ-öø-ỹ]")
# Their released Vietnamese names only an entry or a file. The English also says what it holds.
MORE_IN_ENGLISH = {
    "bag.document_altered",
    "chain.ballot_altered",
    "chain.entry_altered",
    "manifest.segment_altered",
    "sealed_report.document_altered",
}


def placeholders(template: str) -> set[str]:
    names = (name for _, name, _, _ in Formatter().parse(template) if name is not None)
    return {name.partition("|")[0] for name in names}  # a plural is written {n|day|days}


def test_every_row_has_valid_values_and_the_same_placeholders_in_both_languages() -> None:
    known = keys()
    for key in known:
        row = row_of(key)
        assert row.weight in ("", *WEIGHTS), key
        assert row.level in (None, *get_args(Level)), key
        assert row.question in get_args(Question), key
        assert row.part in get_args(Part), key
        assert row.affects in get_args(Affects), key
        assert not row.replaces or row.replaces in known, key
        vi, en = placeholders(row.vi), placeholders(row.en)
        assert vi < en if key in MORE_IN_ENGLISH else vi == en, key
        assert all(map(str.isidentifier, en)), key


def literals(node: ast.expr) -> list[str]:
    if isinstance(node, ast.IfExp):
        return literals(node.body) + literals(node.orelse)
    return [node.value] if isinstance(node, ast.Constant) and isinstance(node.value, str) else []


def calls() -> Iterator[tuple[str, str, ast.Call]]:
    """Yields the place, the function's name and the call, wherever a row is asked for."""
    for path in SERVER.rglob("*.py"):
        source = path.read_text("utf-8")
        if "server.verify" not in source:
            continue
        for node in ast.walk(ast.parse(source)):
            match node:
                case ast.Call(
                    ast.Name("finding" | "ground" | "phrase" as name)
                    | ast.Attribute(
                        ast.Name("findings" | "found") | ast.Attribute(attr="findings"),
                        "add" | "gap" as name,
                    ),
                    [_, *_],
                ):
                    yield f"{path.relative_to(SERVER)}:{node.lineno}", name, node
                case _:
                    pass


def test_every_key_in_the_code_exists_and_gets_its_parameters() -> None:
    known, faults, checked = set(keys()), list[str](), 0
    for place, function, call in calls():
        given = {keyword.arg for keyword in call.keywords}
        for key in literals(call.args[0]):
            checked += 1
            if key not in known:
                faults.append(f"{place}: no row {key}")
            elif function != "phrase" and not row_of(key).weight:
                faults.append(f"{place}: {key} has no weight")
            elif None not in given and (missing := placeholders(row_of(key).en) - given):
                faults.append(f"{place}: {key} lacks {missing}")
    assert checked > 500
    assert not faults, "\n".join(faults)


def test_the_verifier_holds_no_vietnamese_outside_the_catalogue() -> None:
    found = []
    for path in (SERVER / "verify").rglob("*.py"):
        source = path.read_text("utf-8")
        nodes = list(ast.walk(ast.parse(source))) if VIETNAMESE.search(source) else []
        docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
        found += [
            f"{path.relative_to(SERVER)}:{node.lineno}"
            for node in nodes
            if isinstance(node, ast.Constant) and node not in docstrings
            if VIETNAMESE.search(str(node.value))
        ]
    assert found == []
