"""Runs one check so that an exception becomes a finding, and the other checks still run."""

import logging
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Literal

from server.verify.catalogue import phrase
from server.verify.findings import Finding, Findings, finding
from server.verify.malformed import DATA_ERRORS, REFUSALS
from server.verify.source import Unreadable

# Each has a row in `catalogue/checks.toml`.
Subject = Literal[
    "answers",
    "arrivals",
    "device_keys",
    "documents",
    "files",
    "law",
    "log",
    "other_sessions",
    "own_records",
    "permit",
    "recording",
    "register",
    "report",
    "secret_votes",
    "session",
    "signatures",
    "witnesses",
]
logger = logging.getLogger(__name__)


@contextmanager
def checking(subject: Subject, findings: Findings) -> Iterator[None]:
    """Runs a check of the sender's data. Only a refusal of that data counts against the sender."""
    with attempting(subject, findings):
        try:
            yield
        except Unreadable as error:
            _add_once(finding("source.unreadable", why=error.sentence), findings)
        except (*REFUSALS, zipfile.BadZipFile):
            _add_once(finding("checks.malformed", subject=phrase(f"checks.{subject}")), findings)


@contextmanager
def attempting(subject: Subject, findings: Findings) -> Iterator[None]:
    """Runs a step that also uses our own data, so that no exception counts against the sender."""
    try:
        yield
    except Exception as error:
        _add_once(not_checked(subject, error, findings.first_break is not None), findings)


def not_checked(subject: Subject, error: Exception, after_fault: bool = False) -> Finding:
    """Returns the finding for a check that raised, and logs an error that may be ours.

    `after_fault`: another check has already found the data faulty, which explains a data error.
    """
    name = phrase(f"checks.{subject}")
    if after_fault and isinstance(error, DATA_ERRORS):
        return finding("checks.skipped", subject=name)
    logger.error("check_failed: %s", subject, exc_info=error)
    return finding("checks.failed", subject=name, error=type(error).__name__)


def _add_once(result: Finding, findings: Findings) -> None:
    if result not in findings.found:
        findings.found.append(result)
