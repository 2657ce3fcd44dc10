"""Changes of a roster that an imported list proposes, and that somebody of the cell approves."""

from typing import Any, Literal

from server.accounts.identity import back_in
from server.accounts.identity.queries import approvals
from server.accounts.people import members
from server.accounts.people.models import REQUEST_FIELDS, MemberBody
from server.accounts.people.party_dates import RECORD_FIELDS
from server.base.errors import Conflict
from server.base.model import Model
from server.store.accounts import people
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.people import LeftReason, MemberRow

Office = Literal["secretary", "deputy", ""]


class ListedChange(Model):
    """A roster change proposed by an imported list. Entries and moves carry `person`."""

    what: Literal["entry", "move", "leave", "contact", "office"]
    member_id: str = ""
    cell_id: str = ""  # the cell that the person joins
    person: MemberBody | None = None
    phone: str = ""
    email: str = ""
    office: Office = ""
    reason: LeftReason = "transferred"

    def stored(self) -> dict[str, Any]:
        """Returns the change as JSON values that compare equal for equal changes."""
        return self.model_dump(mode="json", exclude_defaults=True)


def apply_listed_change(conn: Connection, actor: Actor, change: ListedChange) -> None:
    """Applies an imported roster change like a manual edit. Raises Refused if outdated."""
    if change.what == "entry":
        assert change.person is not None
        member_id = members.create_member(conn, actor, change.cell_id, change.person, approved=True)
        member_row = people.member_by_id(conn, member_id)
        if change.office and member_row and member_row.account_id:  # else the next list proposes it
            _set_office(conn, actor, member_id, change.office)
        return
    member = people.member_by_id(conn, change.member_id)
    if member is None or member.left_at is not None:
        raise Conflict("listed_change_outdated")
    match change.what:
        case "office":
            _set_office(conn, actor, member.id, change.office)
        case "contact":
            phone = change.phone or member.phone
            email = change.email or member.email
            _change(conn, actor, member, phone=phone, email=email)
            if change.email and member.control == "manages":  # a link may have gone astray
                back_in.end_misdirected_links(conn, member.account_id or "", actor.now)
        case "leave":
            _change(conn, actor, member, left_at=actor.today, left_reason=change.reason)
        case "move":
            assert change.person is not None
            if approvals.has_content(conn, change.cell_id):  # by now its own leaders must agree
                raise Conflict("listed_change_outdated")
            person = change.person.model_copy(update={"name": member.name, "phone": member.phone})
            _change(conn, actor, member, left_at=actor.today, left_reason="transferred")
            members.create_member(conn, actor, change.cell_id, person)


def _change(conn: Connection, actor: Actor, member: MemberRow, **values: object) -> None:
    names = MemberBody.model_fields.keys() - {*REQUEST_FIELDS, *RECORD_FIELDS}
    body = MemberBody.model_validate({name: getattr(member, name) for name in names} | values)
    members.change_member(conn, actor, member.id, body)


def _set_office(conn: Connection, actor: Actor, member_id: str, office: Office) -> None:
    """Sets a member's office in the cell. A new secretary replaces the current one."""
    member, cell = members.locked_member(conn, actor, member_id, None)
    roster = {row.account_id or "": row for row in people.current_members(conn, cell.id)}
    for role in people.roles_of(conn, roster):
        own = role.account_id == member.account_id
        ends = role.role != office if own else role.role == office == "secretary"
        if role.cell_id == cell.id and ends:
            members.end_role(conn, actor, role, roster[role.account_id].name, cell.name)
    if office:
        members.apply_role(conn, actor, member_id, office)
