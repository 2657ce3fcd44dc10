"""Calls the routes as each kind of caller and compares who gets in with the route table."""

import datetime as dt
import json
import re
from collections.abc import AsyncIterator, Collection, Iterable
from dataclasses import replace
from pathlib import Path
from typing import Any

import httpx
import pytest
import pytest_asyncio
from starlette.routing import compile_path
from structlog.testing import capture_logs

import server.app
from server.base.errors import Refused
from server.base.keys import Keyring
from server.http.authenticate import worker_key
from server.http.dispatch import validate_body
from server.http.peer_signatures import signed_headers
from server.http.routing import PEERS, Route, StepUp, Who
from server.http.security_events import carries_ballots
from server.routes import ROUTES
from server.session.law.requests import ProposeMotion
from server.store.columns import whole_schema
from server.store.database import Connection
from server.store.federation.dispatch_envelopes import digest
from server.store.tables import accounts as accounts_tables
from server.store.tables import meeting as meeting_tables
from server.store.tables import people as people_tables
from server.store.tables.access import cell_officer, reading_grant
from server.store.tables.federation import peer
from server.store.tables.oversight import followed
from tests.server.route_walk import (
    NOT_ALLOWED,
    OUTSIDE,
    REACHED,
    fill,
    headers_of,
    reached,
    status_of,
    walking,
)
from tests.support.installations import pair_for
from tests.support.people import add_role
from tests.support.settings import GATEWAY_ON
from tests.support.site import ORIGIN, Browser, Site
from voting.signing import to_base64url

pytestmark = [pytest.mark.asyncio(loop_scope="module"), pytest.mark.core]

# Our own cell is "a"; "b" is its sibling, "c" belongs to another committee.
LEADERS = {"secretary", "deputy"}
ADMINISTRATORS = {"administrator", "stale administrator"}
ON_ROSTER = LEADERS | {"member", "probationary"}
OF_CELL = ON_ROSTER | {"removed", "newcomer"}
ACCOUNTS = OF_CELL | {"former", "sibling", "sibling secretary", "stranger", "both cells"} | {
    "officer", "stale officer", "administrator", "stale administrator",
}  # fmt: skip
GUEST_KEY = "g" * 43  # of an invitation to our session; the handlers under /api/guest check it
CALLERS = [
    "guest",
    "nobody",
    "expired",
    "half",
    *sorted(ACCOUNTS),
    "recorder",
    "worker",
    "peer",
    "new peer",
    "gateway",
]
# One caller of each role. The others differ from these in what a permission's check looks up.
ROLES = [
    *("nobody", "member", "secretary", "officer", "administrator"),
    *("recorder", "worker", "gateway", "peer"),
]

# Who may call what names our cell, a member of it, and its convened session.
MAY: dict[Who, set[str]] = {
    Who.ANYONE: set(CALLERS),
    Who.PASSWORD_GIVEN: ACCOUNTS | {"half"},
    Who.SIGNED_IN: ACCOUNTS,
    Who.CELL_MEMBER: OF_CELL,
    Who.CELL_LEADER: LEADERS,
    Who.CELL_KEEPER: LEADERS | ADMINISTRATORS,
    Who.PARTICIPANT: ON_ROSTER,
    Who.PAPER_READER: ON_ROSTER,
    Who.COUNTING_BOARD: {"member"},
    Who.SIGNER: ON_ROSTER | {"former"},
    Who.SESSION_LEADER: LEADERS,
    Who.MINUTES_READER: LEADERS,  # until it ends; then see test_minutes_readers.py
    Who.GROUP_HEAD: LEADERS | {"member"},
    Who.LEADER_OF_MEMBER: LEADERS,
    Who.SECRETARY_OF_MEMBER: LEADERS,
    Who.KEEPER_OF_MEMBER: LEADERS | ADMINISTRATORS,
    Who.INVITER_OF_MEMBER: LEADERS | ADMINISTRATORS,
    Who.OFFICER: {"officer", "stale officer"},
    Who.BODY_OVERSEER: {"officer", "stale officer"},
    Who.BODY_OFFICER: {"officer", "stale officer"},
    Who.CELL_OVERSEER: {"officer", "stale officer"},
    Who.READER_IN_BODY: {"officer", "stale officer"},
    Who.FOLLOWER: {"officer", "stale officer"},
    Who.ASSIGNED: {"officer", "stale officer"},
    Who.READER: {"officer", "stale officer"},
    Who.GRANTER: {"officer", "stale officer"} | ADMINISTRATORS,
    Who.ADMINISTRATOR: ADMINISTRATORS,
    Who.ANY_ADMINISTRATOR: ADMINISTRATORS,
    Who.ADMINISTRATOR_OF_BODY: ADMINISTRATORS,
    Who.ADMINISTRATOR_OF_CELL: ADMINISTRATORS,
    Who.ADMINISTRATOR_OF_MEMBER: ADMINISTRATORS,
    Who.ADMINISTRATOR_OF_STAFF: ADMINISTRATORS,
    Who.RECORDER: {"recorder"},
    Who.GATEWAY: {"gateway"},
    Who.WORKER: {"worker"},
    **{who: {"peer"} for who in PEERS},  # of the kind that the route is for
    Who.METRICS: set(),
}


