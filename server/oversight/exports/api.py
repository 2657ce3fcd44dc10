"""HTTP handlers for reading minutes and reports and for exporting a session."""

from starlette.responses import Response

from server.accounts.access import audit_log
from server.base.errors import NotFound
from server.documents.reports import queries as reports
from server.documents.reports.bundle import FORMS, KINDS
from server.http.call import Call
from server.http.files import ZipResponse, file_response, report_file_name, session_file_stem
from server.oversight.exports.cell import write_export
from server.oversight.exports.downloads import record_download
from server.store.blobs import BlobMissing


async def read_report(call: Call) -> Response:
    """Returns a session's sealed minutes or report in the requested file format."""
    kind = call.path["kind"]
    form = call.path["form"]
    if kind not in KINDS or form not in FORMS:
        raise NotFound
    services = call.services
    session_id = call.path["session_id"]
    row = await services.database.read(reports.file_row, session_id, kind, form)
    if row is None:
        raise NotFound("report_not_ready")
    try:
        data = await services.blobs.get(row.blob)
    except BlobMissing:
        raise NotFound("report_not_ready") from None
    await audit_log.log_access_once(call, "read", about=f"{kind}.{form}")
    return file_response(await report_file_name(call, f"{kind}.{form}"), data)


async def export_session(call: Call) -> Response:
    """Downloads a session as a ZIP file for `chibo verify` and archiving.

    `?recording=1` includes the media, and needs the same rights as playback. Raises Forbidden.
    """
    session_id = call.path["session_id"]
    with_recording = await record_download(call)
    name = await session_file_stem(call, "export")
    return ZipResponse(
        await write_export(call.services, session_id, call.now, with_recording), name
    )
