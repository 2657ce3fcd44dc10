"""The return of a former member that waits for the approval of their cell."""

from collections.abc import Callable
from typing import Any, TypeVar

from server.accounts.identity import access_grants, second_person
from server.accounts.people import members
from server.accounts.people.models import MemberBody
from server.base.errors import Conflict
from server.base.texts import say
from server.http.call import Call
from server.store.accounts import accounts, permissions
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import ApprovalRow

T = TypeVar("T")


async def write_or_ask(
    call: Call[MemberBody], write: Callable[[Connection, Actor, str, MemberBody], T], target: str
) -> T:
    """Writes the member. If their cell must agree first, asks it and raises Conflict."""
    database = call.services.database
    try:
        return await database.write(write, call.actor, target, call.body)
    except members.ReturnNeedsApproval as needed:
        person = call.body.model_dump(mode="json", exclude_unset=True, exclude={"revision"})
        change = {"member_id": call.path.get("member_id", ""), "person": person}
        await database.write(_ask, call.actor, needed.account_id, needed.cell_id, change)
        raise Conflict("return_waits", **needed.params) from None


def _ask(
    conn: Connection, actor: Actor, account_id: str, cell_id: str, change: dict[str, Any]
) -> None:
    access_grants.require_recent_factor(conn, actor)
    name, cell = accounts.name_of(conn, account_id), accounts.cell_name(conn, cell_id)
    subject = say("approval.return", name=name, cell=cell or "")
    second_person.ask(conn, actor, "return", account_id, cell_id, change, subject)


def apply_return(conn: Connection, actor: Actor, row: ApprovalRow) -> None:
    """Readmits a former member after approval, unless already back. Raises Refused."""
    if permissions.member_in(conn, row.account_id, row.cell_id):
        return
    person = MemberBody.model_validate(row.change["person"])
    if member_id := row.change["member_id"]:
        members.change_member(conn, actor, member_id, person, approved=True)
    else:
        members.create_member(conn, actor, row.cell_id, person, approved=True)
