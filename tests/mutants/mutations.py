"""Finds the faults that can be put into a module, and compiles them in behind a switch. Pure."""

import ast
from collections.abc import Container, Iterator
from dataclasses import dataclass, field

SWITCH = "__mutant_is_on__"  # a function that the mutated module calls with a mutant's name
_PAIRS = (
    *((ast.Lt, ast.LtE), (ast.Gt, ast.GtE), (ast.Eq, ast.NotEq)),
    *((ast.Is, ast.IsNot), (ast.In, ast.NotIn), (ast.Add, ast.Sub), (ast.BitOr, ast.BitAnd)),
)
_OTHER = {**dict(_PAIRS), **{second: first for first, second in _PAIRS}}
_OTHER_CALL = {"any": "all", "all": "any", "min": "max", "max": "min"}
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)


@dataclass(frozen=True)
class Mutant:
    name: str  # has no line number, so that it survives edits elsewhere in the file
    line: int
    function_lines: range
    original: ast.expr = field(repr=False)
    replacement: str


def mutants_of(path: str, module: ast.Module) -> Iterator[Mutant]:
    names = set()
    members = (node.body if isinstance(node, ast.ClassDef) else [node] for node in module.body)
    for function in (node for body in members for node in body if isinstance(node, _FUNCTIONS)):
        lines = range(function.lineno, function.end_lineno + 1)
        for node in (inner for statement in function.body for inner in _executed(statement)):
            for original, changed in _changes(node):
                replacement = ast.unparse(changed)
                name = f"{path} {function.name}: {ast.unparse(original)} -> {replacement}"
                while name in names:
                    name += " (again)"
                names.add(name)
                yield Mutant(name, original.lineno, lines, original, replacement)


def _executed(node: ast.AST) -> Iterator[ast.AST]:
    """Walks the tree without annotations, assertions and patterns."""
    if not isinstance(node, ast.Assert | ast.pattern | ast.arguments):
        yield node
        types = getattr(node, "annotation", None), getattr(node, "returns", None)
        for child in ast.iter_child_nodes(node):
            if child not in types:
                yield from _executed(child)


def _changes(node: ast.AST) -> Iterator[tuple[ast.expr, ast.expr]]:
    match node:
        case ast.Compare(left, operators, right):
            for at, operator in enumerate(operators):
                changed = [*operators[:at], _OTHER[type(operator)](), *operators[at + 1 :]]
                yield node, ast.Compare(left, changed, right)
        case ast.BoolOp(operator, values):
            for dropped in values:
                rest = [value for value in values if value is not dropped]
                yield node, ast.BoolOp(operator, rest) if rest[1:] else rest[0]
        case ast.BinOp(left, operator, right) if type(operator) in _OTHER:
            yield node, ast.BinOp(left, _OTHER[type(operator)](), right)
        case ast.UnaryOp(ast.Not(), operand):
            yield node, operand
        case ast.If(test) | ast.IfExp(test):
            yield test, ast.Constant(False)
        case ast.Constant(int(value)):
            yield node, ast.Constant(not value if isinstance(value, bool) else value + 1)
        case ast.Call(ast.Name(name), arguments, keywords) if name in _OTHER_CALL:
            yield node, ast.Call(ast.Name(_OTHER_CALL[name]), arguments, keywords)


def with_switches(path: str, module: ast.Module, names: Container[str]) -> ast.Module:
    """Rewrites each named mutant's expression as `replacement if SWITCH(name) else original`."""
    chosen = [mutant for mutant in mutants_of(path, module) if mutant.name in names]

    class Rewriter(ast.NodeTransformer):
        def visit(self, node: ast.AST) -> ast.AST:
            rewritten = self.generic_visit(node)
            for mutant in (mutant for mutant in chosen if mutant.original is node):
                code = f"({mutant.replacement}) if {SWITCH}({mutant.name!r}) else None"
                switch = ast.parse(code, mode="eval").body
                switch.orelse, rewritten = rewritten, switch
            return rewritten

    return Rewriter().visit(module)
