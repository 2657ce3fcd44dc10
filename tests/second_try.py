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
    "server/http/test_rate_limits.py",
    "server/http/test_client_addresses.py",
    "server/documents/issuing/test_two_installations.py",
    "server/accounts/messages/test_gateway.py",
    "server/accounts/messages/test_mail.py",
    "server/oversight/portal/test_hostile_cell.py",
    "server/meeting/live/test_append.py",
    "server/meeting/live/test_instances.py",
    "server/meeting/live/test_socket.py",
    "server/meeting/live/test_media.py",
    "server/meeting/live/test_outage.py",
    "server/meeting/live/test_presence.py",
    "server/session/test_screens.py",
    "server/ops/setup/test_media_check.py",
    "server/ops/setup/test_proxies.py",
    "server/federation/*",
    "server/demo/test_demo.py",
    "server/base/test_priority.py",
    "server/ops/test_serve.py",
    "server/ops/test_supervisor.py",
    "server/recordings/retention/test_destruction.py",
    "server/recordings/retention/test_encryption.py",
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
