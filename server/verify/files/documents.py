"""Checks that the sealed report's minutes and report quote the log word for word.

Their other wording and their PDF files are not checked here: the upper committee
regenerates them from the log and compares.
"""

import hashlib
import json
import re
from collections.abc import Iterator, Sequence
from html import unescape
from typing import Any, NamedTuple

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
# From this version of the wording on, approved minutes are sealed verbatim even if the session was
# not closed, and the report does not repeat an adopted text.
_VERBATIM_WORDING = 4
# From this version on, the minutes do not repeat a text that the attached resolution prints.
_ATTACHED_RESOLUTION_WORDING = 5
_MARKUP = re.compile(r"<[^<>]*>")


class Quotation(NamedTuple):
    """A text from the log that a document must contain."""

    seq: int
    label: str  # what the text is, such as a conclusion or an opinion
    words: str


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
    missing_files = [f"{kind}.{form}" for kind in KINDS for form in ("json", "html")]
    missing_files = [name for name in missing_files if name not in names]
    if missing_files:
        return [finding("quotations.file_missing", file=name) for name in missing_files]
    faults: dict[int, Finding] = {}  # by log entry, so that each is reported once
    if READ in names and hashlib.sha256(source.read(READ)).hexdigest() != minutes_hash:
        faults[0] = finding("quotations.other_reading")
    for kind, data_title in KINDS.items():
        title = TITLES[kind]
        page = _normalise(_visible_text(source.read(f"{kind}.html")))
        for seq, label, words in _html_quotations(log, kind):
            if _normalise(words).rstrip(". ") not in page:
                faults.setdefault(seq, _fault(title, seq, label, words))
        facts = source.read(f"{kind}.json")
        try:
            values = set(_json_strings(json.loads(facts)))
        except DATA_ERRORS:
            return [finding("quotations.unreadable", kind=kind)]
        for seq, label, words in _json_quotations(log):
            if _normalise(words) not in values:
                faults.setdefault(seq, _fault(data_title, seq, label, words))
        if kind == "minutes":
            for seq, label, words in _agreed_paragraphs(log):
                if _normalise(words) not in page:
                    faults.setdefault(seq, _fault(title, seq, label, words))
    return list(faults.values())


def _agreed_paragraphs(log: Sequence[VerifiedEntry]) -> Iterator[Quotation]:
    if agreement := agreed_minutes(log):
        seq, text = agreement
        for paragraph in text.split("\n\n"):
            yield Quotation(seq, phrase("quotations.paragraph"), paragraph)


def agreed_minutes(log: Sequence[VerifiedEntry]) -> tuple[int, str] | None:
    """Returns the seq and text of the minutes as last read out and sealed verbatim.

    None where they were not approved, or where an earlier version sealed other words.
    """
    steps = [e.type for e in log if e.type in ("minutes-read", "minutes-agreed", "item-reopened")]
    is_approved = _wording(log) >= _VERBATIM_WORDING and steps[-1:] == ["minutes-agreed"]
    if not is_approved and all(entry.type != "closed" for entry in log):
        return None
    readings = [
        (entry.seq, entry.data) for entry in log if entry.type == "minutes-read" and entry.data
    ]
    seq, data = readings[-1] if readings else (0, {})
    return (seq, data["text"]) if data.get("verbatim") else None


def _wording(log: Sequence[VerifiedEntry]) -> int:
    return int((log[0].data or {}).get("wording", 1))


def _visible_text(page: bytes) -> str:
    return unescape(_MARKUP.sub(" ", page.decode(errors="replace")))


def _fault(title: str, seq: int, label: str, words: str) -> Finding:
    return finding(
        "quotations.omitted", seq, document=title, what=label, seq=seq, words=quoted(words)
    )


def quoted(words: str) -> str:
    return words if len(words) <= MAX_QUOTED else words[:MAX_QUOTED] + "…"


def _json_quotations(log: Sequence[VerifiedEntry]) -> Iterator[Quotation]:
    """Yields the logged values that the documents' JSON must contain."""
    yield from logged_remarks(log)
    summons = last_summons(log)
    for entry in log:
        if entry.data and entry is summons:
            for row in entry.data["roster"]:
                yield Quotation(entry.seq, phrase("quotations.member"), row["name"])
        elif entry.data and entry.type in ("vote-announced", "count-announced"):
            yield Quotation(entry.seq, phrase("quotations.result"), entry.data["sentence"])


