"""The versions of chibo that a benchmark compares: this checkout and an earlier commit."""

import json
import re
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.bench.results import ROOT, commit_of

BASELINE = "031529e"
COMMIT = re.compile(r"\b[0-9a-f]{7,40}\b")  # in the name of every version but the current one
CALL = """
import json, pathlib, runpy, sys
script, function, arguments, output = sys.argv[1:]
result = runpy.run_path(script)[function](*json.loads(arguments))
pathlib.Path(output).write_text(json.dumps(result))
"""


@dataclass(frozen=True)
class Version:
    """A checkout with its own Python environment."""

    name: str
    root: Path

    @property
    def chibo(self) -> Path:
        return self.root / ".venv/bin/chibo"

    def call(self, script: Path, function: str, *arguments: Any) -> Any:
        """Calls a function of `script` in a new process that imports this version's modules."""
        with tempfile.NamedTemporaryFile() as output:
            python = self.root / ".venv/bin/python"
            command = [python, "-c", CALL, script, function, json.dumps(arguments), output.name]
            subprocess.run(command, cwd=self.root, check=True)
            return json.load(output)


CURRENT = Version("current", ROOT)


def compared(revision: str) -> list[Version]:
    """Returns the versions to measure; `revision`, unless empty, is first built under build/."""
    return [built(revision), CURRENT] if revision else [CURRENT]


def built(revision: str) -> Version:
    """Checks out and builds a commit under build/, unless that is done."""
    root = ROOT / "build/versions" / revision
    if not root.exists():
        subprocess.run(["git", "clone", "--quiet", ROOT, root], check=True)
    subprocess.run(["git", "checkout", "--quiet", "--detach", revision], cwd=root, check=True)
    targets = [".venv/installed-dev", "web/dist/index.html", "native", "build/bench-load"]
    subprocess.run(["make", *targets], cwd=root, check=True)
    return Version(revision if COMMIT.fullmatch(revision) else commit_of(root), root)


def without_baseline(results: Any) -> Any:
    """Drops what is stored under a commit, and runs whose version or engine names one."""
    if isinstance(results, dict):
        return {key: without_baseline(v) for key, v in results.items() if not COMMIT.search(key)}
    if isinstance(results, list):
        return [without_baseline(item) for item in results if not _of_baseline(item)]
    return results


def _of_baseline(run: Any) -> bool:
    return isinstance(run, dict) and bool(
        COMMIT.search(f"{run.get('version')} {run.get('engine')}")
    )


def alternating(versions: Sequence[Version], runs: int) -> Iterator[Version]:
    """Yields each version `runs` times, in turn, so that a slow spell affects all of them."""
    for _ in range(runs):
        yield from versions
