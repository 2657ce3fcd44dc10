"""Structured logging: a JSON line per event, with secrets and personal data masked."""

import logging
import os
import re
import sys
from contextlib import suppress
from typing import Any, TextIO

import structlog
from structlog.stdlib import ProcessorFormatter
from structlog.typing import EventDict, WrappedLogger

# What could identify a person or grant access, anywhere in a text. An attacker may choose
# the text: no pattern rescans a long word from every position.
TOKEN = re.compile(r"(?<![A-Za-z0-9_-])(?=[A-Za-z_-]*\d)[A-Za-z0-9_-]{32,}")
JWT = re.compile(r"(?<![A-Za-z0-9_-])eyJ[A-Za-z0-9_-]+\.[A-Za-z0-9_-]+\.[A-Za-z0-9_-]+")
PHONE = re.compile(r"(?<![\w.])(?:\+84[ .]?|0)\d(?:[ .]?\d){7,9}(?!\w)")
MAIL = re.compile(r"(?<![\w.+-])[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+")
CODE = re.compile(r"(?<![\w.:-])\d{6,8}(?![\w.:-])")
# Matches the part of a request body that pydantic quotes in its errors.
QUOTED = re.compile(r"input_value=.*?(?=, input_type=|\]|$)", re.DOTALL)
# Not `reason`: the operator reads the log to learn why something failed.
PRIVATE = frozenset(
    (
        *("name", "member_name", "phone", "password", "code", "secret", "token", "cookie"),
        *("body", "text"),
    )
)
# Library loggers whose lines repeat ours; uvicorn's name people's addresses and sessions.
QUIET = ("alembic", "uvicorn.error", "httpx", "httpcore", "aiosqlite", "websockets")


class _LineWriter:
    """Writes structlog's lines to the handler's stream; a `LogRecord` would double their cost."""

    def __init__(self, handler: logging.StreamHandler[TextIO]) -> None:
        self._handler = handler

    def info(self, line: str) -> None:
        assert self._handler.lock is not None
        with self._handler.lock, suppress(OSError, ValueError):  # a full disk fails no request
            self._handler.stream.write(line + "\n")
            self._handler.stream.flush()

    warning = error = critical = info


def configure(process: str, stream: TextIO | None = None) -> None:
    """Sends structlog and the standard library's logging to one stream (stderr by default)."""
    process = os.environ.get("CHIBO_PROCESS", process)  # as the supervisor names it

    def name_process(_logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
        event["process"] = process
        return event

    processors: list[Any] = [
        structlog.processors.format_exc_info,
        mask,
        structlog.processors.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True),
        name_process,
        structlog.processors.JSONRenderer(ensure_ascii=False, skipkeys=True),
    ]
    handler = logging.StreamHandler(stream or sys.stderr)
    handler.setFormatter(
        ProcessorFormatter(processors=[ProcessorFormatter.remove_processors_meta, *processors])
    )
    writer = _LineWriter(handler)
    structlog.configure(
        processors=processors,
        logger_factory=lambda *_: writer,
        wrapper_class=structlog.make_filtering_bound_logger(logging.INFO),
        cache_logger_on_first_use=False,
    )
    root = logging.getLogger()
    root.handlers[:] = [handler]
    root.setLevel(logging.INFO)
    for name in QUIET:
        logging.getLogger(name).setLevel(logging.WARNING)


def mask(_logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
    """Drops fields that are private by name, and masks what looks private in the others."""
    return {
        key: "***" if key in PRIVATE else masked_text(value) if isinstance(value, str) else value
        for key, value in event.items()
    }


def masked_text(text: str) -> str:
    for pattern in (QUOTED, JWT, TOKEN, PHONE, MAIL, CODE):
        text = pattern.sub("***", text)
    return text
