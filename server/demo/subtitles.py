"""Stores the lines that simulated people have spoken, from which the pages show subtitles."""

from datetime import UTC, datetime

from server.demo.models import DemoLine, DemoScript
from server.demo.script import GLOSSES
from server.store import key_values
from server.store.database import Connection

LINES_KEY = "demo/lines"
SPEAKING_KEY = "demo/speaking"
MAX_LINES = 80  # those of about five sessions


def current(conn: Connection) -> DemoScript:
    is_speaking = key_values.get(conn, SPEAKING_KEY) is not None
    return DemoScript(glosses=GLOSSES, lines=_lines(conn), speaking_soon=is_speaking)


def add_line(conn: Connection, line: DemoLine) -> None:
    kept_lines = [*_lines(conn), line][-MAX_LINES:]
    rows = [kept_line.model_dump(mode="json") for kept_line in kept_lines]
    key_values.put(conn, LINES_KEY, rows, datetime.now(UTC))


def set_speaking(conn: Connection, is_speaking: bool) -> None:
    key_values.set_flag(conn, SPEAKING_KEY, is_speaking, datetime.now(UTC))


def _lines(conn: Connection) -> list[DemoLine]:
    stored = key_values.get(conn, LINES_KEY)
    return [DemoLine.model_validate(row) for row in stored[0]] if stored else []
