"""HTTP handlers that receive a cell's schedules, log heads and reports."""

from server.base.model import Done
from server.federation.committee import inbox
from server.federation.committee.chunks import read_upload
from server.federation.protocol.models import (
    Countersignature,
    ReportReceipt,
    ReportStatus,
    RunningBody,
    ScheduleBody,
)
from server.http.call import Call


async def receive_schedule(call: Call[ScheduleBody]) -> Done:
    await inbox.store_schedule(call.services, call.peer_id, call.body, call.now)
    return Done()


async def receive_live_status(call: Call[RunningBody]) -> Countersignature:
    return await inbox.countersign_head(call.services, call.peer_id, call.body, call.now)


async def receive_report(call: Call) -> ReportReceipt:
    data = await read_upload(call)
    return await inbox.store_report(call.services, call.peer_id, data, call.now)


async def show_report_status(call: Call) -> ReportStatus:
    return await inbox.report_status(call.services, call.peer_id, call.path["session_id"])
