"""`chibo demo`, in which the files `clock-cell` and `clock-committee` set each side's clock."""

import sys
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from server import cli
from server.demo import run
from server.ops import supervisor

make_plans = run.make_plans


def faked_clock(file: Path) -> dict[str, str]:
    """Returns environment variables that offset a process's clock by the seconds in `file`."""
    library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)
    if library is None:
        raise SystemExit("libfaketime is missing: apt install faketime")
    return {
        "LD_PRELOAD": str(library),
        "PYTHONPATH": str(Path(__file__).parents[1] / "e2e/faketime"),
        "FAKETIME_TIMESTAMP_FILE": str(file),
        "FAKETIME_CACHE_DURATION": "1",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        "FAKETIME_FORCE_MONOTONIC_FIX": "0",
    }


def with_clocks(root: Path, env: Mapping[str, str], network: Any) -> list[Any]:
    return [
        replace(
            plan, env={**plan.env, **faked_clock(root / f"clock-{plan.config.installation_kind}")}
        )
        for plan in make_plans(root, env, network)
    ]


if __name__ == "__main__":
    run.make_plans = with_clocks
    vars(supervisor)["FORKED"] = ()  # LD_PRELOAD has no effect on a forked process
    sys.exit(cli.main())
