"""A pytest plugin that sums up a run: reasons for skips, processor time and costliest files.

A run of a tier also writes every file's processor time to `build/costs/`.
"""

import os
from collections import Counter
from collections.abc import Generator
from pathlib import Path

import pytest

SHOWN = 5
_seconds_by_file = Counter()
_counted = 0.0


def _take_seconds() -> float:
    """Returns the time of this process and its ended children since the last call."""
    global _counted
    before, _counted = _counted, sum(os.times()[:4])
    return _counted - before


def pytest_collection_finish() -> None:
    _take_seconds()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    report.processor_seconds = _take_seconds()
    return report


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    _seconds_by_file[report.fspath] += getattr(report, "processor_seconds", 0)


def _record(config: pytest.Config) -> None:
    tiers = config.getoption("tier", None)
    if not tiers or hasattr(config, "workerinput"):
        return
    name = "-".join([*tiers, Path(config.args[0]).name])
    lines = [f"{seconds:.1f}\t{file}\n" for file, seconds in _seconds_by_file.most_common()]
    folder = config.rootpath / "build" / "costs"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{name}.tsv").write_text("".join(lines))


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    skipped = Counter(report.longrepr[2] for report in terminalreporter.stats.get("skipped", ()))
    for reason, count in skipped.most_common():
        terminalreporter.line(f"{count:6} {reason}")
    if len(_seconds_by_file) > 1:
        _record(terminalreporter.config)
        terminalreporter.line(f"{_seconds_by_file.total():6.0f} s of processor time in the tests")
        for file, seconds in _seconds_by_file.most_common(SHOWN):
            terminalreporter.line(f"{seconds:6.0f} s {file}")
