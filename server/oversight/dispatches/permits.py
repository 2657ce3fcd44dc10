"""Issues and revokes permits to meet online. A lower body cannot undo what a higher one did."""

from collections.abc import Collection, Sequence
from datetime import date, datetime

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


def issue(conn: Connection, sender: Sender, addressees: Addressed, content: Content) -> None:
    """Issues a permit to meet online. Raises Conflict if a revocation bars it for any cell."""
    number = content["number"]
    today = sender.call.actor.today
    for cell, permits in permits_by_cell(conn, addressees).items():
        if any(permit.revoked and same_number(permit.issued.number, number) for permit in permits):
            raise Conflict("permit_number_revoked", number=number)
        if (
            barring_permit := _find_barring_permit(sender, permits, addressees[cell], today)
        ) is not None:
            raise Conflict(
                "permit_barred",
                body=sender.name_of(barring_permit.revoked_by),
                number=barring_permit.issued.number,
                cell=assignments.cell_name(conn, cell),
            )
    _audit(conn, sender, "permit.issue", sender.send(addressees, content), number)
    verdicts.mark_permit_doubts_stale(conn, addressees)


def _find_barring_permit(
    sender: Sender, permits: Sequence[Permit], body_id: str, today: date
) -> Permit | None:
    """Returns a permit to meet online whose revocation by a higher body blocks a new one, if any.

    The bar lasts until that permit's expiry, or until the revoking level or a higher one reissues.
    """
    for permit in permits:
        is_unexpired = permit.issued.until is not None and today <= permit.issued.until
        if not (permit.revoked and is_unexpired and sender.is_above(permit.revoked_by, body_id)):
            continue
        if not _was_reissued(sender, permits, permit.revoked_by, permit.revoked.at):
            return permit
    return None


def _was_reissued(
    sender: Sender, permits: Sequence[Permit], revoker_id: str, revoked_at: datetime
) -> bool:
    """Checks if the revoking body or a higher one has since issued a permit that still stands."""
    entitled_body_ids = sender.tree.chain(sender.tree.heir(revoker_id))
    later_permits = (row for row in permits if not row.revoked and row.issued.at >= revoked_at)
    return any(sender.tree.heir(permit.issued_by) in entitled_body_ids for permit in later_permits)


def require_reason(reason: str) -> None:
    if len(reason) < REASON_MIN:
        raise BadInput("permit_reason", least=REASON_MIN)


def revoke(
    conn: Connection, sender: Sender, addressees: Addressed, number: str, reason: str
) -> None:
    """Revokes the permit with this number at the addressed cells that hold it. Raises Refused."""
    require_reason(reason)
    holders: dict[Cell, Reference] = {}
    for cell, permits in permits_by_cell(conn, addressees).items():
        for permit in permits:
            if not permit.revoked and same_number(permit.issued.number, number):
                if sender.is_above(permit.issued_by, addressees[cell]):
                    raise Forbidden("permit_from_above", body=permit.issued.issuer)
                holders[cell] = {"about": permit.issued.id, "number": permit.issued.number}
    if not holders:
        raise Conflict("permit_not_held", number=number)
    title = say("register.permit_title", number=number)
    content = Content(kind="revocation", title=title, text=reason)
    notified_cells = sender.send({cell: addressees[cell] for cell in holders}, content, holders)
    verdicts.mark_undecided_stale_in(conn, holders)
    _audit(conn, sender, "permit.revoke", notified_cells, number)


def _audit(
    conn: Connection, sender: Sender, action: str, cells: Collection[Cell], number: str
) -> None:
    """Audits a permit change: one entry per directly supervised cell and per lower Party body."""
    own_cells = [cell for cell in cells if sender.scope.in_own_body(cell)]
    bodies = {sender.branch_of(cell) for cell in cells if not sender.scope.in_own_body(cell)}
    names = [*assignments.cell_names(conn, own_cells).values(), *map(sender.name_of, bodies)]
    for name in sorted(names):
        sender.call.actor.audit(conn, action, f"{name}: {number}")
