"""A pytest plugin that derives each test's tier from what it uses; `--tier NAME` selects it.

A test without a folder, PostgreSQL or an outside program is `quick`. Every database and server
needs one of these. The markers `core` and `slow` make the exceptions. The browser tier also takes
the tests of a slice that are marked as showing a changed feature.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Generator
from pathlib import Path
from typing import Any

import pytest

from tests.changes import changed_features

TESTS = Path(__file__).parent
TIER_OF_FOLDER = {
    "checks": "checks",
    "e2e": "browser",
    "interop": "browser",
    "faults": "browser",
    "install": "packages",
    "models": "words",
}
# The tests of the browser tier that hold a recorded session on the whole demo.
JOURNEYS = ("faults/", "e2e/test_four_roles", "e2e/test_feature_screens", "e2e/test_webkit")
IDLE = "an idle machine"  # a need of real-time media
OUTSIDE_MARKERS = ("browser", "interop", "needs", "postgres")
MARKER_OF_FIXTURE = {
    "postgres_cluster": ("postgres",),
    "small_disk": ("needs", "root"),
    "root_folder": ("needs", "root"),
}
# What a test may start without declaring it, besides Python: what every Linux system has, and the
# C compiler that `make run` uses if there is one.
BASIC_PROGRAMS = {
    *("bash", "sh", "cat", "dirname", "mkdir", "mktemp", "rm", "sed", "tee", "ldconfig"),
    *("cc", "as", "ld", Path(os.environ.get("CC", "cc").partition(" ")[0]).name),
}
BASIC_PATH = pytest.StashKey[str]()
START_PROGRAM = subprocess.Popen.__init__


def tier_of_folder(path: Path) -> str | None:
    inside = path.parts[: len(TESTS.parts)] == TESTS.parts and path != TESTS
    return TIER_OF_FOLDER.get(path.parts[len(TESTS.parts)]) if inside else None


def exception_of(item: pytest.Item) -> pytest.Mark | None:
    """Returns the closest `core` or `slow` marker: that of the case, the function or the file."""
    marks = [mark for node in item.listchain() for mark in node.own_markers]
    return next((mark for mark in reversed(marks) if mark.name in ("core", "slow")), None)


def needs(item: pytest.Item, what: str) -> bool:
    return any(what in mark.args for mark in item.iter_markers("needs"))


def uses_programs(item: pytest.Item) -> bool:
    return any(mark.name in OUTSIDE_MARKERS for mark in item.iter_markers())


def features_shown(item: pytest.Item) -> set[str]:
    return {feature for mark in item.iter_markers("shows") for feature in mark.args}


def tier_of(item: pytest.Function) -> str:
    exception = exception_of(item)
    if exception and "slice" in exception.kwargs:
        return f"long-{exception.kwargs['slice']}"
    if needs(item, IDLE):
        return "media"
    if tier := tier_of_folder(item.path):
        return tier
    pure = "tmp_path_factory" not in item.fixturenames
    quick = exception.name == "core" if exception else pure
    return "quick" if quick and not uses_programs(item) else "integration"


def may_hold(file: Path, tier: str) -> bool:
    """Tells without importing it whether a file can hold a test of the tier."""
    source = file.read_text("utf-8")
    if tier.startswith("long-"):
        return f"slice={tier.removeprefix('long-')})" in source
    if tier == "media" and IDLE in source:
        return True
    if tier == "quick" and re.search(r"^pytestmark = .*mark\.(slow|needs)", source, re.M):
        return "mark.core" in source
    return tier_of_folder(file) == (None if tier in ("quick", "integration") else tier)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--tier", action="append", help="see docs/development/testing.md")


def pytest_configure(config: pytest.Config) -> None:
    folder = tempfile.TemporaryDirectory(prefix="chibo-path-")
    config.add_cleanup(folder.cleanup)
    Path(folder.name).chmod(0o755)
    for name in BASIC_PROGRAMS:
        if program := shutil.which(name):
            Path(folder.name, name).symlink_to(program)
    config.stash[BASIC_PATH] = folder.name


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    if not (tiers := config.getoption("tier")):
        return None
    files = collection_path.rglob("test_*.py") if collection_path.is_dir() else [collection_path]
    sources = (file for file in files if file.suffix == ".py")
    return not any(may_hold(file, tier) for file in sources for tier in tiers) or None


def pytest_itemcollected(item: pytest.Function) -> None:
    for fixture, marker in MARKER_OF_FIXTURE.items():
        if fixture in item.fixturenames:
            item.add_marker(getattr(pytest.mark, marker[0])(*marker[1:]))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    tiers = {item: tier_of(item) for item in items}
    for file, tier in {(item.path, tier) for item, tier in tiers.items()}:
        if not may_hold(file, tier):
            raise pytest.UsageError(f"{file} must spell out its marker for the tier {tier}")
    if selected := config.getoption("tier"):
        if "browser" in selected:
            changed = changed_features(config.rootpath)
            tiers |= {item: "browser" for item in items if changed & features_shown(item)}
        config.hook.pytest_deselected(items=[item for item in items if tiers[item] not in selected])
        items[:] = [item for item in items if tiers[item] in selected]
        # Files with a timeout of their own take long: begun last, they would run alone at the end.
        long = {item.path for item in items if item.get_closest_marker("timeout")}
        items.sort(key=lambda item: item.path not in long)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: Any) -> object:
    """Beside another tier, all journeys get one process: each can keep two cores busy."""
    from xdist.scheduler import LoadFileScheduling  # pytest must import its plugin first

    class OneJourneyAtATime(LoadFileScheduling):
        def _split_scope(self, nodeid: str) -> str:
            is_journey = nodeid.removeprefix("tests/").startswith(JOURNEYS)
            return "journeys" if is_journey else super()._split_scope(nodeid)

    mixed = len(config.getoption("tier") or ()) > 1
    return OneJourneyAtATime(config, log) if mixed else None


def pytest_runtest_setup(item: pytest.Item) -> None:
    if os.geteuid() != 0 and needs(item, "root"):
        pytest.skip("needs root")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    with pytest.MonkeyPatch.context() as patch:
        if not (uses_programs(item) or tier_of_folder(item.path)):
            patch.setenv("PATH", item.config.stash[BASIC_PATH])
            patch.setattr(subprocess.Popen, "__init__", start_basic_program)
        return (yield)


def start_basic_program(process: Any, args: Any, *more: Any, **options: Any) -> None:
    program = Path("sh" if options.get("shell") else args[0])
    python = program.resolve() == Path(sys.executable).resolve()
    # The teardown of any test may stop a server that a test of another tier started.
    teardown = os.environ.get("PYTEST_CURRENT_TEST", "").endswith("(teardown)")
    absent = program.is_absolute() and not program.exists()
    basic = program.parent == TESTS or program.name in BASIC_PROGRAMS
    # Hypothesis asks this while it explains a failure, and does without an answer.
    explaining = args == ["git", "rev-parse", "--show-toplevel"]
    if not (python or teardown or absent or basic or explaining):
        pytest.fail(f'starts an outside program: add @pytest.mark.needs("{program.name}")')
    START_PROGRAM(process, args, *more, **options)
