"""HTTP handlers for the committee's access to a recording, and for the log of that access."""

import contextlib

from starlette.responses import Response

from server.accounts.access import queries as access_log
from server.accounts.access.audit_log import build_access_log
from server.accounts.access.audit_models import ReadingRecord
from server.base.errors import NotFound
from server.federation.committee.access_heads import load_access_log
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.http.authorise import leads
from server.http.call import Call
from server.recordings.models import Handover, PeerRecording, SessionAccess
from server.recordings.playback.cell import build_recording, open_evidence, open_recording_file
from server.store.federation import handovers, outbox, routing
from server.store.federation import peers as store
from server.store.federation.handovers import KIND as RECORDING
from server.store.tables.federation import PeerRow
from server.store.tables.recordings import HandoverRow


async def peer_recording(call: Call) -> PeerRecording:
    """Describes a session's recording to the upper committee's installation, for playback."""
    return PeerRecording.from_row(await build_recording(call.services, call.path["session_id"]))


async def peer_recording_file(call: Call) -> Response:
    return await open_recording_file(call.services, call.path["session_id"], call.path["file"])


async def peer_evidence(call: Call) -> Response:
    """Serves a recording's evidence file, so that the committee can verify it independently."""
    return await open_evidence(call.services, call.path["session_id"], call.path["file"])


async def peer_access_log(call: Call) -> ReadingRecord:
    """Returns our access log for a session that the calling installation reported."""
    read = call.services.database.read
    session_id = call.path["session_id"]
    if await read(store.inbox_row, call.peer_id, session_id) is None:
        raise NotFound
    return await read(load_access_log, session_id)


async def show_access(call: Call) -> SessionAccess:
    """Shows a session's members the access logs of the cell and of the upper committee.

    The committee's log is fetched on each request. Leaders also see the progress of the
    recording's transfer.
    """
    services = call.services
    session_id = call.path["session_id"]
    cell_log = build_access_log(await services.database.read(access_log.list_entries, session_id))
    committee = await services.database.read(
        routing.committee_of_session, session_id, call.actor.today
    )
    committee_log = await _committees_readings(call, committee) if committee else None
    row = await services.database.read(handovers.get_handover, session_id)
    if row is None or not leads(call.principal, call.cell_id):
        return SessionAccess(cell=cell_log, committee=committee_log)
    errors = await services.database.read(outbox.errors, RECORDING, session_id)
    handover = _handover(row, errors.get(session_id, ""))
    return SessionAccess(cell=cell_log, committee=committee_log, handover=handover)


async def _committees_readings(call: Call, committee: PeerRow) -> ReadingRecord | None:
    """Fetches the committee's access log; None if it does not answer."""
    to = PeerAddress(committee.id, committee.url)
    path = f"/api/peer/reports/{call.path['session_id']}/readings"
    async with PeerClient(call.services.keys, call.services.clock) as client:
        with contextlib.suppress(PeerUnavailable, PeerRefused):
            return await client.get(to, path, ReadingRecord)
    return None


def _handover(row: HandoverRow, why: str) -> Handover:
    return Handover(
        done=row.state == "done",
        files_left=row.files_left,
        bytes_left=row.bytes_left,
        at=row.changed_at,
        why=why,
    )
