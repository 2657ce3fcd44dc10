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

from server.base.texts import in_wording, say
from server.documents.issuing.log_check import convened_of, parse_log_entries, pdf_matches_log
from server.documents.reports.bundle import LOG, MANIFEST, ReportPackage, report_contents
from server.session.log.fold import BrokenLog
from server.session.minutes.facts import NotEnded
from server.verify.chain import VerifiedEntry
from server.verify.documents import CONCLUSION, logged_remarks, quoted
from server.verify.findings import Finding
from voting.errors import VotingError

MALFORMED_LOG_ERRORS = (
    ValueError,
    KeyError,
    TypeError,
    AttributeError,
    RecursionError,
    NotEnded,
    BrokenLog,
)
_MARKUP = re.compile(r"<[^<>]*>")  # in time that grows with the page


def check_documents_against_log(
    package: ReportPackage, log: Sequence[VerifiedEntry]
) -> Iterator[Finding]:
    """`log` are the package's own entries, as far as they verify."""
    emptied = [entry.seq for entry in log if entry.data is None]
    if emptied:  # no report can be written from such a log
        yield Finding("broken", _finding_text("emptied", count=len(emptied), line=emptied[0]))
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
        found = list(_faults(package, manifest, files))
    except (*MALFORMED_LOG_ERRORS, VotingError):
        yield Finding("unchecked", _finding_text("not_made"))
        return
    yield from found or [Finding("ok", _finding_text("same"))]


def _read_otherwise(log: Sequence[VerifiedEntry]) -> Iterator[Finding]:
    """Find conclusions of a closed session that were missing from the minutes read out."""
    ending = [entry for entry in log if entry.type in ("minutes-read", "closed")]
    if len(ending) < 2 or ending[-1].type != "closed":
        return
    read = ending[-2]
    text = str((read.data or {}).get("text", ""))
    for seq, what, words in logged_remarks(log[: read.seq]):
        if what == CONCLUSION and words not in text:
            yield Finding("broken", _finding_text("read_otherwise", text=quoted(words), line=seq))


@lru_cache(maxsize=4)  # an officer who has files checked asks again and again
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
    if found := _first_difference(package.manifest, manifest):
        yield _finding("broken", "other_facts", MANIFEST, *found)
    for name in _differing(package, files):
        reported_bytes, ours = package.files.get(name, b""), files.get(name, b"")
        if name.endswith(".json"):
            if found := _first_difference(
                json.loads(reported_bytes or b"{}"), json.loads(ours or b"{}")
            ):
                yield _finding("broken", "other_facts", name, *found)
        elif (
            name.endswith(".pdf")
            and ours
            and _reads_alike(name[:-4], reported_bytes, package.files[LOG])
        ):
            yield Finding("ok", _finding_text("other_setting", name=name))
        elif name.endswith(".pdf") or not (found := _first_text_difference(reported_bytes, ours)):
            yield Finding("unchecked", _finding_text("other_form", name=name))
        else:
            yield _finding("unchecked", "other_words", name, *found)


def _finding(level: Any, key: str, name: str, said: str, made: str) -> Finding:
    return Finding(level, _finding_text(key, name=name, said=quoted(said), made=quoted(made)))


def _first_difference(said: Any, made: Any) -> tuple[str, str] | None:
    """The first value that differs, of the fields that both have: another version may have more."""
    if isinstance(said, dict) and isinstance(made, dict):
        pairs: Iterable[tuple[Any, Any]] = (
            (said[key], made[key]) for key in made if key in said and key != "files"
        )
    elif isinstance(said, list) and isinstance(made, list):
        pairs = zip_longest(said, made, fillvalue="")
    else:
        return None if said == made else (_text(said), _text(made))
    return next((found for pair in pairs if (found := _first_difference(*pair))), None)


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _first_text_difference(said: bytes, made: bytes) -> tuple[str, str] | None:
    """Where the text of two pages begins to differ."""
    pairs = zip_longest(_page_lines(said), _page_lines(made), fillvalue="")
    return next((pair for pair in pairs if pair[0] != pair[1]), None)


def _page_lines(page: bytes) -> list[str]:
    lines = unescape(_MARKUP.sub("\n", page.decode(errors="replace"))).split("\n")
    return [line.strip() for line in lines if line.strip()]


def _finding_text(key: str, /, **params: object) -> str:
    return say(f"portal.documents.{key}", **params)
