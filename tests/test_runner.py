"""`tests/run` and its plugins: second tries, skipped tests, and outside programs."""

import os
import subprocess
from pathlib import Path

import pytest

from tests.second_try import REAL_TIME_PATHS

TESTS = Path(__file__).parent
ONCE = """
import pathlib

def test_it():
    tried = pathlib.Path(__file__ + ".tried")
    before = tried.exists()
    tried.touch()
    assert before, "the cause"
"""


def run_tests(folder: Path, *arguments: str, **env: str) -> subprocess.CompletedProcess[str]:
    alone = {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": "", "CI": ""}
    return subprocess.run(
        [TESTS / "run", "-p", "tests.second_try", "-p", "xdist", *arguments],
        cwd=folder,
        env=os.environ | alone | env,
        capture_output=True,
        text=True,
    )


@pytest.mark.parametrize(("folders", "code"), [(["faults"], 0), (["faults", "e2e"], 1)])
def test_only_real_time_tests_are_retried_and_failures_listed(
    tmp_path: Path, folders: list[str], code: int
) -> None:
    for folder in folders:
        (tmp_path / folder).mkdir()
        (tmp_path / folder / f"test_{folder}.py").write_text(ONCE)
    process = run_tests(tmp_path)
    assert process.returncode == code, process.stdout
    assert (tmp_path / "build/failed").read_text().splitlines() == [
        "FLAKY (passed alone)  faults/test_faults.py::test_it: AssertionError: the cause",
        "FAILED  e2e/test_e2e.py::test_it: AssertionError: the cause",
    ][: len(folders)]


def test_crash_of_pytest_is_listed(tmp_path: Path) -> None:
    (tmp_path / "test_it.py").write_text("import os\ndef test_it(): os._exit(70)")
    assert run_tests(tmp_path).returncode == 70
    assert (tmp_path / "build/failed").read_text().endswith(": exit status 70\n")


def test_each_real_time_pattern_matches_existing_tests() -> None:
    assert [pattern for pattern in REAL_TIME_PATHS if not any(TESTS.glob(pattern))] == []


@pytest.mark.parametrize(("ci", "code"), [("", 0), ("true", 1)])
def test_skipped_test_fails_only_in_ci(tmp_path: Path, ci: str, code: int) -> None:
    (tmp_path / "test_it.py").write_text("import pytest\ndef test_it(): pytest.skip('no disk')")
    process = run_tests(tmp_path, "-rs", CI=ci)
    assert process.returncode == code, process.stdout
    assert "no disk" in process.stdout


PROGRAMS = """
import pytest, shutil, subprocess

def test_searches(): assert shutil.which("program") is None
def test_starts(): subprocess.run(["./program"], check=True)
@pytest.mark.needs("program")
def test_marked(): subprocess.run(["program"], check=True)
"""


@pytest.mark.parametrize(
    ("tier", "expected"),
    [
        ("quick", ("1 failed, 1 passed, 1 deselected", 'add @pytest.mark.needs("program")')),
        ("integration", ("1 passed, 2 deselected",)),
    ],
)
def test_only_marked_test_can_run_external_program(
    tmp_path: Path, tier: str, expected: tuple[str, ...]
) -> None:
    (tmp_path / "test_it.py").write_text(PROGRAMS)
    (tmp_path / "program").write_text("#!/bin/sh\n")
    (tmp_path / "program").chmod(0o755)
    path = f"{tmp_path}:{os.environ['PATH']}"
    process = run_tests(tmp_path, "-p", "tests.tiers", "--tier", tier, PATH=path)
    assert all(text in process.stdout for text in expected), process.stdout