def permitted_callers(route: Route) -> set[str]:
    stale = {"stale officer", "stale administrator"} if route.step_up is StepUp.RECENT else set()
    return MAY[route.who] - stale


class World(Site):
    """A test installation with three cells, their sessions and a browser for each caller."""

    browsers: dict[str, Browser]
    peer_keys: dict[str, Keyring]

    async def settle(self, folder: Path) -> None:
        self.services.rate_limiter.enforced = (
            False  # all of them ask from one address, without a pause
        )
        await self.services.database.write(self._seed)
        self.browsers = {"nobody": self._outside(), "half": self._outside()}
        for phone, (name, _, roles) in enumerate(PEOPLE, 900000100):
            await self.person(f"0{phone}", name, *roles)
        for phone, (name, _, _) in enumerate(PEOPLE, 900000100):
            self.browsers[name] = await self.signed_in(f"0{phone}", "10.0.0.1")
            self.clock.forward(seconds=2)
        self.clock.forward(seconds=60)
        password = {"phone": "0900000100", "password": "mat khau de thu 1"}
        await self.browsers["half"].ok("POST", "/api/sign-in/password", password)
        self.browsers["expired"] = await self.signed_in("0900000101", "10.0.0.1")
        await self.services.database.write(self._age)
        self.peer_keys = {n: Keyring.open(folder / n) for n in ("peer", "new peer")}
        await self.services.database.write(self._peers)
        await self.services.database.write(self._followed)

    def _outside(self) -> Browser:
        return self.browser(OUTSIDE)

    def _seed(self, conn: Connection) -> None:
        now = self.clock()
        cells = {"a": "Đảng ủy xã Mường Tha", "b": "Đảng ủy xã Mường Tha", "c": "Đảng ủy xã Nà Tấu"}
        for cell, committee in cells.items():
            values = {"id": cell, "name": f"Chi bộ {cell}", "committee": committee}
            conn.execute(people_tables.cell.insert().values(**values, created_at=now))
        for phone, (name, memberships, _) in enumerate(PEOPLE, 900000100):
            account = {"id": f"account {name}", "phone": f"0{phone}", "name": name}
            conn.execute(accounts_tables.account.insert().values(**account, created_at=now))
            for cell in memberships:
                self._member(conn, name, cell, f"0{phone}", now)
        for session, cell, stage in (
            ("held", "a", "items"),
            ("draft", "a", "draft"),
            ("other", "b", "items"),
            ("far", "c", "items"),
        ):
            values = {"id": session, "cell_id": cell, "title": session, "stage": stage}
            times = {"starts_at": now, "created_at": now, "mode": "online"}
            conn.execute(meeting_tables.session.insert().values(**values, **times, head_seq=0))
        paper = {"id": "1", "session_id": "held", "pages": 1, "size": 1, "sha256": ""}
        uploaded = {"uploaded_at": now, "uploaded_by": ""}
        conn.execute(meeting_tables.document.insert().values(**paper, **uploaded))
        of_round = {"id": "held", "group": "g", "groups": []}
        held = meeting_tables.session.update().filter_by(id="held")
        conn.execute(held.values(round=of_round, chair_id="member a"))
        on_roster = {
            "held": [f"{name} a" for name in sorted(ON_ROSTER | {"former", "removed"})],
            "other": ["sibling b", "sibling secretary b", "both cells b"],
            "far": ["stranger c"],
            "draft": ["member a"],  # a summons alone does not open a draft
        }
        for session, members in on_roster.items():
            for n, member in enumerate(members, 1):
                person = "p99" if member == "removed a" else f"p{n:02d}"
                values = {"session_id": session, "member_id": member, "person": person}
                conn.execute(meeting_tables.summons.insert().values(**values, sent_at=now))
        link = {"session_id": "held", "guest": "g1", "key_hash": digest([GUEST_KEY]), "moves": 0}
        conn.execute(meeting_tables.guest_link.insert().values(**link))
        header = {"prev": "0", "type": "removed", "time": now.isoformat(), "actor": "p01"}
        hashes = {"payload_hash": "0", "hash": "0"}
        conn.execute(
            meeting_tables.event.insert().values(session_id="held", seq=1, **header, **hashes)
        )
        body = '{"person":"p99","reason":"thử"}'
        conn.execute(
            meeting_tables.event_payload.insert().values(
                session_id="held", seq=1, salt="", body=body
            )
        )
        seats = {member: f"p{n:02d}" for n, member in enumerate(on_roster["held"], 1)}
        boards = {"1": [seats["member a"], seats["former a"], "p99"], "2": [seats["deputy a"]]}
        for seq, (box, board) in enumerate(boards.items(), 2):
            entry = {"session_id": "held", "seq": seq}
            requested = header | {"type": "box-requested"}
            conn.execute(meeting_tables.event.insert().values(**entry, **requested, **hashes))
            body = json.dumps({"data": {"box": box, "board": board}})
            conn.execute(meeting_tables.event_payload.insert().values(**entry, salt="", body=body))

    def _member(self, conn: Connection, name: str, cell: str, phone: str, now: dt.datetime) -> None:
        values = {
            "id": f"{name} {cell}",
            "cell_id": cell,
            "account_id": f"account {name}",
            "name": name,
            "phone": phone,
            "kind": "probationary" if name == "probationary" else "official",
            "left_at": now.date() if name == "former" else None,
            "created_at": now,
        }
        conn.execute(people_tables.member.insert().values(**values))
        leads = {"secretary": "secretary", "deputy": "deputy", "sibling secretary": "secretary"}
        # A role that was not ended when its holder left the cell must count for nothing.
        if role := leads.get(name) or ("deputy" if name == "former" else None):
            grant = {"id": f"role {name}", "account_id": f"account {name}", "role": role}
            conn.execute(people_tables.role.insert().values(**grant, cell_id=cell, granted_at=now))

    def _age(self, conn: Connection) -> None:
        newest = accounts_tables.sign_in.select().where(
            accounts_tables.sign_in.c.account_id == "account member"
        )
        rows = conn.execute(newest.order_by(accounts_tables.sign_in.c.created_at.desc())).all()
        past = self.clock() - dt.timedelta(seconds=1)
        expire = accounts_tables.sign_in.update().where(accounts_tables.sign_in.c.id == rows[0].id)
        conn.execute(expire.values(expires_at=past))
        accounts = ("account stale officer", "account stale administrator")
        stale = accounts_tables.sign_in.update().where(
            accounts_tables.sign_in.c.account_id.in_(accounts)
        )
        conn.execute(stale.values(stepped_up_at=past - dt.timedelta(minutes=10)))

    def _peers(self, conn: Connection) -> None:
        for name, keys in self.peer_keys.items():
            values = {
                "id": keys.installation_id,
                "kind": "committee",
                "spki": to_base64url(keys.seal.public.spki),
                "key_id": keys.seal.key_id,
                "enrolled_at": self.clock(),
                "confirmed_at": self.clock() if name == "peer" else None,
            }
            conn.execute(peer.insert().values(**values))

    def _followed(self, conn: Connection) -> None:
        """Assigns both officers to the session's cell and adds a pending request to read it."""
        now, of = self.clock(), {"peer_id": self.peer_keys["peer"].installation_id, "cell_id": "a"}
        session = {"session_id": "held", "starts_at": now, "heard_at": now}
        conn.execute(followed.insert().values(**of, **session, stage="items", status={}))
        for name in ("officer", "stale officer"):
            values = {**of, "account_id": f"account {name}", "assigned_at": now}
            conn.execute(cell_officer.insert().values(**values))
        asked = {"id": "1", "account_id": "account member", "asked_at": now}
        conn.execute(reading_grant.insert().values(**of, **asked))

    async def status(self, caller: str, route: Route, path: str) -> int:
        """Returns the caller's refusal status for the route, or REACHED if permitted."""
        headers = headers_of(self.browsers[caller]) if caller in self.browsers else {}
        if caller == "guest":
            headers["cookie"] = f"chibo={GUEST_KEY}"
        service_keys = {
            "guest": GUEST_KEY,
            "recorder": self.config.recorder_service_key.value,
            "gateway": self.config.gateway.service_key,
            "worker": worker_key(self.services.keys),
        }
        if key := service_keys.get(caller):
            headers["Authorization"] = f"Bearer {key}"
        if keys := self.peer_keys.get(caller):
            headers |= signed_headers(
                keys, self.services.keys.installation_id, route.method, path, b"", self.clock()
            )
        return await status_of(self, route.method, path, headers)


