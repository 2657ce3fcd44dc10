"""`tests/run` on tests that fail the first time and would pass the second."""

import os
import subprocess
from pathlib import Path

import pytest

from tests.second_try import REAL_TIME

TESTS = Path(__file__).parent
ONCE = """
import pathlib

def test_it():
    tried = pathlib.Path(__file__ + ".tried")
    before = tried.exists()
    tried.touch()
    assert before, "the cause"
"""


@pytest.mark.parametrize(("folders", "code"), [(["e2e"], 0), (["e2e", "voting"], 1)])
def test_only_what_depends_on_real_time_is_forgiven_and_all_is_named(
    tmp_path: Path, folders: list[str], code: int
) -> None:
    for folder in folders:
        (tmp_path / folder).mkdir()
        (tmp_path / folder / f"test_{folder}.py").write_text(ONCE)
    done = subprocess.run(
        [TESTS / "run", "-p", "tests.second_try", "-p", "xdist"],
        cwd=tmp_path,
        env=os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": ""},
        capture_output=True,
    )
    assert done.returncode == code, done.stdout
    assert (tmp_path / "build/failed").read_text().splitlines() == [
        "CHẬP CHỜN (đạt khi chạy riêng)  e2e/test_e2e.py::test_it: AssertionError: the cause",
        "HỎNG  voting/test_voting.py::test_it: AssertionError: the cause",
    ][: len(folders)]


def test_each_path_names_tests_that_are_there() -> None:
    assert [pattern for pattern in REAL_TIME if not any(TESTS.glob(pattern))] == []
