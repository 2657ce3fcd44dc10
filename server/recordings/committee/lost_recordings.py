"""Committee handlers that return its copy of a recording to a restored cell."""

from starlette.responses import Response

from recording.manifest import NAME as MANIFEST
from server.base.errors import Conflict, NotFound
from server.base.model import Model
from server.http.call import Call
from server.recordings.committee.evidence import load_manifest_copies, load_supplement_copy
from server.recordings.committee.key_escrow import load_recorder_statements
from server.recordings.queries import received, received_files
from server.recordings.retention_models import RecorderStatement
from server.recordings.storage import committee_copies
from server.store.archive import retention
from server.store.federation import peers, restores
from server.store.federation.peers import ReceivedReport


class HeldRecording(Model):
    manifest: str
    supplement: str
    statements: list[RecorderStatement]
    files: list[str]


async def list_recording(call: Call) -> HeldRecording:
    services, report = call.services, await _returnable(call)
    session = report.peer_id, report.session_id
    rows = await services.database.read(received.files, *session, MANIFEST)
    copies = await load_manifest_copies(services, report.session_id, list(rows))
    longest = max((copy.lines for copy in copies), key=len, default=[])
    statements, _ = await load_recorder_statements(services, report.session_id)
    files = await services.database.read(received_files.list_files, *session)
    return HeldRecording(
        manifest=b"".join(line + b"\n" for line in longest).decode(errors="replace"),
        supplement=(await load_supplement_copy(services, report)).decode(errors="replace"),
        statements=list(map(RecorderStatement.model_validate_json, statements.splitlines())),
        files=[file.name for file in files if file.kept_at],
    )


async def return_recording_file(call: Call) -> Response:
    """Sends one recording segment, still encrypted, back to a restored cell."""
    services, report, name = call.services, await _returnable(call), call.path["file"]
    session = report.peer_id, report.session_id
    file = await services.database.read(received_files.get_file, *session, name)
    if file is None or name == MANIFEST:
        raise NotFound
    if not (data := await committee_copies.read_replica(services, report, name, file.sha256)):
        raise NotFound
    return Response(data, media_type="application/octet-stream")


async def _returnable(call: Call) -> ReceivedReport:
    """Returns the caller's own report. Raises unless it declared a restore and media remains."""
    read, session_id = call.services.database.read, call.path["session_id"]
    report = await read(peers.received, session_id)
    if report is None or report.peer_id != call.principal.peer_id:
        raise NotFound
    if not await read(restores.declared, report.peer_id):
        raise Conflict("restore_undeclared")
    if await read(retention.certificates, session_id):
        raise Conflict("recording_destroyed")
    return report
