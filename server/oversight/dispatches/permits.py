"""Issues and revokes permits to meet online. A lower body cannot undo what a higher one did."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Any

from server.base.errors import BadInput, Conflict, Forbidden
from server.base.texts import say
from server.base.tree import Cell
from server.oversight.dispatches.sender import Addressed, Sender
from server.store.accounts import assignments
from server.store.database import Connection
from server.store.federation.permits import Permit, permits_by_cell, same_number
from server.store.oversight import verdicts

REASON_MIN = 3  # characters


def issue(conn: Connection, sender: Sender, to: Addressed, fields: Mapping[str, Any]) -> None:
    """Raises Conflict if a revocation stands against it at any of the cells."""
    number, today = fields["number"], sender.call.actor.today
    for cell, earlier in permits_by_cell(conn, to).items():
        if any(one.revoked and same_number(one.issued.number, number) for one in earlier):
            raise Conflict("permit_number_revoked", number=number)
        if (barring := _barring(sender, earlier, to[cell], today)) is not None:
            raise Conflict(
                "permit_barred",
                body=sender.name_of(barring.revoked_by),
                number=barring.issued.number,
                cell=assignments.cell_name(conn, cell),
            )
    _audit(conn, sender, "permit.issue", sender.send(to, **fields), number)
    verdicts.mark_permit_doubts_stale(conn, to)


def _barring(sender: Sender, earlier: Sequence[Permit], body_id: str, today: date) -> Permit | None:
    """A higher body's revocation bars the bodies below it from issuing another permit, until the
    revoked one would have expired or that body, or one above it, issues a new one."""
    for one in earlier:
        lasts = one.issued.until is not None and today <= one.issued.until
        if one.revoked and lasts and sender.is_above(one.revoked_by, body_id):
            upper = sender.tree.chain(sender.tree.heir(one.revoked_by))
            later = (new for new in earlier if not new.revoked and new.issued.at >= one.revoked.at)
            if not any(sender.tree.heir(new.issued_by) in upper for new in later):
                return one
    return None


def require_reason(reason: str) -> None:
    if len(reason) < REASON_MIN:
        raise BadInput("permit_reason")


def revoke(conn: Connection, sender: Sender, to: Addressed, number: str, reason: str) -> None:
    """At those of the cells that hold a permit with this number. Raises Refused."""
    require_reason(reason)
    held = {}
    for cell, issued in permits_by_cell(conn, to).items():
        for one in issued:
            if not one.revoked and same_number(one.issued.number, number):
                if sender.is_above(one.issued_by, to[cell]):
                    raise Forbidden("permit_from_above", body=one.issued.issuer)
                held[cell] = {"about": one.issued.id, "number": one.issued.number}
    if not held:
        raise Conflict("permit_not_held", number=number)
    said = {"kind": "revocation", "title": say("register.permit_title", number=number)}
    new = sender.send({cell: to[cell] for cell in held}, held, text=reason, **said)
    verdicts.mark_undecided_stale_in(conn, held)
    _audit(conn, sender, "permit.revoke", new, number)


def _audit(
    conn: Connection, sender: Sender, action: str, cells: Collection[Cell], number: str
) -> None:
    """One line for each of the officer's own cells, and one for each body below."""
    own = [cell for cell in cells if sender.scope.in_own_body(cell)]
    bodies = {sender.branch_of(cell) for cell in cells if not sender.scope.in_own_body(cell)}
    names = [*assignments.cell_names(conn, own).values(), *map(sender.name_of, bodies)]
    for name in sorted(names):
        sender.call.actor.audit(conn, action, f"{name}: {number}")
