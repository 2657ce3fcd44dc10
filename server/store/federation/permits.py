"""Queries for a committee's signed permits to meet online, and their revocations.

A revocation names the permit's number, so it also covers a copy that the cell entered by hand.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import ColumnElement, Connection, select

from server.base.errors import Conflict
from server.base.names import fold_for_matching
from server.base.tree import Cell
from server.store.accounts import people
from server.store.accounts.scopes import among_cells
from server.store.federation import dispatches, routing
from server.store.federation.dispatch_envelopes import parse_dispatch
from server.store.federation.dispatch_models import Dispatch, Envelope
from server.store.rows import one_of
from server.store.tables.federation import dispatch
from server.store.tables.people import AuthorisationRow


@dataclass(frozen=True, slots=True)
class Permit:
    issued: Dispatch
    revoked: Dispatch | None
    told_at: datetime | None  # when the cell's server first received the revocation, as it signed
    issued_by: str = ""  # the body
    revoked_by: str = ""


def same_number(first: str, other: str) -> bool:
    """Compares two document numbers, ignoring case, diacritics, punctuation and leading zeros."""
    return _normalise_number(first) == _normalise_number(other)


def _normalise_number(number: str) -> str:
    return fold_for_matching(number).replace(" ", "").lstrip("0")


def revocation_of(conn: Connection, cell_id: str, number: str) -> Dispatch | None:
    revocations = _find(conn, cell_id=cell_id, kind="revocation")
    return next((entry for entry in revocations if same_number(entry.number, number)), None)


def require_unrevoked(conn: Connection, cell_id: str, number: str) -> None:
    """Raises Conflict if a permit with this number was revoked for the cell."""
    if revocation_of(conn, cell_id, number):
        raise Conflict("permit_number_revoked", number=number)


def permit_on(
    conn: Connection, cell_id: str, day: date, revoked: bool = False
) -> AuthorisationRow | None:
    """Returns the cell's newest permit for the day: in force, or with `revoked` a revoked one.

    A permit that a former committee sent does not count after the cell's move.
    """
    committee = routing.committee_of_cell(conn, cell_id, day)
    sent_permits = _find(conn, cell_id=cell_id, kind="permit") if committee else []
    former_permit_ids = {
        permit.id for permit in sent_permits if committee and permit.sender != committee.id
    }
    rows = [row for row in people.authorisations(conn, cell_id) if row.id not in former_permit_ids]
    covering_rows = (row for row in rows if row.date <= day <= row.valid_until)
    return next(
        (row for row in covering_rows if bool(revocation_of(conn, cell_id, row.number)) == revoked),
        None,
    )


def permits_of(conn: Connection, peer_id: str, cell_id: str) -> list[Permit]:
    """Returns the permits to meet online that we issued to a cell, oldest first."""
    return permits_by_cell(conn, [(peer_id, cell_id)]).get((peer_id, cell_id), [])


def permits_by_cell(conn: Connection, cells: Collection[Cell]) -> dict[Cell, list[Permit]]:
    query = select(dispatch).where(among_cells(dispatch, cells)).order_by(dispatch.c.kept_at)

    def read(*conditions: ColumnElement[bool]) -> Iterator[tuple[Cell, str, Dispatch]]:
        for row in conn.execute(query.where(*conditions)).all():
            envelope = Envelope(body=row.body, spki=row.spki, signature=row.signature)
            yield (row.peer_id, row.cell_id), row.body_id, parse_dispatch(envelope)

    revocations: dict[tuple[Cell, str], tuple[Dispatch, str]] = {}
    for cell, body_id, entry in read(dispatch.c.kind == "revocation"):
        revocations.setdefault((cell, _normalise_number(entry.number)), (entry, body_id))
    receipt_times: dict[str, datetime] = {}
    is_about_revocation = one_of(dispatch.c.about, [entry.id for entry, _ in revocations.values()])
    for _, _, entry in read(dispatch.c.kind == "receipt", is_about_revocation):
        receipt_times[entry.about] = min(entry.at, receipt_times.get(entry.about, entry.at))
    permits: dict[Cell, list[Permit]] = {}
    for cell, body_id, permit_dispatch in read(dispatch.c.kind == "permit"):
        revocation, revoking_body_id = revocations.get(
            (cell, _normalise_number(permit_dispatch.number)), (None, "")
        )
        permit = Permit(
            permit_dispatch,
            revocation,
            receipt_times.get(revocation.id) if revocation else None,
            body_id,
            revoking_body_id,
        )
        permits.setdefault(cell, []).append(permit)
    return permits


def _find(conn: Connection, /, **having: str) -> list[Dispatch]:
    return [parse_dispatch(envelope) for envelope in dispatches.find(conn, **having)]
