"""The upper committee's inbox: validates, stores and signs for what cells send."""

import json
from collections import Counter
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from server.base.errors import BadInput, Conflict, NotFound, Unavailable
from server.base.months import fitting_month
from server.base.threads import in_thread_pool
from server.base.times import from_text, to_millisecond, to_text
from server.documents.reports.bundle import (
    PackageUnusable,
    ReportPackage,
    states_round,
    unpack_report,
    verify_report_package,
)
from server.federation.committee.chain_check import BadHeaders, check_hash_chain
from server.federation.committee.corrections import require_correction, require_displayable
from server.federation.committee.decisions import with_signed_decision
from server.federation.committee.key_directory import (
    BadKeys,
    DeviceKeyEvent,
    key_event_row,
    reported_keys,
    reported_recording_head,
)
from server.federation.protocol import statements
from server.federation.protocol.models import (
    Countersignature,
    ReportReceipt,
    ReportStatus,
    RunningBody,
    ScheduleBody,
)
from server.federation.queries import key_directory as directory
from server.federation.queries import receipts
from server.store.blob_inventory import repair
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys, verdicts
from server.store.federation import peers as store
from server.verify.malformed import DATA_ERRORS
from server.verify.schema import Format, Shape, one_of, shape_mismatch
from server.verify.values import TIME, is_usable_time
from voting.signing import PublicKey

ENDED = ("closed", "adjourned", "abandoned")
FEW_HEADERS = 10  # checking these costs less than handing them to a thread
# A session further away than this is a mistake of the sender.
MAX_SCHEDULE_AHEAD = timedelta(days=400)
MAX_NAME_LENGTH = 500
MAX_ID_LENGTH = 40
_NAME = Format(str, lambda text: len(text) <= MAX_NAME_LENGTH and "\0" not in text)
# What the inbox stores of a report's manifest. The verdict checks the rest.
_MANIFEST: Shape = {
    "installation": str,
    "session": Format(
        str, lambda text: len(text) <= MAX_ID_LENGTH and text.isascii() and text.isalnum()
    ),
    "cell_id": Format(str, lambda text: len(text) <= MAX_ID_LENGTH and "\0" not in text),
    "cell_name": _NAME,
    "title": _NAME,
    "stage": one_of(*ENDED),
    "starts_at": TIME,
    "opened_at": TIME,
    "ended_at": TIME,
    "votes": [{"text": str, "sentence": str}],
}


class _VerifiedPayloads(NamedTuple):
    key_events: list[DeviceKeyEvent]
    recording_head: str | None  # the final hash of the recording's manifest, if it was sent


async def store_schedule(
    services: CoreServices, peer_id: str, body: ScheduleBody, now: datetime
) -> None:
    """Stores a session's announced, changed or cancelled schedule.

    It does not overwrite data from the running session or from a later log entry.
    """
    _require_plausible_start(body.starts_at, now)

    def write(conn: Connection) -> None:
        stored_row = store.followed_row(conn, peer_id, body.session_id)
        if stored_row is None:
            _require_own(conn, peer_id, body.session_id)
        status = stored_row.status if stored_row else {}
        known_seq = max(stored_row.seq, status.get("scheduled_at_seq", 0)) if stored_row else 0
        if not status.get("opened") and body.seq >= known_seq:
            status = {**status, "scheduled_at_seq": body.seq}
            month = {"for_month": fitting_month(body.month, body.starts_at)}
            store.put_followed(conn, _followed_row(peer_id, body, status, now) | month)

    await services.database.write(write)


def _require_plausible_start(starts_at: datetime, now: datetime) -> None:
    """Raises BadInput if a session's start time has no time zone or is too far away.

    Such a time would break the committee's dashboard for all cells.
    """
    if not is_usable_time(starts_at) or starts_at > now + MAX_SCHEDULE_AHEAD:
        raise BadInput("peer_schedule")


def _require_own(conn: Connection, peer_id: str, session_id: str) -> None:
    """Checks that no other installation reported this session id first.

    Our signatures and the officers' dossiers identify a session by its id alone. Raises
    Conflict.
    """
    if store.claimed_by_other_peer(conn, peer_id, session_id):
        raise Conflict("session_of_another")


def _followed_row(
    peer_id: str, body: ScheduleBody | RunningBody, status: dict[str, Any], now: datetime
) -> dict[str, Any]:
    return {
        "peer_id": peer_id,
        "session_id": body.session_id,
        "cell_id": body.cell_id,
        "cell_name": body.cell_name,
        "title": body.title,
        "starts_at": body.starts_at,
        "stage": body.stage,
        "status": status,
        "heard_at": now,
    }


