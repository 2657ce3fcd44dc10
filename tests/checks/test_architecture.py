"""Rules of the layout that the import-linter contracts in pyproject.toml do not cover."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

from signaling.dtls import CONTRACT

ROOT = Path(__file__).parents[2]
OURS = ("voting", "signaling", "recording", "server")

MAY_IMPORT = {
    "voting": (),
    "signaling": (),
    "recording": (
        "signaling.client",
        "signaling.native",
        "signaling.shared.durable",
        "signaling.shared.files",
        "signaling.shared.overload",
        "signaling.shared.settings",
        "signaling.shared.tasks",
    ),
    "server": ("voting", "recording", "signaling"),
    "server.verify": ("voting", "server.verify"),
}
CONFINED = {
    "aiortc": ("signaling",),
    "aioice": ("signaling",),
    "pylibsrtp": ("signaling",),
    "av": ("recording", "server.gateway.media"),
}


def modules() -> Iterator[tuple[str, Path]]:
    for package in OURS:
        for path in sorted((ROOT / package).rglob("*.py")):
            name = ".".join(path.relative_to(ROOT).with_suffix("").parts)
            yield name.removesuffix(".__init__"), path


def nodes(path: Path) -> list[ast.AST]:
    return list(ast.walk(ast.parse(path.read_text())))


@cache
def imports(path: Path) -> set[str]:
    imported = set()
    for node in nodes(path):
        if isinstance(node, ast.Import):
            imported |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom) and node.module and node.level == 0:
            imported.add(node.module)
    return imported


def inside(name: str, *packages: str) -> bool:
    return any(name == package or name.startswith(package + ".") for package in packages)


def layer(name: str) -> str:
    return "server.verify" if inside(name, "server.verify") else name.split(".")[0]


@pytest.mark.parametrize("package", OURS)
def test_packages_import_only_downwards(package: str) -> None:
    wrong = [
        f"{name} imports {imported}"
        for name, path in modules()
        if name.split(".")[0] == package
        for imported in imports(path)
        if inside(imported, *OURS)
        and not inside(imported, *MAY_IMPORT[layer(name)])
        and not (layer(name) != "server.verify" and imported.split(".")[0] == package)
    ]
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize("library", CONFINED)
def test_third_party_libraries_are_imported_only_where_allowed(library: str) -> None:
    wrong = [
        f"{name} imports {imported}"
        for name, path in modules()
        for imported in imports(path)
        if inside(imported, library) and not inside(name, *CONFINED[library])
    ]
    assert not wrong, "\n".join(wrong)


def may_use_sql(name: str) -> bool:
    return inside(name, "server.store") or bool({"queries", "tables"} & set(name.split(".")))


def test_only_store_queries_and_tables_import_sqlalchemy() -> None:
    users = [name for name, path in modules() if any("sqlalchemy" in to for to in imports(path))]
    assert [name for name in users if not may_use_sql(name)] == []


@pytest.mark.parametrize(
    ("file", "root"), [("routes", "routes"), ("jobs", "worker"), ("replicas", "replicas")]
)
def test_route_job_and_replica_registries_import_every_features_module(file: str, root: str):
    source = (ROOT / f"server/{root}.py").read_text()
    joined = re.findall(rf"from (\S+) import {file} as", source)
    declared = (path.parent.relative_to(ROOT) for path in ROOT.glob(f"server/*/**/{file}.py"))
    assert sorted(joined) == sorted(".".join(package.parts) for package in declared)


def test_public_queries_return_typed_rows() -> None:
    """Queries return dataclasses, because SQLAlchemy's rows hold only `Any`."""
    untyped = re.compile(r"\b(RowMapping|Row)\b")
    wrong = [
        f"{name}.{node.name}"
        for name, path in modules()
        if may_use_sql(name)
        for node in nodes(path)
        if isinstance(node, ast.FunctionDef)
        and not node.name.startswith("_")
        and node.returns
        and untyped.search(ast.unparse(node.returns))
    ]
    assert not wrong, "\n".join(wrong)


def test_only_dtls_module_uses_private_media_library_names() -> None:
    """`signaling.dtls` has a contract test. It provides `_recv` and `_send` itself."""
    private = {name for names in CONTRACT.values() for name in names if name.startswith("_")}
    private -= {"_recv", "_send"}
    wrong = []
    for name, path in modules():
        if name == "signaling.dtls":
            continue
        for imported in imports(path):
            if imported.startswith("aiortc.") or inside(imported, "pylibsrtp._binding"):
                wrong.append(f"{name} imports {imported}")
        source = path.read_text()
        if not any(word in source for word in private):
            continue
        wrong += [
            f"{name} line {node.lineno} uses {node.attr}"
            for node in nodes(path)
            if isinstance(node, ast.Attribute)
            and node.attr in private
            and not (isinstance(node.value, ast.Name) and node.value.id == "self")
        ]
    assert not wrong, "\n".join(wrong)
