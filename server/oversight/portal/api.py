"""HTTP handlers for the officer's pages and for cells that transfer recordings."""

from starlette.requests import Request
from starlette.responses import Response
from starlette.websockets import WebSocket

from server.accounts.access import assignments, audit_log
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.user_text import paragraphs
from server.federation.committee import dossiers
from server.federation.committee.decisions import sign_decision
from server.federation.committee.inbox import load_received_package
from server.federation.protocol.models import (
    CellBoard,
    Dossier,
    RecordingCopy,
    RecordingsWanted,
    ReviewBody,
    WantedFiles,
)
from server.http.call import Call
from server.http.files import ZipResponse, file_response, report_file_name, session_file_stem
from server.oversight.confirmations.officer_api import require_disputes_seen
from server.oversight.desk.queries import group_reports_near
from server.oversight.desk.sittings import sitting_links
from server.oversight.exports.committee import export
from server.oversight.exports.downloads import record_download
from server.oversight.portal import live_board
from server.oversight.portal.live_board import current_board
from server.oversight.verdict.readers import for_reader
from server.oversight.verdict.stored import check_and_store, current_verdict
from server.recordings.committee import handover
from server.recordings.models import HandedRecording
from server.recordings.playback import committee as playback_committee
from server.recordings.timeline import THUMBNAIL
from server.store.accounts.assignments import session_access
from server.store.database import Connection
from server.store.federation import peers as store
from server.store.federation.verdict_models import Verdict

NOTE_MIN = 5  # characters; a return without a reason helps nobody


async def show_board(call: Call) -> CellBoard:
    return await current_board(call.services, call.account_id)


async def board_socket(call: Call, socket: WebSocket) -> None:
    await live_board.serve(call, socket)


async def show_dossier(call: Call) -> Dossier:
    row = await dossiers.access_dossier(call)
    dossier = await dossiers.load_dossier(call.services, row)
    access = await call.services.database.read(
        session_access, call.account_id, dossier.session_id, call.actor.today
    )
    sittings = await call.services.database.read(
        sitting_links, call.account_id, dossier.session_id, call.actor.today
    )
    is_read_only = not (access and access.in_own_body)
    additions = {"read_only": is_read_only, "sittings": sittings or None}
    if dossier.in_round and not (access and access.whole_cell):
        additions["round_withheld"] = await call.services.database.read(
            _is_round_withheld, call, row
        )
    return dossier.model_copy(update=additions)


def _is_round_withheld(conn: Connection, call: Call, report: store.ReceivedReport) -> bool:
    accesses = (
        session_access(conn, call.account_id, other.session_id, call.actor.today)
        for other in group_reports_near(conn, report.peer_id, report.session_id)
    )
    return not all(access and access.readable for access in accesses)


async def read_document(call: Call) -> Response:
    """Serves one file of a received report package, unchanged."""
    row = await dossiers.access_dossier(call)
    package = await load_received_package(call.services, row.blob)
    data = package.files.get(call.path["name"])
    if data is None:
        raise NotFound
    await audit_log.log_access_once(call, "read", about=call.path["name"])
    return file_response(await report_file_name(call, call.path["name"]), data)


async def read_version(call: Call) -> Response:
    """Serves one file of a given version of a report, even one sent back for correction."""
    package = await dossiers.load_report_version(call)
    data = package.files.get(call.path["name"])
    if data is None:
        raise NotFound
    await audit_log.log_access_once(call, "read", about=call.path["name"])
    return file_response(await report_file_name(call, call.path["name"]), data)


async def review(call: Call[ReviewBody]) -> Dossier:
    """Accepts a report, or returns it to the cell with a note. Acceptance is final."""
    row = await dossiers.access_dossier(call)
    note = paragraphs(call.body.note)
    if call.body.sha256 != row.sha256:
        raise Conflict("dossier_changed")
    if row.state == "accepted":
        raise Conflict("already_accepted")
    if not call.body.accept and len(note) < NOTE_MIN:
        raise BadInput("return_without_note", least=NOTE_MIN)
    if call.body.accept:
        seen = call.body.open_disputes
        await call.services.database.read(require_disputes_seen, row.session_id, seen)
    state: audit_log.AccessAction = "accepted" if call.body.accept else "returned"
    by = call.account_id

    def decide(conn: Connection) -> bool:
        if decided := store.review(conn, row, state, note, by, call.now):
            sign_decision(conn, call.services.keys, row)
        return decided

    if not await audit_log.log_access(call, state, decide):
        raise Conflict("dossier_changed")
    return await show_dossier(call)


async def show_verdict(call: Call) -> Verdict:
    row = await dossiers.access_dossier(call)
    verdict = await current_verdict(call.services, row, call.services.web_bundle)
    return await for_reader(call, row.session_id, verdict)


async def continue_verification(call: Call) -> Verdict:
    """Checks everything again. A large recording's files follow in the background."""
    row = await dossiers.access_dossier(call)
    verdict = await check_and_store(call.services, row, call.services.web_bundle, "full")
    return await for_reader(call, row.session_id, verdict)


async def show_recording(call: Call) -> HandedRecording:
    view = await playback_committee.describe_recording(call, await dossiers.access_dossier(call))
    await audit_log.log_access(call, "opened", purpose=await assignments.stated_purpose(call))
    return view


async def read_recording_file(call: Call) -> Response:
    file = await playback_committee.serve_recording_file(call, await dossiers.access_dossier(call))
    if call.path["file"] != THUMBNAIL:
        await audit_log.log_access_once(call, "played")
    return file


async def show_replica_status(call: Call) -> RecordingCopy:
    return await handover.replica_status(
        call.services, await dossiers.access_dossier(call), call.now
    )


async def request_full_recording(call: Call) -> RecordingCopy:
    """Asks the cell for the recording files not sent by default; they come after its next poll."""
    await handover.request_all_files(call.services, await dossiers.access_dossier(call))
    return await show_replica_status(call)


async def export_dossier(call: Call) -> Response:
    """Downloads the committee's copy of a session as a ZIP file for `chibo verify`.

    `?recording=1` includes the media, and needs the same rights as playback.
    """
    row = await dossiers.access_dossier(call)
    with_recording = await record_download(call)
    name = await session_file_stem(call, "export")
    return ZipResponse(await export(call.services, row, with_recording), name)


async def list_requested_recordings(call: Call) -> RecordingsWanted:
    return await handover.requested_recordings(call.services, call.peer_id, call.now)


async def receive_recording_offer(call: Call) -> WantedFiles:
    peer_id = call.peer_id
    session_id = call.path["session_id"]
    return await handover.next_files_to_transfer(call.services, peer_id, session_id, call.now)


async def receive_recording_file(call: Call) -> Done:
    assert isinstance(call.request, Request)
    await handover.accept_recording_file(
        call.services,
        call.peer_id,
        call.path["session_id"],
        call.path["file"],
        await call.request.body(),
        call.now,
    )
    return Done()
