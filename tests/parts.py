"""A pytest plugin that divides the suite into parts; every test belongs to exactly one.

`--part NAME` selects a part. A test's folder and markers say what it needs,
and `tiers.toml` moves the costly tests to a later tier. What remains is `unit`, the part of
`make test`. A test that declares no needs cannot start a program that `make run` does not need.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Generator
from pathlib import Path
from typing import Any

import pytest

TESTS = Path(__file__).parent
PART_OF_FOLDER = {
    "e2e": "browser",
    "interop": "interop",
    "faults": "faults-short",
    "install": "packages",
    "models": "words",
}
PART_OF_MARKER = {
    "browser": "programs",
    "interop": "programs",
    "needs": "programs",
    "postgres": "postgres",
}
MARKER_OF_FIXTURE = {
    "postgres_cluster": ("postgres",),
    "small_disk": ("needs", "root"),
    "root_folder": ("needs", "root"),
}
TABLE = tomllib.loads((TESTS / "tiers.toml").read_text("utf-8"))
SECTION_OF_ROW = {row: name for name, section in TABLE.items() for row in section["tests"]}
LISTED_PARTS = tuple(name for name in TABLE if name != "default")
PARTS = ("unit", "postgres", "programs", *PART_OF_FOLDER.values(), *LISTED_PARTS)

# What a test in `unit` may start besides Python: what every Linux system has, and the C compiler
# that `make run` uses if there is one. Without a compiler the tests of the native code are skipped.
BASIC_PROGRAMS = {
    *("bash", "sh", "cat", "dirname", "mkdir", "mktemp", "rm", "sed", "tee", "ldconfig"),
    *("cc", "as", "ld", Path(os.environ.get("CC", "cc").partition(" ")[0]).name),
}
BASIC_PATH = pytest.StashKey[str]()
START_PROGRAM = subprocess.Popen.__init__


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--part", action="append", choices=PARTS, help="run this part; repeatable")
    parser.addoption("--list-parts", type=Path, help="write each test's part and name to this file")


def pytest_configure(config: pytest.Config) -> None:
    folder = tempfile.TemporaryDirectory(prefix="chibo-path-")
    config.add_cleanup(folder.cleanup)
    Path(folder.name).chmod(0o755)
    for name in BASIC_PROGRAMS:
        if program := shutil.which(name):
            Path(folder.name, name).symlink_to(program)
    config.stash[BASIC_PATH] = folder.name


def part_of_folder(path: Path) -> str | None:
    inside = (part for name, part in PART_OF_FOLDER.items() if path.is_relative_to(TESTS / name))
    return next(inside, None)


def default_part(item: pytest.Item) -> str:
    marked = (part for name, part in PART_OF_MARKER.items() if item.get_closest_marker(name))
    return part_of_folder(item.path) or next(marked, "unit")


def row_of(name: str) -> str:
    """Returns the most specific row of tiers.toml that covers a test or file, or ""."""
    name = name.removeprefix("tests/")
    prefixes = [name[: match.start()] for match in re.finditer(r"/|::|\[|$", name)]
    return next((prefix for prefix in reversed(prefixes) if prefix in SECTION_OF_ROW), "")


def part_of(item: pytest.Item) -> str:
    section, default = SECTION_OF_ROW.get(row_of(item.nodeid), "default"), default_part(item)
    if section == "default" or (section == "slow" and default != "unit"):
        return default
    return section


def possible_parts(file: Path) -> set[str]:
    """Returns the suite parts that a file's tests may belong to, without importing it."""
    name = str(file.relative_to(TESTS))
    sections = {section for row, section in SECTION_OF_ROW.items() if row.startswith(f"{name}::")}
    sections.add(SECTION_OF_ROW.get(row_of(name), "default"))
    parts, folder = sections - {"default"}, part_of_folder(file)
    if sections & {"default", "slow"}:
        parts |= {folder} if folder else set(PART_OF_MARKER.values())
    if "default" in sections and not folder:
        parts.add("unit")
    return parts


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skips collecting files that cannot contain a test of the selected parts."""
    selected = config.getoption("part")
    if not selected or not collection_path.is_relative_to(TESTS):
        return None
    files = collection_path.rglob("test_*.py") if collection_path.is_dir() else [collection_path]
    return all(possible_parts(file).isdisjoint(selected) for file in files) or None


@pytest.hookimpl(optionalhook=True, tryfirst=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> int | None:
    """Returns the selected parts' process count from tiers.toml for `--numprocesses auto`."""
    sections = (TABLE.get(part, {}) for part in config.getoption("part") or ())
    return min((table["processes"] for table in sections if "processes" in table), default=None)


def pytest_itemcollected(item: pytest.Function) -> None:
    for fixture, marker in MARKER_OF_FIXTURE.items():
        if fixture in item.fixturenames:
            item.add_marker(getattr(pytest.mark, marker[0])(*marker[1:]))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if listing := config.getoption("list_parts"):
        listing.write_text("".join(f"{part_of(item)} {item.nodeid}\n" for item in items))
    if selected := config.getoption("part"):
        config.hook.pytest_deselected(items=[i for i in items if part_of(i) not in selected])
        items[:] = [item for item in items if part_of(item) in selected]
        # Files with a timeout of their own take long: begun last, they would run alone at the end.
        slow = {item.path for item in items if item.get_closest_marker("timeout")}
        items.sort(key=lambda item: item.path not in slow)


def pytest_runtest_setup(item: pytest.Item) -> None:
    if os.geteuid() != 0 and any("root" in marker.args for marker in item.iter_markers("needs")):
        pytest.skip("needs root")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    """Lets a test without declared needs start only the basic programs."""
    with pytest.MonkeyPatch.context() as patch:
        if default_part(item) == "unit":
            patch.setenv("PATH", item.config.stash[BASIC_PATH])
            patch.setattr(subprocess.Popen, "__init__", start_basic_program)
        return (yield)


def start_basic_program(process: Any, args: Any, *more: Any, **options: Any) -> None:
    program = Path("sh" if options.get("shell") else args[0])
    python = program.resolve() == Path(sys.executable).resolve()
    # The teardown of any test may stop a server that a test of another part started.
    teardown = os.environ.get("PYTEST_CURRENT_TEST", "").endswith("(teardown)")
    absent = program.is_absolute() and not program.exists()
    basic = program.parent == TESTS or program.name in BASIC_PROGRAMS
    if not (python or teardown or absent or basic):
        pytest.fail(f'starts an outside program: add @pytest.mark.needs("{program.name}")')
    START_PROGRAM(process, args, *more, **options)
