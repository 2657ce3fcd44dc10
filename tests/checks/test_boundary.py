"""Received data has one definition of "malformed", and received logs have one parser."""

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path

SERVER = Path(__file__).parents[2] / "server"
# The code that reads what another installation or an evidence file claims.
READERS = (
    "documents/issuing",
    "documents/reports",
    "federation",
    "ops/recovery",
    "oversight",
    "recordings/committee",
    "recordings/playback",
    "recordings/presence",
    "recordings/supplement/committee.py",
    "secret_ballots",
    "session/law",
    "session/log",
    "store/federation",
    "verify",
)
# Together with another exception, one of these is a guess at what odd data may raise.
ACCIDENTS = {
    "AttributeError",
    "IndexError",
    "KeyError",
    "LookupError",
    "RecursionError",
    "TypeError",
}


@cache
def nodes(path: Path) -> list[ast.AST]:
    return list(ast.walk(ast.parse(path.read_text("utf-8"))))


def modules(*prefixes: str) -> Iterator[tuple[str, Path]]:
    for path in sorted(SERVER.rglob("*.py")):
        if (name := path.relative_to(SERVER).as_posix()).startswith(prefixes):
            yield name, path


def lists_exceptions(node: ast.AST) -> bool:
    match node:
        case ast.Tuple(parts) | ast.Call(ast.Name("suppress"), parts) if len(parts) > 1:
            return any(isinstance(part, ast.Name) and part.id in ACCIDENTS for part in parts)
        case _:
            return False


def test_only_one_module_lists_the_errors_of_malformed_data() -> None:
    """Use `DATA_ERRORS`, `REFUSALS` or the guards of `server/verify/guard.py` instead."""
    listing = {name for name, path in modules(*READERS) if any(map(lists_exceptions, nodes(path)))}
    assert listing == {"verify/malformed.py"}


def builds_entry_from_json(node: ast.AST) -> bool:
    match node:
        case ast.Call(ast.Name("Entry" | "VerifiedEntry")):
            return "loads(" in ast.unparse(node)
        case ast.Call(ast.Attribute(ast.Name("json"), "loads"), [source]):
            return "LOG" in {part.id for part in ast.walk(source) if isinstance(part, ast.Name)}
        case _:
            return False


def test_no_module_parses_the_lines_of_a_log_itself() -> None:
    """Use `read_log` of `server/verify/chain.py`, or `server/session/log/received.py`."""
    parsing = [
        name
        for name, path in modules("")
        if "loads(" in path.read_text("utf-8") and any(map(builds_entry_from_json, nodes(path)))
    ]
    assert parsing == []
