"""Finds statements that assign several unrelated values, such as `a, b = f(), g()`."""

import ast
from collections.abc import Iterator

# Last words of two names that make one value, such as a point or a range.
PAIRS = {
    ("x", "y"),
    ("width", "height"),
    ("left", "right"),
    ("top", "bottom"),
    ("start", "end"),
    ("begin", "end"),
    ("low", "high"),
    ("first", "last"),
    ("host", "port"),
}


def packed_assignments(tree: ast.AST) -> Iterator[ast.Assign]:
    """Yields each multiple assignment that is no swap, no pair and no unpacking."""
    for node in ast.walk(tree):
        match node:
            case ast.Assign(targets=[ast.Tuple(elts=targets)], value=ast.Tuple(elts=values)):
                unpacks = any(isinstance(part, ast.Starred) for part in (*targets, *values))
                if not (unpacks or _is_swap(targets, values) or _is_pair(targets, values)):
                    yield node


def _is_swap(targets: list[ast.expr], values: list[ast.expr]) -> bool:
    """Returns whether a value needs the old value of a target that stands before its own."""
    for position, value in enumerate(values):
        read = {ast.unparse(part) for part in ast.walk(value) if isinstance(part, ast.expr)}
        if any(ast.unparse(target) in read for target in targets[:position]):
            return True
    return False


def _is_pair(targets: list[ast.expr], values: list[ast.expr]) -> bool:
    words = tuple(ast.unparse(target).replace(".", "_").split("_")[-1] for target in targets)
    return words in PAIRS and values[0].lineno == values[-1].end_lineno
