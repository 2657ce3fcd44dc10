"""Generates the tables of bench/README.md from bench/results."""

from collections.abc import Callable, Mapping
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
    media,
    move,
    pairs,
    province,
    receipt,
    screens,
    soak,
    startup,
    storage,
    verdicts,
    words,
)
from tests.bench.results import RESULTS, ROOT, describe_circumstances, kept
from tests.faults import table
from tests.support.manual import fill_section

DOCUMENT = ROOT / "bench/README.md"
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
    storage.NAME: storage.as_table,
    archive.NAME: archive.as_table,
    move.NAME: move.as_table,
    verdicts.NAME: verdicts.as_table,
    words.NAME: words.as_table,
    hundred.NAME: hundred.as_table,
    hundred.WITH_SCRIBE: hundred.as_table,
    day03.NAME: day03.as_table,
    idle.NAME: idle.as_table,
    pairs.NAME: pairs.as_table,
    lines.NAME: lines.as_table,
    data.NAME: data.as_table,
    keyframes.NAME: keyframes.as_table,
    join.NAME: join.as_table,
}


def filled_in(text: str) -> str:
    """Returns the text with the current table in each `<!-- name -->` … `<!-- /name -->`."""
    for name, as_table in TABLES.items():
        if not (RESULTS / f"{name}.json").exists():
            continue
        results = kept(name)
        circumstances = describe_circumstances(results["measured"])
        text = fill_section(text, name, f"{as_table(results)}\n\n{circumstances}")
    return text


def write_document() -> None:
    DOCUMENT.write_text(filled_in(DOCUMENT.read_text("utf-8")), "utf-8")


if __name__ == "__main__":
    write_document()
