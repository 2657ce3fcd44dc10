"""Authorisation of requests: one check for each `Who`.

The checks read the database and trust no claim in a cookie. What a caller may not know
of answers 404; what they know of but may not touch answers 403.
"""

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime, timedelta

from server.base.access_scope import AccessScope, Cell
from server.base.errors import Forbidden, NotFound, NotSignedIn
from server.base.times import VIETNAM
from server.http import administrators
from server.http.routing import Route, Who
from server.http.step_up import playback_lifetime, step_up_lifetime
from server.store.accounts import assignments, permissions, scopes
from server.store.bodies.administration import ADMINISTRATORS
from server.store.bodies.tree import tree_on
from server.store.caller import Principal
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation.routing import recording_reader
from server.store.meeting.rehearsals import is_rehearsal

Path = dict[str, str]
Check = Callable[[CoreServices, Path, Principal, datetime], Awaitable[Principal]]


async def authorise(
    services: CoreServices, route: Route, path: Path, principal: Principal, now: datetime
) -> Principal:
    """The principal as the handler gets it. Raises NotSignedIn, Forbidden or NotFound."""
    principal = await CHECKS[route.who](services, path, principal, now)
    if is_rehearsal(path.get("session_id", "")) and not route.rehearsed:
        raise Forbidden("only_a_rehearsal")
    return principal


