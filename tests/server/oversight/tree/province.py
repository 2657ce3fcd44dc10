"""A committee's installation with a small tree, one cell in each body, and everybody signed in.

    province ─┬─ east ── base        `merged` was merged into `east` twenty days ago.
              └─ west                The cell `moved` went from `east` to `west` ten days ago.

Every name and id contains the key of its cell or body, so that a response can be searched for it.
"""

from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

import server.app
from server.base.search_terms import Passage
from server.base.times import vietnam_day
from server.base.tree import ALWAYS, Body
from server.documents.search import queries as search_queries
from server.federation.tables import registered_cell, registered_member
from server.http.call import Call
from server.http.routing import Route
from server.notebook.opinions.tables import committee_opinion
from server.routes import ROUTES
from server.store.bodies import tree
from server.store.database import Connection
from server.store.tables import people as people_tables
from server.store.tables.access import reading_grant
from server.store.tables.accounts import account
from server.store.tables.federation import peer, told_cell
from server.store.tables.oversight import followed, inbox, petition, summary, verdict_summary
from tests.server.route_walk import reached
from tests.support.site import Browser, Site
from voting.signing import to_base64url

PEER = "cells"
BODIES = ("province", "east", "base", "merged", "west")
CELLS = (*BODIES, "moved")
SESSIONS = {**{key: (key, 1) for key in BODIES}, "before": ("moved", 15), "after": ("moved", 1)}
ROLES = ("officer", "administrator")
ONLY_PERMISSION = {"x-only-permission": "1"}  # a request with this header stops at the handler


class Province(Site):
    """A test site with a tree of committees; `people["officer", "east"]` is a browser."""

    people: dict[tuple[str, str], Browser]

    def body(self, key: str) -> str:
        return self.services.keys.installation_id if key == "province" else f"body-{key}"

    async def settle(self) -> None:
        self.services.rate_limiter.enforced = False
        await self.services.database.write(self._seed)
        self.people = {}
        for phone, (role, key) in enumerate(_staff(), 900000200):
            await self.person(f"0{phone}", "")
            self.people[role, key] = await self.signed_in(f"0{phone}")

    def _seed(self, conn: Connection) -> None:
        now, today = self.clock(), vietnam_day(self.clock())
        tree.change_body(conn, self.body("province"), {"level": "province"})
        for key in BODIES[1:]:
            level, parent = ("base", "east") if key == "base" else ("commune", "province")
            body = Body(self.body(key), level, f"Đảng ủy {key}", "", ALWAYS, None, "", "")  # type: ignore[arg-type]
            tree.create_body(conn, body, self.body(parent))
        ended = {"until": today - timedelta(days=20), "successor_id": self.body("east")}
        tree.change_body(conn, self.body("merged"), ended)
        spki = to_base64url(self.services.keys.seal.public.spki)
        paired = {"spki": spki, "key_id": "k", "enrolled_at": now, "confirmed_at": now}
        conn.execute(peer.insert().values(id=PEER, name="Máy chủ chung", kind="cell", **paired))
        for phone, (role, key) in enumerate(_staff(), 900000200):
            user = {"id": f"{role}-{key}", "name": f"{role} {key}", "phone": f"0{phone}"}
            conn.execute(account.insert().values(**user, created_at=now))
            limited = key != "province"
            name = "body_administrator" if role == "administrator" and limited else role
            grant = {"id": user["id"], "account_id": user["id"], "role": name, "granted_at": now}
            body_id = self.body("east" if key == "merged" else key)  # a merger moves the staff
            conn.execute(
                people_tables.role.insert().values(**grant, body_id=body_id if limited else None)
            )
        conn.execute(account.insert().values(id="asker", phone="0900000299", created_at=now))
        for number, key in enumerate(CELLS):
            for peer_id in (PEER, ""):
                cell = peer_id, f"cell-{key}"
                tree.place_cell(conn, cell, self.body("east" if key == "moved" else key), ALWAYS)
                if key == "merged":
                    tree.place_cell(conn, cell, self.body("east"), today - timedelta(days=20))
                if key == "moved":
                    tree.place_cell(conn, cell, self.body("west"), today - timedelta(days=10))
            _seed_cell(conn, key, f"09000003{number:02d}", now)
        for number, (key, (cell, days)) in enumerate(SESSIONS.items(), 1):
            _seed_session(conn, number, key, cell, now - timedelta(days=days))