async def countersign_head(
    services: CoreServices, peer_id: str, body: RunningBody, now: datetime
) -> Countersignature:
    """Stores a running session's new log headers, and signs the latest hash for the cell.

    Raises Conflict `history_differs` if it contradicts a known entry, Conflict `headers_missing`
    with the seq to resume from if there is a gap, and BadInput for malformed headers.
    """
    if len(body.headers) <= FEW_HEADERS and not body.keys:
        payloads = _validate_status(body, now)
    else:
        payloads = await in_thread_pool(_validate_status, body, now)
    now = to_millisecond(now)
    try:
        await services.database.write(_extend_log, peer_id, body, payloads, now)
    except store.WriteConflict:
        raise Unavailable("peer_busy") from None  # the same message is being received concurrently
    signing_key = services.keys.seal
    statement = statements.countersignature(body.session_id, body.seq, body.head, now)
    return Countersignature(
        session_id=body.session_id,
        seq=body.seq,
        head=body.head,
        received_at=now,
        key_id=signing_key.key_id,
        signature=signing_key.sign(statement),
    )


def _validate_status(body: RunningBody, now: datetime) -> _VerifiedPayloads:
    """Validates a running session's status message; returns its key events and recording hash."""
    try:
        check_hash_chain(body.session_id, body.headers)
    except BadHeaders as error:
        raise BadInput("peer_headers", seq=error.seq) from None
    if not body.headers and body.seq == 0:
        raise BadInput("peer_headers", seq=0)
    _require_plausible_start(body.starts_at, now)
    try:
        return _VerifiedPayloads(reported_keys(body), reported_recording_head(body))
    except BadKeys as error:
        raise BadInput("peer_keys", seq=error.seq) from None


def _extend_log(
    conn: Connection,
    peer_id: str,
    body: RunningBody,
    payloads: _VerifiedPayloads,
    now: datetime,
) -> None:
    """Appends received log headers and device keys, and updates the board. Raises Conflict."""
    stored_row = store.followed_row(conn, peer_id, body.session_id)
    if stored_row is None:
        _require_own(conn, peer_id, body.session_id)
    stored_seq = stored_row.seq if stored_row else 0
    _require_continuation(conn, peer_id, body, stored_seq)
    new_headers = [header for header in body.headers if header["seq"] > stored_seq]
    store.put_headers(
        conn, [_header_row(peer_id, body.session_id, header, now) for header in new_headers]
    )
    new_keys = [key for key in payloads.key_events if key.seq > stored_seq]
    key_rows = [key_event_row(peer_id, body.session_id, key, now) for key in new_keys]
    if differing_seq := directory.put_keys(conn, key_rows):
        raise Conflict("history_differs", seq=differing_seq)
    if body.seq < stored_seq:
        return  # an old message, or one sent again: valid, but it must not revert the board
    old_status = stored_row.status if stored_row else {}
    was_opened = bool(old_status.get("opened"))
    new_types = {header["type"] for header in new_headers}
    status = _board_status(old_status, body, new_types, payloads.recording_head, now)
    values = _followed_row(peer_id, body, status, now)
    if stored_row and was_opened:
        values["starts_at"] = stored_row.starts_at
    store.put_followed(conn, {**values, "seq": body.seq, "head": body.head})
    is_same_stage = stored_row and was_opened and stored_row.stage == values["stage"]
    if status["opened"] and not is_same_stage:
        verdicts.mark_related_stale(conn, peer_id, values["cell_id"], values["starts_at"])
    if "number" in old_status:  # the report is already here
        verdicts.mark_stale(conn, peer_id, body.session_id)


def _require_continuation(conn: Connection, peer_id: str, body: RunningBody, seq: int) -> None:
    """Raises Conflict unless the headers fit the stored log, which ends at `seq`, without a gap."""
    first_seq = body.headers[0]["seq"] if body.headers else body.seq + 1
    if first_seq > seq + 1:
        raise Conflict("headers_missing", seq=seq)
    stored_hashes = store.hashes(conn, peer_id, body.session_id, first_seq - 1, body.seq)
    reported_hashes = {header["seq"]: header["hash"] for header in body.headers}
    if body.headers and first_seq > 1:
        reported_hashes[first_seq - 1] = body.headers[0]["prev"]
    for entry_seq, digest in sorted(reported_hashes.items()):
        if stored_hashes.get(entry_seq, digest) != digest:
            raise Conflict("history_differs", seq=entry_seq)
    last_header = body.headers[-1] if body.headers else None
    head = last_header["hash"] if last_header else stored_hashes.get(body.seq)
    if (last_header and last_header["seq"] != body.seq) or head != body.head:
        raise Conflict("history_differs", seq=body.seq)