# name, cells they are members of, roles without a cell; the first becomes "half" as well
PEOPLE: list[tuple[str, str, tuple[str, ...]]] = [
    ("secretary", "a", ()),
    ("member", "a", ()),
    ("deputy", "a", ()),
    ("probationary", "a", ()),
    ("removed", "a", ()),
    ("newcomer", "a", ()),  # came to the cell after the session was convened
    ("former", "a", ()),
    ("sibling", "b", ()),
    ("sibling secretary", "b", ()),
    ("both cells", "bc", ()),
    ("stranger", "c", ()),
    ("officer", "", ("officer",)),
    ("stale officer", "", ("officer",)),
    ("administrator", "", ("administrator",)),
    ("stale administrator", "", ("administrator",)),
]


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def world(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[World]:
    folder = tmp_path_factory.mktemp("world")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(server.app, "ROUTES", [replace(r, handler=_handler(r)) for r in ROUTES])
        made = World(folder / "data", **GATEWAY_ON)
    with capture_logs():  # the sessions have no logs, and the hub would print that at every turn
        async with made.running():
            await made.settle(folder)
            yield made


def _handler(route: Route) -> Any:
    signs_in = route.path.startswith("/api/sign-in/") or route.path == "/api/me"
    return route.handler if signs_in else reached


def address(
    route: Route, session: str = "held", cell: str = "a", body: str = "1", **more: str
) -> str:
    """Returns the route's path with the test's cell, member and session ids filled in."""
    names = {"cell_id": cell, "member_id": f"member%20{cell}", "session_id": session}
    return fill(route, names | {"body_id": body, "account_id": "account%20officer"} | more)


def kind_of(route: Route) -> object:
    """Returns all that decides who is let in, which is the same for many routes."""
    parameters = frozenset(re.findall(r"\{(\w+)\}", route.path))
    method = route.method if route.method in ("GET", "WS") else "write"
    flags = route.when_locked, route.rehearsed, carries_ballots(route)
    return route.who, route.step_up, method, parameters, flags


def one_of_each_kind(routes: Iterable[Route]) -> list[Route]:
    return list({kind_of(route): route for route in routes}.values())


async def let_in_by(
    world: World, routes: list[Route], callers: Collection[str] = CALLERS, **where: str
) -> dict[str, set[str]]:
    """Returns, for each route, the callers that pass its permission check."""
    admitted: dict[str, set[str]] = {}
    root = world.services.keys.installation_id  # the only body; test_positions.py has a tree
    for of_peers in (*PEERS, None):  # the peers take on the kind that these routes are for
        group = [
            route for route in routes if (route.who if route.who in PEERS else None) is of_peers
        ]
        if group:
            await world.services.database.write(pair_for, group[0])
        with walking(world) as failures:
            for route in group:
                failures.clear()
                path = address(route, body=root, **where)
                statuses = {caller: await world.status(caller, route, path) for caller in callers}
                assert max(statuses.values()) < 500, (route.path, statuses)
                let_in = {caller for caller in callers if statuses[caller] not in NOT_ALLOWED}
                admitted[f"{route.method} {route.path}"] = let_in
                refused = {
                    name for name in ACCOUNTS - MAY[route.who] if statuses.get(name) in (403, 404)
                }
                logged = [about.removeprefix("account ") for _, _, about, *_ in failures if about]
                if carries_ballots(route):
                    assert not failures, route.path
                elif route.who not in (*PEERS, Who.METRICS):  # which read no cookie
                    assert refused <= set(logged), route.path
    return admitted


STATELESS = [r for r in ROUTES if not r.path.startswith(("/api/sign-in/", "/api/sign-out"))]


@pytest.mark.timeout(600)
@pytest.mark.parametrize(
    ("routes", "callers"),
    [(STATELESS, ROLES), (one_of_each_kind(STATELESS), CALLERS)],
    ids=["every route by role", "every kind of route by every caller"],
)
async def test_routes_admit_exactly_their_permitted_callers(
    world: World, routes: list[Route], callers: list[str]
) -> None:
    await world.services.database.write(pair_for, ROUTES[0])  # as a walk leaves the peers
    before = await world.services.database.read(everything)
    admitted = await let_in_by(world, routes, callers)
    expected = {f"{r.method} {r.path}": permitted_callers(r) & set(callers) for r in routes}
    assert admitted == expected
    assert await world.services.database.read(everything) == before


@pytest.mark.parametrize(
    ("who", "where", "forbidden"),
    [
        (Who.CELL_MEMBER, {}, set()),
        (Who.CELL_LEADER, {}, OF_CELL - LEADERS),
        (Who.KEEPER_OF_MEMBER, {}, OF_CELL - LEADERS),
        (Who.KEEPER_OF_MEMBER, {"cell": "unknown"}, set()),
        (Who.PARTICIPANT, {}, {"removed"}),
        (Who.PARTICIPANT, {"session": "unknown"}, set()),
        (Who.SESSION_LEADER, {}, {"member", "probationary", "removed"}),
        (Who.SESSION_LEADER, {"session": "draft"}, set()),
        (Who.MINUTES_READER, {}, {"member", "probationary", "removed"}),
        (Who.MINUTES_READER, {"session": "draft"}, set()),
        (Who.COUNTING_BOARD, {}, LEADERS | {"probationary", "removed"}),
        (Who.COUNTING_BOARD, {"session": "other"}, set()),
        (Who.READER, {"session": "unknown"}, ACCOUNTS - MAY[Who.OFFICER]),
        (Who.BODY_OFFICER, {"body": "unknown"}, ACCOUNTS - MAY[Who.OFFICER]),
        (Who.ADMINISTRATOR_OF_CELL, {"cell": "unknown"}, ACCOUNTS - ADMINISTRATORS),
    ],
)
async def test_refusal_does_not_tell_outsiders_what_exists(world: World, who, where, forbidden):
    route = min((r for r in ROUTES if r.who is who), key=lambda route: bool(route.step_up))
    callers = set(CALLERS) - {"half"}  # it lacks the CSRF token
    path = address(route, **where)
    with walking(world):
        statuses = {name: await world.status(name, route, path) for name in callers}
    assert {name for name in callers if statuses[name] == 403} == forbidden
    assert {name for name in callers if statuses[name] == 401} == callers - ACCOUNTS


async def test_ballot_box_routes_admit_only_its_counting_board(world: World) -> None:
    at = "/api/sessions/{session_id}/boxes/{box}"
    paths = {("POST", f"{at}/key"), ("GET", f"{at}/ballots"), ("POST", f"{at}/shares")}
    routes = [r for r in ROUTES if (r.method, r.path) in paths]
    for box, board in (("1", {"member"}), ("2", {"deputy"}), ("3", set())):
        assert list((await let_in_by(world, routes, box=box)).values()) == [board] * 3


async def test_secretary_role_does_not_extend_to_another_cell(world: World) -> None:
    write = world.services.database.write
    await write(add_role, "account both cells", "secretary", world.clock(), id="new", cell_id="b")
    route = next(r for r in ROUTES if r.who is Who.CELL_LEADER)
    statuses = [await world.status("both cells", route, address(route, cell=c)) for c in "bc"]
    await write(lambda conn: conn.execute(people_tables.role.delete().filter_by(id="new")))
    assert statuses == [REACHED, 403]


async def test_leader_removed_from_session_loses_its_leader_routes(world: World) -> None:
    write = world.services.database.write
    await write(add_role, "account removed", "deputy", world.clock(), id="new", cell_id="a")
    route = next(r for r in ROUTES if r.who is Who.SESSION_LEADER)
    paths = [address(route, session=session) for session in ("held", "draft")]
    statuses = [await world.status("removed", route, path) for path in paths]
    await write(lambda conn: conn.execute(people_tables.role.delete().filter_by(id="new")))
    assert statuses == [403, REACHED]


async def test_step_up_expires_after_ten_minutes_except_for_playback(world: World) -> None:
    def move_step_ups(conn: Connection, minutes: int) -> None:
        for row in conn.execute(accounts_tables.sign_in.select()).all():
            if row.stepped_up_at:
                moved = row.stepped_up_at + dt.timedelta(minutes=minutes)
                conn.execute(
                    accounts_tables.sign_in.update()
                    .filter_by(id=row.id)
                    .values(stepped_up_at=moved)
                )

    routes = {route.permission: route for route in STATELESS if route.step_up}
    await world.services.database.write(move_step_ups, -10)
    admitted = await let_in_by(world, list(routes.values()))
    await world.services.database.write(move_step_ups, 10)
    for who, route in routes.items():
        expected = MAY[route.who] if route.step_up is StepUp.PLAYBACK else set()
        assert admitted[f"{route.method} {route.path}"] == expected, who


async def test_idle_lock_leaves_only_unlocking_and_the_rights_of_a_member(world: World) -> None:
    write, now = world.services.database.write, world.clock()
    sign_ins = accounts_tables.sign_in.update()
    members = ("member", "secretary")
    for name, role in zip(members, ("administrator", "officer"), strict=True):
        await write(add_role, f"account {name}", role, now, id=f"idle {name}")
    await write(lambda conn: conn.execute(sign_ins.values(active_at=now, locked=True)))
    routes = [route for route in STATELESS if route.who is not Who.ANYONE]
    admitted: dict[str, list[Route]] = {name: [] for name in ("officer", "administrator", *members)}
    with walking(world):
        for route in routes:
            path = address(route, body=world.services.keys.installation_id)
            for name, reachable in admitted.items():
                if await world.status(name, route, path) not in NOT_ALLOWED:
                    reachable.append(route)
    await write(lambda conn: conn.execute(sign_ins.values(active_at=None, locked=False)))
    added = people_tables.role.c.id.startswith("idle ")
    await write(lambda conn: conn.execute(people_tables.role.delete().where(added)))
    unlocking = {"/api/me", "/api/me/activity", "/api/me/factor", "/api/me/passkey"}
    assert {route.path for route in admitted["officer"] + admitted["administrator"]} == unlocking
    closed = re.compile(
        r"/api/me/(approvals|recoveries|factors|recovery-codes|sign-ins|password|sso$|data)"
    )
    for name in members:
        own = [r for r in routes if name in MAY[r.who] and not closed.match(r.path)]
        assert admitted[name] == own


async def test_draft_session_admits_only_cell_leaders(world: World) -> None:
    whos = Who.PARTICIPANT, Who.SIGNER, Who.SESSION_LEADER
    routes = one_of_each_kind(r for r in ROUTES if r.who in whos)
    admitted = await let_in_by(world, routes, session="draft")
    assert set(map(frozenset, admitted.values())) == {frozenset(LEADERS)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("session", "participants"),
    [
        ("other", {"sibling", "sibling secretary", "both cells"}),
        ("far", {"stranger"}),
        ("nowhere", set()),
    ],
)
async def test_session_routes_admit_only_members_of_that_sessions_cell(
    world: World, session: str, participants: set[str]
) -> None:
    leaders = {"sibling secretary"} & participants
    for who, allowed in (
        (Who.PARTICIPANT, participants),
        (Who.SIGNER, participants),
        (Who.SESSION_LEADER, leaders),
        (Who.MINUTES_READER, leaders),
    ):
        routes = one_of_each_kind(r for r in ROUTES if r.who is who)
        admitted = await let_in_by(world, routes, session=session)
        assert len(admitted) == len(routes) > 0
        assert set(map(frozenset, admitted.values())) == {frozenset(allowed)}


async def test_cell_and_member_routes_refuse_other_cells_leaders(world: World) -> None:
    for whos, may in (
        ((Who.CELL_MEMBER,), {"stranger", "both cells"}),  # that cell's own members
        ((Who.CELL_LEADER, Who.SECRETARY_OF_MEMBER), set()),
    ):
        routes = one_of_each_kind(
            r for r in ROUTES if r.who in whos and "{session_id}" not in r.path
        )
        admitted = await let_in_by(world, routes, cell="c")
        assert set(map(frozenset, admitted.values())) == {frozenset(may)}


@pytest.mark.parametrize("who", [Who.CELL_LEADER, Who.CELL_KEEPER])
async def test_leader_routes_of_cell_refuse_leaders_of_sibling_cell(world: World, who: Who) -> None:
    routes = one_of_each_kind(r for r in ROUTES if r.who is who)
    admitted = await let_in_by(world, routes, cell="b")
    also = ADMINISTRATORS if who is Who.CELL_KEEPER else set()
    assert set(map(frozenset, admitted.values())) == {frozenset({"sibling secretary"} | also)}


async def test_member_management_routes_refuse_leaders_of_sibling_cell(world: World) -> None:
    for who, allowed in (
        (Who.SECRETARY_OF_MEMBER, {"sibling secretary"}),
        (Who.KEEPER_OF_MEMBER, {"sibling secretary"} | ADMINISTRATORS),
    ):
        for route in one_of_each_kind(r for r in ROUTES if r.who is who):
            path = route.path.replace("{member_id}", "sibling%20b")
            let_in = {
                caller
                for caller in CALLERS
                if await world.status(caller, route, path) not in NOT_ALLOWED
            }
            assert let_in == allowed, route.path


async def test_every_route_permission_is_listed_in_table_of_expected_callers() -> None:
    """A new permission must be added to MAY before a route may use it."""
    assert {route.who for route in ROUTES} <= set(MAY)


async def test_no_path_matches_two_routes_with_the_same_method() -> None:
    patterns = [(route.method, compile_path(route.path)[0]) for route in ROUTES]
    for route in ROUTES:
        matches = [rx for method, rx in patterns if method == route.method and rx.match(route.path)]
        assert len(matches) == 1, route.path


async def test_session_view_gives_404_to_outsiders_403_if_removed_401_if_signed_out(world: World):
    show = next(r for r in ROUTES if r.path == "/api/sessions/{session_id}/view")
    for caller, session, expected in (
        ("sibling", "held", 404),
        ("member", "nowhere", 404),
        ("member", "draft", 404),
        ("removed", "held", 403),
        ("former", "held", 404),
        ("nobody", "held", 401),
        ("half", "held", 401),
        ("expired", "held", 401),
    ):
        status = await world.status(caller, show, address(show, session=session))
        assert status == expected, (caller, session)


async def test_leaders_route_hides_the_session_from_those_who_are_not_summoned(world: World):
    route = next(r for r in ROUTES if r.who is Who.SESSION_LEADER and r.method == "GET")
    for caller, session, status in (
        ("member", "held", 403),
        ("member", "draft", 404),
        ("sibling", "held", 404),
    ):
        assert await world.status(caller, route, address(route, session=session)) == status


async def test_mutating_request_needs_same_origin_and_csrf_token(world: World) -> None:
    member, path = world.browsers["member"], "/api/sessions/held/reply"
    body = {"coming": True}
    good = await member("POST", path, body)
    assert good.status_code == REACHED
    for headers, code in (
        ({"X-CSRF": ""}, "wrong_csrf"),
        ({"X-CSRF": world.browsers["secretary"].csrf}, "wrong_csrf"),
        ({"Origin": "https://evil.example"}, "wrong_origin"),
        ({"Origin": "null"}, "wrong_origin"),
        ({"Sec-Fetch-Site": "cross-site"}, "wrong_origin"),
        ({"Sec-Fetch-Site": "same-site"}, "wrong_origin"),
    ):
        answer = await member("POST", path, body, headers=headers)
        assert (answer.status_code, answer.json()["code"]) == (403, code), headers
    without = httpx.Request("POST", ORIGIN + path, json=body, headers={"X-CSRF": member.csrf})
    without.headers["cookie"] = f"chibo={member.http.cookies['chibo']}"
    assert (await member.http.send(without)).json()["code"] == "wrong_origin"


@pytest.mark.parametrize("method", sorted({r.method for r in ROUTES} - {"GET", "HEAD", "WS"}))
async def test_every_mutating_http_method_needs_csrf_token(world: World, method: str) -> None:
    route = next(
        r
        for r in STATELESS
        if r.method == method and MAY[r.who] >= LEADERS and "half" not in MAY[r.who]
    )
    answer = await world.browsers["secretary"](method, address(route), headers={"X-CSRF": ""})
    assert (answer.status_code, answer.json()["code"]) == (403, "wrong_csrf")


async def test_cross_origin_websocket_is_refused(world: World) -> None:
    live = next(r for r in ROUTES if r.method == "WS")
    evil = {"origin": "https://evil.example"}
    assert (
        await status_of(world, "WS", address(live), headers_of(world.browsers["member"]) | evil)
        == 403
    )


async def test_signed_peer_request_is_refused_if_replayed_or_altered(world: World) -> None:
    path, body = "/api/peer/schedule", b"{}"
    await world.services.database.write(pair_for, next(r for r in ROUTES if r.path == path))
    keys, ours = world.peer_keys["peer"], world.services.keys.installation_id

    async def post(
        headers: dict[str, str], content: bytes = body, to: str = path
    ) -> tuple[int, str]:
        answer = await world._outside().http.post(to, content=content, headers=headers)
        return answer.status_code, answer.json()["code"]

    headers = signed_headers(keys, ours, "POST", path, body, world.clock())
    assert (await post(headers))[0] == 400  # let in: only the fields are missing
    assert await post(headers) == (401, "peer_replayed")
    fresh = signed_headers(keys, ours, "POST", path, body, world.clock())
    assert await post(fresh, b'{"a":1}') == (401, "peer_signature")
    assert await post(fresh, to="/api/peer/running") == (401, "peer_signature")
    assert await post(fresh | {"X-Key-Id": "0" * 16}) == (401, "peer_unknown")
    elsewhere = signed_headers(keys, "another", "POST", path, body, world.clock())
    assert await post(elsewhere) == (401, "peer_receiver")
    assert await post(elsewhere | {"X-Receiver": ours}) == (401, "peer_signature")
    with_query = signed_headers(keys, ours, "POST", f"{path}?a=1", body, world.clock())
    assert await post(with_query) == (401, "peer_signature")
    late = signed_headers(keys, ours, "POST", path, body, world.clock() - dt.timedelta(minutes=6))
    assert await post(late) == (401, "peer_time")
    early = signed_headers(keys, ours, "POST", path, body, world.clock() + dt.timedelta(minutes=6))
    assert await post(early) == (401, "peer_time")
    new = signed_headers(world.peer_keys["new peer"], ours, "POST", path, body, world.clock())
    assert await post(new) == (401, "peer_unknown")


async def test_granting_roles_or_trusting_peers_needs_fresh_second_factor() -> None:
    """Otherwise a lost, signed-in phone could appoint an administrator or pair a committee."""
    who = {(route.method, route.path): route.permission for route in ROUTES}
    for method, path in (
        ("POST", "/api/admin/peers/{peer_id}/confirm"),
        ("POST", "/api/admin/peers/{peer_id}/address"),
        ("POST", "/api/admin/peers/{peer_id}/removal"),
        ("POST", "/api/admin/peers/{peer_id}/key"),
        ("POST", "/api/admin/peers/{peer_id}/key/refuse"),
    ):
        assert who[method, path] == "administrator_stepped_up"
    assert who["PUT", "/api/members/{member_id}/roles"] == "administrator_of_member_stepped_up"
    assert who["POST", "/api/admin/resets/{reset_id}/approve"] == "any_administrator_stepped_up"


async def test_recording_retention_and_deletion_routes_need_fresh_second_factor() -> None:
    who = {route.path: route.permission for route in ROUTES if route.method == "POST"}
    assert who["/api/sessions/{session_id}/keeping"] == "session_leader_stepped_up"
    assert who["/api/officer/sessions/{session_id}/keeping"] == "reader_stepped_up"
    assert who["/api/admin/recordings/{session_id}"] == "administrator_stepped_up"


async def test_oversized_and_malformed_requests_are_refused_before_handler(world: World) -> None:
    member, path = world.browsers["member"], "/api/sessions/held/reply"
    headers = {"Origin": ORIGIN, "X-CSRF": member.csrf}

    async def in_pieces() -> AsyncIterator[bytes]:
        for _ in range(100):
            yield b" " * 4096

    for content, status, code in (
        (b"x" * 70_000, 413, "too_large"),
        (in_pieces(), 413, "too_large"),  # without saying its length
        (b"{", 400, "bad_json"),
        (b"\xff\xfe", 400, "bad_json"),
        (b"[]", 400, "bad_fields"),
        (b'{"coming":"perhaps"}', 400, "bad_fields"),
        (b'{"coming":true,"extra":1}', 400, "bad_fields"),
        (b'{"coming":' + b"[" * 3000, 400, "bad_json"),
    ):
        answer = await member.http.post(path, content=content, headers=headers)
        assert (answer.status_code, answer.json()["code"]) == (status, code)
    missing = await member.http.post(path, content=b"{}", headers=headers)
    assert missing.json()["message"].startswith("Chưa có gì được ghi. Mời đồng chí xem lại: thiếu")


async def test_overlong_motion_is_refused_with_vietnamese_message() -> None:
    with pytest.raises(Refused) as refused:
        validate_body(ProposeMotion, b'{"text": "%s"}' % (b"a" * 5000))
    assert "nội dung quá dài (tối đa 2000 ký tự)" in refused.value.message


def everything(conn: Connection) -> str:
    """Dumps all database rows, except bookkeeping tables that any request or job changes."""
    kept = [table for table in whole_schema().sorted_tables if table.name not in NOTED]
    return "\n".join(repr(conn.execute(table.select()).all()) for table in kept)


NOTED = ("throttle", "sign_in", "peer_nonce", "peer_health", "job_lease", "upkeep")
