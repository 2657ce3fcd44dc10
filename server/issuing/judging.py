"""The committee checks each signed document by itself: against the log that it holds, and against
its own trust folder."""

import json
from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import asdict
from datetime import timedelta

from server.aside import aside
from server.blobs import BlobMissing
from server.core import CoreServices
from server.issuing import offline
from server.issuing.drafting import Issue, drafted
from server.issuing.kinds import SEALED, course_of, names_of, signers_of
from server.issuing.record import Record, sha256_of
from server.portal.documents import ODD
from server.reports.bundle import LOG, Package
from server.reports.pdf import pdf
from server.session.log.chain import Entry
from server.signatures.apart import in_turn
from server.store import issuing as store
from server.store import submission
from server.store.database import RowMapping
from server.submission.corrections import version_of
from server.submission.inbox import received_package
from server.texts import formerly, say
from server.verify.findings import Finding, Level
from voting.errors import VotingError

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
        found = await in_turn(offline.signatures, record, data, now, trust_dir)
        if not any(one.level == "broken" for one in found):
            found.append(await aside(content, record, await _report(services, row)))
    values = {"findings": [asdict(one) for one in found], "look_at": now + AGAIN}
    await services.database.write(store.put, row, values)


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
    return [Entry(**json.loads(raw)) for raw in package.files[LOG].split(b"\n")[:-1]]


def content(record: Record, report: Package) -> Finding:
    """Whether what was signed is what the log gives, for those whom the log entitles. Pure."""
    try:
        level, key = _compared(record, report, entries_of(report))
    except (*ODD, IndexError, VotingError, RuntimeError):
        level, key = "unchecked", "not_drafted"
    return Finding(level, say(f"issuing.found.{key}"))


def _compared(record: Record, report: Package, entries: Sequence[Entry]) -> tuple[Level, str]:
    name = record.name
    if record.seq > len(entries) or entries[record.seq - 1].hash != record.head:
        return "broken", "other_log"
    course = course_of(entries[: record.seq] if name == "summons" else entries)
    numbered = dict(course.state.numbers).get(name, record.number)
    if name not in names_of(course) or numbered != record.number:
        return "broken", "other_log"
    if record.signers != signers_of(course, name, [one.person for one in record.signers]):
        return "broken", "other_signers"
    if name in SEALED:
        same = sha256_of(report.files.get(f"{name}.pdf", b"")) == record.unsigned_sha256
        return ("ok", "sealed") if same else ("broken", "not_sealed")
    at, written = record.issued_at, (record.texts, record.reason)
    issue = Issue(name, record.version, record.number, at, record.signers, *written)
    for words in (nullcontext(), formerly()):
        with words:
            if sha256_of(pdf(drafted(course, issue), at)) == record.unsigned_sha256:
                return "ok", "drafted"
    return "unchecked", "not_drafted"
