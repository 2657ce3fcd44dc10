"""The recording's files for an export, at the cell and at the committee.

An export must stay readable for decades, so segments encrypted with the session's key
are exported as plaintext. The manifest has the plaintext's hash too.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import suppress

from recording.manifest import NAME
from server.aside import aside
from server.core import CoreServices
from server.http.errors import Conflict, NotFound
from server.portal import copies
from server.portal.evidence import gathered, lines_of
from server.portal.recorded import Record, believed, short_name
from server.reports.bundle import LOG
from server.store import submission, vault
from server.store.database import RowMapping
from server.submission.inbox import received_package
from server.vault import keys, shelf
from server.vault.reading import in_the_clear
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.recordings import DESTRUCTION, FOLDER, MANIFEST, clear_name, read_manifest
from voting.signing import canonical_bytes


async def recording_files(
    services: CoreServices, session_id: str, with_segments: bool
) -> AsyncIterator[tuple[str, bytes]]:
    """The manifest, and of the files that it names those that are here. Raises Unavailable."""
    read = services.database.read
    row = await _report(services, session_id)
    lines = await manifest_of(services, session_id)
    if not lines:
        return
    yield MANIFEST, lines
    if certificates := await read(vault.certificates, session_id):
        yield DESTRUCTION, canonical_bytes(certificates)
    if not with_segments or await read(vault.destroyed, session_id):
        return
    manifest = await aside(read_manifest, lines_of(lines))
    key = await keys.of_segments(services, session_id)
    for record in () if isinstance(manifest, int) else manifest.segments:
        name, data = record["file"], await _segment(services, session_id, row, record)
        if data is None:
            continue
        if key and clear_name(record):
            with suppress(Conflict):  # it goes as it lies, and the verifier says what it is
                data = await asyncio.to_thread(in_the_clear, record, data, key.identities)
                name = clear_name(record)
        yield FOLDER + name, data


async def _report(services: CoreServices, session_id: str) -> RowMapping | None:
    """None at a cell."""
    read = services.database.read
    return None if keys.is_cell(services) else await read(submission.received, session_id)


async def manifest_of(services: CoreServices, session_id: str) -> bytes:
    """The recorder's, or the copy that a committee believes; empty when there is none."""
    row = await _report(services, session_id)
    if row is None:
        with suppress(NotFound):
            return await shelf.as_recorded(services, session_id, NAME)
        return b""
    package = await received_package(services, row["blob"])
    log = await aside(read_log, lines_of(package.files[LOG]), Findings())
    copy = believed(log, await gathered(services, row, "unasked"))
    return b"".join(line + b"\n" for line in copy.lines) if copy else b""


async def _segment(
    services: CoreServices, session_id: str, row: RowMapping | None, record: Record
) -> bytes | None:
    if row is not None:
        return await copies.kept(services, row, short_name(record), record["sha256"])
    with suppress(NotFound):
        return await shelf.as_recorded(services, session_id, short_name(record))
    return None
