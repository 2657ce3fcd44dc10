"""Validation and diff of a corrected report against the version that was returned."""

import json
from collections.abc import Mapping
from typing import Any

from server.base.errors import Conflict
from server.base.texts import say
from server.documents.reports.bundle import LOG, ReportPackage
from server.federation.protocol.models import Correction

MAX_VERSIONS = 1000  # of numbers that are only shown
MAX_PAGES = 100_000  # of numbers that are only shown


def version_of(manifest: Mapping[str, Any]) -> int:
    return int(manifest.get("version", 1))


def require_displayable(package: ReportPackage) -> None:
    """Checks that officers will be able to open the report once it is accepted for storage.

    Raises one of `DATA_ERRORS` for a malformed package.
    """
    if not 1 <= version_of(package.manifest) <= MAX_VERSIONS:
        raise ValueError("version")
    for file in package.manifest["files"]:
        if not 0 <= int(file.get("pages", 0)) < MAX_PAGES or not isinstance(file["sha256"], str):
            raise ValueError("files")
    if not isinstance(json.loads(package.files.get("report.json", b"{}")), dict):
        raise ValueError("report.json")
    corrections_of(package)


def corrections_of(package: ReportPackage) -> list[Correction]:
    """Returns a report's addenda, oldest first. Raises ValueError or similar if malformed."""
    names = Correction.model_fields
    addenda = json.loads(package.files.get("addendum.json", b"[]"))
    return [Correction.model_validate({name: entry[name] for name in names}) for entry in addenda]


def require_correction(old: ReportPackage, new: ReportPackage) -> None:
    """Checks that `new` is the next version of `old` and that its log extends the old one.

    Raises Conflict: a correction may not rewrite the session's history.
    """
    manifest = new.manifest
    follows = version_of(manifest) == version_of(old.manifest) + 1
    if not follows or manifest.get("corrects") != old.sha256:
        raise Conflict("report_differs")
    if not new.files.get(LOG, b"").startswith(old.files.get(LOG, b"-")):
        raise Conflict("report_log_differs")


def describe_differences(old: ReportPackage, new: ReportPackage) -> list[str]:
    """Returns a sentence for each difference between two versions of a report."""
    before, after = (
        {file["name"]: file["sha256"] for file in report.manifest["files"]} for report in (old, new)
    )
    lines = [len(report.files.get(LOG, b"").splitlines()) for report in (old, new)]
    texts = [_difference_text("added", name=name) for name in sorted(after.keys() - before.keys())]
    texts += [_difference_text("gone", name=name) for name in sorted(before.keys() - after.keys())]
    texts += [
        _difference_text("changed", name=name)
        for name in sorted(before.keys() & after.keys())
        if before[name] != after[name] and name != LOG
    ]
    if lines[0] != lines[1]:
        texts.append(_difference_text("log", old=lines[0], new=lines[1]))
    same = [name for name in sorted(before) if before[name] == after.get(name)]
    return [*texts, _difference_text("same", names=", ".join(same))] if same else texts


def _difference_text(key: str, /, **params: object) -> str:
    return say(f"submission.difference.{key}", **params)