async def anyone(_s: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    return principal


async def password_given(
    _s: CoreServices, _path: Path, principal: Principal, _now: datetime
) -> Principal:
    if principal.kind != "account":
        raise NotSignedIn
    return principal


async def signed_in(
    _s: CoreServices, _path: Path, principal: Principal, _now: datetime
) -> Principal:
    if principal.kind != "account":
        raise NotSignedIn
    if not principal.complete:
        raise NotSignedIn("factor_missing")
    return principal


async def cell_member(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(s, path, principal, now)
    return await _in_cell(s, path["cell_id"], principal)


async def cell_leader(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await cell_member(s, path, principal, now)
    if not leads(principal, path["cell_id"]):
        raise Forbidden
    return principal


async def cell_keeper(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(s, path, principal, now)
    if await _administers(administrators.cell, s, path, principal, now):
        return principal
    return await cell_leader(s, path, principal, now)


async def participant(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal, standing = await _session_access(s, path, principal, now)
    if standing.shut_out:
        raise Forbidden(standing.shut_out)
    on_roster = standing.member_id is not None and standing.stage != "draft"
    if not on_roster and not standing.leads:
        raise NotFound
    return replace(principal, member_id=standing.member_id, cell_id=standing.cell_id)


async def counting_board(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await participant(s, path, principal, now)
    asked = path["session_id"], path["box"], principal.account_id or ""
    on_board = await s.database.read(permissions.is_on_board, *asked)
    if on_board is None:
        raise NotFound("box_unknown")
    if not on_board:
        raise Forbidden("box_board_only")
    return principal


async def signer(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
    try:
        return await participant(s, path, principal, now)
    except NotFound:
        asked = path["session_id"], principal.account_id or ""
        if not await s.database.read(permissions.is_former_signer, *asked):
            raise
    return replace(principal, member_id=None, cell_id=None)


async def session_leader(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal, standing = await _session_access(s, path, principal, now)
    if not standing.leads:
        if standing.member_id is not None and standing.stage != "draft":
            raise Forbidden
        raise NotFound
    if standing.shut_out:
        raise Forbidden(standing.shut_out)
    return replace(principal, member_id=standing.member_id, cell_id=standing.cell_id)


async def leader_of_member(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(s, path, principal, now)
    cell_id = await s.database.read(permissions.cell_of_member, path["member_id"])
    if cell_id is None:
        raise NotFound
    principal = await _in_cell(s, cell_id, principal)
    if not leads(principal, cell_id):
        raise Forbidden
    return principal


async def keeper_of_member(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    return await _or_administrator(leader_of_member, s, path, principal, now)


async def _or_administrator(
    otherwise: Check, s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(s, path, principal, now)
    if await _administers(administrators.member, s, path, principal, now):
        return principal
    return await otherwise(s, path, principal, now)


async def officer(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
    principal = await signed_in(s, path, principal, now)
    if not any(role == "officer" for role, _ in principal.roles):
        raise Forbidden
    return principal


async def body_overseer(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await officer(s, path, principal, now)
    await s.database.read(_is_own_body, principal, path["body_id"], now)
    return principal


async def body_officer(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await officer(s, path, principal, now)
    own = await s.database.read(_is_own_body, principal, path["body_id"], now)
    _require_access(own, "body_of_others")
    return principal


def _is_own_body(conn: Connection, principal: Principal, body_id: str, now: datetime) -> bool:
    """False for a body below the officer's. Raises NotFound for any other."""
    tree = tree_on(conn, now.astimezone(VIETNAM).date())
    own, below = scopes.bodies_overseen(conn, tree, principal.account_id or "")
    if body_id not in own | below:
        raise NotFound
    return body_id in own


def _officer_of_cell(may: Callable[[AccessScope, Cell], bool], otherwise: str) -> Check:
    async def check(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
        principal = await officer(s, path, principal, now)
        cell, today = (path["peer_id"], path["cell_id"]), now.astimezone(VIETNAM).date()
        scope = await s.database.read(scopes.access_scope, principal.account_id or "", today, cell)
        _require_access(may(scope, cell) if scope.knows_cell(cell) else None, otherwise)
        return principal

    return check


follower = _officer_of_cell(AccessScope.covers_cell, "dossier_of_others")
assigned = _officer_of_cell(AccessScope.assigned_to, "cell_of_others")


def _reader(in_body: bool) -> Check:
    async def check(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
        principal = await officer(s, path, principal, now)
        asked = principal.account_id or "", path["session_id"], now.astimezone(VIETNAM).date()
        if (access := await s.database.read(assignments.session_access, *asked)) is None:
            raise NotFound
        _require_access(access.readable, "dossier_of_others")
        _require_access(access.in_own_body or not in_body, "body_of_others")
        return principal

    return check


reader = _reader(in_body=False)


async def granter(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
    principal = await signed_in(s, path, principal, now)
    if not is_any_administrator(principal):
        principal = await officer(s, path, principal, now)
    asked = principal.account_id or "", path["grant_id"], now.astimezone(VIETNAM).date()
    _require_access(await s.database.read(assignments.may_grant, *asked), "grant_of_others")
    return principal


def _require_access(may: bool | None, otherwise: str) -> None:
    """Raises NotFound if `may` is None (no such object), Forbidden if it is false."""
    if may is None:
        raise NotFound
    if not may:
        raise Forbidden(otherwise)


async def administrator(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(s, path, principal, now)
    if not is_administrator(principal):
        raise Forbidden
    return principal


async def any_administrator(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> Principal:
    principal = await signed_in(s, path, principal, now)
    if not is_any_administrator(principal):
        raise Forbidden
    return principal


def _administrator_of(manages: administrators.Manages) -> Check:
    async def check(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
        principal = await any_administrator(s, path, principal, now)
        if not await _administers(manages, s, path, principal, now):
            raise NotFound
        return principal

    return check


async def _administers(
    manages: administrators.Manages, s: CoreServices, path: Path, who: Principal, now: datetime
) -> bool:
    asked = who.account_id or "", path, now.astimezone(VIETNAM).date()
    return is_any_administrator(who) and await s.database.read(manages, *asked)


async def require_step_up(s: CoreServices, principal: Principal, now: datetime) -> Principal:
    """Returns the principal. Raises Forbidden unless the second factor is recent."""
    return _require_step_up(principal, now, await s.database.read(step_up_lifetime, now))


def _with_step_up(check: Check, lasts: Callable[[Connection, datetime], timedelta]) -> Check:
    """Extend `check` to require a second factor given within `lasts`."""

    async def both(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
        principal = await check(s, path, principal, now)
        return _require_step_up(principal, now, await s.database.read(lasts, now))

    return both


def _require_step_up(principal: Principal, now: datetime, lasts: timedelta) -> Principal:
    if principal.stepped_up_at is None or now - principal.stepped_up_at > lasts:
        raise Forbidden("step_up_needed")
    return principal


async def recorder(
    _s: CoreServices, _path: Path, principal: Principal, _now: datetime
) -> Principal:
    if principal.kind != "recorder":
        raise NotSignedIn
    return principal


async def worker(_s: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    if principal.kind != "worker":
        raise NotSignedIn
    return principal


def _peer_of_kind(*kinds: str) -> Check:
    async def check(
        _s: CoreServices, _path: Path, principal: Principal, _now: datetime
    ) -> Principal:
        if principal.kind != "peer":
            raise NotSignedIn("peer_unknown")
        if principal.peer_kind not in kinds:
            raise Forbidden("peer_role")
        return principal

    return check


async def witness(s: CoreServices, path: Path, principal: Principal, now: datetime) -> Principal:
    """The session's own committee. Any other peer is not even told whether the session exists."""
    if principal.kind != "peer":
        raise NotSignedIn("peer_unknown")
    if principal.peer_kind != "committee" or s.config.installation_kind != "cell":
        raise NotFound
    today = now.astimezone(VIETNAM).date()
    if await s.database.read(recording_reader, path["session_id"], today) != principal.peer_id:
        raise NotFound
    return principal


async def metrics(_s: CoreServices, _path: Path, principal: Principal, _now: datetime) -> Principal:
    if principal.kind != "metrics":
        raise NotSignedIn
    return principal


def leads(principal: Principal, cell_id: str) -> bool:
    return any((role, cell_id) in principal.roles for role in permissions.LEADERS)


def is_administrator(principal: Principal) -> bool:
    return ("administrator", None) in principal.roles


def is_any_administrator(principal: Principal) -> bool:
    """Of the installation or of a body."""
    return any(role in ADMINISTRATORS for role, _ in principal.roles)


async def _in_cell(s: CoreServices, cell_id: str, principal: Principal) -> Principal:
    assert principal.account_id is not None
    member_id = await s.database.read(permissions.member_in, principal.account_id, cell_id)
    if member_id is None:
        raise NotFound
    return replace(principal, member_id=member_id, cell_id=cell_id)


async def _session_access(
    s: CoreServices, path: Path, principal: Principal, now: datetime
) -> tuple[Principal, permissions.SessionRelation]:
    principal = await signed_in(s, path, principal, now)
    assert principal.account_id is not None
    found = await s.database.read_batched(
        permissions.session_relations, (path["session_id"], principal.account_id)
    )
    if found is None:
        raise NotFound
    return principal, found


CHECKS: dict[Who, Check] = {
    Who.ANYONE: anyone,
    Who.PASSWORD_GIVEN: password_given,
    Who.SIGNED_IN: signed_in,
    Who.WATCHING: _with_step_up(signed_in, playback_lifetime),
    Who.CELL_MEMBER: cell_member,
    Who.CELL_LEADER: cell_leader,
    Who.CELL_KEEPER: cell_keeper,
    Who.PARTICIPANT: participant,
    Who.PARTICIPANT_STEPPED_UP: _with_step_up(participant, step_up_lifetime),
    Who.COUNTING_BOARD: counting_board,
    Who.SIGNER: signer,
    Who.SIGNER_STEPPED_UP: _with_step_up(signer, step_up_lifetime),
    Who.SESSION_LEADER: session_leader,
    Who.SESSION_LEADER_STEPPED_UP: _with_step_up(session_leader, step_up_lifetime),
    Who.SESSION_LEADER_WATCHING: _with_step_up(session_leader, playback_lifetime),
    Who.LEADER_OF_MEMBER: leader_of_member,
    Who.SECRETARY_OF_MEMBER: leader_of_member,
    Who.KEEPER_OF_MEMBER: keeper_of_member,
    Who.INVITER_OF_MEMBER: keeper_of_member,
    Who.OFFICER: officer,
    Who.BODY_OVERSEER: body_overseer,
    Who.BODY_OFFICER: body_officer,
    Who.BODY_OFFICER_STEPPED_UP: _with_step_up(body_officer, step_up_lifetime),
    Who.FOLLOWER: follower,
    Who.CELL_OVERSEER: _officer_of_cell(AccessScope.sees_any_figures, "dossier_of_others"),
    Who.ASSIGNED_STEPPED_UP: _with_step_up(assigned, step_up_lifetime),
    Who.READER: reader,
    Who.READER_IN_BODY: _reader(in_body=True),
    Who.READER_STEPPED_UP: _with_step_up(reader, step_up_lifetime),
    Who.READER_WATCHING: _with_step_up(reader, playback_lifetime),
    Who.GRANTER_STEPPED_UP: _with_step_up(granter, step_up_lifetime),
    Who.ADMINISTRATOR: administrator,
    Who.ADMINISTRATOR_STEPPED_UP: _with_step_up(administrator, step_up_lifetime),
    Who.ANY_ADMINISTRATOR: any_administrator,
    Who.ANY_ADMINISTRATOR_STEPPED_UP: _with_step_up(any_administrator, step_up_lifetime),
    Who.ADMINISTRATOR_OF_BODY: _administrator_of(administrators.body),
    Who.ADMINISTRATOR_OF_BODY_STEPPED_UP: _with_step_up(
        _administrator_of(administrators.body), step_up_lifetime
    ),
    Who.ADMINISTRATOR_OF_CELL: _administrator_of(administrators.cell),
    Who.ADMINISTRATOR_OF_MEMBER_STEPPED_UP: _with_step_up(
        _administrator_of(administrators.member), step_up_lifetime
    ),
    Who.ADMINISTRATOR_OF_STAFF_STEPPED_UP: _with_step_up(
        _administrator_of(administrators.staff), step_up_lifetime
    ),
    Who.RECORDER: recorder,
    Who.WORKER: worker,
    Who.PEER: _peer_of_kind("cell"),
    Who.LOWER_COMMITTEE: _peer_of_kind("lower_committee"),
    Who.PEER_BELOW: _peer_of_kind("cell", "lower_committee"),
    Who.WITNESS: witness,
    Who.METRICS: metrics,
}
