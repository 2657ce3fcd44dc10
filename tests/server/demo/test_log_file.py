import json
import subprocess
import sys
from pathlib import Path

import pytest

from server.demo.folder import logging_to

PROCESS = """
import structlog
from server.base.logs import configure
configure("app")
structlog.get_logger().info("request", route="/api/me", status=200)
structlog.get_logger().warning("disk_low")
raise SystemExit("chibo: no database")
"""


def test_requests_are_logged_to_file_and_problems_also_to_terminal(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with logging_to(tmp_path / "chibo.log") as pipe:
        subprocess.run([sys.executable, "-c", PROCESS], stdout=pipe, stderr=pipe)
    request, warning, last_words = (tmp_path / "chibo.log").read_text().splitlines()
    assert json.loads(request)["route"] == "/api/me"
    assert (json.loads(warning)["event"], last_words) == ("disk_low", "chibo: no database")
    shown, unchanged = capsys.readouterr().err.splitlines()
    assert (shown.split()[:2], unchanged) == (["warning:", "disk_low"], last_words)


def test_log_rotates_within_two_size_limited_files(tmp_path: Path) -> None:
    with logging_to(tmp_path / "chibo.log", max_bytes=1000) as pipe:
        for number in range(200):
            print(json.dumps({"level": "info", "route": "100%s", "number": number}), file=pipe)
    older, newer = tmp_path / "chibo.log.1", tmp_path / "chibo.log"
    assert set(tmp_path.iterdir()) == {older, newer}
    assert max(older.stat().st_size, newer.stat().st_size) <= 1000
    lines = (older.read_text() + newer.read_text()).splitlines()
    assert [json.loads(line)["number"] for line in lines] == list(range(200 - len(lines), 200))


def test_only_errors_reach_the_terminal_while_the_demo_stops(tmp_path: Path, capsys) -> None:
    with logging_to(tmp_path / "chibo.log") as pipe:
        for level, event in (("info", "supervisor_stopping"), ("warning", "a"), ("error", "b")):
            print(json.dumps({"level": level, "event": event}), file=pipe)
    assert capsys.readouterr().err == "error: b\n"
