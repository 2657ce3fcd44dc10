"""Stores benchmark results with their environment, and computes summary statistics."""

import json
import math
import os
import platform
import statistics
import subprocess
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple

from server.base.release import VERSION
from tests.bench.processes import machine_ticks

ROOT = Path(__file__).parents[2]
RESULTS = ROOT / "bench/results"
TICKS_AT_START = machine_ticks()


class Row(NamedTuple):
    """A row of the table that opens bench/README.md. `peer` gives a name and its figure."""

    measure: str
    chibo: str
    peer: str = ""
    commit: str = ""  # if its runs were kept from another commit than the rest of the result


def beside_peer(
    measure: str, runs: Iterable[Mapping[str, Any]], figure: Callable[[list[Any]], str]
) -> Row:
    """Returns a row with the `figure` of each engine's runs."""
    of_engine: dict[str, list[Any]] = {}
    for run in runs:
        of_engine.setdefault(run["engine"], []).append(run)
    own = of_engine.pop("chibo", [])
    commit = own[0].get("commit", "") if own else ""
    peers = (f"{name.split()[0]}: {figure(theirs)}" for name, theirs in of_engine.items())
    return Row(measure, figure(own) if own else "", "; ".join(peers), commit)


def keep(name: str, results: Mapping[str, Any]) -> Path:
    """Writes <name>.json to bench/results, or to the folder in CHIBO_BENCH_RESULTS."""
    folder = Path(os.environ.get("CHIBO_BENCH_RESULTS") or RESULTS)
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{name}.json"
    text = json.dumps({"measured": circumstances(), **results}, ensure_ascii=False, indent=1)
    path.write_text(text + "\n", "utf-8")
    return path


def kept(name: str) -> dict[str, Any]:
    results = json.loads((RESULTS / f"{name}.json").read_text("utf-8"))
    assert isinstance(results, dict)
    return results


def circumstances() -> dict[str, Any]:
    """Returns the time, version and machine details to store with a measurement."""
    ticks = [now - then for now, then in zip(machine_ticks(), TICKS_AT_START, strict=True)]
    return {
        "at": datetime.now(UTC).isoformat(timespec="seconds"),
        "version": VERSION,
        "commit": commit_of(ROOT),
        "machine": _processor(),
        "cores": os.cpu_count(),
        "load_of_5_minutes": round(os.getloadavg()[1], 1),
        "steal_percent": round(100 * ticks[-1] / max(1, sum(ticks))),
        "python": platform.python_version(),
        "system": f"{platform.system()} {platform.release()}",
    }


def describe_circumstances(measured: Mapping[str, Any]) -> str:
    """Returns a sentence that says when, where and at which commit a result was measured."""
    steal = f", steal time {measured['steal_percent']} %" if "steal_percent" in measured else ""
    return (
        f"Measured {measured['at'][:10]} on {measured['cores']} cores ({measured['machine']}), "
        f"Python {measured['python']}, load average {measured['load_of_5_minutes']}{steal}. "
        f"Commit {measured['commit']}, version {measured['version']}. {measured.get('note', '')}"
    ).rstrip()


def spread(values: Sequence[float], form: str = ".2f") -> str:
    """Formats values as "median (min to max)", or only the median if they print the same."""
    if not values:
        return ""
    middle, least, most = (format(of(values), form) for of in (statistics.median, min, max))
    return middle if least == most else f"{middle} ({least} to {most})"


def comparison(
    versions: Sequence[str], rows: Sequence[tuple[str, str, Sequence[Sequence[float]]]]
) -> str:
    """Formats rows of name, number format and samples per version, with the ratio last to first."""
    if len(versions) == 1:
        alone = (f"| {name} | {spread(columns[0], form)} |" for name, form, columns in rows)
        return "\n".join(["| measure | result |", "|---|---|", *alone])
    lines = [f"| | {' | '.join(versions)} | ratio |", "|---" * (len(versions) + 2) + "|"]
    for name, form, columns in rows:
        cells = " | ".join(spread(values, form) for values in columns)
        ratio = statistics.median(columns[-1]) / statistics.median(columns[0])
        lines.append(f"| {name} | {cells} | {ratio:.2f} |")
    return "\n".join(lines)


def percentile(values: Sequence[float], part: float) -> float:
    """Returns the nearest-rank percentile; `part` is a fraction such as 0.99."""
    ordered = sorted(values)
    return ordered[max(0, -(-int(part * 100) * len(ordered) // 100) - 1)]


def slope(x: Sequence[float], y: Sequence[float]) -> float:
    """Returns the slope of the least-squares line, or 0 for a single point."""
    middle_x, middle_y = math.fsum(x) / len(x), math.fsum(y) / len(y)
    squares = math.fsum((a - middle_x) ** 2 for a in x)
    common = math.fsum((a - middle_x) * (b - middle_y) for a, b in zip(x, y, strict=True))
    return common / squares if squares else 0.0


def commit_of(root: Path) -> str:
    """Returns a checkout's commit, with `-dirty` if anything but results and pages differs."""

    def git(*arguments: str) -> str:
        process = subprocess.run(["git", *arguments], cwd=root, capture_output=True, check=False)
        return process.stdout.decode().strip()

    commit = git("rev-parse", "--short=10", "HEAD") or "unknown"
    changed = git("status", "--porcelain", "--", ":!bench", ":!*.md")
    return f"{commit}-dirty" if changed else commit


def _processor() -> str:
    try:
        lines = Path("/proc/cpuinfo").read_text().splitlines()
    except OSError:
        return platform.processor() or platform.machine()
    names = [line.partition(":")[2].strip() for line in lines if line.startswith("model name")]
    return names[0] if names else platform.machine()
