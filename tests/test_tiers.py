"""Every test is run by a make target, and `tiers.toml` names only tests that exist."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests import parts
from tests.parts import PARTS, SECTION_OF_ROW, TABLE, TESTS, possible_parts, row_of

ROOT = TESTS.parent
SLICES = [name for name in TABLE if name.startswith("long-")]
# Any other argument could deselect tests.
WHOLE_PARTS = re.compile(
    r"^tests/run((?: --part \S+)+)(?: --numprocesses \w+| --dist \w+| --no-loadscope-reorder)*$",
    re.M,
)


def test_tier_rows_are_unique_and_name_existing_tests() -> None:
    assert sum(len(section["tests"]) for section in TABLE.values()) == len(SECTION_OF_ROW)
    for row in SECTION_OF_ROW:
        path, _, test = row.partition("[")[0].partition("::")
        assert (TESTS / path).exists(), row
        assert not test or f"def {test}(" in (TESTS / path).read_text("utf-8"), row


def test_parts_of_long_test_tier_are_numbered_consecutively_from_one() -> None:
    assert [f"long-{n + 1}" for n in range(len(SLICES))] == SLICES


@pytest.mark.parametrize(
    ("name", "row"),
    [
        ("a/other.py::test", "a"),
        ("a/b.py::test_more", "a/b.py"),
        ("a/b.py::test[1]", "a/b.py::test"),
        ("a/b.py::test[2]", "a/b.py::test[2]"),
        ("ab/b.py::test", ""),
    ],
)
def test_most_specific_tier_row_applies(monkeypatch: pytest.MonkeyPatch, name: str, row: str):
    rows = ("a", "a/b.py", "a/b.py::test", "a/b.py::test[2]")
    monkeypatch.setattr(parts, "SECTION_OF_ROW", dict.fromkeys(rows, "slow"))
    assert row_of(f"tests/{name}") == row


def test_pytest_collects_every_test_file_and_no_suite_part_or_tier_row_is_unused(tmp_path: Path):
    listing = tmp_path / "parts"
    command = [sys.executable, "-m", "pytest", "-qq", "--collect-only", f"--list-parts={listing}"]
    env = os.environ | {"CHIBO_FAILED_TESTS": ""}
    done = subprocess.run(command, cwd=ROOT, env=env, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    tests = [line.split(" ", 1) for line in listing.read_text().splitlines()]
    files = {(part, ROOT / name.partition("::")[0]) for part, name in tests}
    assert {file for _, file in files} == set(TESTS.rglob("test_*.py"))
    assert {part for part, _ in files} == set(PARTS)
    assert not [file for part, file in files if part not in possible_parts(file)]
    assert not SECTION_OF_ROW.keys() - {row_of(name) for _, name in tests}


@pytest.mark.needs("make")
def test_each_suite_part_has_exactly_one_make_target(tmp_path: Path) -> None:
    for path in ROOT.iterdir():
        if path.name != "build":  # even a dry run deletes build/failed
            (tmp_path / path.name).symlink_to(path)

    def commands(*arguments: str) -> str:
        command, env = ["make", "--dry-run", *arguments], {"PATH": os.environ["PATH"]}
        return subprocess.check_output(command, cwd=tmp_path, env=env, text=True)

    def parts_run(*arguments: str) -> list[str]:
        return "".join(WHOLE_PARTS.findall(commands(*arguments))).split()[1::2]

    assert parts_run("test") == ["unit"]
    assert parts_run("long") == parts_run("soak") == SLICES
    assert parts_run("long", "SLICE=2") == ["long-2"]
    assert "tests/run tests/models " in commands("words")
    assert sorted([*parts_run("test-all", "long", "packages"), "words"]) == sorted(PARTS)