def _html_quotations(log: Sequence[VerifiedEntry], kind: str) -> Iterator[Quotation]:
    """Yields the logged passages that the document's HTML must contain."""
    attached_texts = set[str]()  # adopted texts that the document does not repeat
    attached_motions = _attached_resolutions(log)
    for adoption in adoptions(log):
        is_short_report = kind == "report" and _wording(log) >= _VERBATIM_WORDING
        for row in (*adoption.version.text["parts"], *adoption.version.text["tasks"]):
            if is_short_report or adoption.motion in attached_motions:
                attached_texts.add(row["text"])
            else:
                yield Quotation(adoption.seq, phrase("quotations.resolution"), row["text"])
    for seq, label, words in logged_remarks(log):
        if (label != OPINION or kind == "minutes") and not (
            label == TASK and words in attached_texts
        ):
            yield Quotation(seq, label, words)
    yield from _vote_quotations(log)
    if kind == "minutes":
        yield from _presented_quotations(log)


def _presented_quotations(log: Sequence[VerifiedEntry]) -> Iterator[Quotation]:
    """Yields each paragraph and table cell of the texts that stand entered as presented."""
    presentations: dict[str, tuple[int, list[Any]]] = {}
    for entry in log:
        if entry.data and entry.type == "text-presented":
            presentations[entry.data["item"]] = (entry.seq, entry.data["parts"])
        elif entry.data and entry.type == "presentation-struck":
            presentations.pop(entry.data["item"], None)
    for seq, parts in presentations.values():
        for part in parts:
            cells = [cell for row in part.get("rows") or () for cell in row]
            for piece in cells or [part]:
                yield Quotation(seq, phrase("quotations.presented"), piece["text"])


def _attached_resolutions(log: Sequence[VerifiedEntry]) -> set[str]:
    """Returns the motions whose text, once adopted, only the resolution prints."""
    if _wording(log) < _ATTACHED_RESOLUTION_WORDING:
        return set()
    proposals = (entry.data for entry in log if entry.data and entry.type == "motion-proposed")
    return {proposal["motion"] for proposal in proposals if proposal["decision"] == "resolution"}


def _vote_quotations(log: Sequence[VerifiedEntry]) -> Iterator[Quotation]:
    """Yields the motion and the result of each announced vote."""
    motions = {
        entry.data["motion"]: entry.data["text"]
        for entry in log
        if entry.data and entry.type == "motion-proposed"
    }
    for entry in log:
        if entry.data and entry.type == "vote-announced":
            yield Quotation(
                entry.seq, phrase("quotations.motion"), motions.get(entry.data["motion"], "")
            )
            yield Quotation(
                entry.seq,
                phrase("quotations.share"),
                f"{entry.data['approve']}/{entry.data['base']}",
            )
        elif entry.data and entry.type == "count-announced":
            yield Quotation(
                entry.seq, phrase("quotations.motion"), motions.get(entry.data["motion"], "")
            )
            yield Quotation(entry.seq, phrase("quotations.result"), entry.data["sentence"])


def logged_remarks(log: Sequence[VerifiedEntry]) -> Iterator[Quotation]:
    """Yields the conclusions, opinions, tasks and petitions not withdrawn."""
    fields = {
        "item-finished": (CONCLUSION, "conclusion"),
        "concluded": (CONCLUSION, "text"),
        "note-added": (OPINION, "text"),
        "note-corrected": (OPINION, "text"),
        "task-given": (TASK, "text"),
        "petition-made": (phrase("quotations.petition"), "text"),
    }
    withdrawal_fields = {
        "note-corrected": "note",
        "task-withdrawn": "task",
        "petition-withdrawn": "petition",
    }
    withdrawal_seqs = {
        row.data[withdrawal_fields[row.type]]: row.seq
        for row in log
        if row.data and row.type in withdrawal_fields
    }
    conclusions = (row for row in log if row.type in ("item-finished", "concluded"))
    last_conclusion = {row.data.get("item"): row.seq for row in conclusions if row.data}
    for entry in log:
        if entry.data and entry.type in fields:
            label, name = fields[entry.type]
            if label == CONCLUSION and entry.seq < last_conclusion[entry.data.get("item")]:
                continue  # replaced after the chair returned to an item
            still_stands = (
                withdrawal_seqs.get(entry.data.get("id") or entry.data.get("note"), 0) <= entry.seq
            )
            if still_stands and (words := entry.data[name]):
                yield Quotation(entry.seq, label, words)


def _json_strings(data: Any) -> Iterator[str]:
    if isinstance(data, str):
        yield _normalise(data)
    elif isinstance(data, dict | list):
        children = data.values() if isinstance(data, dict) else data
        for child in children:
            yield from _json_strings(child)


def _normalise(words: str) -> str:
    return " ".join(words.split()).casefold()
