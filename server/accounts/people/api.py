"""Handlers for cells, members, roles and authorisations to meet online."""

from dataclasses import replace
from datetime import date

from server.accounts.bodies import cells
from server.accounts.bodies.queries import forget_cell, placed_cells
from server.accounts.bodies.rules import locked_tree
from server.accounts.identity import consent
from server.accounts.people import members, models
from server.accounts.people.approvals import write_or_ask
from server.accounts.people.cited_documents import validate_document
from server.accounts.people.party_dates import probation_ends
from server.accounts.people.roster import eligibility_view, in_roster_order
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.names import known_committee, name_order, title_order
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.base.times import VIETNAM
from server.http.authorise import is_administrator, leads
from server.http.call import Call
from server.store.accounts import people as store
from server.store.accounts.people import CountedCell, MemberWithFactor
from server.store.accounts.rulings import rules_of_cell
from server.store.bodies.administration import staff_roles
from server.store.bodies.tree import body_of_cell, placements_on, tree_on
from server.store.caller import Principal
from server.store.database import Connection
from server.store.federation import permits
from server.store.meeting import convening
from server.store.tables.people import AuthorisationRow, RoleRow


async def list_cells(call: Call) -> models.Cells:
    """Lists the cells that the caller belongs to, leads, administers or oversees."""
    return await call.services.database.read(_cells, call.principal, _today(call))


def _cells(conn: Connection, principal: Principal, today: date) -> models.Cells:
    placements = placements_on(conn, today)
    visible_ids = None if is_administrator(principal) else _visible_cell_ids(conn, principal, today)
    sorted_cells = sorted(store.cells(conn, visible_ids), key=lambda row: title_order(row.name))
    return models.Cells(
        cells=[
            _cell(row, placements.body_of(("", row.id)), placements.root) for row in sorted_cells
        ]
    )


def _visible_cell_ids(conn: Connection, principal: Principal, today: date) -> set[str]:
    """Returns the caller's own cells, and the local cells below the bodies where they are staff."""
    cell_ids = {cell_id for _, cell_id in principal.roles if cell_id is not None}
    if principal.cell_id is not None:
        cell_ids.add(principal.cell_id)
    staff_body_ids = {body_id for _, body_id in staff_roles(conn, principal.required_account_id)}
    if not staff_body_ids or principal.locked:
        return cell_ids
    body_ids = tree_on(conn, today).subtree(staff_body_ids)
    for (peer_id, cell_id), cell in placed_cells(conn, today).items():
        if not peer_id and cell.body_id in body_ids:
            cell_ids.add(cell_id)
    return cell_ids


async def create_cell(call: Call[models.CellBody]) -> models.Cell:
    actor = call.actor
    cell_body = call.body

    def create(conn: Connection) -> models.Cell:
        managed_tree = locked_tree(conn, actor)
        if not cell_body.body_id and len(managed_tree.tops) != 1:
            raise BadInput("body_needed")
        body_id = cell_body.body_id or managed_tree.tops[0]
        cell_id = cells.create_cell(
            conn, actor, body_id, cell_body.name, cell_body.code, cell_body.committee, managed_tree
        )
        return _cell(members.locked_cell(conn, cell_id), body_id, managed_tree.tree.root)

    return await call.services.database.write(create)


async def change_cell(call: Call[models.CellBody]) -> models.Cell:
    """Changes a cell's name, code or committee. Refuses to move it to another body."""
    actor = call.actor
    cell_id = call.path["cell_id"]
    cell_body = call.body

    def change(conn: Connection) -> models.Cell:
        tree = locked_tree(conn, actor).tree
        body_id = body_of_cell(conn, ("", cell_id), actor.today)
        require_revision(cell_body.revision, _cell_revision(members.locked_cell(conn, cell_id)))
        if cell_body.body_id not in ("", body_id):
            raise BadInput("tree_cell_not_moved")
        typed_fields = cell_body.name, cell_body.code, cell_body.committee
        values = cells.cell_values(conn, actor, tree, body_id, cell_id, *typed_fields)
        store.change_cell(conn, cell_id, values)
        actor.audit(conn, "cell.change", values["name"])
        return _cell(members.locked_cell(conn, cell_id), body_id, tree.root)

    return await call.services.database.write(change)


async def delete_cell(call: Call) -> Done:
    """Deletes a cell that was created by mistake: one to which nothing refers."""

    def delete(conn: Connection) -> None:
        cell = members.locked_cell(conn, call.path["cell_id"])
        if store.cell_has_history(conn, cell.id):
            raise Conflict("cell_in_use", name=cell.name)
        store.delete_cell(conn, cell.id)
        forget_cell(conn, cell.id)
        call.actor.audit(conn, "cell.delete", cell.name)

    await call.services.database.write(delete)
    return Done()


async def list_members(call: Call) -> models.Members:
    """Lists a cell's current members in roster order, then its former members."""
    rows, roles = await call.services.database.read(_roster, call.path["cell_id"])
    sorted_rows = sorted(in_roster_order(rows, roles), key=lambda row: row.left_at is not None)
    member_views = [_member(call, row, roles) for row in sorted_rows]
    return models.Members(members=member_views, sessions_touched=await _affected_summonses(call))


