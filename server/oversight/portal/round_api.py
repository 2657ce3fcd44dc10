"""Handlers of the summary of a round of party groups, for officers and for the cell's leaders."""

from dataclasses import replace

from server.accounts.access.audit_log import log_access_once
from server.base.errors import Conflict, Forbidden, NotFound
from server.base.threads import in_thread_pool
from server.base.times import vietnam_day
from server.documents.issuing.kinds import fold_history
from server.documents.reports.bundle import verify_report_package
from server.federation.committee import dossiers
from server.federation.committee.document_check import entries_of
from server.federation.committee.inbox import load_received_package
from server.http.authorise import authorise
from server.http.call import Call
from server.meeting.convening.resolution.views import find_session
from server.meeting.rounds.groups import round_sessions
from server.meeting.rounds.models import RoundSummary
from server.meeting.rounds.summary import CellRoster, GroupSession, summarise_round
from server.oversight.desk.queries import group_reports_near
from server.store.accounts.member_periods import cell_histories
from server.store.federation import peer_keys
from server.store.tables.oversight import InboxRow
from server.verify.malformed import DATA_ERRORS
from voting.signing import PublicKey


async def show_own_round(call: Call) -> RoundSummary:
    """Returns the summary of the session's round of party groups."""
    read = call.services.database.read
    session = await read(find_session, call.path["session_id"])
    sessions = []
    for _, row in await read(round_sessions, session):
        if row.stage != "draft":
            await _permitted_call(call, row.id)
            state = await call.services.session.state(row.id)
            reported = state.report_received is not None or bool(state.corrections)
            sessions.append(GroupSession(state, reported))
    if not sessions:
        raise Conflict("round_none")
    roster = CellRoster(await read(cell_histories, session.cell_id), vietnam_day(call.now))
    return await in_thread_pool(summarise_round, sessions, roster)


async def show_reported_round(call: Call) -> RoundSummary:
    """Returns the summary of a reported session's round, from the groups' signed logs."""
    report = await dossiers.access_dossier(call)
    sessions = [own := await _signed_session(call, report)]
    if own.part is None:
        raise Conflict("round_none")
    for row in await call.services.database.read(
        group_reports_near, report.peer_id, report.session_id
    ):
        if own.shares_round(other := await _signed_session(call, row)):
            sessions.append(other)
    for permitted in [await _permitted_call(call, each.state.session) for each in sessions[1:]]:
        await log_access_once(permitted, "looked")
    return await in_thread_pool(summarise_round, sessions)


async def _permitted_call(call: Call, session_id: str) -> Call:
    """Returns the same call for another session. Raises Forbidden unless the route admits it."""
    path = {"session_id": session_id}
    try:
        await authorise(call.services, call.route, path, call.principal, call.now)
    except Forbidden, NotFound:
        raise Forbidden("round_of_others") from None
    return replace(call, path=path)


async def _signed_session(call: Call, report: InboxRow) -> GroupSession:
    keys = await call.services.database.read(peer_keys.keys_of, report.peer_id)
    package = await load_received_package(call.services, report.blob)
    try:
        await in_thread_pool(verify_report_package, package, map(PublicKey.from_text, keys))
        history = await in_thread_pool(lambda: fold_history(entries_of(package)))
    except DATA_ERRORS:
        raise Conflict("round_unreadable") from None
    if (package.sha256, history.state.session) != (report.sha256, report.session_id):
        raise Conflict("round_unreadable")
    return GroupSession(history.state, reported=True)
