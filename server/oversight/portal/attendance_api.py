"""Handlers of the attendance chart, for officers and for the cell's leaders."""

from server.base.errors import Conflict, NotFound
from server.base.threads import in_thread_pool
from server.documents.issuing.kinds import SessionHistory, fold_history
from server.federation.committee import dossiers
from server.federation.committee.document_check import entries_of
from server.federation.committee.inbox import load_received_package
from server.http.call import Call
from server.oversight.portal.attendance import AttendanceChart, attendance_chart
from server.session.record.record import SessionRecord
from server.store.meeting import events
from server.verify.malformed import DATA_ERRORS


async def show_reported_attendance(call: Call) -> AttendanceChart:
    """Returns who was present when in a reported session."""
    report = await dossiers.access_dossier(call)
    package = await load_received_package(call.services, report.blob)
    try:
        return await in_thread_pool(lambda: _chart(fold_history(entries_of(package))))
    except DATA_ERRORS:
        raise Conflict("chapters_unreadable") from None


async def show_own_attendance(call: Call) -> AttendanceChart:
    """Returns who was present when. Raises NotFound unless the session was held and has ended."""
    entries = await call.services.database.read(events.entries_after, call.path["session_id"], 0)
    if not entries:
        raise NotFound
    return await in_thread_pool(lambda: _chart(fold_history(entries)))


def _chart(history: SessionHistory) -> AttendanceChart:
    if history.facts is None:
        raise NotFound
    return attendance_chart(SessionRecord(history.state))
