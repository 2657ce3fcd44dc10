"""Shows officers each photographed tally sheet next to the announced figures."""

import base64

from server.accounts.access import audit_log
from server.base.errors import Conflict
from server.base.model import Model
from server.base.threads import in_thread_pool
from server.federation.committee import dossiers
from server.federation.committee.inbox import load_received_package
from server.http.call import Call
from server.verify.counting.recount import recount_lines
from server.verify.source import LOG, Unreadable


class TallySheet(Model):
    seq: int  # of the announcement
    text: str
    figures: list[str]  # as counted again
    jpeg: str  # base64


class TallySheets(Model):
    sheets: list[TallySheet]


async def list_sheets(call: Call) -> TallySheets:
    row = await dossiers.access_dossier(call)
    log = (await load_received_package(call.services, row.blob)).files.get(LOG, b"")
    if b"sheet-photographed" not in log:
        return TallySheets(sheets=[])
    try:
        results = await in_thread_pool(recount_lines, log.split(b"\n")[:-1])
    except Unreadable as error:
        raise Conflict("tally_sheets_unreadable", why=str(error)) from None
    await audit_log.log_access_once(call, "read", about="tally-sheets")
    return TallySheets(
        sheets=[
            TallySheet(
                seq=count.seq,
                text=count.text,
                figures=list(count.told),
                jpeg=base64.b64encode(count.photo).decode(),
            )
            for count in results
            if count.photo
        ]
    )
