"""Need-to-know access control for officers.

These handlers assign officers to cells, manage temporary grants for other cells, and
record the purpose for which a recording is opened.
"""

from collections import defaultdict
from collections.abc import Collection
from datetime import date, datetime, timedelta

from server.accounts.access.models import (
    AskBody,
    CellFollowed,
    DecisionBody,
    Followers,
    FollowersBody,
    Grant,
    Grants,
    OfficerListed,
    PurposeBody,
)
from server.accounts.identity import second_person
from server.base.access_scope import Cell, state_of_grant
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.names import name_order, title_order
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.http.authenticate import playback_lifetime
from server.http.call import Call
from server.store.accounts import assignments as store
from server.store.accounts.assignments import NamedGrant
from server.store.accounts.rulings import rules_on
from server.store.bodies.tree import body_of_cell, tree_on
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation.peers import lock_peer

PURPOSE_MIN = 3  # characters


async def list_followers(call: Call) -> Followers:
    return await call.services.database.read(_followers, call.actor)


def _followers(conn: Connection, actor: Actor) -> Followers:
    """Lists the cells and officers of the bodies that the actor administers."""
    scope = store.administered(conn, actor.required_account_id, actor.today)
    tree = tree_on(conn, actor.today)
    staff = store.officers_by_body(conn, tree)

    def describe_cell(cell: Cell, name: str) -> CellFollowed:
        peer_id, cell_id = cell
        body_id = scope.placements.body_of(cell)
        cell_assignments = scope.assigned.get(cell, {})
        return CellFollowed(
            peer_id=peer_id,
            cell_id=cell_id,
            name=name,
            body_id=body_id,
            body_name=tree.bodies[body_id].name if body_id in tree.bodies else "",
            revision=_followers_revision(cell_assignments),
            officers=[
                OfficerListed(account_id=id_, name=who, officer=id_ in staff.get(body_id, {}))
                for id_, who in sorted(
                    cell_assignments.items(), key=lambda pair: name_order(pair[1])
                )
            ],
        )

    bodies_of = defaultdict[tuple[str, str], list[str]](list)
    for body_id in filter(scope.oversees_body, staff):
        for officer in staff[body_id].items():
            bodies_of[officer].append(body_id)
    cells = [
        describe_cell(*entry) for entry in store.cells_where(conn, scope, scope.oversees).items()
    ]
    officers = [
        OfficerListed(account_id=officer_id, name=name, body_ids=bodies)
        for (officer_id, name), bodies in bodies_of.items()
    ]
    return Followers(
        cells=sorted(cells, key=lambda cell: title_order(cell.name)),
        officers=sorted(officers, key=lambda officer: name_order(officer.name)),
    )


def _followers_revision(officers: Collection[str]) -> str:
    return revision_of(sorted(officers))


async def assign_followers(call: Call[FollowersBody]) -> Followers:
    """Assigns officers to a cell. An empty list gives access to all officers of its body."""
    cell = (call.body.peer_id, call.body.cell_id)
    chosen_officers = call.body.officers
    actor = call.actor

    def write(conn: Connection) -> Followers:
        scope = store.administered(conn, actor.required_account_id, actor.today, cell)
        name = store.cell_name(conn, cell)
        if name is None or not scope.oversees(cell):
            raise NotFound
        body_id = scope.placements.body_of(cell)
        officer_names = store.officers_of(conn, body_id, actor.today)
        lock_peer(conn, call.body.peer_id)
        cell_assignments = store.assigned(conn, actor.today, cell).get(cell, {})
        current = _followers_revision(cell_assignments)
        require_revision(call.body.revision, current)
        if set(chosen_officers) - officer_names.keys():
            raise BadInput("not_an_officer")
        change = {"cell": list(cell), "officers": chosen_officers, "revision": current}
        # A cell without assigned officers is open to all officers of its body.
        officers_before = set(cell_assignments or officer_names)
        officers_after = set(chosen_officers or officer_names)
        actor_ids = second_person.people_behind(conn, actor.required_account_id)
        beneficiary_id = min((officers_after - officers_before) & actor_ids, default="")
        if beneficiary_id and second_person.deciders(
            conn, "", actor.account_id, beneficiary_id, body_id=body_id
        ):
            names = ", ".join(officer_names[officer] for officer in chosen_officers)
            subject = say(
                "approval.assignment", cell=name, names=names or say("approval.everybody")
            )
            second_person.ask(
                conn, actor, "assignment", beneficiary_id, "", change, subject, body_id
            )
            return _followers(conn, actor).model_copy(update={"awaits_approval": True})
        apply_assignment(conn, actor, list(cell), chosen_officers, current)
        return _followers(conn, actor)

    return await call.services.database.write(write)


