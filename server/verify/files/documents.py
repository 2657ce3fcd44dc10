"""Checks that the sealed report's minutes and report quote the log word for word.

Their other wording and their PDF files are not checked here: the upper committee
regenerates them from the log and compares.
"""

import hashlib
import json
import re
from collections.abc import Iterator, Sequence
from html import unescape
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.amendments import last_summons
from server.verify.log.drafts import adoptions
from server.verify.malformed import DATA_ERRORS
from server.verify.source import Source

TITLES = {
    "minutes": phrase("terms.minutes"),
    "resolution": phrase("terms.resolution"),
    "report": phrase("terms.report"),
    "addendum": phrase("terms.addendum"),
}
KINDS = {"minutes": phrase("quotations.minutes_data"), "report": phrase("quotations.report_data")}
READ = "minutes-read.txt"
CONCLUSION = phrase("quotations.conclusion")
OPINION = phrase("quotations.opinion")
TASK = phrase("quotations.task")
MAX_QUOTED = 120  # characters
_MARKUP = re.compile(r"<[^<>]*>")


def title_of(file: str) -> str:
    """Returns the title of the document in a file such as `documents/minutes-v1.pdf`, or ""."""
    return TITLES.get(re.split("[-.]", file.rpartition("/")[2])[0], "")


def translatable_title(title: object) -> str:
    """Returns a document's own title, with its English if it is a usual one."""
    return next((usual for usual in TITLES.values() if usual == title), str(title))


def wording_faults(
    source: Source, log: Sequence[VerifiedEntry], minutes_hash: str
) -> list[Finding]:
    """Returns a fault for each logged text that the sealed minutes or report do not quote."""
    names = source.names()
    missing = [f"{kind}.{form}" for kind in KINDS for form in ("json", "html")]
    missing = [name for name in missing if name not in names]
    if missing:
        return [finding("quotations.file_missing", file=name) for name in missing]
    faults: dict[int, Finding] = {}  # by log entry, so that each is reported once
    if READ in names and hashlib.sha256(source.read(READ)).hexdigest() != minutes_hash:
        faults[0] = finding("quotations.other_reading")
    for kind, data_title in KINDS.items():
        title = TITLES[kind]
        page = _plain(_text(source.read(f"{kind}.html")))
        for seq, what, words in _written(log, kind):
            if _plain(words).rstrip(". ") not in page:
                faults.setdefault(seq, _fault(title, seq, what, words))
        facts = source.read(f"{kind}.json")
        try:
            values = set(_values(json.loads(facts)))
        except DATA_ERRORS:
            return [finding("quotations.unreadable", kind=kind)]
        for seq, what, words in _data(log):
            if _plain(words) not in values:
                faults.setdefault(seq, _fault(data_title, seq, what, words))
        if kind == "minutes" and (agreed := agreed_minutes(log)):
            seq, text = agreed
            for words in text.split("\n\n"):
                if _plain(words) not in page:
                    faults.setdefault(
                        seq, _fault(title, seq, phrase("quotations.paragraph"), words)
                    )
    return list(faults.values())


def agreed_minutes(log: Sequence[VerifiedEntry]) -> tuple[int, str] | None:
    """Returns the seq and text of the minutes as last read out and sealed verbatim.

    None where they were not approved, or where an earlier version sealed other words.
    """
    steps = [e.type for e in log if e.type in ("minutes-read", "minutes-agreed", "item-reopened")]
    approved = _wording(log) >= 4 and steps[-1:] == ["minutes-agreed"]
    if not approved and all(entry.type != "closed" for entry in log):
        return None
    read = [(entry.seq, entry.data) for entry in log if entry.type == "minutes-read" and entry.data]
    seq, data = read[-1] if read else (0, {})
    return (seq, data["text"]) if data.get("verbatim") else None


def _wording(log: Sequence[VerifiedEntry]) -> int:
    return int((log[0].data or {}).get("wording", 1))


