"""Tells from git which features' screens a change may have broken."""

import os
import subprocess
from pathlib import Path

BASE_VARIABLE = "CHIBO_TEST_BASE"
# The history does not say which commits are tested already, and many arrive together.
RECENT_SECONDS = 24 * 60 * 60
FEATURES = "web/src/features"
OF_EVERY_SCREEN = ("web/src/", "web/package-lock.json", "server/http/", "tests/e2e/")


def features(root: Path) -> set[str]:
    return {folder.name for folder in (root / FEATURES).iterdir() if folder.is_dir()}


def changed_features(root: Path) -> set[str]:
    """Returns the features that differ from the base commit, or all if there is no such commit."""
    known = features(root)
    base = os.environ.get(BASE_VARIABLE) or _commit_before_recent_ones(root)
    if not base:
        return known
    changed: set[str] = set()
    for path in _git(root, "diff", "--name-only", "--no-renames", base, "--").splitlines():
        changed |= _features_of(path, known)
    return changed


def _features_of(path: str, known: set[str]) -> set[str]:
    for name in known:
        if path.startswith((f"{FEATURES}/{name}/", f"server/{name}/")):
            return {name}
    return known if path.startswith(OF_EVERY_SCREEN) else set()


def _commit_before_recent_ones(root: Path) -> str:
    """Returns "" without a repository, or if its history does not reach back that far."""
    if not (root / ".git").exists():
        return ""
    newest = int(_git(root, "log", "-1", "--format=%ct"))
    return _git(root, "rev-list", "-1", f"--min-age={newest - RECENT_SECONDS}", "HEAD")


def _git(root: Path, *arguments: str) -> str:
    return subprocess.check_output(["git", *arguments], cwd=root, text=True).strip()