def apply_assignment(
    conn: Connection, actor: Actor, cell: list[str], officers: list[str], revision: str
) -> None:
    """Stores a cell's officers. Raises Conflict if they have changed since `revision`."""
    peer_id, cell_id = cell
    key = (peer_id, cell_id)
    officer_names = store.officers_of(conn, body_of_cell(conn, key, actor.today), actor.today)
    lock_peer(conn, peer_id)
    before = store.assigned(conn, actor.today, key).get(key, {})
    if _followers_revision(before) != revision or set(officers) - officer_names.keys():
        raise Conflict("approval_outdated")
    store.assign(conn, key, officers, actor.now)
    name = store.cell_name(conn, key) or ""
    name_list = ", ".join(officer_names[id_] for id_ in officers)
    for account_id in sorted(set(before) ^ set(officers)) or [""]:
        actor.audit(
            conn, "followers.assign", f"{name}: {name_list}" if name_list else name, account_id
        )


async def list_grants(call: Call) -> Grants:
    """Lists temporary access grants: the caller's, and those to cells they oversee or manage."""
    return await call.services.database.read(_grants, call)


def _grants(conn: Connection, call: Call) -> Grants:
    me = call.account_id
    today = call.actor.today
    officer = store.access_scope(conn, me, today)
    admin = store.administered(conn, me, today)
    rows = store.grants(conn, officer, admin)
    tree = tree_on(conn, today)
    names = store.cell_names(conn, {(row.peer_id, row.cell_id) for row in rows})
    staff = store.officers_by_body(conn, tree)
    grant_views = []
    for row in rows:
        cell = (row.peer_id, row.cell_id)
        is_own_grant = row.account_id == me
        grant = _grant(row, names.get(cell, ""), today, not is_own_grant)
        if not is_own_grant:
            body_id = (admin if admin.oversees(cell) else officer).placements.body_of(cell)
            bodies = [id_ for id_ in tree.chain(body_id) if row.account_id in staff.get(id_, ())]
            if bodies and bodies[0] != body_id:
                grant = grant.model_copy(update={"from_body": tree.bodies[bodies[0]].name})
        elif grant.state == "running" and not officer.covers_session(cell, row.session_id):
            # The grant lapsed with a move, although its last day has not passed.
            grant = grant.model_copy(update={"state": "ended"})
        grant_views.append(grant)
    return Grants(grants=grant_views, most_days=_max_grant_days(conn, today))


def _max_grant_days(conn: Connection, today: date) -> int:
    return rules_on(conn, today).number("reading.grant_days")


def _grant(row: NamedGrant, cell_name: str, today: date, may_decide: bool) -> Grant:
    is_decided = row.decided_at is not None
    state = "ended" if row.ended_at else state_of_grant(is_decided, row.until, today)
    return Grant(
        id=row.id,
        cell_name=cell_name,
        session_id=row.session_id,
        title=row.title or "",
        starts_at=row.starts_at,
        name=row.name,
        purpose=row.purpose,
        asked_at=row.asked_at,
        state=state,
        until=row.until,
        decided_by=row.decider or "",
        to_decide=may_decide and not is_decided,
        to_end=may_decide and state == "running",
        ended_at=row.ended_at,
    )


