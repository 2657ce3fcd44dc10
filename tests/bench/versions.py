"""The versions of chibo that a benchmark compares: this checkout and an earlier release."""

import json
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.bench.results import ROOT

BASELINE = "1ed07bd"  # release 0.3.0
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
    if not revision:
        return [CURRENT]
    root = ROOT / "build/versions" / revision
    if not root.exists():
        subprocess.run(["git", "clone", "--quiet", ROOT, root], check=True)
    subprocess.run(["git", "checkout", "--quiet", "--detach", revision], cwd=root, check=True)
    targets = [".venv/installed-dev", "web/dist/index.html", "native", "build/bench-load"]
    subprocess.run(["make", *targets], cwd=root, check=True)
    return [Version(revision, root), CURRENT]


def alternating(versions: Sequence[Version], runs: int) -> Iterator[Version]:
    """Yields each version `runs` times, in turn, so that a slow spell affects all of them."""
    for _ in range(runs):
        yield from versions
