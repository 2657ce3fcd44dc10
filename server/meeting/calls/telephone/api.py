"""HTTP handlers for the number to call and the members' codes."""

from server.accounts.identity.access_grants import TELEPHONE_CODE, prepare_grant
from server.base.errors import Conflict, NotFound
from server.base.model import Model
from server.http.call import Call
from server.meeting.calls.telephone import codes, queries
from server.session.law import telephone
from server.session.log.stages import ENDED
from server.store.accounts import people
from server.store.database import Connection


class TelephoneAccess(Model):
    offered: bool  # by both the installation and the session's rules
    number: str  # empty if the operator has set none
    has_code: bool


class TelephoneCodeFor(Model):
    member_id: str


class TelephoneCode(Model):
    code: str  # digits in groups


async def show_access(call: Call) -> TelephoneAccess:
    """Says whether the caller can attend this session by telephone."""
    services = call.services
    state = await services.session.state(call.path["session_id"])
    if not _takes_calls(call) or not telephone.allowed(state) or state.stage in ENDED:
        return TelephoneAccess(offered=False, number="", has_code=False)
    holders = await services.database.read(queries.members_with_code, state.session)
    number = services.config.gateway.telephone_number
    return TelephoneAccess(
        offered=True, number=number, has_code=call.principal.member_id in holders
    )


async def issue_own_code(call: Call) -> TelephoneCode:
    """Replaces the caller's code, which ends a call made with the old one."""
    return await _issue(call, call.member_id)


async def issue_code_for_member(call: Call[TelephoneCodeFor]) -> TelephoneCode:
    """Replaces the code of a member who is not on a call."""
    return await _issue(call, call.body.member_id)


async def _issue(call: Call, member_id: str) -> TelephoneCode:
    services = call.services
    state = await services.session.state(call.path["session_id"])
    if not _takes_calls(call):
        raise Conflict("telephones_off")
    person = state.person_of(member_id)
    if person is None:
        raise NotFound
    telephone.require_may_call(state, person)
    name = state.name(person)
    own = member_id == call.principal.member_id
    if state.members[person].call and not own:  # only the chair ends another member's call
        raise Conflict("telephone_code_in_use", name=name)

    def write(conn: Connection) -> str:
        cell = state.convened.cell_name
        member = people.member_by_id(conn, member_id)
        account_id = member.account_id if member else None
        if account_id and not own:
            prepare_grant(conn, TELEPHONE_CODE, call.actor, account_id, cell=cell)
        call.actor.audit(conn, "member.telephone_code", f"{name} ({cell})", account_id)
        return codes.issue(conn, services.keys, state.session, member_id)

    code = await services.database.write(write)
    return TelephoneCode(code=f"{code[:3]} {code[3:6]} {code[6:]}")


def _takes_calls(call: Call) -> bool:
    gateway = call.services.config.gateway
    return gateway.enabled and bool(gateway.exchanges)
