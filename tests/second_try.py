"""Which tests `make test` may try a second time, and the list of failures that it ends with.

A test that waits for real processes, lines or browsers can fail because the machine was busy. It
is marked `real_time`, here by its path or fixtures, or where it stands. Any other failure is a
finding, and so is whatever random inputs bring about.
"""

import os
from fnmatch import fnmatch
from pathlib import Path

import pytest

REAL_TIME = (
    "e2e/*",
    "faults/*",
    "interop/*",
    "recording/test_client_on_a_bad_link.py",
    "recording/test_job.py",
    "recording/test_recorder_against_engines.py",
    "recording/test_service.py",
    "server/http/test_rates.py",
    "server/http/test_sources.py",
    "server/issuing/test_two_installations.py",
    "server/outgoing/test_gateway.py",
    "server/outgoing/test_mail.py",
    "server/portal/test_hostile_cell.py",
    "server/session/test_append.py",
    "server/session/test_instances.py",
    "server/session/test_live.py",
    "server/session/test_media.py",
    "server/session/test_outage.py",
    "server/session/test_presence.py",
    "server/session/test_screens.py",
    "server/setup/test_hearing.py",
    "server/setup/test_proxies.py",
    "server/submission/*",
    "server/test_demo.py",
    "server/test_priority.py",
    "server/test_serve.py",
    "server/test_supervisor.py",
    "server/vault/test_destruction.py",
    "server/vault/test_sealing.py",
    "signaling/test_forwarding.py",
    "signaling/test_leaks.py",
    "signaling/test_mux.py",
    "signaling/test_peer.py",
    "signaling/test_metrics_auth.py",
)
SERVERS = {"pair", "town"}  # fixtures: installations on real ports, with their own timers


def pytest_itemcollected(item: pytest.Function) -> None:
    path = item.nodeid.partition("::")[0].removeprefix("tests/")
    test = item.obj
    if hasattr(test, "is_hypothesis_test") or "Random" in test.__code__.co_names:
        return
    if SERVERS & set(item.fixturenames) or any(fnmatch(path, one) for one in REAL_TIME):
        item.add_marker("real_time")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Each failed test with the first line of its cause: in the file that `CHIBO_FAILED_TESTS`
    names, or beside it in `…-again` if it may be tried again."""
    path, stats = os.environ.get("CHIBO_FAILED_TESTS"), terminalreporter.stats
    if not path or hasattr(terminalreporter.config, "workerinput"):
        return
    for report in (*stats.get("failed", ()), *stats.get("error", ())):
        crash = getattr(report.longrepr, "reprcrash", None)
        cause = crash.message if crash else str(report.longrepr).strip().rpartition("\n")[2]
        again = "real_time" in getattr(report, "keywords", ())
        with Path(f"{path}-again" if again else path).open("a") as file:
            file.write(f"{report.nodeid}: {cause.partition(chr(10))[0][:200]}\n")
