"""Puts small faults into voting, the session law and the access rules, and runs their tests."""

import argparse
import ast
import random
import re
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

import pytest

from tests.mutants.mutations import Mutant, mutants_of
from tests.mutants.plugin import Trials

SOURCES = (
    *("voting/**/*.py", "server/session/law/*.py", "server/session/log/attendance.py"),
    *("server/http/authorise.py", "server/http/administrators.py", "server/base/access_scope.py"),
    *("server/base/account_control.py", "server/store/accounts/*permissions.py"),
    "server/store/accounts/scopes.py",
)
TESTS = (
    *("tests/voting", "tests/server/session", "tests/server/verify", "tests/server/test_routes.py"),
    *("tests/server/accounts/bodies", "tests/server/accounts/identity/test_account_control.py"),
    *("tests/server/oversight/portal/test_need_to_know.py", "tests/server/test_near_misses.py"),
    "tests/server/http/test_socket_guard.py",
    "tests/server/meeting/live/test_socket.py",
    "tests/server/store/test_scopes.py",
    "tests/server/oversight/tree/test_across_bodies.py",
    "tests/server/base/test_access_scope.py",
    "tests/server/base/test_account_control.py",
)
EQUIVALENT = tomllib.loads(Path(__file__).with_name("equivalent.toml").read_text("utf-8"))
TARGET = 0.9


def changed_lines(file: Path, revision: str) -> set[int]:
    diff = subprocess.run(["git", "diff", "-U0", revision, "--", file], capture_output=True)
    if diff.returncode:
        sys.exit(f"git cannot compare with {revision}: name a commit of this repository.")
    hunks = re.findall(rb"^@@ \S+ \+(\d+),?(\d*)", diff.stdout, re.M)
    return {int(start) + n for start, count in hunks for n in range(int(count or 1) or 1)}


def choose(options: argparse.Namespace) -> list[Mutant]:
    mutants = []
    for file in sorted(file for pattern in SOURCES for file in Path().glob(pattern)):
        changed = changed_lines(file, options.since) if options.since else None
        for mutant in mutants_of(str(file), ast.parse(file.read_bytes())):
            touched = changed is None or not changed.isdisjoint(mutant.function_lines)
            if touched and re.search(options.match, mutant.name):
                mutants.append(mutant)
    if options.again:
        listed = set(re.findall(r", line \d+: (.+)", options.again.read_text("utf-8")))
        mutants = [mutant for mutant in mutants if mutant.name in listed]
    # Each mutant has its own draw, so that a change of the code hardly changes a seed's sample.
    mutants.sort(key=lambda mutant: random.Random(f"{options.seed} {mutant.name}").random())
    print(f"Trying {len(mutants[: options.sample])} of {len(mutants)} mutants.", flush=True)
    return sorted(mutants[: options.sample], key=lambda mutant: mutant.name)


def main() -> int:
    parser = argparse.ArgumentParser("make mutants", description=__doc__)
    parser.add_argument("tests", nargs="*", default=TESTS, help="other test files or folders")
    parser.add_argument("--since", metavar="COMMIT", help="only functions changed since then")
    parser.add_argument("--match", default="", metavar="REGEX", help="only mutants of such a name")
    parser.add_argument("--again", type=Path, metavar="FILE", help="only those in a run's output")
    parser.add_argument("--sample", type=int, default=200, help="how many at most (200)")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seconds", type=float, default=15, help="of tests for each mutant (15)")
    options = parser.parse_args()
    if options.again and not options.again.is_file():
        parser.error(f"{options.again} is not a file: save the output of a run there first")
    if not (mutants := choose(options)):
        return 0
    names = [mutant.name for mutant in mutants if mutant.name not in EQUIVALENT]
    with tempfile.TemporaryDirectory(prefix="chibo-mutants-") as folder:
        tempfile.tempdir = folder  # the forked processes are killed, and clean nothing up
        trials = Trials(names, options.seconds, Path(folder))
        flags = ["-qq", "--tb=no", "--capture=sys", "-m", "not (needs or postgres or browser)"]
        flags.append("--hypothesis-profile=unshrunk")
        flags += ["--tier=quick", "--tier=integration"]  # a mutant has no time for the slices
        if status := pytest.main([*flags, *options.tests], [trials]):
            return status
    for mutant in mutants:
        if (outcome := trials.outcomes.get(mutant.name, "equivalent")) != "caught":
            print(f"{outcome}, line {mutant.line}: {mutant.name}")
    caught = list(trials.outcomes.values()).count("caught")
    print(f"Caught {caught} of {len(names)}, besides {len(mutants) - len(names)} equivalent ones.")
    return int(caught < TARGET * len(names))


if __name__ == "__main__":
    sys.exit(main())
