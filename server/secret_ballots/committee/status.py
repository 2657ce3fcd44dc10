"""Committee handlers that report secret ballot status to a cell and accept resent ballots."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.documents.reports.bundle import ReportPackage
from server.federation.committee.document_check import entries_of
from server.federation.committee.inbox import load_received_package
from server.http.call import Call
from server.secret_ballots import protocol
from server.secret_ballots.committee.api import MALFORMED
from server.secret_ballots.queries import ballots, committee_boxes
from server.session.log.events import BoxClosed, BoxRequested
from server.store.accounts.rulings import RuleBook
from server.store.bodies.history import cell_periods, period_on
from server.store.bodies.tree import body_of_cell
from server.store.database import Connection
from server.store.federation import peers, verdicts
from voting import belenios

SHORTEST_MONTH = timedelta(days=28)


async def show_status(call: Call) -> protocol.TrusteeStatus:
    """Returns which secret votes are allowed and, unless `?ballots=0`, stored ballot counts."""
    peer_id, counts = call.principal.peer_id or "", call.request.query_params.get("ballots") != "0"
    return await call.services.database.read(_status, peer_id, call.now, counts)


def _status(conn: Connection, peer_id: str, now: datetime, counts: bool) -> protocol.TrusteeStatus:
    book, today = RuleBook(conn), now.astimezone(VIETNAM).date()
    periods = cell_periods(conn, peer_id).items()
    placed = {cell[1]: at.body_id for cell, spans in periods if (at := period_on(spans, today))}
    paired = body_of_cell(conn, (peer_id, ""), today)
    rules = {body_id: book.of_body(body_id, today) for body_id in {paired, *placed.values()}}
    allowed = {body_id: protocol.allowed_kinds(ruleset) for body_id, ruleset in rules.items()}
    months = min(ruleset.number("archive.ballots_months") for ruleset in rules.values())
    return protocol.TrusteeStatus(
        allowed=allowed[paired],
        allowed_by_cell={
            cell_id: allowed[body_id]
            for cell_id, body_id in placed.items()
            if allowed[body_id] != allowed[paired]
        },
        ballots=committee_boxes.ballots_by_report(conn, peer_id) if counts else {},
        wanted_since=now - months * SHORTEST_MONTH,
    )


async def restore_ballots(call: Call[protocol.SentBallots]) -> Done:
    """Stores counted ballots that a cell resends for its report. Retention runs from the vote."""
    peer_id, session_id = call.principal.peer_id or "", call.body.session_id
    row = await call.services.database.read(peers.inbox_row, peer_id, session_id)
    if row is None:
        raise NotFound
    package = await load_received_package(call.services, row.blob)
    try:
        counted = await in_thread_pool(lambda: dict(_counted(package, peer_id, session_id)))
    except MALFORMED:
        raise BadInput("box_log_unusable") from None
    texts = {belenios.digest(text): text for text in call.body.ballots}
    if unknown := texts.keys() - counted.keys():
        raise BadInput("box_ballot_invalid", ballot=min(unknown))

    def write(conn: Connection) -> None:
        for digest, text in texts.items():
            box, at = counted[digest]
            ballots.add(conn, session_id, box, digest, text, min(at, call.now))
            ballots.keep_counted(conn, box, [digest])
        verdicts.mark_stale(conn, peer_id, session_id)

    await call.services.database.write(write)
    return Done()


def _counted(
    package: ReportPackage, peer_id: str, session_id: str
) -> Iterator[tuple[str, tuple[str, datetime]]]:
    """Yields the hash of each ballot in a closed box of that session, with the box and its time."""
    boxes = set()
    for entry in entries_of(package):
        if entry.type not in ("box-requested", "box-closed"):
            continue
        logged = entry.logged()
        match logged.event:
            case BoxRequested(motion=motion, attempt=attempt):
                boxes.add(belenios.box_id(peer_id, session_id, motion, attempt))
            case BoxClosed(box=box, counted=counted) if box in boxes:
                yield from ((digest, (box, logged.time)) for _, digest in counted)
