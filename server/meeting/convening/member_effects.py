"""Previews which sessions, signatures and tasks an edit of a member's record would affect."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from pydantic import Field

from server.accounts.identity.models import Role
from server.accounts.people.members import LEADERS
from server.accounts.people.models import MemberBody
from server.base.errors import NotFound
from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.names import normalise_name
from server.base.user_text import one_line
from server.documents.issuing.models import OpenSignatures
from server.documents.issuing.open_signatures import open_signatures
from server.http.authorise import leads
from server.http.call import Call
from server.meeting.convening.amendments import pending_amendment, preparation_of
from server.meeting.convening.preparation import Roster, current_roster
from server.meeting.followup.open_tasks import open_tasks
from server.session.log.events import TaskLine
from server.session.log.state import State
from server.store.accounts import people
from server.store.accounts.people import MemberWithFactor
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.people import RoleRow

_COPIED = ("kind", "exempt", "suspended", "detained", "temporary")


class MemberChange(Model):
    member_id: str | None = None  # null: a new member
    member: MemberBody | None = None  # null: the fields stay as they are
    roles: list[Role] | None = None  # likewise


class AffectedSession(Model):
    """A convened session whose summons would no longer match the cell's roster."""

    id: str
    title: str
    starts_at: datetime
    changes: list[str]  # all that an amendment would hold, earlier unamended changes too
    obstacle: InterfaceText  # why the summons could not be amended so; empty if it can


class MemberEffects(Model):
    sessions: list[AffectedSession]
    signatures: list[OpenSignatures] = Field(default_factory=list)  # of a member who leaves
    tasks: list[TaskLine] = Field(default_factory=list)  # likewise


async def preview_effects(call: Call[MemberChange]) -> MemberEffects:
    """Previews the sessions, signatures and tasks that an edit of a member would affect."""
    services = call.services
    cell_id = call.path["cell_id"]
    upcoming = await services.database.read(store.upcoming_sessions, cell_id)
    states = [await services.session.state(row.id) for row in upcoming]
    effects = await services.database.read(effects_of, cell_id, call.body, states, call.now)
    member_id = call.body.member_id
    leaves = call.body.member and call.body.member.left_at
    # An administrator may edit members, but reads nothing of the cell's work.
    if member_id is None or not leaves or not leads(call.principal, cell_id):
        return effects
    tasks = await services.database.read(open_tasks, cell_id)
    return MemberEffects(
        sessions=effects.sessions,
        signatures=await open_signatures(services, member_id),
        tasks=[task.line for task in tasks if task.line.member_id == member_id],
    )


def effects_of(
    conn: Connection, cell_id: str, change: MemberChange, states: Sequence[State], now: datetime
) -> MemberEffects:
    """Returns the upcoming sessions in `states` whose summons the member change would affect."""
    member = people.member_by_id(conn, change.member_id) if change.member_id else None
    if change.member_id and (member is None or member.cell_id != cell_id):
        raise NotFound()
    members, roles = current_roster(conn, cell_id)
    if change.member is not None:
        members = _members_after(members, member, change.member)
    if change.roles is not None and member is not None:
        roles = _roles_after(roles, member, change.roles, now)
    sessions = []
    for state in states:
        pending = pending_amendment(preparation_of(conn, state, Roster(members, roles)), state)
        if pending.changes and pending != pending_amendment(preparation_of(conn, state), state):
            sessions.append(
                AffectedSession(
                    id=state.session,
                    title=state.convened.title,
                    starts_at=state.starts_at,
                    changes=pending.changes,
                    obstacle=pending.obstacle,
                )
            )
    return MemberEffects(sessions=sessions)


def _members_after(
    members: Sequence[MemberWithFactor], member: MemberWithFactor | None, body: MemberBody
) -> list[MemberWithFactor]:
    other_members = [row for row in members if member is None or row.id != member.id]
    if body.left_at is not None or not members:
        return other_members
    changed_member = replace(
        member or replace(members[0], id="new", account_id=None),
        name=normalise_name(body.name) or one_line(body.name)[:80],
        honour=one_line(body.honour),
        circumstance=body.circumstance.value,
        **{field: getattr(body, field) for field in _COPIED},
    )
    return [*other_members, changed_member]


def _roles_after(
    roles: Sequence[RoleRow], member: MemberWithFactor, wanted: Sequence[Role], now: datetime
) -> Sequence[RoleRow]:
    """Returns the roles as they would be after the change; only leading roles matter here."""
    account = member.account_id
    cell = member.cell_id
    if account is None:
        return roles
    other_roles = [row for row in roles if (row.account_id, row.cell_id) != (account, cell)]
    leading = [role for role in wanted if role in LEADERS]
    return other_roles + [
        RoleRow(
            id="new",
            account_id=account,
            role=role,
            cell_id=cell,
            granted_at=now,
            ended_at=None,
            body_id=None,
        )
        for role in leading
    ]
