"""Authorisation of requests: one check for each kind of caller that a route can require.

The checks read the database and trust no claim in a cookie. The status is 404 if the caller may
not know that the object exists, and otherwise 403.
"""

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime

from server.base.access_scope import AccessScope, Cell
from server.base.errors import Forbidden, NotFound, NotSignedIn
from server.base.times import VIETNAM
from server.http import administrators, idle_lock
from server.http.authenticate import playback_lifetime, step_up_lifetime
from server.http.routing import Route, StepUp, Who
from server.http.services import Services
from server.session.log.stages import ENDED
from server.store.accounts import assignments, paper_access, permissions, scopes
from server.store.bodies.administration import ADMINISTRATORS
from server.store.bodies.tree import tree_on
from server.store.caller import Principal
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation.routing import recording_reader
from server.store.meeting.convening import session_by_id
from server.store.meeting.rehearsals import is_rehearsal

Path = dict[str, str]
Check = Callable[[CoreServices, Path, Principal, datetime], Awaitable[Principal]]


async def authorise(
    services: CoreServices, route: Route, path: Path, principal: Principal, now: datetime
) -> Principal:
    """Checks the route's permission, and returns the principal for the handler.

    Raises NotSignedIn, Forbidden or NotFound.
    """
    if principal.locked:
        principal = await _check_locked(services, route, path, principal, now)
    else:
        principal = await CHECKS[route.who](services, path, principal, now)
    if route.step_up:
        await require_step_up(services, principal, now, route.step_up)
    if is_rehearsal(path.get("session_id", "")) and not route.rehearsed:
        raise Forbidden("only_a_rehearsal")
    return principal


async def _check_locked(
    core: CoreServices, route: Route, path: Path, principal: Principal, now: datetime
) -> Principal:
    check = CHECKS[route.who]
    restricted = idle_lock.restrict(route, principal)
    try:
        return await check(core, path, restricted, now)
    except Forbidden, NotFound:
        await check(core, path, principal, now)  # raises if unlocking would not help
        raise Forbidden("sign_in_locked") from None


