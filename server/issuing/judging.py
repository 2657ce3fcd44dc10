"""The committee checks each signed document by itself: against the log that it holds, and against
its own trust folder."""

import json
from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import asdict
from datetime import datetime, timedelta
from pathlib import Path

from server.aside import aside
from server.blobs import BlobMissing
from server.core import CoreServices
from server.issuing import offline
from server.issuing.drafting import Issue, drafted, places
from server.issuing.kinds import SEALED, Course, course_of, names_of, signers_of
from server.issuing.owed import SERVER_KEY, sum_up
from server.issuing.record import Record, sha256_of
from server.portal.documents import ODD
from server.reports.bundle import LOG, Package
from server.reports.pdf import pdf
from server.session.log.chain import Entry
from server.session.log.times import VIETNAM
from server.signatures.apart import in_turn
from server.store import issuing as store
from server.store import submission
from server.store.database import RowMapping
from server.store.rulings import rules_on
from server.submission.corrections import version_of
from server.submission.inbox import received_package
from server.texts import formerly, say
from server.verify.findings import Finding, Level
from voting.errors import VotingError

QUOTED = 200  # characters of each passage that was added
AGAIN = timedelta(days=30)  # revocations become known, stamps end, disks rot


async def judge(services: CoreServices, row: RowMapping) -> None:
    """Writes the findings down. Raises Unavailable when the report is gone."""
    record, now = Record.of(row), services.clock()
    try:
        data = await services.blobs.get(record.blob())
    except BlobMissing:
        found = [Finding("unchecked", say("refused.issued_missing"))]
    else:
        trust_dir = services.config.signing.trust_dir
        # By the day it came here: the hour of signing may be the word of the cell's own server.
        rules = await services.database.read(
            rules_on, row["received_at"].astimezone(VIETNAM).date()
        )
        found = await in_turn(
            offline.signatures, record, data, now, trust_dir, rules.flag(SERVER_KEY)
        )
        if not any(one.level == "broken" for one in found):
            found.append(await aside(content, record, await _report(services, row)))
    values = {"findings": [asdict(one) for one in found], "look_at": now + AGAIN}
    await services.database.write(store.put, row, values)
    await services.database.write(sum_up, row["peer_id"], row["session_id"])


async def _report(services: CoreServices, row: RowMapping) -> Package:
    """The newest; of an addendum the version that it came with."""
    read, of = services.database.read, (row["peer_id"], row["session_id"])
    for one in await read(submission.former, *of) if row["name"] == "addendum" else ():
        package = await received_package(services, one["blob"])
        if version_of(package.manifest) == row["version"]:
            return package
    newest = await read(submission.inbox_row, *of)
    assert newest is not None  # no document is taken before it
    return await received_package(services, newest["blob"])


def entries_of(package: Package) -> list[Entry]:
    return _entries(package.files[LOG])


def _entries(log: bytes) -> list[Entry]:
    return [Entry(**json.loads(raw)) for raw in log.split(b"\n")[:-1]]


def in_dossier(
    sealed: bytes, file: bytes, log: bytes, now: datetime, trust_dir: Path | None = None
) -> list[Finding]:
    """The same checks without an installation; `log` is empty where some of it was destroyed.

    That minutes, report and addendum are the sealed ones is the caller's to check.
    """
    found = offline.findings(sealed, file, now, trust_dir)
    if not log or any(one.level == "broken" for one in found):
        return found
    record = Record.of({"sealed": sealed})
    if record.name == "addendum":  # its signers are those of the log as it was then
        return found
    one = _content(record, log, record.unsigned_sha256)
    if one.level == "ok" and record.name in SEALED:
        return found
    of = {"title": record.title, "version": record.version}
    return [*found, Finding(one.level, say("issuing.found.of", **of, sentence=one.sentence))]


def content(record: Record, report: Package) -> Finding:
    """Whether what was signed is what the log gives, for those whom the log entitles. Pure."""
    as_sealed = sha256_of(report.files.get(f"{record.name}.pdf", b""))
    return _content(record, report.files.get(LOG, b""), as_sealed)


def _content(record: Record, log: bytes, as_sealed: str) -> Finding:
    try:
        return _compared(record, _entries(log), as_sealed)
    except (*ODD, IndexError, VotingError, RuntimeError):
        return _found("unchecked", "not_drafted")


def _compared(record: Record, entries: Sequence[Entry], as_sealed: str) -> Finding:
    name = record.name
    if record.seq > len(entries) or entries[record.seq - 1].hash != record.head:
        return _found("broken", "other_log")
    course = course_of(entries[: record.seq] if name == "summons" else entries)
    numbered = dict(course.state.numbers).get(name, record.number)
    if name not in names_of(course) or numbered != record.number:
        return _found("broken", "other_log")
    if record.signers != signers_of(course, name, [one.person for one in record.signers]):
        return _found("broken", "other_signers")
    if name in SEALED:
        same = as_sealed == record.unsigned_sha256
        return _found("ok", "sealed") if same else _found("broken", "not_sealed")
    at, written = record.issued_at, (record.texts, record.reason)
    issue = Issue(name, record.version, record.number, at, record.signers, *written)
    for words in (nullcontext(), formerly()):
        with words:
            if sha256_of(pdf(drafted(course, issue), at)) == record.unsigned_sha256:
                return _found("ok", "drafted", *_added(record, course))
    return _found("unchecked", "not_drafted")


def _added(record: Record, course: Course) -> list[str]:
    """On the page nothing tells the secretary's words from those that were voted."""
    written = (
        " ".join(record.texts[one.key].split())
        for one in places(course, record.name)
        if record.texts.get(one.key, one.proposed) != one.proposed
    )
    cut = (words[:QUOTED] + "…" * (len(words) > QUOTED) for words in written if words)
    return [say("issuing.found.added", words=words) for words in cut]


def _found(level: Level, key: str, *more: str) -> Finding:
    return Finding(level, " ".join((say(f"issuing.found.{key}"), *more)))