async def _affected_summonses(call: Call) -> list[models.SummonedOtherwise]:
    """Lists upcoming sessions whose summons no longer matches the roster, as an early warning."""
    summonses = []
    database = call.services.database
    sessions = call.services.session
    for row in await database.read(convening.upcoming_sessions, call.path["cell_id"]):
        names = await sessions.roster_changes(row.id)
        if names:
            summonses.append(models.SummonedOtherwise.from_row(row, names=list(names)))
    return summonses


async def create_member(call: Call[models.MemberBody]) -> models.Member:
    member_id = await write_or_ask(call, members.create_member, call.path["cell_id"])
    return await _member_view(call, member_id)


async def change_member(call: Call[models.MemberBody]) -> models.Member:
    member_id = call.path["member_id"]
    await write_or_ask(call, members.change_member, member_id)
    return await _member_view(call, member_id)


async def request_account(call: Call) -> models.Member:
    """Asks again to link a member to their existing account, or for the cell to manage it."""
    member_id = call.path["member_id"]
    await call.services.database.write(consent.ask_again, call.actor, member_id)
    return await _member_view(call, member_id)


async def delete_member(call: Call) -> Done:
    await call.services.database.write(members.delete_member, call.actor, call.path["member_id"])
    return Done()


async def change_roles(call: Call[models.RolesBody]) -> models.Member:
    member_id = call.path["member_id"]
    requested_roles = set(call.body.roles)
    waiting = await call.services.database.write(
        members.change_roles, call.actor, member_id, requested_roles, call.body.revision
    )
    return (await _member_view(call, member_id)).model_copy(update={"roles_waiting": waiting})


async def list_authorisations(call: Call) -> models.Authorisations:
    def read(conn: Connection) -> models.Authorisations:
        authorisations = []
        for row in store.authorisations(conn, call.path["cell_id"]):
            revocation = permits.revocation_of(conn, row.cell_id, row.number)
            authorisations.append(
                models.Authorisation.from_row(row, revoked_at=revocation and revocation.at)
            )
        return models.Authorisations(authorisations=authorisations)

    return await call.services.database.read(read)


async def create_authorisation(call: Call[models.AuthorisationBody]) -> models.Authorisation:
    actor = call.actor
    body = call.body
    document = validate_document(body, actor.today)
    if body.valid_until < body.date:
        raise BadInput("authorisation_backwards")
    row = AuthorisationRow(
        id=call.services.new_id(),
        cell_id=call.path["cell_id"],
        **document,
        valid_until=body.valid_until,
        created_at=call.now,
    )

    def create(conn: Connection) -> None:
        cell = store.cell_by_id(conn, row.cell_id)
        if cell is None:
            raise NotFound()
        permits.require_unrevoked(conn, row.cell_id, row.number)
        store.create_authorisation(conn, row)
        names = {name: document[name] for name in ("number", "issuer")}
        subject = say("people.authorisation_audit", cell=cell.name, **names)
        actor.audit(conn, "authorisation.create", subject)

    await call.services.database.write(create)
    return models.Authorisation.from_row(row)


async def show_eligibility(call: Call) -> models.EligibilityView:
    rows, roles = await call.services.database.read(_roster, call.path["cell_id"])
    current = [row for row in in_roster_order(rows, roles) if row.left_at is None]
    rules = await call.services.database.read(rules_of_cell, call.path["cell_id"], _today(call))
    return eligibility_view(current, rules, _today(call))


def _today(call: Call) -> date:
    return call.now.astimezone(VIETNAM).date()


def _cell(row: CountedCell, body_id: str, root: str) -> models.Cell:
    below_root = "" if body_id == root else body_id
    issuer = known_committee(row.committee)
    revision = _cell_revision(row)
    return models.Cell.from_row(row, revision=revision, body_id=below_root, issuer=issuer)


def _cell_revision(row: CountedCell) -> str:
    return revision_of(row.name, row.committee, row.code)


def _roster(conn: Connection, cell_id: str) -> tuple[list[MemberWithFactor], list[RoleRow]]:
    rows = store.members(conn, cell_id)
    roles = store.roles_of(conn, {r.account_id for r in rows if r.account_id})
    return sorted(rows, key=lambda row: name_order(row.name)), list(roles)


async def _member_view(call: Call, member_id: str) -> models.Member:
    def read(conn: Connection) -> models.Member:
        row = store.member_by_id(conn, member_id)
        if row is None:
            raise NotFound()
        roles = store.roles_of(conn, [row.account_id] if row.account_id else [])
        return _member(call, row, list(roles))

    return await call.services.database.read(read)


def _member(call: Call, row: MemberWithFactor, roles: list[RoleRow]) -> models.Member:
    with_record = leads(call.principal, row.cell_id)
    if not with_record:
        row = replace(row, admitted_on=None, official_on=None, transferred_to="")
    return models.Member.from_row(
        row,
        roles=members.held_roles(row, roles),
        account_waits=row.waiting_account_id is not None,
        probation_ends=probation_ends(row),
        revision=members.member_revision(row, roles, with_record=with_record),
    )