def _staff() -> Iterator[tuple[str, str]]:
    return ((role, key) for role in ROLES for key in BODIES)


def _seed_cell(conn: Connection, key: str, phone: str, now: datetime) -> None:
    """Stores a remote cell that reports here, and a local cell with the same id."""
    cell_id, name, member = f"cell-{key}", f"Chi bộ {key}", f"member-{key}"
    ids, person = {"peer_id": PEER, "cell_id": cell_id}, {"name": f"Bí mật {key}"}
    registered = {"body_id": "", "digest": "", "entries": 0, "registered_at": now}
    on_roster = {
        "body_id": "",
        "person_id": "p",
        "standing": {"official": True},
        "identity_since": now,
    }
    local = {"cell_id": cell_id, "account_id": member, "phone": phone, "kind": "official"}
    for table, values in (
        (told_cell, {**ids, "name": name}),
        (registered_cell, {**ids, **registered, "name": name, "changed_at": now}),
        (registered_member, {"id": member, **ids, **person, **on_roster}),
        (committee_opinion, {"id": f"opinion-{key}", "member_id": member, "sent_at": now}),
        (reading_grant, {"id": f"grant-{key}", **ids, "account_id": "asker", "asked_at": now}),
        (people_tables.cell, {"id": cell_id, "name": name, "committee": "", "created_at": now}),
        (account, {"id": member, "phone": phone, **person, "created_at": now}),
        (people_tables.member, {"id": member, **local, **person, "created_at": now}),
    ):
        conn.execute(table.insert().values(**values))


def _seed_session(conn: Connection, number: int, key: str, cell: str, at: datetime) -> None:
    """Stores the list rows of a received report; its private texts start with "Bí mật"."""
    of = {"peer_id": PEER, "session_id": f"session-{key}"}
    named = {"cell_id": f"cell-{cell}", "cell_name": f"Chi bộ {cell}", "starts_at": at}
    named["title"] = f"Bí mật {key}"
    mark = {"tone": "doubt", "headline": "Cần xem", "sentence": f"Bí mật {key} vắng."}
    received = {"number": number, "sha256": "", "blob": "", "receipt": "", "received_at": at}
    for table, values in (
        (followed, {**of, **named, "stage": "closed", "status": {"opened": True}, "heard_at": at}),
        (inbox, {**of, **received}),
        (summary, {**of, **named, "version": number, "reckoning": 0}),
        (verdict_summary, {**of, "version": number, "checked_at": at, "marks": [mark] * 3}),
        (petition, {"session_id": of["session_id"], "id": "1", "text": f"Bí mật {key}"}),
    ):
        conn.execute(table.insert().values(**values))
    search_queries.put(conn, of["session_id"], [Passage("task", f"Bí mật {key} làm đường", at)])


def _switchable(route: Route) -> Route:
    async def handler(call: Call, *socket: Any) -> Any:
        only_permission = ONLY_PERMISSION.keys() & call.request.headers.keys()
        return await (reached if only_permission else route.handler)(call, *socket)

    return replace(route, handler=handler)


@asynccontextmanager
async def running_province(folder: Path, database_url: str = "") -> AsyncIterator[Province]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(server.app, "ROUTES", [_switchable(route) for route in ROUTES])
        site = Province(folder, database_url, CHIBO_KIND="committee", CHIBO_NAME="Tỉnh ủy")
    async with site.running():
        await site.settle()
        yield site
