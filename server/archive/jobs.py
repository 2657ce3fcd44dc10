"""Background jobs of the archive: fixity checks, disposals and the expiry of ballots.

In a disposal, one transaction removes the rows and records which files to delete. Whatever a crash
leaves behind is no longer served, and the next run deletes it.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from server.archive import queries
from server.archive.ballot_periods import last_required_day
from server.archive.committee_holds import APPROVES_BALLOTS, BALLOTS_OF
from server.archive.disposal import load_disposal_state, subject_of
from server.archive.fixity_job import WAKE_FIXITY_CHECKS, run_due_fixity_checks
from server.archive.report_folder.job import report_folder_job
from server.base.errors import Conflict, Refused
from server.base.texts import say
from server.base.times import VIETNAM, to_text, vietnam_day
from server.documents.issuing.kinds import DISPOSABLE_DOCUMENTS
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record, sha256_of
from server.documents.issuing.search_passages import drop_from_index
from server.documents.issuing.signature_status import update_signature_summary
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import Holdings
from server.federation.queries import attachments
from server.jobs.scheduler import Job
from server.meeting.convening.queries import drafts, item_texts
from server.recordings.keys.session_keys import is_cell
from server.recordings.retention.status import cancel_request
from server.secret_ballots.queries import ballots, secrets
from server.secret_ballots.retention import sessions_with_expired_ballots
from server.store.accounts.security_log import write_audit
from server.store.archive import disposals, gate, retention
from server.store.attachment_blobs import attachment_folder
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import routing
from server.store.meeting import convening
from server.store.tables.ops import DisposalKind

# The key parts and ballots of a vote that never ended are destroyed at this age.
LEFTOVER_AGE = timedelta(days=2)
RETRY_DELAY = timedelta(seconds=30)
HOLDS_PATH = f"/api/peer/holdings?{APPROVES_BALLOTS}=1"
# The committee's refusals that end a request, because waiting could take years.
FINAL_REFUSALS = ("disposal_held_above", "disposal_kept_above")


async def destroy_old_ballots(services: CoreServices, client: PeerClient) -> None:
    """Destroys what unfinished votes left, and expired ballots of classifications.

    Other counted ballots are a disposal, which two people must agree to.
    """
    database = services.database
    now = services.clock()
    # No hold delays this step, because leftover key parts would endanger the secrecy of the vote.
    await secrets.erase_older(database, now - LEFTOVER_AGE)
    with suppress(Conflict):
        await database.write(_drop_uncounted, now)
        vote_times = await database.read(sessions_with_expired_ballots, now)
        for session_id, voted_at in vote_times.items():
            with suppress(Conflict, PeerUnavailable):
                periods = await require_no_committee_hold(services, client, session_id)
                _require_periods_over(periods, [ballots.EXPIRING_FORM], voted_at, voted_at, now)
                await database.write(_destroy_expired_ballots, session_id, now)
    await database.clear_journal()  # a long read may have blocked this after an erasure


def _drop_uncounted(conn: Connection, now: datetime) -> None:
    gate.require_open(conn)
    ballots.drop_uncounted(conn, now - LEFTOVER_AGE)


def _destroy_expired_ballots(conn: Connection, session_id: str, now: datetime) -> None:
    gate.require_open(conn)
    if not disposals.is_held(conn, session_id) and ballots.drop_expiring(conn, session_id):
        write_audit(conn, now, None, ballots.EXPIRY_ACTION, session_id)


async def dispose_due(services: CoreServices, client: PeerClient) -> datetime | None:
    """Destroys the records approved for disposal. Returns when to retry any blocked ones."""
    database = services.database
    retry_at = None
    for row in await database.read(disposals.pending):
        if not row.approved:
            continue
        key = (row.session_id, row.kind)
        try:
            await _carry_out_disposal(services, client, row.session_id, row.kind, row.destroyed)
        except (Refused, PeerUnavailable) as error:
            reason = error.message if isinstance(error, Refused) else say("vault.waits.away")
            await database.write(disposals.change, *key, {"waits": reason})
            retry_at = services.clock() + RETRY_DELAY
            if isinstance(error, Refused) and error.code in FINAL_REFUSALS:
                await database.write(cancel_request, *key, services.clock())
        else:
            await database.write(disposals.change, *key, {"wiped_at": services.clock()})
    return retry_at


async def _carry_out_disposal(
    services: CoreServices,
    client: PeerClient,
    session_id: str,
    kind: DisposalKind,
    decision: dict[str, Any] | None,
) -> None:
    """Deletes a disposal's rows, then its files. Raises Refused or PeerUnavailable.

    `decision` is set if an earlier run has already deleted the rows.
    """
    database = services.database
    await database.read(gate.require_open)
    if not decision:
        periods = await require_no_committee_hold(services, client, session_id)
        if kind == "ballots":
            await database.read(_require_ballots_due, session_id, periods, services.clock())
        decision = await database.write(_mark_destroyed, session_id, kind, services.clock())
    await delete_disposed_files(services, session_id, decision)
    await database.clear_journal()


async def require_no_committee_hold(
    services: CoreServices, client: PeerClient, session_id: str
) -> Mapping[str, int] | None:
    """Returns the committee's periods for the session's ballots, or None without a committee.

    Raises Conflict if the committee has barred destroying the session's records, or
    PeerUnavailable if it cannot be asked.
    """
    today = services.clock().astimezone(VIETNAM).date()
    committee = await services.database.read(routing.committee_of_session, session_id, today)
    if committee is None or not is_cell(services):
        return None
    path = f"{HOLDS_PATH}&{BALLOTS_OF}={session_id}"
    try:
        holdings = await client.get(PeerAddress(committee.id, committee.url), path, Holdings)
    except PeerRefused as refusal:
        raise PeerUnavailable(refusal.code) from None
    if holdings.restore_unreviewed:
        raise Conflict("committee_paused")
    if session_id in holdings.on_hold:
        raise Conflict("disposal_held_above")
    return holdings.ballot_periods


def _require_ballots_due(
    conn: Connection, session_id: str, periods: Mapping[str, int] | None, now: datetime
) -> None:
    session = queries.get_session(conn, session_id)
    if session is None:
        raise Conflict("archive_not_ended")
    forms = ballots.kept_forms(conn, session_id)
    _require_periods_over(periods, forms, session.starts_at, session.since, now)


def _require_periods_over(
    periods: Mapping[str, int] | None,
    forms: Collection[str],
    held_at: datetime,
    since: datetime,
    now: datetime,
) -> None:
    """Raises Conflict unless the committee's periods for ballots of these forms have ended."""
    if periods is None:
        return
    if not periods:
        raise Conflict("disposal_periods_unknown")
    last_day = last_required_day(periods, forms, held_at, since)
    if vietnam_day(now) <= last_day:
        raise Conflict("disposal_kept_above", day=f"{last_day:%d/%m/%Y}")


