"""One run of the benchmark, in network namespaces of its own. Needs root.

Without the phase `first`, the member joins before the line narrows.
"""

import argparse
import asyncio
import json
import os
import sys
import tempfile
from pathlib import Path

from tests.bench.engines import ENGINES
from tests.bench.thin.plan import FIGURES, LINES, PHASES, SPEAKING_SECONDS, USUAL_PHASES, Plan
from tests.bench.thin.run import run
from tests.bench.versions import CURRENT, built
from tests.support.thin_link import thin_link

INSIDE = "THIN_BENCH_IN_NAMESPACE"


def _options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.bench.thin", description=__doc__)
    parser.add_argument("line", choices=list(LINES))
    parser.add_argument("phases", nargs="*", help=f"of {', '.join(PHASES)}")
    parser.add_argument("--engine", choices=("chibo", "livekit"), default="chibo")
    parser.add_argument("--commit", help="an earlier version to measure instead of this checkout")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--browser", choices=("chromium", "firefox"), default="chromium")
    parser.add_argument("--seconds", type=int, help="of speaking, instead of the line's")
    parser.add_argument("--speech", type=Path, help="a folder of WAV files with recorded speech")
    parser.add_argument("--listen-only", action="store_true", help="enter by 'Chỉ nghe'")
    parser.add_argument("--folder", type=Path, help="a new one, for logs, sounds and screenshots")
    options = parser.parse_args()
    if unknown := set(options.phases) - set(PHASES):
        parser.error(f"no such phase: {', '.join(sorted(unknown))}")
    options.phases = options.phases or USUAL_PHASES
    if "recording" in options.phases and "speaking" not in options.phases:
        parser.error("the phase `recording` needs `speaking`")
    if options.browser == "firefox" and "later" in options.phases:
        parser.error("Firefox keeps no profile here: name the phases, without `later`")
    return options


def _start_again_in_namespace() -> None:
    environment = {name: value for name, value in os.environ.items() if "proxy" not in name.lower()}
    command = ["unshare", "--net", sys.executable, "-m", __package__, *sys.argv[1:]]
    os.execvpe(command[0], command, environment | {INSIDE: "1"})


def main() -> int:
    options = _options()
    version = built(options.commit) if options.commit else CURRENT  # may need the network
    if INSIDE not in os.environ:
        _start_again_in_namespace()
    folder = (options.folder or Path(tempfile.mkdtemp(prefix="chibo-thin-"))).resolve()
    folder.mkdir(parents=True, exist_ok=True)
    print(f"Logs, sounds and screenshots go to {folder}", flush=True)
    own_engine, livekit = ENGINES
    plan = Plan(
        line=options.line,
        engine=own_engine if options.engine == "chibo" else livekit,
        version=version,
        seed=options.seed,
        phases=options.phases,
        browser=options.browser,
        seconds=options.seconds or SPEAKING_SECONDS[options.line],
        speech=options.speech,
        listen_only=options.listen_only,
        folder=folder,
    )
    with thin_link(plan.seed) as link:
        phases = asyncio.run(run(plan, link))
    (folder / FIGURES).write_text(json.dumps(phases), "utf-8")
    for name, figures in phases.items():
        print(f"{name}: {json.dumps(figures, ensure_ascii=False)}")
    return any("failed" in figures for figures in phases.values())


if __name__ == "__main__":
    sys.exit(main())
