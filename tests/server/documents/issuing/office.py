"""Helpers to issue and sign a closed session's documents as its participants."""

import asyncio
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx
from argon2 import PasswordHasher

from server.base.keys import token_hash
from server.documents.issuing.queries import issuing as store
from server.oversight.verdict.jobs import recheck_next_document
from server.store.core import CoreServices
from server.store.meeting import convening
from server.store.tables import people as people_tables
from server.store.tables.accounts import account, sign_in
from server.store.tables.meeting import summons
from tests.support.delivery import closed
from tests.support.installations import SESSION, Installation, Pair, ok, send_once
from tests.support.meeting import Meeting
from tests.support.snapshots import from_snapshot
from tests.support.waiting import until

PASSWORD = "hoa ban trang 1954"
ISSUED, RECEIVED = f"/api/sessions/{SESSION}/issued", f"/api/officer/sessions/{SESSION}/issued"


@dataclass
class Person:
    site: Installation
    id: str  # pseudonym, account, sign-in and cookie alike

    async def __call__(self, method: str, path: str, **more: Any) -> httpx.Response:
        url, csrf = self.site.url, self.site.services.keys.mac("csrf", self.id.encode())
        headers = {"origin": url, "x-csrf": csrf, "cookie": f"chibo={self.id}"}
        async with httpx.AsyncClient(verify=False, timeout=120) as http:  # plain HTTP
            return await http.request(method, url + path, headers=headers, **more)

    async def documents(self) -> dict[str, Any]:
        return by_name(await self("GET", ISSUED))

    async def issue(self, name: str, reason: str = "", **texts: str) -> httpx.Response:
        listed, path = (await self.documents())[name], f"{ISSUED}/{name}"
        saved = by_name(
            await self("PUT", path, json={"revision": listed["revision"], "texts": texts})
        )
        body = {"revision": saved[name]["revision"], "version": len(listed["versions"]) + 1}
        return await self("POST", path, json=body | {"reason": reason})

    async def sign(self, name: str, **change: str) -> httpx.Response:
        last = (await Person(self.site, "p03").documents())[name]["versions"][0]
        body = {"sha256": last["sha256"], "way": "server", "secret": PASSWORD}
        return await self("POST", f"{last['url']}/signature", json=body | change)

    async def notices(self) -> str:
        return " ".join(
            notice["text"] for notice in ok(await self("GET", "/api/me/notices"))["notices"]
        )


def by_name(answer: httpx.Response) -> dict[str, Any]:
    return {document["name"]: document for document in ok(answer)["documents"]}


async def people_of(site: Installation, meeting: Meeting) -> list[Person]:
    """Stores a session; returns its signed-in chair, deputy, session secretary and a member."""
    await site.hold(meeting)
    now, lines = datetime.now(UTC), meeting.state.convened.roster[:4]
    hashed, cell = PasswordHasher(1, 8, 1).hash(PASSWORD), {"cell_id": "cell1"}
    times = dict.fromkeys(("created_at", "last_seen_at", "factor_at", "stepped_up_at"), now)

    def write(conn) -> None:
        for line, role in zip(lines, ("secretary", "deputy", "", ""), strict=True):
            profile = {"name": line.name, "phone": f"09000001{line.id[1:]}", "created_at": now}
            ids = {"id": line.id, "account_id": line.id}
            summoned = {"session_id": SESSION, "member_id": line.member_id, "person": line.id}
            token = {"token_hash": token_hash(line.id), "expires_at": now + timedelta(hours=1)}
            conn.execute(account.insert(), profile | {"id": line.id, "password_hash": hashed})
            conn.execute(
                people_tables.member.insert(),
                profile | ids | cell | {"id": line.member_id, "kind": "official"},
            )
            conn.execute(summons.insert(), summoned | {"sent_at": now})
            conn.execute(sign_in.insert(), ids | times | token)
            if role:
                conn.execute(
                    people_tables.role.insert(), ids | cell | {"role": role, "granted_at": now}
                )

    await site.services.database.write(write)
    site.services.rate_limiter.enforced = False
    return [Person(site, line.id) for line in lines]


async def reported(site: Installation, meeting: Meeting | None = None) -> list[Person]:
    people = await people_of(site, meeting or closed(site, "Sửa mương trước ngày 20"))
    async with site.worker():
        await until(lambda: site.events("report-received"))
        await until(lambda: site.services.database.read(convening.receipts, [SESSION]))
    return people


async def people_after_report(pair: Pair) -> list[Person]:
    """Has the effect of `reported` for the usual session. Call it first in a test."""
    return await from_snapshot(pair, _reported_by_cell)


async def _reported_by_cell(pair: Pair) -> list[Person]:
    return await reported(pair[0])


def later(site: Installation, **time: float) -> CoreServices:
    return replace(site.services, clock=lambda: datetime.now(UTC) + timedelta(**time))


async def tended(services: CoreServices) -> None:
    """Runs the worker's document jobs (sending and rechecking) until none is due."""
    async with asyncio.timeout(120):
        await send_once(services, "document")
        while await services.database.read(store.next_due_for_check, services.clock()):
            await recheck_next_document(services)


async def leaves(who: Person, reason: str = "transferred") -> None:
    today = datetime.now(UTC).date()
    left = (
        people_tables.member.update()
        .filter_by(account_id=who.id)
        .values(left_at=today, left_reason=reason)
    )
    await who.site.services.database.write(lambda conn: conn.execute(left))
