"""Committee handlers that report secret ballot status to a cell and accept resent ballots."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM, vietnam_day
from server.documents.reports.bundle import ReportPackage
from server.federation.committee.document_check import entries_of
from server.federation.committee.inbox import load_received_package
from server.http.call import Call
from server.secret_ballots import protocol
from server.secret_ballots.queries import ballots
from server.secret_ballots.retention import has_expired
from server.session.log.events import BoxClosed, BoxRequested
from server.store.accounts.rulings import RuleBook
from server.store.archive import disposals, retention
from server.store.bodies.history import cell_periods, period_on
from server.store.bodies.tree import body_of_cell
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.verify.files.box_proofs import EXPIRING_FORM
from server.verify.malformed import DATA_ERRORS
from voting import belenios


@dataclass(frozen=True, slots=True)
class _ClosedBox:
    id: str
    form: str
    closed_at: datetime


async def show_status(call: Call) -> protocol.TrusteeStatus:
    """Returns which secret votes are allowed."""
    peer_id = call.peer_id
    return await call.services.database.read(_status, peer_id, call.now)


def _status(conn: Connection, peer_id: str, now: datetime) -> protocol.TrusteeStatus:
    book = RuleBook(conn)
    today = now.astimezone(VIETNAM).date()
    periods = cell_periods(conn, peer_id).items()
    body_by_cell = {}
    for (_, cell_id), spans in periods:
        if period := period_on(spans, today):
            body_by_cell[cell_id] = period.body_id
    default_body = body_of_cell(conn, (peer_id, ""), today)
    rules = {
        body_id: book.of_body(body_id, today) for body_id in {default_body, *body_by_cell.values()}
    }
    kinds_by_body = {body_id: protocol.allowed_kinds(ruleset) for body_id, ruleset in rules.items()}
    return protocol.TrusteeStatus(
        allowed=kinds_by_body[default_body],
        allowed_by_cell={
            cell_id: kinds_by_body[body_id]
            for cell_id, body_id in body_by_cell.items()
            if kinds_by_body[body_id] != kinds_by_body[default_body]
        },
    )


async def restore_ballots(call: Call[protocol.SentBallots]) -> Done:
    """Stores the counted ballots that a cell resends for its report.

    Ballots that were destroyed here or have expired are not stored again. The retention period
    runs from the vote, not from this call.
    """
    peer_id = call.peer_id
    session_id = call.body.session_id
    row = await call.services.database.read(peers.inbox_row, peer_id, session_id)
    if row is None:
        raise NotFound
    package = await load_received_package(call.services, row.blob)
    try:
        box_by_hash = await in_thread_pool(
            lambda: dict(_counted_ballots(package, peer_id, session_id))
        )
    except DATA_ERRORS:
        raise BadInput("box_log_unusable") from None
    texts = {belenios.digest(text): text for text in call.body.ballots}
    if unknown_hashes := texts.keys() - box_by_hash.keys():
        raise BadInput("box_ballot_invalid", ballot=min(unknown_hashes))

    def is_wanted(conn: Connection, box: _ClosedBox) -> bool:
        if box.form != EXPIRING_FORM:
            return True
        return not has_expired(conn, session_id, box.closed_at, vietnam_day(call.now))

    def write(conn: Connection) -> None:
        retention.lock_row(conn, session_id)
        if disposals.destroyed(conn, session_id, "ballots"):
            return
        boxes = {box for box in set(box_by_hash.values()) if is_wanted(conn, box)}
        wanted_hashes = [digest for digest in texts if box_by_hash[digest] in boxes]
        for digest in wanted_hashes:
            box = box_by_hash[digest]
            voted_at = min(box.closed_at, call.now)
            ballots.add(conn, session_id, box.id, digest, texts[digest], voted_at)
            ballots.keep_counted(conn, box.id, [digest], box.form)
        if wanted_hashes:
            verdicts.mark_stale(conn, peer_id, session_id)

    await call.services.database.write(write)
    return Done()


def _counted_ballots(
    package: ReportPackage, peer_id: str, session_id: str
) -> Iterator[tuple[str, _ClosedBox]]:
    """Yields the hash of each ballot in a closed box of that session, with the box."""
    forms: dict[str, str] = {}
    for entry in entries_of(package):
        if entry.type not in ("box-requested", "box-closed"):
            continue
        logged_event = entry.logged()
        match logged_event.event:
            case BoxRequested(motion=motion, attempt=attempt, slip=slip):
                forms[belenios.box_id(peer_id, session_id, motion, attempt)] = slip.form
            case BoxClosed(box=box, counted=counted) if box in forms:
                closed_box = _ClosedBox(box, forms[box], logged_event.time)
                yield from ((digest, closed_box) for _, digest in counted)
