"""HTTP handlers for archiving, disposal, fixity checks and the dossier verifier page."""

from datetime import datetime
from typing import Literal

from pydantic import Field
from starlette.responses import HTMLResponse, Response

from server.accounts.access import audit_log
from server.accounts.access.queries import name_of
from server.archive import deposit_index, disposal, queries
from server.archive.dossier import load_dossier_source, write_dossier
from server.archive.fixity_job import CHECK_PERIOD_RULE, CHECK_REQUESTED_KEY
from server.archive.metadata import Retention
from server.archive.transfer_package import build_filing_package
from server.archive.verifier_page import verifier_page
from server.base.errors import BadInput, Conflict
from server.base.interface_text import FixityFault
from server.base.model import Model
from server.base.threads import in_thread_pool
from server.base.user_text import one_line
from server.federation.committee.dossiers import access_dossier
from server.http.call import Call
from server.http.files import ZipResponse, session_file_stem
from server.oversight.desk.sheets import SHEET_FORMATS
from server.oversight.exports.downloads import record_download, wants_recording
from server.recordings.keys.session_keys import is_cell
from server.store import key_values
from server.store.accounts import assignments
from server.store.accounts.rulings import rules_on
from server.store.database import Connection
from server.store.federation.peers import ReceivedReport

MAX_FILINGS = 50  # of one session
MAX_REFERENCE_LENGTH = 300  # characters
Place = Literal["handbook", "office", "archive", "other"]


class FilingBody(Model):
    place: Place
    reference: str = Field(max_length=300)  # the number that the other side gave, or a note


class Filing(Model):
    place: Place
    reference: str
    by: str
    at: datetime


class Archived(Model):
    retention: list[Retention]
    disposals: list[disposal.Disposal]
    filings: list[Filing]
    checked_at: datetime | None
    faults: list[FixityFault]
    transfer_list: str  # URL of the transfer list


class Damaged(Model):
    session_id: str
    cell_name: str
    starts_at: datetime
    meets_at: datetime
    faults: list[FixityFault]


class StoreChecked(Model):
    every_days: int
    sessions: int
    waiting: int
    files: int
    last_at: datetime | None
    damaged: list[Damaged]
    disposals: list[disposal.Disposal]  # requested disposals
    stored: int  # files that the ledger lists
    faults: list[FixityFault]  # faults of stored files that belong to no session


async def show_verifier(call: Call) -> Response:
    """Serves the dossier verifier page, which embeds its CSP so that a saved copy keeps it."""
    page = await in_thread_pool(verifier_page, call.services.config.web_dist)
    policy = "object-src 'none'; base-uri 'none'; frame-ancestors 'none'"
    return HTMLResponse(page, headers={"Content-Security-Policy": policy})


async def download_dossier(call: Call) -> Response:
    """Downloads a dossier as a ZIP file. `?recording=1` adds the media and logs that access."""
    row = await _received_dossier(call)
    with_recording = await record_download(call)
    source = await load_dossier_source(call.services, call.path["session_id"], row, call.now)
    name = await session_file_stem(call, "dossier")
    return ZipResponse(await write_dossier(source, with_recording), name)


async def download_filing_package(call: Call) -> Response:
    session_id = call.path["session_id"]
    data = await build_filing_package(call.services, session_id, call.now)
    await audit_log.log_access(call, "exported")
    return _download(data, f"{await session_file_stem(call, 'documents')}.zip", "application/zip")


async def show_archive_status(call: Call) -> Archived:
    """Returns a session's retention terms, disposals, filings and last fixity check.

    `?recording=1` also checks access to the recording, since a download cannot ask for a step-up.
    """
    row = await _received_dossier(call)
    read = call.services.database.read
    await wants_recording(call)
    session = await read(queries.get_session, call.path["session_id"])
    if session is None:
        raise Conflict("archive_not_ended")
    filings = await read(queries.filings, session.session_id)
    owner = "officer" if row else f"cells/{session.cell_id}"
    return Archived(
        retention=await read(disposal.periods_of_session, session, call.actor.today),
        disposals=await read(disposal.of_session, session.session_id, call.actor),
        filings=[Filing.from_row(filing) for filing in filings],
        checked_at=session.checked_at,
        faults=session.faults or [],
        transfer_list=f"/api/{owner}/transfer-list",
    )


