"""Runs every line on each engine and on the baseline, and formats the figures."""

import json
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import groupby, product
from pathlib import Path
from typing import Any

from tests.bench.results import ROOT, Row, beside_peer, spread
from tests.bench.thin.plan import FIGURES, LINES
from tests.bench.versions import built

NAME = "thin"
RUNS_AT_ONCE = 2  # each takes most of a core
Run = Mapping[str, Any]
# A table's columns: the heading, the path to the figure in a run's phases, and its format.
VISITS = (
    ("first visit, s", "first.hearing.seconds", ".0f"),
    ("kB down", "first.hearing.kB_down", ".0f"),
    ("kB up", "first.hearing.kB_up", ".0f"),
    ("later visit, s", "later.hearing.seconds", ".0f"),
    ("kB down", "later.hearing.kB_down", ".0f"),
    ("kB up", "later.hearing.kB_up", ".0f"),
    ("listening, STOI", "listening.stoi.median", ".2f"),
)
SPEAKING = (
    ("disconnections", "speaking.disconnections", ".0f"),
    ("missing from the recording, %", "recording.missing_percent", ".1f"),
    ("offered, kbit/s", "speaking.kbit_s.offered_up", ".0f"),
    ("ballot, s", "ballot.acknowledged_seconds", ".1f"),
    ("microphone meanwhile, kbit/s", "ballot.kbit_s.microphone", ".0f"),
    ("load", "speaking.load", ".1f"),
)
INTELLIGIBILITY = (
    ("STOI live, median", "speaking.stoi.median", ".2f"),
    ("mean", "speaking.stoi.mean", ".2f"),
    ("recording, median", "recording.stoi.median", ".2f"),
    ("mean", "recording.stoi.mean", ".2f"),
    ("film, median", "recording.film_stoi.median", ".2f"),
    ("mean", "recording.film_stoi.mean", ".2f"),
)


def measure(
    lines: Sequence[str], engines: Sequence[str], baseline: str, seeds: range, speech: Path | None
) -> dict[str, Any]:
    """The engines and the baseline take turns, so that a slow spell affects all of them."""
    contenders = {engine: ["--engine", engine.split()[0].lower()] for engine in engines}
    if baseline:
        built(baseline)  # here, so that two runs do not build it at once
        contenders[f"chibo {baseline}"] = ["--commit", baseline]
    voice = ["--speech", str(speech.resolve())] if speech else []

    def run_one(case: tuple[str, int, str]) -> Run:
        line, seed, engine = case
        phases = _run(line, "--seed", str(seed), *contenders[engine], *voice)
        return {"line": line, "engine": engine, "seed": seed, "phases": phases}

    with ThreadPoolExecutor(RUNS_AT_ONCE) as pool:
        runs = list(pool.map(run_one, product(lines, seeds, contenders)))
    results = {"speech": "recorded" if speech else "synthetic", "runs": runs}
    print(as_table(results))
    return results


def _run(*arguments: str) -> Any:
    """Returns a run's phases; none if it ended before the first."""
    with tempfile.TemporaryDirectory(prefix="chibo-thin-") as folder:
        command = [sys.executable, "-m", __package__, *arguments, "--folder", folder]
        subprocess.run(command, cwd=ROOT, check=False)
        figures = Path(folder, FIGURES)
        return json.loads(figures.read_text("utf-8")) if figures.exists() else {}


def _cell(runs: Sequence[Run], path: str, form: str) -> str:
    """Formats a figure over runs, and says in how many its phase failed."""
    phase, *keys = path.split(".")
    values = []
    for run in runs:
        value = run["phases"].get(phase)
        if value and "failed" not in value:
            for key in keys:
                value = value[key]
            values.append(value)
    failures = len(runs) - len(values)
    failed = f"{failures} of {len(runs)} failed" if failures else ""
    return "; ".join(filter(None, (spread(values, form), failed)))


def _table(runs: Sequence[Run], columns: Sequence[tuple[str, str, str]]) -> str:
    def row_of(run: Run) -> tuple[int, str]:
        return list(LINES).index(run["line"]), run["engine"].lower()

    headings = ["line", "engine", *(heading for heading, _, _ in columns)]
    rows = [f"| {' | '.join(headings)} |", "|---" * len(headings) + "|"]
    for _, group in groupby(sorted(runs, key=row_of), row_of):
        same = list(group)
        cells = [_cell(same, path, form) for _, path, form in columns]
        rows.append(f"| {same[0]['line']} | {same[0]['engine']} | {' | '.join(cells)} |")
    return "\n".join(rows)


def as_table(results: Mapping[str, Any]) -> str:
    tables = [_table(results["runs"], columns) for columns in (VISITS, SPEAKING, INTELLIGIBILITY)]
    return "\n\n".join([*tables, f"The speech was {results['speech']}."])


def summary(results: Mapping[str, Any]) -> list[Row]:
    def figures(runs: Sequence[Run]) -> str:
        return (
            f"{_cell(runs, 'speaking.disconnections', '.0f')} disconnections; "
            f"{_cell(runs, 'recording.missing_percent', '.1f')} % missing from the recording; "
            f"intelligibility {_cell(runs, 'speaking.stoi.median', '.2f')}"
        )

    runs = [run for run in results["runs"] if run["line"] == "48k"]
    return [beside_peer("Speaking for two minutes on 48 kbit/s", runs, figures)] if runs else []
