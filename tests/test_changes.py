"""The browser tier takes the tests that show a changed feature."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.changes import BASE_VARIABLE, changed_features

pytestmark = pytest.mark.needs("git")

SAMPLE = """
from pytest import mark

pytestmark = mark.slow(slice=1)

@mark.shows("home")
def test_home(): pass
@mark.shows("ops", "guide")
def test_ops(): pass
def test_unmarked(): pass
"""


def commit(root: Path, path: str, when: str) -> None:
    (root / path).parent.mkdir(parents=True, exist_ok=True)
    (root / path).write_text(when)
    env = os.environ | {"GIT_COMMITTER_DATE": f"2030-01-{when}:00+00:00"}
    git = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org"]
    subprocess.run([*git, "add", path], cwd=root, check=True)
    subprocess.run([*git, "commit", "-q", "-m", path], cwd=root, env=env, check=True)


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A repository whose three features were written on the first of the month."""
    monkeypatch.delenv(BASE_VARIABLE, raising=False)
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    for name in ("guide", "home", "ops"):
        commit(tmp_path, f"web/src/features/{name}/Page.svelte", "01T08:00")
    return tmp_path


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("web/src/features/home/cards/Card.svelte", {"home"}),
        ("server/ops/alarms.py", {"ops"}),
        ("web/src/lib/ui/Button.svelte", {"guide", "home", "ops"}),
        ("signaling/room.py", set()),
    ],
)
def test_folder_of_a_change_names_its_features(root: Path, path: str, expected: set[str]):
    commit(root, path, "05T08:00")
    assert changed_features(root) == expected


def test_last_day_of_commits_and_uncommitted_changes_count(root: Path):
    commit(root, "server/guide/pages.py", "04T07:00")
    commit(root, "server/ops/alarms.py", "04T09:00")
    commit(root, "README.md", "05T08:00")
    (root / "web/src/features/home/Page.svelte").write_text("edited")
    assert changed_features(root) == {"home", "ops"}


def test_short_history_counts_as_a_change_of_everything(root: Path):
    assert changed_features(root) == {"guide", "home", "ops"}


def test_browser_tier_takes_what_shows_a_change_since_the_given_base(root: Path):
    (root / "test_sample.py").write_text(SAMPLE)
    tiers = ["--tier", "browser", "--tier", "quick"]  # the second lets pytest read the sample
    command = [sys.executable, "-m", "pytest", "-q", "--co", "-p", "tests.tiers", *tiers]
    env = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", BASE_VARIABLE: "HEAD~1"}
    listed = subprocess.check_output([*command, "test_sample.py"], cwd=root, env=env, text=True)
    assert re.findall(r"::test_(\S+)", listed) == ["ops"]
