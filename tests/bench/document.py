"""Generates the tables and the plot in bench/, and the README's figures, from bench/results."""

import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from tests.bench import (
    archive,
    audit,
    ballot_cost,
    ballots,
    boxes,
    calls,
    committee,
    data,
    day03,
    fanout,
    flood,
    hundred,
    idle,
    join,
    keyframes,
    lines,
    lipsync,
    media,
    move,
    pairs,
    province,
    receipt,
    screens,
    security_log,
    soak,
    startup,
    storage,
    verdicts,
    words,
)
from tests.bench.plot import plot
from tests.bench.results import RESULTS, ROOT, Row, describe_circumstances, kept
from tests.bench.thin import report as thin
from tests.bench.versions import without_baseline
from tests.faults import table
from tests.support.manual import anchor_of, fill_section

FOLDER = ROOT / "bench"
# Each goes between `<!-- name -->` and `<!-- /name -->`, on the page that has these marks.
TABLES: dict[str, Callable[[Mapping[str, Any]], str]] = {
    table.NAME: table.as_table,
    ballot_cost.NAME: ballot_cost.as_table,
    ballots.NAME: ballots.as_table,
    boxes.NAME: boxes.as_table,
    calls.NAME: calls.as_table,
    receipt.NAME: receipt.as_table,
    flood.NAME: flood.as_table,
    screens.NAME: screens.as_table,
    media.NAME: media.as_table,
    province.NAME: province.as_table,
    committee.NAME: committee.as_table,
    fanout.NAME: fanout.as_table,
    audit.NAME: audit.as_table,
    soak.NAME: soak.as_table,
    startup.NAME: startup.as_table,
    startup.TOUR_NAME: startup.as_table,
    storage.NAME: storage.as_table,
    archive.NAME: archive.as_table,
    security_log.NAME: security_log.as_table,
    move.NAME: move.as_table,
    verdicts.NAME: verdicts.as_table,
    words.NAME: words.as_table,
    hundred.NAME: hundred.as_table,
    hundred.WITH_SCRIBE: hundred.as_table,
    day03.NAME: day03.as_table,
    idle.NAME: idle.as_table,
    pairs.NAME: pairs.as_table,
    lines.NAME: lines.as_table,
    thin.NAME: thin.as_table,
    lipsync.NAME: lipsync.as_table,
    data.NAME: data.as_table,
    keyframes.NAME: keyframes.as_table,
    join.NAME: join.as_table,
}
SUMMARIES: dict[str, Callable[[Mapping[str, Any]], list[Row]]] = {
    media.NAME: media.summary,
    hundred.NAME: hundred.summary,
    day03.NAME: day03.summary,
    lines.NAME: lines.summary,
    thin.NAME: thin.summary,
    lipsync.NAME: lipsync.summary,
    data.NAME: data.summary,
    join.NAME: join.summary,
    boxes.NAME: boxes.summary,
    audit.NAME: audit.summary,
    receipt.NAME: receipt.summary,
    table.NAME: table.summary,
}


def generated_files() -> dict[Path, str]:
    """Returns what each page and the plot must hold, given the stored results."""
    files = {page: page.read_text("utf-8") for page in FOLDER.glob("*.md")}
    stored = {
        name: without_baseline(kept(name)) for name in TABLES if (RESULTS / f"{name}.json").exists()
    }
    links = {}
    for name, results in stored.items():
        page, anchor = _place(name, files)
        links[name] = f"{page.name}#{anchor}"
        circumstances = describe_circumstances(results["measured"])
        files[page] = fill_section(files[page], name, f"{TABLES[name](results)}\n\n{circumstances}")
    overview = FOLDER / "README.md"
    files[overview] = fill_section(files[overview], "summary", _summary(stored, links))
    readme = ROOT / "README.md"
    files[readme] = fill_section(readme.read_text("utf-8"), "figures", _headlines(stored))
    if stored[media.NAME]["growth"]:  # `--room` does not measure it
        files[FOLDER / "room-size.svg"] = _room_size(stored[media.NAME])
    return files


def _place(name: str, pages: Mapping[Path, str]) -> tuple[Path, str]:
    """Returns the page that holds a result's table, and the anchor of the heading above it."""
    for page, text in pages.items():
        before, mark, _ = text.partition(f"<!-- {name} -->")
        if mark:
            return page, anchor_of(re.findall(r"^#+ (.+)$", before, re.M)[-1])
    raise LookupError(f"no page in bench/ has the mark <!-- {name} -->")


def _summary(stored: Mapping[str, Any], links: Mapping[str, str]) -> str:
    rows = [
        f"| [{row.measure}]({links[name]}) | {row.chibo} | {row.peer} "
        f"| {row.commit or stored[name]['measured']['commit']} |"
        for name, summary in SUMMARIES.items()
        if name in stored
        for row in summary(stored[name])
    ]
    return "\n".join(["| Benchmark | chibo | Peer | Commit |", "|---|---|---|---|", *rows])


def _headlines(stored: Mapping[str, Any]) -> str:
    rows = [media.ratio(stored[media.NAME])]
    rows += [row for name in (hundred.NAME, day03.NAME) for row in SUMMARIES[name](stored[name])]
    lines = (f"| {row.measure} | {row.chibo} |" for row in rows)
    return "\n".join(["| Measure | Result |", "|---|---|", *lines])


def _room_size(results: Mapping[str, Any]) -> str:
    panels = {
        "CPU, % of one core": media.growth(results, "core"),
        "Memory, MB": media.growth(results, "memory"),
    }
    return plot(panels, "subscribers in the room", f"commit {results['measured']['commit']}")


def write_document() -> None:
    for path, text in generated_files().items():
        if not path.exists() or path.read_text("utf-8") != text:
            path.write_text(text, "utf-8")


if __name__ == "__main__":
    write_document()
