"""Runs honest sessions with random mishaps and prints the verifier's false alarms."""

import argparse
import asyncio
import logging
import sys
import tempfile
import time
from pathlib import Path

import structlog

from tests.honest import real, simulated


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.honest", description=__doc__)
    parser.add_argument("how", choices=["simulated", "real"])
    parser.add_argument("--sessions", type=int, default=1)
    parser.add_argument("--seed", type=int, default=1, help="of the first session")
    parser.add_argument("--starve", action="store_true", help="real: busy loops beside browsers")
    options = parser.parse_args()
    logging.disable(logging.ERROR)
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.CRITICAL))
    wronged = 0
    for seed in range(options.seed, options.seed + options.sessions):
        begun = time.monotonic()
        with tempfile.TemporaryDirectory(prefix="chibo-honest-") as folder:
            if options.how == "real":
                plan = real.draw(seed, options.starve)
                alarms = real.judge(plan, Path(folder))
            else:
                plan = simulated.draw(seed)
                alarms = asyncio.run(simulated.judge(plan, Path(folder)))
        print(f"seed {seed}, {time.monotonic() - begun:.1f} s: {plan}", flush=True)
        for alarm in alarms:
            print(f"    {alarm}", flush=True)
        wronged += bool(alarms)
    print(f"{wronged} of {options.sessions} honest sessions were wronged")
    return 1 if wronged else 0


if __name__ == "__main__":
    sys.exit(main())
