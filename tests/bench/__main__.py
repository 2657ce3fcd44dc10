"""`make bench`: measures, writes bench/results, and updates the pages in bench/.

`make bench ARGS='media'` measures one part only."""

import argparse
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from signaling.native import build
from signaling.shared.connection_limits import raise_file_limit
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
from tests.bench.document import write_document
from tests.bench.engines import ENGINES
from tests.bench.results import keep
from tests.bench.thin import plan as thin_plan
from tests.bench.thin import report as thin
from tests.bench.versions import BASELINE, Version, compared

PARTS: dict[str, Callable[[argparse.Namespace], dict[str, Any]]] = {
    ballot_cost.NAME: lambda options: ballot_cost.measure(_versions(options), options.runs),
    ballots.NAME: lambda options: ballots.measure(options.members),
    boxes.NAME: lambda options: boxes.measure(options.voters or boxes.SIZES),
    calls.NAME: lambda options: calls.measure(options.runs),
    receipt.NAME: lambda options: receipt.measure(options.members, options.sessions),
    flood.NAME: lambda options: flood.measure(options.members),
    screens.NAME: lambda _options: screens.measure(),
    media.NAME: lambda options: media.measure(options.seconds, options.rounds, options.room),
    province.NAME: lambda _options: province.measure(),
    committee.NAME: lambda _options: committee.measure(),
    audit.NAME: lambda options: audit.measure(options.runs),
    verdicts.NAME: lambda options: verdicts.measure_beside(
        compared(_baseline(options, verdicts.BASELINE)), options.reports
    ),
    fanout.NAME: lambda options: fanout.measure(),
    join.NAME: lambda options: join.measure(options.joins),
    lines.NAME: lambda options: lines.measure(
        options.line or lines.USUAL, options.engine or list(ENGINES), options.seed, options.runs
    ),
    thin.NAME: lambda options: thin.measure(
        options.thin_line or list(thin_plan.LINES),
        options.engine or list(ENGINES),
        _baseline(options, thin_plan.BASELINE),
        range(options.seed, options.seed + options.runs),
        options.speech,
    ),
    lipsync.NAME: lambda options: lipsync.measure(
        options.engine or list(ENGINES), options.seed, options.runs
    ),
    data.NAME: lambda options: data.measure(options.engine or list(ENGINES), options.runs),
    keyframes.NAME: lambda options: keyframes.measure(options.runs),
    idle.NAME: lambda _options: idle.measure(),
    pairs.NAME: lambda _options: pairs.measure(),
    hundred.NAME: lambda options: hundred.measure(
        _versions(options),
        options.engine or list(ENGINES),
        options.runs,
        options.minutes,
        options.scribe,
    ),
    day03.NAME: lambda options: day03.measure(
        _versions(options),
        options.cells or day03.SIZES,
        options.burst,
        options.browser,
        options.runs,
    ),
    soak.NAME: lambda options: soak.measure(options.minutes, options.seed),
    startup.NAME: lambda options: startup.measure(_versions(options), options.runs),
    startup.TOUR_NAME: lambda options: startup.measure_tour(_versions(options), options.runs),
    storage.NAME: lambda options: storage.measure(options.engine or list(ENGINES), options.runs),
    archive.NAME: lambda _options: archive.measure(),
    security_log.NAME: lambda _options: security_log.measure(),
    move.NAME: lambda options: move.measure(options.held or move.SIZES),
    words.NAME: lambda options: words.measure(options.speech),
}

MINUTES, RUNS = 2.0, 3


def _baseline(options: argparse.Namespace, usual: str) -> str:
    return usual if options.baseline is None else options.baseline


def _versions(options: argparse.Namespace) -> list[Version]:
    return compared(_baseline(options, BASELINE))


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.bench", description=__doc__)
    parser.add_argument("parts", nargs="*", help=f"of {', '.join(PARTS)}; all if none is given")
    parser.add_argument("--members", type=int, default=ballots.MEMBERS)
    parser.add_argument("--sessions", type=int, default=receipt.SESSIONS, help="of receipt")
    parser.add_argument("--reports", type=int, default=committee.SESSIONS, help="of verdicts")
    parser.add_argument("--held", type=int, action="append", help="of move: stored sessions")
    parser.add_argument("--voters", type=int, action="append", help="of boxes")
    parser.add_argument("--seconds", type=float, default=media.SECONDS)
    parser.add_argument("--rounds", type=int, default=media.ROUNDS)
    parser.add_argument(
        "--room", type=int, action="append", default=[], help="of media: takers; others left out"
    )
    parser.add_argument("--minutes", type=float, default=MINUTES, help="of soak and hundred")
    parser.add_argument(
        "--cells", type=int, action="append", default=[], help="of day03: sessions at once"
    )
    parser.add_argument(
        "--burst", type=float, default=day03.BURST, help="of day03: seconds of foreign load"
    )
    parser.add_argument("--browser", action="store_true", help="of day03: one member in Chromium")
    parser.add_argument(
        "--speech",
        type=Path,
        help="of words and thin: a folder of WAV files, for words with eval.tsv",
    )
    parser.add_argument("--scribe", action="store_true", help="of hundred: again with recognition")
    parser.add_argument("--baseline", help="the commit to alternate with, or '' for none")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--runs", type=int, default=RUNS, help="of the parts that repeat")
    parser.add_argument("--joins", type=int, default=join.TIMES)
    parser.add_argument("--line", action="append", choices=list(lines.SCHEDULES))
    parser.add_argument("--thin-line", action="append", choices=list(thin_plan.LINES))
    parser.add_argument("--engine", action="append", choices=list(ENGINES))
    options = parser.parse_args()
    if unknown := set(options.parts) - set(PARTS):
        parser.error(f"no such part: {', '.join(sorted(unknown))}")
    if words.NAME in options.parts and not options.speech:
        parser.error("words needs --speech FOLDER: the repository has no speech to judge by")
    raise_file_limit()  # the compared versions' processes inherit it
    build.main()  # an engine without it would be measured on its Python path
    for name in options.parts or [part for part in PARTS if part != words.NAME or options.speech]:
        paired = name == hundred.NAME and options.scribe
        keep(hundred.WITH_SCRIBE if paired else name, PARTS[name](options))
        write_document()
    return 0


if __name__ == "__main__":
    sys.exit(main())
