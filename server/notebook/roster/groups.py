"""Handlers for a cell's party groups. A member belongs to at most one."""

from server.accounts.people import queries as roster_queries
from server.accounts.people.members import locked_cell
from server.accounts.people.tables import PartyGroupRow
from server.base.errors import BadInput, Conflict, NotFound
from server.base.names import title_order
from server.base.revisions import require_revision, revision_of
from server.http.call import Call
from server.notebook.roster.models import PartyGroup, PartyGroupBody, PartyGroups
from server.store.accounts import people
from server.store.database import Connection


async def list_groups(call: Call) -> PartyGroups:
    return await call.services.database.read(_groups, call.path["cell_id"])


async def save_group(call: Call[PartyGroupBody]) -> PartyGroups:
    """Creates a party group (a subdivision of a cell), or overwrites the one in the URL."""
    body = call.body
    cell_id = call.path["cell_id"]
    group_id = call.path.get("group_id")

    def write(conn: Connection) -> PartyGroups:
        locked_cell(conn, cell_id)
        others = {group.id: group for group in _groups(conn, cell_id).groups}
        if group_id is not None:
            if group_id not in others:
                raise NotFound()
            require_revision(body.revision, others.pop(group_id).revision)
        member_ids = sorted(set(body.member_ids) - {body.head_id})
        row = PartyGroupRow(
            group_id or call.services.new_id(), cell_id, body.name, body.head_id, member_ids
        )
        _validate_group(conn, row, list(others.values()))
        roster_queries.put_group(conn, row)
        return _groups(conn, cell_id)

    return await call.services.database.write(write)


async def delete_group(call: Call) -> PartyGroups:
    cell_id = call.path["cell_id"]
    await call.services.database.write(roster_queries.delete_group, cell_id, call.path["group_id"])
    return await list_groups(call)


def _validate_group(conn: Connection, row: PartyGroupRow, others: list[PartyGroup]) -> None:
    current = {member.id: member for member in people.current_members(conn, row.cell_id)}
    if not row.name:
        raise BadInput("group_name_missing")
    if row.head_id not in current or current[row.head_id].kind != "official":
        raise BadInput("group_head_unfit")
    if not current.keys() >= set(row.member_ids):
        raise BadInput("participant_unknown")
    for other in others:
        if other.name.casefold() == row.name.casefold():
            raise Conflict("group_exists", name=other.name)
        if both := {row.head_id, *row.member_ids} & {other.head_id, *other.member_ids}:
            raise Conflict("group_member_taken", name=current[min(both)].name, group=other.name)


def _groups(conn: Connection, cell_id: str) -> PartyGroups:
    free = {member.id: member for member in people.current_members(conn, cell_id)}
    groups = []
    for row in sorted(
        roster_queries.groups(conn, cell_id), key=lambda group: title_order(group.name)
    ):
        here = {id_: free.pop(id_) for id_ in (row.head_id, *row.member_ids) if id_ in free}
        head = here.get(row.head_id)
        head_id = head.id if head and head.kind == "official" else ""
        ids = sorted(here.keys() - {head_id})
        revision = revision_of(row.name, head_id, ids)
        groups.append(PartyGroup.from_row(row, head_id=head_id, member_ids=ids, revision=revision))
    return PartyGroups(groups=groups)