def _mark_destroyed(
    conn: Connection, session_id: str, kind: DisposalKind, at: datetime
) -> dict[str, Any]:
    """Rechecks retention and approvals, then marks the records destroyed. Raises Conflict."""
    retention.lock_row(conn, session_id)
    gate.require_open(conn)
    today = at.astimezone(VIETNAM).date()
    state, row = load_disposal_state(conn, session_id, kind, today)
    if obstacle := state.destruction_blocker(today):
        raise obstacle
    if not (state.asked and state.approved) or state.destroyed:
        raise Conflict("keeping_changed")
    rule = say(
        "archive.disposal.rule",
        source=state.kept.source,
        words=state.kept.words,
        asked=state.asked["name"],
        approved=state.approved["name"],
    )
    decision = {
        "time": to_text(at),
        "rule": rule,
        "ruling": "" if state.kept.uncertain else state.kept.source,
        "until": str(state.kept.until),
    }
    full_decision = mark_disposed(conn, row.peer_id, session_id, kind, decision)
    write_audit(conn, at, None, "disposal.destroy", subject_of(state, row))
    return full_decision


def mark_disposed(
    conn: Connection, sender: str, session_id: str, kind: DisposalKind, decision: dict[str, Any]
) -> dict[str, Any]:
    """Deletes the database rows of a session's disposed attachments, documents or ballots.

    Returns the disposal decision, extended with the files still to delete.
    """
    drop_by_kind = {
        "papers": _drop_attachments,
        "documents": _drop_documents,
        "ballots": _drop_ballots,
    }
    full_decision = decision | drop_by_kind[kind](conn, sender, session_id)
    disposals.change(conn, session_id, kind, {"destroyed": full_decision, "waits": ""})
    return full_decision


