"""Handlers with which an administrator manages officers and other administrators."""

from server.accounts.bodies import models as m
from server.accounts.bodies import staff
from server.accounts.identity import recovery
from server.accounts.identity.models import Invitation, ResetBody
from server.accounts.identity.queries import control
from server.base.errors import NotFound
from server.base.model import Done
from server.base.names import name_order
from server.http.call import Call
from server.store.accounts import accounts
from server.store.bodies import administration
from server.store.bodies.tree import placements_on
from server.store.caller import Actor
from server.store.database import Connection


async def list_staff(call: Call) -> m.Staff:
    return await call.services.database.read(_staff, call.actor)


def _staff(conn: Connection, actor: Actor) -> m.Staff:
    managed = administration.managed_by(conn, actor.account_id, actor.today)
    placements = placements_on(conn, actor.today)
    by_account: dict[str, list[administration.StaffRoleHeld]] = {}
    for role in administration.staff_in(conn, managed.bodies | managed.ended):
        by_account.setdefault(role.account_id, []).append(role)

    def person(roles: list[administration.StaffRoleHeld]) -> m.StaffPerson:
        first, bodies = roles[0], managed.tree.bodies
        in_roster = first.cell_id and placements.body_of(("", first.cell_id)) in managed
        return m.StaffPerson.from_row(
            first,
            roles=[m.StaffRoleShown.from_row(r, body_name=bodies[r.body_id].name) for r in roles],
            state="active" if first.has_password else "reset" if first.was_reset else "new",
            cell_id=first.cell_id if in_roster else None,
            managed=control.administers(conn, managed, first.account_id, actor.today),
            revision=staff.person_revision(first.name, first.phone),
        )

    return m.Staff(
        people=sorted(map(person, by_account.values()), key=lambda entry: name_order(entry.name))
    )


async def add_staff(call: Call[m.NewStaffBody]) -> m.StaffAdded:
    values = call.path["body_id"], call.body.role, call.body.name, call.body.phone
    account_id, waits = await call.services.database.write(staff.add_staff, call.actor, *values)
    return m.StaffAdded(account_id=account_id, awaits_approval=waits)


async def change_person(call: Call[m.StaffPersonBody]) -> Done:
    values = call.path["account_id"], call.body.name, call.body.phone, call.body.revision
    await call.services.database.write(staff.change_person, call.actor, *values)
    return Done()


async def end_role(call: Call) -> Done:
    ids = call.path["account_id"], call.path["role_id"]
    await call.services.database.write(staff.end_staff_role, call.actor, *ids)
    return Done()


async def invite(call: Call) -> Invitation:
    account = await call.services.database.read(accounts.by_id, call.path["account_id"])
    if account is None:
        raise NotFound
    return await recovery.invite_account(call, account)


async def request_reset(call: Call[ResetBody]) -> Done:
    values = call.path["account_id"], call.body.reason
    await call.services.database.write(staff.request_reset, call.actor, *values)
    return Done()
