"""A pytest plugin that lists failed tests for `tests/run` and marks which may be retried.

A test that waits on real-time media can fail because the machine was busy. It is marked
`real_time` and gets a second try. No other test does, and none that draws random inputs.
In continuous integration (`CI` is set) a skipped test is a failure.
"""

import os
from collections.abc import Generator
from fnmatch import fnmatch
from pathlib import Path

import pytest

REAL_TIME_PATHS = ("faults/*", "interop/test_engine_*", "interop/test_*_lip_sync.py")


def pytest_itemcollected(item: pytest.Function) -> None:
    path = item.nodeid.partition("::")[0].removeprefix("tests/")
    test = item.obj
    if hasattr(test, "is_hypothesis_test") or "Random" in test.__code__.co_names:
        return
    uses_livekit = item.get_closest_marker("interop")
    if uses_livekit or any(fnmatch(path, pattern) for pattern in REAL_TIME_PATHS):
        item.add_marker("real_time")


def fail_skip_in_ci[Report: (pytest.TestReport, pytest.CollectReport)](report: Report) -> Report:
    if os.environ.get("CI") and report.skipped and isinstance(report.longrepr, tuple):
        report.outcome = "failed"
        report.longrepr = f"no test may be skipped in CI. {report.longrepr[2]}"
    return report


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    return fail_skip_in_ci((yield))


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report() -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    return fail_skip_in_ci((yield))


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Appends each failed test and its cause to the file that CHIBO_FAILED_TESTS names.

    Tests that may be retried go to that name plus `-again`.
    """
    path, stats = os.environ.get("CHIBO_FAILED_TESTS"), terminalreporter.stats
    if not path or hasattr(terminalreporter.config, "workerinput"):
        return
    for report in (*stats.get("failed", ()), *stats.get("error", ())):
        crash = getattr(report.longrepr, "reprcrash", None)
        cause = crash.message if crash else str(report.longrepr).strip().rpartition("\n")[2]
        again = "real_time" in getattr(report, "keywords", ())
        with Path(f"{path}-again" if again else path).open("a") as file:
            file.write(f"{report.nodeid}: {cause.partition(chr(10))[0][:200]}\n")
