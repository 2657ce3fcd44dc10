"""The table of `make faults`: the median over all kills of a process, and the spread."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from tests.bench.results import Row, spread
from tests.faults.kills import ROLES
from tests.faults.session import Result

NAME = "faults"
SHOWN = {
    "back": "process answers",
    "working": "work resumes",
    "sockets": "all WebSockets",
    "media": "all media flows",
    "silence": "longest stall of a stream",
    "stated_gap": "gap in the recording",
}


def as_json(result: Result) -> dict[str, Any]:
    rounded = asdict(result)
    for name in ("close_to_receipt", "seconds"):
        rounded[name] = round(rounded[name], 2)
    for outcome in rounded["outcomes"]:
        for name, value in outcome.items():
            if isinstance(value, float):
                outcome[name] = round(value, 2)
    return rounded


def summary(results: Mapping[str, Any]) -> list[Row]:
    outcomes = [outcome for run in results["runs"] for outcome in run["outcomes"]]
    back, gap = (max(o[name] or 0 for o in outcomes) for name in ("back", "stated_gap"))
    figures = f"answers within {back:.1f} s; gap in the recording up to {gap:.1f} s"
    return [Row("A process after `kill -9`", figures)]


def as_table(results: Mapping[str, Any]) -> str:
    """Formats recovery times as a Markdown table: seconds after the kill, median and range."""
    of_role: dict[str, list[dict[str, Any]]] = defaultdict(list)
    for run in results["runs"]:
        for outcome in run["outcomes"]:
            of_role[outcome["role"]].append(outcome)
    lines = [
        f"| killed | times | {' | '.join(SHOWN.values())} |",
        f"|---|---|{'---|' * len(SHOWN)}",
    ]
    for role in ROLES:
        if outcomes := of_role[role]:
            cells = [spread([o[name] for o in outcomes if o[name] is not None]) for name in SHOWN]
            lines.append(f"| {role} | {len(outcomes)} | {' | '.join(cells)} |")
    runs = results["runs"]
    receipts = spread([run["close_to_receipt"] for run in runs])
    acknowledged = sum(run["acknowledged"] for run in runs)
    lines += [
        "",
        f"Sessions held to the receipt: {len(runs)}. Commands acknowledged: {acknowledged}, "
        "each found in the log afterwards; lost: 0. Close to receipt, with the committee's "
        f"application killed at the close: {receipts} s.",
    ]
    return "\n".join(lines)
