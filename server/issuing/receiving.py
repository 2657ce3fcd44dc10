"""HTTP handlers at the committee: receive signed documents, show them to officers."""

from collections.abc import Sequence
from datetime import datetime

from starlette.responses import Response

from server.aside import aside
from server.http.call import Call
from server.http.errors import BadInput, Conflict, NotFound, Unavailable
from server.http.model import Done
from server.issuing import files, listing
from server.issuing.folder import Version
from server.issuing.judging import entries_of, judge
from server.issuing.kinds import LESSER, OWED, course_of, kind_of, names_of, title_of
from server.issuing.models import IssuedDocuments
from server.issuing.record import Record, Sealed
from server.issuing.writing import within_limits
from server.portal import dossiers
from server.portal.documents import ODD
from server.recordings import accesses
from server.search.issued import index_issued
from server.store import disposals, peer_keys, submission
from server.store import issuing as store
from server.store.database import Connection, RowMapping
from server.submission.corrections import version_of
from server.submission.inbox import received_package
from server.submission.parcels import body_of
from voting.errors import VotingError
from voting.signing import PublicKey

MOST_RECORD, MOST_FILES = 512 << 10, 300  # bytes; of one session, renewed ones included


async def take_issued(call: Call) -> Done:
    """One line with the sealed record, then the PDF. It is checked afterwards, and kept whatever
    comes of that. The same again changes nothing; a file may only grow."""
    services, peer_id = call.services, call.principal.peer_id or ""
    read = services.database.read
    sealed, _, pdf = (await body_of(call)).partition(b"\n")
    record = await aside(_opened, sealed, pdf, await read(peer_keys.keys_of, peer_id), call.now)
    await _require_report(call, record)
    if record.name in LESSER and await read(disposals.destroyed, record.session, "documents"):
        return Done()  # its term is over here
    rows = await read(store.versions, peer_id, record.session)
    old = _among(rows, record.name, str(record.version))
    if old is not None:
        had = await files.stored(services, Record.of(old).blob())
        if had.startswith(pdf):
            return Done()
        if not pdf.startswith(had):
            raise Conflict("issued_differs")
    if sum(row["attempts"] for row in rows) >= MOST_FILES:
        raise Conflict("issued_too_many")
    await services.blobs.put(record.blob(), pdf)
    values = record.columns(peer_id, sealed.decode()) | {"findings": [], "look_at": call.now}
    values |= {"attempts": old["attempts"] + 1} if old else {"attempts": 1, "received_at": call.now}

    def keep(conn: Connection) -> None:
        if not store.put(conn, old, values):
            raise Unavailable("peer_busy")
        index_issued(conn, peer_id, record.session)

    await services.database.write(keep)
    return Done()


def _opened(sealed: bytes, pdf: bytes, keys: Sequence[str], now: datetime) -> Record:
    try:
        told, record = (
            Sealed.model_validate_json(sealed[:MOST_RECORD]),
            Record.of({"sealed": sealed}),
        )
        theirs = any(PublicKey.from_text(key).verify(told.record, told.signature) for key in keys)
        record.expected(now, None)
        known = bool(title_of(record.name)) and abs(record.issued_at.year - now.year) < 200
    except (ValueError, KeyError, VotingError):
        raise BadInput("issued_unusable") from None
    short = len(sealed) <= MOST_RECORD and all(within_limits(*one) for one in record.texts.items())
    if not (theirs and known and short and record.is_of(pdf)) or record.next_signer:
        raise BadInput("issued_unusable")
    return record


async def _require_report(call: Call, record: Record) -> None:
    """Raises Conflict until the log is here that the document is judged by."""
    services, sender = call.services, call.principal.peer_id or ""
    report = await services.database.read(submission.inbox_row, sender, record.session)
    if report is None:
        raise Conflict("issued_before_report")
    if record.name == "addendum":
        package = await received_package(services, report["blob"])
        if version_of(package.manifest) < record.version:
            raise Conflict("issued_before_report")


def _among(rows: Sequence[RowMapping], name: str, version: str) -> RowMapping | None:
    return next(
        (row for row in rows if (row["name"], str(row["version"])) == (name, version)), None
    )


async def _received(call: Call) -> tuple[RowMapping, Sequence[RowMapping]]:
    report = await dossiers.received(call)
    of = report["peer_id"], report["session_id"]
    return report, await call.services.database.read(store.versions, *of)


async def list_received(call: Call) -> IssuedDocuments:
    """What has come with its findings, and what is still owed."""
    report, rows = await _received(call)
    package = await received_package(call.services, report["blob"])
    try:
        course = await aside(lambda: course_of(entries_of(package)))
    except (*ODD, IndexError, VotingError):
        raise Conflict("issued_no_log") from None
    found: dict[str, list[Version]] = {name: [] for name in names_of(course) if name in OWED}
    for row in rows:
        found.setdefault(row["name"], []).append(Version.kept(row))
    base = f"/api/officer/sessions/{report['session_id']}"
    documents = [listing.document(course, name, kept, base) for name, kept in found.items()]
    return listing.whole(course, documents, call.now)


async def _named(call: Call) -> RowMapping:
    row = _among((await _received(call))[1], call.path["name"], call.path["version"])
    if row is None:
        raise NotFound
    return row


async def check_again(call: Call) -> IssuedDocuments:
    """Now, as after a root was put into the trust folder."""
    await judge(call.services, await _named(call))
    return await list_received(call)


async def read_received(call: Call) -> Response:
    record = Record.of(await _named(call))
    data = await files.stored(call.services, record.blob())
    if not record.is_of(data):
        raise Unavailable("issued_missing")
    await accesses.record_sitting(call, "read", about=f"{kind_of(record.name)}.pdf")
    return files.response(files.named(record), "pdf", data)
