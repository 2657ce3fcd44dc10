"""Reads the log in a report's package, which may be damaged or forged."""

from collections.abc import Sequence
from functools import lru_cache

from server.documents.reports.bundle import (
    LOG,
    PackageUnusable,
    unpack_report,
)
from server.verify.chain import VerifiedEntry, read_log, valid_entries
from server.verify.findings import Finding, Findings
from server.verify.source import lines_of


def log_of_package(data: bytes) -> list[VerifiedEntry]:
    """Returns a report package's log, or no entries if it is invalid. Other checks report why."""
    try:
        return list(read_chain(unpack_report(data).files.get(LOG, b""))[0])
    except PackageUnusable:
        return []


def valid_entries_of_package(data: bytes) -> list[VerifiedEntry]:
    """Returns the entries before the first invalid one, to find the recording's files."""
    try:
        return valid_entries(lines_of(unpack_report(data).files.get(LOG, b"")))
    except PackageUnusable:
        return []


@lru_cache(maxsize=3)  # a verdict reads its log twice, and usually two earlier logs in between
def read_chain(data: bytes) -> tuple[Sequence[VerifiedEntry], Sequence[Finding]]:
    """Returns the entries of a log file, none if it is invalid, and the findings about it."""
    findings = Findings()
    lines = data.split(b"\n")
    return read_log(lines if lines[-1] else lines[:-1], findings), findings.found
