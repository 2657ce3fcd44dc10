"""A pytest plugin that divides the suite into parts; every test belongs to exactly one.

`--part NAME` selects a part. The marker `long` decides first, then a test's folder, then its other
markers. A test with none of these is in `unit`, the part of `make test`, and cannot start a program
that `make run` does not need.
"""

import os
import shutil
import subprocess
import sys
import tempfile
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
PARTS = ("unit", "postgres", "programs", "long", *PART_OF_FOLDER.values())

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


def part_of(item: pytest.Item) -> str:
    if item.get_closest_marker("long"):
        return "long"
    marked = (part for name, part in PART_OF_MARKER.items() if item.get_closest_marker(name))
    return part_of_folder(item.path) or next(marked, "unit")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Saves importing the files that cannot hold a test of the selected parts."""
    selected = set(config.getoption("part") or PARTS)
    if "long" in selected:
        return None
    if part := part_of_folder(collection_path):
        return part not in selected or None
    return selected <= set(PART_OF_FOLDER.values()) or None


def pytest_itemcollected(item: pytest.Function) -> None:
    for fixture, marker in MARKER_OF_FIXTURE.items():
        if fixture in item.fixturenames:
            item.add_marker(getattr(pytest.mark, marker[0])(*marker[1:]))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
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
    """For a test in `unit`, PATH holds only the basic programs, and starting another one fails."""
    with pytest.MonkeyPatch.context() as patch:
        if part_of(item) == "unit":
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