async def record_filing(call: Call[FilingBody]) -> Archived:
    """Records where a session's documents were filed. A duplicate entry is ignored."""
    status = await show_archive_status(call)
    reference = one_line(call.body.reference)
    if not reference:
        raise BadInput("filing_without_reference")
    if len(status.filings) >= MAX_FILINGS:
        raise Conflict("filings_too_many", most=MAX_FILINGS)
    author_name = await call.services.database.read(name_of, call.account_id)
    values = {
        "place": call.body.place,
        "reference": reference[:MAX_REFERENCE_LENGTH],
        "by": author_name,
        "at": call.now,
    }
    await call.services.database.write(queries.add_filing, call.path["session_id"], values)
    return await show_archive_status(call)


async def dispose(call: Call[disposal.DisposalBody]) -> disposal.Disposal:
    """Places or lifts a hold on documents, attachments or ballots, or requests, approves or
    cancels their disposal.
    """
    await _received_dossier(call)
    return await call.services.database.write(
        disposal.apply_disposal_action, call.path["session_id"], call.body, call.actor, admin=False
    )


async def decide_disposal_as_admin(call: Call[disposal.DisposalBody]) -> disposal.Disposal:
    """Applies an administrator's decision on a disposal, as the second approver."""
    return await call.services.database.write(
        disposal.apply_disposal_action, call.path["session_id"], call.body, call.actor, admin=True
    )


async def download_transfer_list(call: Call) -> Response:
    """Downloads a spreadsheet of the dossiers of a cell, or of all that the officer may see."""

    def read(conn: Connection) -> list[deposit_index.ListedDossier]:
        today = call.actor.today
        if "cell_id" in call.path:
            sessions = queries.sessions_of_cell(conn, call.path["cell_id"])
        else:
            scope = assignments.access_scope(conn, call.account_id, today)
            sessions = queries.received_sessions(conn, scope)
        prefix = call.services.config.dossier_prefix
        return deposit_index.list_dossiers(conn, sessions, prefix, today)

    await call.services.database.write(queries.number_new_dossiers)
    dossiers = await call.services.database.read(read)
    data = await in_thread_pool(deposit_index.build_workbook, dossiers)
    return _download(data, "muc-luc-ho-so-nop-luu.xlsx", SHEET_FORMATS["xlsx"][0])


async def show_fixity_status(call: Call) -> StoreChecked:
    def read(conn: Connection) -> StoreChecked:
        _, requested_at = key_values.get(conn, CHECK_REQUESTED_KEY) or (None, None)
        damaged_sessions = [Damaged.from_row(row) for row in queries.damaged(conn)]
        totals = queries.archive_totals(conn, requested_at)
        check = queries.last_full_fixity_check(conn)
        session_faults = {fault for session in damaged_sessions for fault in session.faults}
        return StoreChecked.from_row(
            totals,
            disposals=disposal.pending(conn, call.actor),
            stored=check.files if check else 0,
            faults=[fault for fault in check.faults if fault not in session_faults]
            if check
            else [],
            every_days=rules_on(conn, call.actor.today).number(CHECK_PERIOD_RULE),
            damaged=damaged_sessions,
        )

    return await call.services.database.read(read)


async def request_fixity_check(call: Call) -> StoreChecked:
    await call.services.database.write(key_values.put, CHECK_REQUESTED_KEY, {}, call.now)
    return await show_fixity_status(call)


async def _received_dossier(call: Call) -> ReceivedReport | None:
    return None if is_cell(call.services) else await access_dossier(call)


def _download(data: bytes, name: str, media_type: str) -> Response:
    return Response(
        data, 200, {"Content-Disposition": f'attachment; filename="{name}"'}, media_type
    )