def _board_status(
    old_status: dict[str, Any],
    body: RunningBody,
    new_types: set[str],
    recording_head: str | None,
    now: datetime,
) -> dict[str, Any]:
    """Returns a running session's status after a message with new entries of these types."""
    fields = ("item", "present", "base", "needed", "results", "recorder")
    status = {name: getattr(body, name) for name in fields}
    # A session once opened stays opened, with that time, whatever is reported later.
    was_opened = bool(old_status.get("opened"))
    status["opened"] = was_opened or "opened" in new_types or body.opened_at is not None
    if recording_head is not None:
        status["recorded"] = {"head": recording_head, "at": to_text(now)}
    # The first values are kept: the number of the report, the end of the recording.
    carried_over = ["number", "recorded", "in_round"]
    if "number" in old_status:  # the report is already here, and its results are final
        carried_over += ["results", "told"]
    return status | {name: old_status[name] for name in carried_over if name in old_status}


def _header_row(
    peer_id: str, session_id: str, header: dict[str, Any], now: datetime
) -> dict[str, Any]:
    return {
        "peer_id": peer_id,
        "session_id": session_id,
        "seq": header["seq"],
        "hash": header["hash"],
        "header": json.dumps(header, sort_keys=True),
        "told_at": now,
    }


async def store_report(
    services: CoreServices, peer_id: str, data: bytes, now: datetime
) -> ReportReceipt:
    """Stores a sealed report and signs a receipt; a repeat gets the same receipt.

    Another report for a session already reported is taken only after we returned the first one.
    Raises BadInput for what is not sealed by that peer, Conflict `report_differs`.
    """
    keys = await services.database.read(peer_keys.keys_of, peer_id)
    public_keys = [PublicKey.from_text(key) for key in keys]
    package = await in_thread_pool(_verify_package, data, peer_id, public_keys, now)
    session_id = package.manifest["session"]
    digest = package.sha256
    await services.database.read(_require_own, peer_id, session_id)
    stored_row = await services.database.read(store.inbox_row, peer_id, session_id)
    if stored_row is not None and stored_row.sha256 == digest:
        if await repair(services, stored_row.blob, data):
            await services.database.write(verdicts.mark_stale, peer_id, session_id)
        return _sign_with_current_key(
            services, ReportReceipt.model_validate_json(stored_row.receipt)
        )
    if stored_row is not None:
        if stored_row.state != "returned":
            raise Conflict("report_differs")
        returned_package = await load_received_package(services, stored_row.blob)
        await in_thread_pool(require_correction, returned_package, package)
    blob = f"inbox/{peer_id}-{digest}"
    await services.blobs.put(blob, data)
    corrects = None if stored_row is None else stored_row.sha256
    try:
        return await services.database.write(
            _receive, services, peer_id, package, blob, corrects, to_millisecond(now)
        )
    except store.WriteConflict:
        raise Unavailable("peer_busy") from None  # the same report at once: the sender retries


def _verify_package(
    data: bytes, peer_id: str, keys: Sequence[PublicKey], now: datetime
) -> ReportPackage:
    """Unpacks a report and verifies it with any of the sender's keys. Raises BadInput."""
    try:
        package = unpack_report(data)
        verify_report_package(package, keys)
        manifest = package.manifest
        if shape_mismatch(manifest, _MANIFEST) is not None or manifest["installation"] != peer_id:
            raise PackageUnusable("manifest")
        if from_text(manifest["starts_at"]) > now + MAX_SCHEDULE_AHEAD:
            raise PackageUnusable("manifest")
        require_displayable(package)
    except PackageUnusable as error:
        raise BadInput("report_unusable", reason=error.reason) from None
    except DATA_ERRORS:
        raise BadInput("report_unusable", reason="manifest") from None
    return package


def _sign_with_current_key(services: CoreServices, receipt: ReportReceipt) -> ReportReceipt:
    """Signs the receipt again with our current key, which is the one the sender knows."""
    signing_key = services.keys.seal
    if receipt.key_id == signing_key.key_id:
        return receipt
    statement = statements.receipt(
        receipt.session_id,
        receipt.sha256,
        receipt.number,
        receipt.committee,
        receipt.received_at,
    )
    return receipt.model_copy(
        update={"key_id": signing_key.key_id, "signature": signing_key.sign(statement)}
    )


