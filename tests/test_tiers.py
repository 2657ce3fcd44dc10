"""A test's tier follows from its own file, and a make target runs every tier."""

import os
import re
import subprocess
import sys

import pytest

from tests.tiers import TESTS, TIER_OF_FOLDER

SAMPLE = """
from pytest import fixture, mark, param

@fixture
def database(tmp_path): pass

def test_pure(): pass
def test_stored(database): pass
@mark.core
def test_core(database): pass
@mark.core
@mark.postgres
def test_core_on_postgres(): pass
@mark.slow
def test_costly(): pass
@mark.needs("an idle machine")
def test_call(): pass
@mark.slow(slice=1)
@mark.parametrize("size", ["large", param("small", marks=mark.slow)])
def test_matrix(size): pass
"""


@pytest.mark.parametrize(
    ("tier", "expected"),
    [
        ("quick", ["pure", "core"]),
        ("integration", ["stored", "core_on_postgres", "costly", "matrix[small]"]),
        ("media", ["call"]),
        ("long-1", ["matrix[large]"]),
    ],
)
def test_tier_follows_from_fixtures_and_markers(tmp_path, tier, expected):
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    command = [sys.executable, "-m", "pytest", "-q", "--co", "-p", "tests.tiers", "--tier", tier]
    env = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    listed = subprocess.check_output(command, cwd=tmp_path, env=env, text=True)
    assert re.findall(r"::test_(\S+)", listed) == expected


@pytest.mark.needs("make")
def test_each_tier_is_run_exactly_once(tmp_path):
    for path in TESTS.parent.iterdir():
        if path.name != "build":  # even a dry run deletes build/failed
            (tmp_path / path.name).symlink_to(path)

    def tiers_run(*arguments: str) -> list[str]:
        command, env = ["make", "--dry-run", *arguments], {"PATH": os.environ["PATH"]}
        printed = subprocess.check_output(command, cwd=tmp_path, env=env, text=True)
        return re.findall(r" --tier (\S+)", printed)

    sources = "".join(file.read_text("utf-8") for file in TESTS.rglob("test_*.py"))
    slices = len(set(re.findall(r"slice=(\d+)\)", sources)))
    assert tiers_run("test") == ["quick", "quick"]  # its two halves
    assert tiers_run("long") == [f"long-{n + 1}" for n in range(slices)]
    assert tiers_run("long", "SLICE=2") == ["long-2"]
    others = {"quick", "integration", "media", *TIER_OF_FOLDER.values()} - {"words"}
    assert sorted(tiers_run("test-all", "packages")) == sorted([*others, "quick"])