async def anyone(_: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    return principal


async def password_given(
    _: CoreServices, _path: Path, principal: Principal, _now: datetime
) -> Principal:
    if principal.kind != "account":
        raise NotSignedIn
    return principal


async def signed_in(
    _: CoreServices, _path: Path, principal: Principal, _now: datetime
) -> Principal:
    if principal.kind != "account":
        raise NotSignedIn
    if not principal.complete:
        raise NotSignedIn("factor_missing")
    return principal


async def cell_member(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(core, path, principal, now)
    return await _in_cell(core, path["cell_id"], principal)


async def cell_leader(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await cell_member(core, path, principal, now)
    if not leads(principal, path["cell_id"]):
        raise Forbidden
    return principal


async def cell_keeper(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(core, path, principal, now)
    if await _administers(administrators.cell, core, path, principal, now):
        return principal
    return await cell_leader(core, path, principal, now)


async def participant(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal, standing = await _session_access(core, path, principal, now)
    if standing.shut_out:
        raise Forbidden(standing.shut_out)
    if not standing.may_read:
        raise NotFound
    return replace(principal, member_id=standing.member_id, cell_id=standing.cell_id)


async def paper_reader(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(core, path, principal, now)
    lookup = principal.required_account_id, path["paper_id"]
    if not await core.database.read(paper_access.readable, *lookup):
        raise NotFound("paper_gone")
    return principal


async def counting_board(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await participant(core, path, principal, now)
    lookup = path["session_id"], path["box"], principal.required_account_id
    on_board = await core.database.read(permissions.is_on_board, *lookup)
    if on_board is None:
        raise NotFound("box_unknown")
    if not on_board:
        raise Forbidden("box_board_only")
    return principal


async def signer(core: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
    try:
        return await participant(core, path, principal, now)
    except NotFound:
        lookup = path["session_id"], principal.required_account_id
        if not await core.database.read(permissions.is_former_signer, *lookup):
            raise
    return replace(principal, member_id=None, cell_id=None)


async def session_leader(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal, standing = await _session_access(core, path, principal, now)
    if not standing.leads:
        if standing.member_id is not None and standing.stage != "draft":
            raise Forbidden
        raise NotFound
    if standing.shut_out:
        raise Forbidden(standing.shut_out)
    return replace(principal, member_id=standing.member_id, cell_id=standing.cell_id)


async def minutes_reader(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal, standing = await _session_access(core, path, principal, now)
    ended = standing.stage in ENDED
    if ended and standing.member_id and not standing.leads and path["form"] in ("html", "pdf"):
        assert isinstance(core, Services)
        state = await core.session.state(path["session_id"])
        person = state.person_of(standing.member_id)
        if person and person in (state.chair, state.secretary):
            return await participant(core, path, principal, now)
    return await session_leader(core, path, principal, now)


async def group_head(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await participant(core, path, principal, now)
    session = await core.database.read(session_by_id, path["session_id"])
    if session and session.round and session.chair_id == principal.member_id:
        return principal
    return await session_leader(core, path, principal, now)


async def leader_of_member(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(core, path, principal, now)
    cell_id = await core.database.read(permissions.cell_of_member, path["member_id"])
    if cell_id is None:
        raise NotFound
    principal = await _in_cell(core, cell_id, principal)
    if not leads(principal, cell_id):
        raise Forbidden
    return principal


async def keeper_of_member(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    return await _or_administrator(leader_of_member, core, path, principal, now)


async def _or_administrator(
    otherwise: Check, core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(core, path, principal, now)
    if await _administers(administrators.member, core, path, principal, now):
        return principal
    return await otherwise(core, path, principal, now)


async def officer(core: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
    principal = await signed_in(core, path, principal, now)
    if not any(role == "officer" for role, _ in principal.roles):
        raise Forbidden
    return principal


async def body_overseer(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await officer(core, path, principal, now)
    await core.database.read(_is_own_body, principal, path["body_id"], now)
    return principal


async def body_officer(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await officer(core, path, principal, now)
    own = await core.database.read(_is_own_body, principal, path["body_id"], now)
    _require_access(own, "body_of_others")
    return principal


def _is_own_body(conn: Connection, principal: Principal, body_id: str, now: datetime) -> bool:
    """Returns True for the caller's own Party body, False for one below; else raises NotFound."""
    tree = tree_on(conn, now.astimezone(VIETNAM).date())
    own, below = scopes.bodies_overseen(conn, tree, principal.required_account_id)
    if body_id not in own | below:
        raise NotFound
    return body_id in own


def _officer_of_cell(may: Callable[[AccessScope, Cell], bool], otherwise: str) -> Check:
    async def check(
        core: CoreServices, path: Path, principal: Principal, now: datetime
    ) -> Principal:
        principal = await officer(core, path, principal, now)
        cell = (path["peer_id"], path["cell_id"])
        today = now.astimezone(VIETNAM).date()
        scope = await core.database.read(
            scopes.access_scope, principal.required_account_id, today, cell
        )
        _require_access(may(scope, cell) if scope.knows_cell(cell) else None, otherwise)
        return principal

    return check


follower = _officer_of_cell(AccessScope.covers_cell, "dossier_of_others")
assigned = _officer_of_cell(AccessScope.assigned_to, "cell_of_others")


def _reader(in_body: bool) -> Check:
    async def check(
        core: CoreServices, path: Path, principal: Principal, now: datetime
    ) -> Principal:
        principal = await officer(core, path, principal, now)
        lookup = principal.required_account_id, path["session_id"], now.astimezone(VIETNAM).date()
        if (access := await core.database.read(assignments.session_access, *lookup)) is None:
            raise NotFound
        _require_access(access.readable, "dossier_of_others")
        _require_access(access.in_own_body or not in_body, "body_of_others")
        return principal

    return check


reader = _reader(in_body=False)


async def granter(core: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
    principal = await signed_in(core, path, principal, now)
    if not is_any_administrator(principal):
        principal = await officer(core, path, principal, now)
    lookup = principal.required_account_id, path["grant_id"], now.astimezone(VIETNAM).date()
    _require_access(await core.database.read(assignments.may_grant, *lookup), "grant_of_others")
    return principal


def _require_access(may: bool | None, otherwise: str) -> None:
    """Raises NotFound if `may` is None (no such object), Forbidden if it is false."""
    if may is None:
        raise NotFound
    if not may:
        raise Forbidden(otherwise)


async def administrator(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(core, path, principal, now)
    if not is_administrator(principal):
        raise Forbidden
    return principal


async def any_administrator(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(core, path, principal, now)
    if not is_any_administrator(principal):
        raise Forbidden
    return principal


def _administrator_of(manages: administrators.Manages) -> Check:
    async def check(
        core: CoreServices, path: Path, principal: Principal, now: datetime
    ) -> Principal:
        principal = await any_administrator(core, path, principal, now)
        if not await _administers(manages, core, path, principal, now):
            raise NotFound
        return principal

    return check


async def _administers(
    manages: administrators.Manages, core: CoreServices, path: Path, who: Principal, now: datetime
) -> bool:
    lookup = who.required_account_id, path, now.astimezone(VIETNAM).date()
    return is_any_administrator(who) and await core.database.read(manages, *lookup)


async def require_step_up(
    core: CoreServices, principal: Principal, now: datetime, step_up: StepUp = StepUp.RECENT
) -> Principal:
    """Returns the principal. Raises Forbidden unless the second factor is recent enough."""
    lifetime = playback_lifetime if step_up is StepUp.PLAYBACK else step_up_lifetime
    lasts = await core.database.read(lifetime, now)
    if principal.stepped_up_at is None or now - principal.stepped_up_at > lasts:
        raise Forbidden("step_up_needed")
    return principal


async def recorder(_: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    if principal.kind != "recorder":
        raise NotSignedIn
    return principal


async def gateway(_: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    if principal.kind != "gateway":
        raise NotSignedIn
    return principal


async def worker(_: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    if principal.kind != "worker":
        raise NotSignedIn
    return principal


def _peer_of_kind(*kinds: str) -> Check:
    async def check(
        _: CoreServices, _path: Path, principal: Principal, _now: datetime
    ) -> Principal:
        if principal.kind != "peer":
            raise NotSignedIn("peer_unknown")
        if principal.peer_kind not in kinds:
            raise Forbidden("peer_role")
        return principal

    return check


async def own_committee(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    """Admits only the installation of the upper committee that oversees the session.

    Other installations do not learn whether the session exists.
    """
    if principal.kind != "peer":
        raise NotSignedIn("peer_unknown")
    if principal.peer_kind != "committee" or core.config.installation_kind != "cell":
        raise NotFound
    today = now.astimezone(VIETNAM).date()
    if await core.database.read(recording_reader, path["session_id"], today) != principal.peer_id:
        raise NotFound
    return principal


async def metrics(_: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    if principal.kind != "metrics":
        raise NotSignedIn
    return principal


def leads(principal: Principal, cell_id: str) -> bool:
    return cell_id in cells_led_by(principal)


def cells_led_by(principal: Principal) -> frozenset[str]:
    return frozenset(cell for role, cell in principal.roles if cell and role in permissions.LEADERS)


def is_administrator(principal: Principal) -> bool:
    return ("administrator", None) in principal.roles


def is_any_administrator(principal: Principal) -> bool:
    """Returns whether the caller administers the installation or any Party body."""
    return any(role in ADMINISTRATORS for role, _ in principal.roles)


async def _in_cell(core: CoreServices, cell_id: str, principal: Principal) -> Principal:
    account_id = principal.required_account_id
    member_id = await core.database.read(permissions.member_in, account_id, cell_id)
    if member_id is None:
        raise NotFound
    return replace(principal, member_id=member_id, cell_id=cell_id)


async def _session_access(
    core: CoreServices, path: Path, principal: Principal, now: datetime
) -> tuple[Principal, permissions.SessionRelation]:
    principal = await signed_in(core, path, principal, now)
    lookup = path["session_id"], principal.required_account_id, principal.roles
    relation = await core.database.read_batched(permissions.session_relations, lookup)
    if relation is None:
        raise NotFound
    return principal, relation


CHECKS: dict[Who, Check] = {
    Who.ANYONE: anyone,
    Who.PASSWORD_GIVEN: password_given,
    Who.SIGNED_IN: signed_in,
    Who.CELL_MEMBER: cell_member,
    Who.CELL_LEADER: cell_leader,
    Who.CELL_KEEPER: cell_keeper,
    Who.PARTICIPANT: participant,
    Who.PAPER_READER: paper_reader,
    Who.COUNTING_BOARD: counting_board,
    Who.SIGNER: signer,
    Who.SESSION_LEADER: session_leader,
    Who.MINUTES_READER: minutes_reader,
    Who.GROUP_HEAD: group_head,
    Who.LEADER_OF_MEMBER: leader_of_member,
    Who.SECRETARY_OF_MEMBER: leader_of_member,
    Who.KEEPER_OF_MEMBER: keeper_of_member,
    Who.INVITER_OF_MEMBER: keeper_of_member,
    Who.OFFICER: officer,
    Who.BODY_OVERSEER: body_overseer,
    Who.BODY_OFFICER: body_officer,
    Who.FOLLOWER: follower,
    Who.CELL_OVERSEER: _officer_of_cell(AccessScope.sees_any_figures, "dossier_of_others"),
    Who.ASSIGNED: assigned,
    Who.READER: reader,
    Who.READER_IN_BODY: _reader(in_body=True),
    Who.GRANTER: granter,
    Who.ADMINISTRATOR: administrator,
    Who.ANY_ADMINISTRATOR: any_administrator,
    Who.ADMINISTRATOR_OF_BODY: _administrator_of(administrators.body),
    Who.ADMINISTRATOR_OF_CELL: _administrator_of(administrators.cell),
    Who.ADMINISTRATOR_OF_MEMBER: _administrator_of(administrators.member),
    Who.ADMINISTRATOR_OF_STAFF: _administrator_of(administrators.staff),
    Who.RECORDER: recorder,
    Who.GATEWAY: gateway,
    Who.WORKER: worker,
    Who.PEER: _peer_of_kind("cell"),
    Who.LOWER_COMMITTEE: _peer_of_kind("lower_committee"),
    Who.PEER_BELOW: _peer_of_kind("cell", "lower_committee"),
    Who.OWN_COMMITTEE: own_committee,
    Who.METRICS: metrics,
}