def _receive(
    conn: Connection,
    services: CoreServices,
    peer_id: str,
    package: ReportPackage,
    blob: str,
    corrects: str | None,
    now: datetime,
) -> ReportReceipt:
    """Stores a report and returns its signed receipt.

    Raises WriteConflict unless `corrects` is the stored version's hash, or None for a first report.
    """
    manifest = package.manifest
    _require_own(conn, peer_id, manifest["session"])
    stored_row = store.inbox_row(conn, peer_id, manifest["session"], lock=True)
    if stored_row is not None and stored_row.sha256 == package.sha256:
        return _sign_with_current_key(
            services, ReportReceipt.model_validate_json(stored_row.receipt)
        )
    if stored_row is not None and stored_row.state != "returned":
        raise Conflict("report_differs")
    if (None if stored_row is None else stored_row.sha256) != corrects:
        raise store.WriteConflict
    _end_following(conn, peer_id, package, now)
    store.lock_receipts(conn)  # as late as possible: all reports wait for it
    number = store.next_number(conn)
    receipt = _sign_receipt(services, package, receipts.format_receipt_number(conn, number), now)
    values = {
        "peer_id": peer_id,
        "session_id": manifest["session"],
        "number": number,
        "sha256": package.sha256,
        "blob": blob,
        "received_at": now,
        "receipt": receipt.model_dump_json(),
        "state": "received",
        "review_note": "",
        "reviewed_by": None,
        "reviewed_at": None,
    }
    if stored_row is None:
        store.put_received(conn, values)
    else:
        store.save_returned_report(conn, stored_row)
        store.correct_received(conn, values)
    return receipt


def _sign_receipt(
    services: CoreServices, package: ReportPackage, number: str, now: datetime
) -> ReportReceipt:
    session_id = package.manifest["session"]
    committee = services.config.name
    signing_key = services.keys.seal
    statement = statements.receipt(session_id, package.sha256, number, committee, now)
    return ReportReceipt(
        number=number,
        session_id=session_id,
        sha256=package.sha256,
        received_at=now,
        committee=committee,
        key_id=signing_key.key_id,
        signature=signing_key.sign(statement),
    )


def _end_following(conn: Connection, peer_id: str, package: ReportPackage, now: datetime) -> None:
    """Updates a session's status from its report, in case the last live status was lost."""
    manifest = package.manifest
    stored_row = store.followed_row(conn, peer_id, manifest["session"])
    status = dict(stored_row.status) if stored_row else {}
    live_results = [
        (str(v.get("title")), str(v["arithmetic"])) for v in status.get("results") or ()
    ]
    results = [vote for vote in manifest["votes"] if vote["sentence"]]
    # The order is ignored: live results are in the order of proposal, the report's by agenda item.
    if Counter(live_results) - Counter(
        (str(vote["text"]), str(vote["sentence"])) for vote in results
    ):
        status["told"] = [sentence for _, sentence in live_results]  # these differ from the report
    status["results"] = [{"title": v["text"], "arithmetic": v["sentence"]} for v in results]
    if states_round(package):
        status["in_round"] = True  # the board needs it before the report is indexed
    values = {
        "peer_id": peer_id,
        "session_id": manifest["session"],
        "cell_id": manifest["cell_id"],
        "cell_name": manifest["cell_name"],
        "title": manifest["title"],
        "starts_at": from_text(manifest["starts_at"]),
        "stage": manifest["stage"],
        "status": {
            **status,
            "opened": True,
            "number": package.number("report"),
        },
        "heard_at": now,
    }
    store.put_followed(conn, values)
    verdicts.mark_related_stale(conn, peer_id, values["cell_id"], values["starts_at"])


async def report_status(services: CoreServices, peer_id: str, session_id: str) -> ReportStatus:
    """Returns the review state of a session's report, signed once decided. Raises NotFound."""
    row = await services.database.read(store.inbox_row, peer_id, session_id)
    if row is None:
        raise NotFound
    row = await with_signed_decision(services, row)  # or we would sign whatever the row says
    status = ReportStatus(
        session_id=session_id,
        sha256=row.sha256,
        state=row.state,
        note=row.review_note,
        reviewed_at=row.reviewed_at,
    )
    if status.state == "received" or status.reviewed_at is None:
        return status
    signing_key = services.keys.seal
    reviewed_at = to_millisecond(status.reviewed_at)
    statement = statements.review(session_id, status.sha256, status.state, status.note, reviewed_at)
    signature_fields = {
        "reviewed_at": reviewed_at,
        "key_id": signing_key.key_id,
        "signature": signing_key.sign(statement),
    }
    return status.model_copy(update=signature_fields)


async def load_received_package(services: CoreServices, blob: str) -> ReportPackage:
    """Loads a received report from the blob store. Raises Unavailable if missing or damaged."""
    try:
        return await in_thread_pool(unpack_report, await services.blobs.get(blob))
    except BlobMissing, PackageUnusable:
        raise Unavailable("report_damaged") from None
