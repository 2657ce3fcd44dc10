"""Exports what the committee holds of a session as a ZIP file for `chibo verify`.

The log comes from the report and is covered by its signature, so the cell's server is
not needed.
"""

import asyncio
import io
import json
import zipfile
from typing import BinaryIO

from server.base.errors import Unavailable
from server.base.scratch import scratch_file
from server.base.threads import in_thread_pool, to_thread_uninterrupted
from server.documents.reports.bundle import LOG, PackageUnusable, unpack_report
from server.http.services import Services
from server.oversight.exports.cell import EPOCH, add_ballots, add_recording
from server.recordings.committee.key_escrow import load_recorder_statements
from server.store.blobs import BlobMissing, translate_os_errors
from server.store.federation import verdicts
from server.store.federation.peers import ReceivedReport
from server.verify.files.reports import PACKAGE, SIGNATURE
from server.verify.recording.manifest import STATEMENTS
from server.verify.source import read_member
from voting.signing import canonical_bytes, to_base64url


async def export(services: Services, row: ReceivedReport, with_recording: bool) -> BinaryIO:
    """Writes a received session's ZIP export to a scratch file, which the caller closes."""
    # Segments are hashed as they are exported. A new verdict checks the report and the manifest.
    key = row.peer_id, row.session_id
    await services.database.write(verdicts.recheck_by, *key, services.clock())
    try:
        data = await services.blobs.get(row.blob)
        package = await in_thread_pool(unpack_report, data)
    except BlobMissing, PackageUnusable:
        await services.database.write(verdicts.mark_stale, *key)
        raise Unavailable("report_damaged") from None
    statements, recorder = await load_recorder_statements(services, row.session_id)
    keys = _keys(services, data) | {"recorder": recorder}
    with (
        translate_os_errors(),
        scratch_file(services.config.data_dir) as file,
        zipfile.ZipFile(file, "w") as archive,
    ):
        _write(archive, "keys.json", canonical_bytes(keys))
        if statements:
            await asyncio.to_thread(_write, archive, STATEMENTS, statements)
        await asyncio.to_thread(_write, archive, LOG, package.files[LOG])
        await asyncio.to_thread(_write, archive, PACKAGE, data)
        await add_ballots(archive, services, row.session_id)
        await add_recording(archive, services, row.session_id, with_recording)
        await to_thread_uninterrupted(archive.close)  # lists thousands of files
    return file


def _write(archive: zipfile.ZipFile, name: str, data: bytes) -> None:
    archive.writestr(zipfile.ZipInfo(name, EPOCH), data, zipfile.ZIP_DEFLATED)


def _keys(services: Services, package: bytes) -> dict[str, object]:
    """Returns the cell's public key from its report, and our keys for the countersignatures."""
    with zipfile.ZipFile(io.BytesIO(package)) as file:
        seal = json.loads(read_member(file, SIGNATURE))
    name = services.config.name
    own_keys = [
        {"name": name, "key_id": key.key_id, "spki": to_base64url(key.spki)}
        for key in services.keys.public_keys
    ]
    sender = {"spki": seal["spki"], "rotations": seal.get("rotations", [])}
    return {"installation": sender, "committees": own_keys}
