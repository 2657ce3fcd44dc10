"""Issues and revokes permits to meet online. A lower body cannot undo what a higher one did."""

from collections.abc import Collection, Sequence
from datetime import date

from server.base.errors import BadInput, Conflict, Forbidden
from server.base.texts import say
from server.base.tree import Cell
from server.oversight.dispatches.content import Content, Reference
from server.oversight.dispatches.sender import Addressed, Sender
from server.store.accounts import assignments
from server.store.database import Connection
from server.store.federation import verdicts
from server.store.federation.permits import Permit, permits_by_cell, same_number

REASON_MIN = 3  # characters


def issue(conn: Connection, sender: Sender, to: Addressed, content: Content) -> None:
    """Issues a permit to meet online. Raises Conflict if a revocation bars it for any cell."""
    number = content["number"]
    today = sender.call.actor.today
    for cell, earlier in permits_by_cell(conn, to).items():
        if any(permit.revoked and same_number(permit.issued.number, number) for permit in earlier):
            raise Conflict("permit_number_revoked", number=number)
        if (barring := _barring(sender, earlier, to[cell], today)) is not None:
            raise Conflict(
                "permit_barred",
                body=sender.name_of(barring.revoked_by),
                number=barring.issued.number,
                cell=assignments.cell_name(conn, cell),
            )
    _audit(conn, sender, "permit.issue", sender.send(to, content), number)
    verdicts.mark_permit_doubts_stale(conn, to)


def _barring(sender: Sender, earlier: Sequence[Permit], body_id: str, today: date) -> Permit | None:
    """Returns a permit to meet online whose revocation by a higher body blocks a new one, if any.

    The bar lasts until that permit's expiry, or until the revoking level or a higher one reissues.
    """
    for old in earlier:
        lasts = old.issued.until is not None and today <= old.issued.until
        if old.revoked and lasts and sender.is_above(old.revoked_by, body_id):
            upper = sender.tree.chain(sender.tree.heir(old.revoked_by))
            later = (new for new in earlier if not new.revoked and new.issued.at >= old.revoked.at)
            if not any(sender.tree.heir(new.issued_by) in upper for new in later):
                return old
    return None


def require_reason(reason: str) -> None:
    if len(reason) < REASON_MIN:
        raise BadInput("permit_reason", least=REASON_MIN)


def revoke(conn: Connection, sender: Sender, to: Addressed, number: str, reason: str) -> None:
    """Revokes the permit with this number at the addressed cells that hold it. Raises Refused."""
    require_reason(reason)
    holders: dict[Cell, Reference] = {}
    for cell, issued in permits_by_cell(conn, to).items():
        for permit in issued:
            if not permit.revoked and same_number(permit.issued.number, number):
                if sender.is_above(permit.issued_by, to[cell]):
                    raise Forbidden("permit_from_above", body=permit.issued.issuer)
                holders[cell] = {"about": permit.issued.id, "number": permit.issued.number}
    if not holders:
        raise Conflict("permit_not_held", number=number)
    title = say("register.permit_title", number=number)
    content = Content(kind="revocation", title=title, text=reason)
    new = sender.send({cell: to[cell] for cell in holders}, content, holders)
    verdicts.mark_undecided_stale_in(conn, holders)
    _audit(conn, sender, "permit.revoke", new, number)


def _audit(
    conn: Connection, sender: Sender, action: str, cells: Collection[Cell], number: str
) -> None:
    """Audits a permit change: one entry per directly supervised cell and per lower Party body."""
    own = [cell for cell in cells if sender.scope.in_own_body(cell)]
    bodies = {sender.branch_of(cell) for cell in cells if not sender.scope.in_own_body(cell)}
    names = [*assignments.cell_names(conn, own).values(), *map(sender.name_of, bodies)]
    for name in sorted(names):
        sender.call.actor.audit(conn, action, f"{name}: {number}")