def _require_purpose(purpose: str) -> str:
    if len(purpose) < PURPOSE_MIN:
        raise BadInput("purpose_missing", least=PURPOSE_MIN)
    return purpose


async def request_grant(call: Call[AskBody]) -> Grants:
    """Requests temporary access to a session or cell to which the officer is not assigned."""
    body = call.body
    actor = call.actor
    purpose = _require_purpose(call.body.purpose)
    me = actor.required_account_id

    def write(conn: Connection) -> Grants:
        cell, starts_at = _load_request_target(conn, body)
        scope = store.access_scope(conn, me, actor.today, cell)
        name = store.cell_name(conn, cell)
        known = scope.knows_session(cell, starts_at) if starts_at else scope.oversees(cell)
        if name is None or not known:
            raise NotFound
        if scope.covers_session(cell, body.session_id, starts_at):
            raise Conflict("grant_not_needed")
        values = {"peer_id": cell[0], "cell_id": cell[1], "session_id": body.session_id}
        if store.has_pending_request(conn, me, values):
            raise Conflict("grant_waiting")
        request = {"purpose": purpose, "account_id": me, "asked_at": actor.now}
        store.request_grant(conn, {"id": actor.new_id(), **values, **request})
        actor.audit(conn, "grant.ask", f"{name}: {purpose}")
        return _grants(conn, call)

    return await call.services.database.write(write)


def _load_request_target(conn: Connection, body: AskBody) -> tuple[Cell, datetime | None]:
    """Returns the requested cell and the session's start time, if any. Raises NotFound."""
    if not body.session_id:
        return (body.peer_id, body.cell_id), None
    if (location := store.locate(conn, body.session_id)) is None:
        raise NotFound
    return location


async def decide_grant(call: Call[DecisionBody]) -> Grants:
    """Approves an access request until the end of the given day, or refuses it."""
    grant_id = call.path["grant_id"]
    until = call.body.until
    actor = call.actor

    def write(conn: Connection) -> Grants:
        max_days = _max_grant_days(conn, actor.today)
        if until and not actor.today <= until <= actor.today + timedelta(days=max_days):
            raise BadInput("grant_until", most=max_days)
        if not store.decide_grant(conn, grant_id, actor.required_account_id, until, actor.now):
            raise Conflict("grant_decided")
        account_id, requester, cell = store.grant_requester(conn, grant_id)
        subject = f"{requester}, {store.cell_name(conn, cell) or ''}"
        subject += f", {until:%d/%m/%Y}" if until else ""
        actor.audit(conn, "grant.give" if until else "grant.refuse", subject, account_id)
        return _grants(conn, call)

    return await call.services.database.write(write)


async def revoke_grant(call: Call) -> Grants:
    """Revokes an access grant early. The holder's next request fails, even during playback."""
    grant_id = call.path["grant_id"]
    actor = call.actor

    def write(conn: Connection) -> Grants:
        if not store.end_grant(conn, grant_id, actor.today, actor.now):
            raise Conflict("grant_not_running")
        account_id, requester, cell = store.grant_requester(conn, grant_id)
        actor.audit(
            conn, "grant.end", f"{requester}, {store.cell_name(conn, cell) or ''}", account_id
        )
        return _grants(conn, call)

    return await call.services.database.write(write)


async def state_purpose(call: Call[PurposeBody]) -> Done:
    """Stores the caller's purpose for viewing a recording, which each opening then logs."""
    values = {
        "session_id": call.path["session_id"],
        "account_id": call.principal.account_id,
        "purpose": _require_purpose(call.body.purpose),
        "stated_at": call.now,
    }
    await call.services.database.write(store.state_purpose, values)
    return Done()


async def stated_purpose(call: Call) -> str:
    """Returns the caller's purpose for viewing the recording, or "": stating one is optional."""

    def read(conn: Connection) -> str:
        since = call.now - playback_lifetime(conn, call.now)
        return store.purpose(conn, call.path["session_id"], call.account_id, since)

    return await call.services.database.read(read)