def _drop_ballots(conn: Connection, _peer_id: str, session_id: str) -> dict[str, Any]:
    ballots.drop_session(conn, session_id)
    return {"blobs": [], "documents": {}}


def _drop_attachments(conn: Connection, peer_id: str, session_id: str) -> dict[str, Any]:
    blobs = list(attachments.received(conn, peer_id, session_id).values())
    folders = []
    if not peer_id:  # the session is this installation's own
        for document in convening.documents(conn, session_id, None):
            folders.append(attachment_folder(document.id))
            convening.delete_document(conn, document.id)
        drafts.delete_comments(conn, session_id)
        item_texts.delete_texts(conn, session_id)
    return {"blobs": blobs, "folders": folders, "documents": {}}


def _drop_documents(conn: Connection, peer_id: str, session_id: str) -> dict[str, Any]:
    rows = issuing.versions(conn, peer_id, session_id)
    records = [
        Record.from_signed_json(row.sealed) for row in rows if row.name in DISPOSABLE_DOCUMENTS
    ]
    issuing.drop(conn, peer_id, session_id, DISPOSABLE_DOCUMENTS)
    drop_from_index(conn, session_id, DISPOSABLE_DOCUMENTS)
    update_signature_summary(conn, peer_id, session_id)
    return {
        "blobs": [record.blob_name(form) for record in records for form in ("pdf", "html", "docx")],
        "documents": {
            doc.file_name("pdf"): [doc.unsigned_size, doc.unsigned_sha256] for doc in records
        },
    }


async def delete_disposed_files(
    services: CoreServices, session_id: str, decision: dict[str, Any]
) -> None:
    """Deletes disposed files, including each document's copies from before each signature."""
    blobs = services.blobs
    blob_names = set(decision["blobs"])
    for folder in decision.get("folders", ()):
        await blobs.clear(folder)
    if decision["documents"]:
        blob_names |= await _find_document_copies(
            services, session_id, decision["documents"].values()
        )
    rows = await services.database.read(issuing.session_versions, session_id)
    # What a sender claimed about one document's bytes must not delete another document.
    names_in_use = {Record.from_signed_json(row.sealed).blob_name() for row in rows}
    for name in blob_names - names_in_use:
        await blobs.delete(name)


async def _find_document_copies(
    services: CoreServices, session_id: str, unsigned_files: Collection[tuple[int, str]]
) -> set[str]:
    """Returns the names of the session's issued files that start with one of the unsigned files.

    A signature is appended to a document, so every signed copy starts with the unsigned bytes.
    Each unsigned file is given by its size and its SHA-256.
    """
    copy_names = set()
    for name in await services.blobs.list_folder("issued"):
        if not name.startswith(f"issued/{session_id}-"):
            continue
        with suppress(BlobMissing):
            data = await services.blobs.get(name)
            if any(sha256_of(data[:size]) == sha256 for size, sha256 in unsigned_files):
                copy_names.add(name)
    return copy_names


def jobs(services: CoreServices, client: PeerClient) -> list[Job]:
    return [
        Job("fixity_checks", partial(run_due_fixity_checks, services), WAKE_FIXITY_CHECKS),
        Job("disposals", partial(dispose_due, services, client), ["disposal"]),
        Job("old_ballots", partial(destroy_old_ballots, services, client), max_interval=3600),
        report_folder_job(services),
    ]
