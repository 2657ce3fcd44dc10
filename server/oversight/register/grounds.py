"""Checks a reported session against the committee's register, permits and rules."""

from collections.abc import Iterator, Sequence
from datetime import timedelta

from server.base.access_scope import Cell
from server.base.times import vietnam_day
from server.federation.committee import register_history as history
from server.federation.peers.formats import has_announced
from server.federation.protocol.formats import REVOCATION
from server.federation.queries import register as store
from server.oversight.register.cells import has_namesake, origin
from server.oversight.register.length_grounds import length_grounds
from server.oversight.register.permit_grounds import permit_grounds
from server.oversight.register.roster_grounds import (
    contact_grounds,
    ground,
    name_grounds,
    roster_grounds,
)
from server.oversight.register.ruling_grounds import ruling_grounds
from server.oversight.register.session_claims import SessionClaims, earlier_names, read_claims
from server.store.accounts.rulings import rules_of_cell
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, permits
from server.store.federation.peers import ReceivedReport
from server.verify.answers import Ground, Outside
from server.verify.chain import VerifiedEntry
from voting.errors import VotingError
from voting.signing import PublicKey

RECENT_DAYS = "register.recent_days"
REPORT_MARGIN = timedelta(days=1)  # a change that waited with a report arrives within this time
UNREADABLE = (AttributeError, LookupError, TypeError, ValueError, VotingError)


async def register_grounds(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    earlier: Sequence[Sequence[VerifiedEntry]],
) -> Outside:
    """Checks a session against the register and the cell's `earlier` logs, newest first."""
    try:
        session, names = read_claims(log), earlier_names(earlier)
    except UNREADABLE:
        return Outside(lawful=[ground("open", "register_unreadable")] if log[0].data else [])
    return await services.database.read(_compare, row, session, names, services.keys.public_keys)


def _compare(
    conn: Connection,
    row: ReceivedReport,
    session: SessionClaims,
    names: dict[str, str],
    keys: Sequence[PublicKey],
) -> Outside:
    followed = peers.followed_row(conn, row.peer_id, row.session_id)
    assert followed is not None
    cell = row.peer_id, followed.cell_id
    rules = rules_of_cell(conn, cell, session.day)
    recent = timedelta(days=rules_of_cell(conn, cell, row.received_at.date()).number(RECENT_DAYS))
    entries, until = store.entries(conn, *cell), row.received_at + REPORT_MARGIN
    if history.is_intact(entries, keys):
        steps = [step for step in history.read_steps(entries) if step.entry.at <= until]
        lawful = list(roster_grounds(session, steps, recent))
    else:
        steps, lawful = [], [ground("open", "register_damaged")]
    lawful += name_grounds(session, steps, names, recent)
    lawful += _cell_grounds(conn, row, cell, session.cell_name)
    lawful += ruling_grounds(session.rules, rules)
    issued = permits.permits_of(conn, *cell)
    lawful += permit_grounds(session, issued, has_announced(conn, row.peer_id, REVOCATION))
    witnesses = list(contact_grounds(session, steps, recent)) if steps else []
    witnesses += length_grounds(session, rules)
    return Outside(lawful=lawful, witnesses=witnesses)


def _cell_grounds(conn: Connection, row: ReceivedReport, cell: Cell, name: str) -> Iterator[Ground]:
    first = not peers.reported_before(conn, row.peer_id, row.session_id, 1)
    if first:
        yield ground("info", "first_report")
    if has_namesake(conn, cell, name, vietnam_day(row.received_at)):
        yield ground("doubt" if first else "info", "same_name", **origin(conn, row.peer_id))