def _text(page: bytes) -> str:
    return unescape(_MARKUP.sub(" ", page.decode(errors="replace")))


def _fault(title: str, seq: int, what: str, words: str) -> Finding:
    return finding(
        "quotations.omitted", seq, document=title, what=what, seq=seq, words=quoted(words)
    )


def quoted(words: str) -> str:
    return words if len(words) <= MAX_QUOTED else words[:MAX_QUOTED] + "…"


def _data(log: Sequence[VerifiedEntry]) -> Iterator[tuple[int, str, str]]:
    """Yields (seq, kind, text) of logged values that the documents' JSON must contain."""
    yield from logged_remarks(log)
    summons = last_summons(log)
    for entry in log:
        if entry.data and entry is summons:
            for row in entry.data["roster"]:
                yield entry.seq, phrase("quotations.member"), row["name"]
        elif entry.data and entry.type in ("vote-announced", "count-announced"):
            yield entry.seq, phrase("quotations.result"), entry.data["sentence"]


def _written(log: Sequence[VerifiedEntry], kind: str) -> Iterator[tuple[int, str, str]]:
    """Yields (seq, kind, text) of logged passages that the document's HTML must contain."""
    attached = set[str]()  # from wording 4 on, the report does not repeat an adopted text
    for adopted in adoptions(log):
        for row in (*adopted.version.text["parts"], *adopted.version.text["tasks"]):
            if kind == "report" and _wording(log) >= 4:
                attached.add(row["text"])
            else:
                yield adopted.seq, phrase("quotations.resolution"), row["text"]
    for seq, what, words in logged_remarks(log):
        if (what != OPINION or kind == "minutes") and not (what == TASK and words in attached):
            yield seq, what, words
    motions = {
        entry.data["motion"]: entry.data["text"]
        for entry in log
        if entry.data and entry.type == "motion-proposed"
    }
    for entry in log:
        if entry.data and entry.type == "vote-announced":
            yield entry.seq, phrase("quotations.motion"), motions.get(entry.data["motion"], "")
            yield (
                entry.seq,
                phrase("quotations.share"),
                f"{entry.data['approve']}/{entry.data['base']}",
            )
        elif entry.data and entry.type == "count-announced":
            yield entry.seq, phrase("quotations.motion"), motions.get(entry.data["motion"], "")
            yield entry.seq, phrase("quotations.result"), entry.data["sentence"]


def logged_remarks(log: Sequence[VerifiedEntry]) -> Iterator[tuple[int, str, str]]:
    """Yields (seq, kind, text) of conclusions, opinions, tasks and petitions not withdrawn."""
    fields = {
        "item-finished": (CONCLUSION, "conclusion"),
        "concluded": (CONCLUSION, "text"),
        "note-added": (OPINION, "text"),
        "note-corrected": (OPINION, "text"),
        "task-given": (TASK, "text"),
        "petition-made": (phrase("quotations.petition"), "text"),
    }
    undoing = {"note-corrected": "note", "task-withdrawn": "task", "petition-withdrawn": "petition"}
    undone = {x.data[undoing[x.type]]: x.seq for x in log if x.data and x.type in undoing}
    concluding = (x for x in log if x.type in ("item-finished", "concluded"))
    last_conclusion = {x.data.get("item"): x.seq for x in concluding if x.data}
    for entry in log:
        if entry.data and entry.type in fields:
            what, name = fields[entry.type]
            if what == CONCLUSION and entry.seq < last_conclusion[entry.data.get("item")]:
                continue  # replaced after the chair returned to an item
            stands = undone.get(entry.data.get("id") or entry.data.get("note"), 0) <= entry.seq
            if stands and (words := entry.data[name]):
                yield entry.seq, what, words


def _values(data: Any) -> Iterator[str]:
    if isinstance(data, str):
        yield _plain(data)
    elif isinstance(data, dict | list):
        for child in data.values() if isinstance(data, dict) else data:
            yield from _values(child)


def _plain(words: str) -> str:
    return " ".join(words.split()).casefold()
