"""Checks minutes and report against the log by rendering them again. Pure.

The package's signature proves only that the cell's server wrote them.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from html import unescape
from itertools import zip_longest
from typing import Any

from server.base.texts import in_wording
from server.documents.issuing.log_check import pdf_matches_log
from server.documents.reports.bundle import LOG, MANIFEST, ReportPackage, report_contents
from server.documents.signatures.messages import SignatureFault
from server.session.log.received import convened_of, parse_log_entries
from server.verify.chain import VerifiedEntry
from server.verify.files.documents import CONCLUSION, logged_remarks, quoted
from server.verify.findings import Finding, finding
from server.verify.malformed import DATA_ERRORS

_MARKUP = re.compile(r"<[^<>]*>")  # matches in linear time


def check_documents_against_log(
    package: ReportPackage, log: Sequence[VerifiedEntry]
) -> Iterator[Finding]:
    """Renders minutes and report again from the verified log, and reports any differences."""
    emptied = [entry.seq for entry in log if entry.data is None]
    if emptied:  # no report can be written from such a log
        yield finding("committee_minutes.emptied", count=len(emptied), line=emptied[0])
        return
    yield from _read_otherwise(log)
    try:
        own, *others = convened_of(package.files[LOG]).accepted_wordings
        manifest, files = _render_from_log(package.files[LOG], own)
        for version in others:
            if differing := _differing(package, files):
                _, before = _render_from_log(package.files[LOG], version)
                same = set(differing) - set(_differing(package, before))
                files = files | {name: before[name] for name in same}
        faults = list(_faults(package, manifest, files))
    except DATA_ERRORS:
        yield finding("committee_minutes.not_made")
        return
    yield from faults or [finding("committee_minutes.same")]


def _read_otherwise(log: Sequence[VerifiedEntry]) -> Iterator[Finding]:
    """Finds conclusions of a closed session that were missing from the minutes read out."""
    ending = [entry for entry in log if entry.type in ("minutes-read", "closed")]
    if len(ending) < 2 or ending[-1].type != "closed":
        return
    read = ending[-2]
    text = " ".join(str((read.data or {}).get("text", "")).split())
    for seq, what, words in logged_remarks(log[: read.seq]):
        if what == CONCLUSION and " ".join(words.split()) not in text:
            yield finding("committee_minutes.read_otherwise", seq, text=quoted(words), line=seq)


@lru_cache(maxsize=4)  # an officer's file check repeats the request many times
def _render_from_log(log: bytes, wording: int) -> tuple[dict[str, Any], dict[str, bytes]]:
    entries = parse_log_entries(log)
    with in_wording(wording):
        return report_contents(entries[0].session, entries)


_reads_alike = lru_cache(maxsize=6)(pdf_matches_log)


def _differing(package: ReportPackage, files: Mapping[str, bytes]) -> list[str]:
    names = sorted(package.files.keys() | files.keys())
    return [name for name in names if package.files.get(name) != files.get(name)]


def _faults(
    package: ReportPackage, manifest: Mapping[str, Any], files: Mapping[str, bytes]
) -> Iterator[Finding]:
    if diff := _first_difference(package.manifest, manifest):
        yield _difference("committee_minutes.other_facts", MANIFEST, *diff)
    for name in _differing(package, files):
        reported_bytes = package.files.get(name, b"")
        rendered = files.get(name, b"")
        if name.endswith(".json"):
            if diff := _first_difference(
                json.loads(reported_bytes or b"{}"), json.loads(rendered or b"{}")
            ):
                yield _difference("committee_minutes.other_facts", name, *diff)
        elif name.endswith(".pdf") and rendered:
            yield _compare_pdf(name, reported_bytes, package.files[LOG])
        elif name.endswith(".pdf") or not (
            diff := _first_text_difference(reported_bytes, rendered)
        ):
            yield finding("committee_minutes.other_form", name=name)
        else:
            yield _difference("committee_minutes.other_words", name, *diff)


def _compare_pdf(name: str, pdf: bytes, log: bytes) -> Finding:
    try:
        if _reads_alike(name.removesuffix(".pdf"), pdf, log):
            return finding("committee_minutes.other_setting", name=name)
    except SignatureFault as fault:
        return finding("committee_minutes.unread", name=name, fault=fault.sentence)
    return finding("committee_minutes.other_form", name=name)


def _difference(key: str, name: str, reported: str, rendered: str) -> Finding:
    return finding(key, name=name, said=quoted(reported), made=quoted(rendered))


def _first_difference(reported: Any, rendered: Any) -> tuple[str, str] | None:
    """Returns the first differing pair in two JSON values, ignoring keys that only one has."""
    if isinstance(reported, dict) and isinstance(rendered, dict):
        pairs: Iterable[tuple[Any, Any]] = (
            (reported[key], rendered[key]) for key in rendered if key in reported and key != "files"
        )
    elif isinstance(reported, list) and isinstance(rendered, list):
        pairs = zip_longest(reported, rendered, fillvalue="")
    else:
        return None if reported == rendered else (_text(reported), _text(rendered))
    return next((diff for pair in pairs if (diff := _first_difference(*pair))), None)


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _first_text_difference(reported: bytes, rendered: bytes) -> tuple[str, str] | None:
    """Returns the first pair of text lines that differ between two HTML pages, if any."""
    pairs = zip_longest(_page_lines(reported), _page_lines(rendered), fillvalue="")
    return next((pair for pair in pairs if pair[0] != pair[1]), None)


def _page_lines(page: bytes) -> list[str]:
    lines = unescape(_MARKUP.sub("\n", page.decode(errors="replace"))).split("\n")
    return [line.strip() for line in lines if line.strip()]
