"""The application's CPU time for one ballot, in this version and an earlier one."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from tests.bench.results import comparison
from tests.bench.versions import Version, alternating

NAME = "ballot-cost"
SESSION = Path(__file__).with_name("ballot_cost_session.py")


def measure(versions: Sequence[Version], runs: int) -> dict[str, Any]:
    results: dict[str, list[float]] = {version.name: [] for version in versions}
    for version in alternating(versions, runs):
        results[version.name].append(version.call(SESSION, "milliseconds_per_ballot"))
    print(as_table({"versions": results}), flush=True)
    return {"versions": results}


def as_table(results: Mapping[str, Any]) -> str:
    versions = results["versions"]
    return comparison(list(versions), [("CPU time per ballot, ms", ".2f", list(versions.values()))])
