"""A real installation for tests: a database with a convened session, and the application on it."""

import asyncio
import contextlib
import json
import secrets
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx
from websockets.asyncio.client import ClientConnection, connect

from server.app import build_services, create_app
from server.app_process import uvicorn_config
from server.base.times import to_text
from server.config import Config
from server.http.authenticate import csrf_token
from server.http.services import Services
from server.session.law.checkpoint import Checkpoint
from server.store.tables.accounts import account
from server.store.tables.meeting import session, summons
from server.store.tables.people import cell, member
from tests.support.databases import with_schema
from tests.support.http_server import HttpServer
from tests.support.meeting import convened
from tests.support.people import add_role, add_sign_in
from tests.support.waiting import until
from voting.signing import PrivateKey, statement_hash, to_base64url

SESSION = "session1"


async def settle(config: Config, people: int = 6, **convening: Any) -> dict[str, str]:
    """Creates the schema, members and a convened session; returns their sign-in tokens."""
    with_schema(config.database_url)
    services = build_services(config)
    tokens = {f"p{n:02}": secrets.token_urlsafe(32) for n in range(1, people + 1)}
    now = datetime.now(UTC)
    await services.database.write(enter, tokens, now)
    first = convened(official=people - 1, probationary=1, seal=services.keys.seal, **convening)
    today = now.date()
    first = replace(
        first,
        installation=services.keys.installation_id,
        starts_at=to_text(now),
        authorisation=replace(
            first.authorisation, valid_until=(today + timedelta(days=30)).isoformat()
        ),
    )
    await services.session.convene(SESSION, first, "p01", now)
    services.database.close()
    return tokens


def enter(
    conn: Any,
    tokens: dict[str, str],
    now: datetime,
    number: int = 1,
    first: int = 1,
    probationary: int = 1,
) -> None:
    """Inserts a cell, its signed-in members and a draft session.

    Members are numbered from `first`, as `convened` lists them; the last ones are probationary.
    """
    conn.execute(
        cell.insert().values(id=f"cell{number}", name="Chi bộ", committee="Đảng ủy", created_at=now)
    )
    conn.execute(
        session.insert().values(
            id=f"session{number}",
            cell_id=f"cell{number}",
            title="Sinh hoạt",
            starts_at=now,
            place="Trực tuyến",
            mode="hybrid",
            stage="draft",
            created_at=now,
        )
    )
    officials = len(tokens) - probationary
    for n, (person, token) in enumerate(tokens.items(), first):
        same = {"name": person, "phone": f"09{n:08}", "created_at": now}
        conn.execute(account.insert().values(id=f"account{n}", **same))
        conn.execute(
            member.insert().values(
                id=f"member{n}",
                cell_id=f"cell{number}",
                account_id=f"account{n}",
                kind="official" if n < first + officials else "probationary",
                circumstance="work_far_from_home",
                **same | {"name": f"Đảng viên {person[1:]}"},
            )
        )
        add_sign_in(conn, f"account{n}", token, now, timedelta(days=1), id=f"signin{n}")
        conn.execute(
            summons.insert().values(
                session_id=f"session{number}", member_id=f"member{n}", person=person, sent_at=now
            )
        )
    for n, name in enumerate(("secretary", "deputy")[: len(tokens)], first):
        add_role(conn, f"account{n}", name, now, id=f"{name}{number}", cell_id=f"cell{number}")


@contextlib.asynccontextmanager
async def application(config: Config, port: int = 0) -> AsyncIterator[str]:
    """Serves the application as `chibo app` does and yields its host:port."""
    app = create_app(config)
    server = HttpServer(uvicorn_config(app, replace(config, port=port)))
    port = await server.start()
    try:
        yield f"127.0.0.1:{port}"
    finally:
        await server.stop()


@dataclass(kw_only=True)
class Device:
    """A member's signed-in device, with its key and the last log head that it has seen."""

    id: str  # the member's, in the session
    token: str
    address: str
    csrf: str
    installation: str
    session: str = SESSION
    key: PrivateKey = field(default_factory=PrivateKey.generate)
    counter: int = 0
    previous: str | None = None
    seen: tuple[int, str] = (0, "")

    @property
    def headers(self) -> dict[str, str]:
        return {
            "Cookie": f"chibo={self.token}",
            "Origin": f"http://{self.address}",
            "X-CSRF": self.csrf,
        }

    def check_in(self) -> dict[str, Any]:
        statement = self._signed("check-in")
        return {"statement": statement, "signature": self.key.sign(statement)}

    def ballot(self, motion: dict[str, Any], choice: str) -> dict[str, Any]:
        statement = self._signed(
            "ballot",
            motion=motion["id"],
            motion_hash=motion["hash"],
            rule_version=motion["rule_version"],
            choice=choice,
            previous=self.previous,
        )
        self.previous = statement_hash(statement)
        return {"ballot": statement, "signature": self.key.sign(statement)}

    def _signed(self, purpose: str, **more: Any) -> dict[str, Any]:
        self.counter += 1
        return {
            "purpose": purpose,
            "installation": self.installation,
            "session": self.session,
            "member": self.id,
            "device": self.key.key_id,
            "counter": self.counter,
            "seen_seq": self.seen[0],
            "seen_head": self.seen[1],
            **more,
        }


@dataclass(kw_only=True)
class Person(Device):
    """A member's device with an HTTP client for the session API."""

    n: int
    seal: str  # SPKI of the installation's key
    http: httpx.AsyncClient

    async def post(self, path: str, body: dict[str, Any]) -> httpx.Response:
        url = f"http://{self.address}/api/sessions/{SESSION}/{path}"
        return await self.http.post(url, json=body, headers=self.headers)

    async def give(self, command: str, **body: Any) -> dict[str, Any]:
        """Sends a command, asserts that it succeeds and returns the acknowledgement."""
        body.setdefault("command_id", secrets.token_hex(8))
        response = await self.post(f"commands/{command}", body)
        assert response.status_code == 200, response.text
        answer: dict[str, Any] = response.json()
        return answer

    async def open_session(self) -> None:
        """Opens the session, as soon as the recorder has reported for the first time."""

        async def is_opened() -> bool:
            response = await self.post("commands/open", {"command_id": "open-0001"})
            assert response.is_success or "recorder_absent" in response.text, response.text
            return response.is_success

        await until(is_opened)

    async def view(self) -> dict[str, Any]:
        url = f"http://{self.address}/api/sessions/{SESSION}/view"
        response = await self.http.get(url, headers=self.headers)
        assert response.status_code == 200, response.text
        view: dict[str, Any] = response.json()
        self.seen = (view["head"]["seq"], view["head"]["hash"])
        return view

    async def sessions(self) -> list[dict[str, Any]]:
        url = f"http://{self.address}/api/sessions"
        response = await self.http.get(url, headers=self.headers)
        assert response.status_code == 200, response.text
        listed: list[dict[str, Any]] = response.json()["sessions"]
        return listed

    def live(self, after: tuple[int, str] | None = None) -> Any:
        query = f"?after={after[0]}&hash={after[1]}" if after else ""
        return connect(
            f"ws://{self.address}/api/sessions/{SESSION}/live{query}",
            additional_headers={"Cookie": f"chibo={self.token}"},
            origin=f"http://{self.address}",  # type: ignore[arg-type]
            proxy=None,
        )

    async def certify(self) -> None:
        spki = to_base64url(self.key.public.spki)
        response = await self.post("device-keys", {"spki": spki, "label": "máy thử"})
        assert response.status_code == 200, response.text

    async def attend(self) -> None:
        """Certifies the device, fetches the view and checks in."""
        await self.certify()
        await self.view()
        await self.give("check-in", **self.check_in())


async def heard(socket: ClientConnection, kind: str, patience: float = 40) -> dict[str, Any]:
    """Waits for the next WebSocket message of the given kind and returns it."""
    async with asyncio.timeout(patience):
        while True:
            message: dict[str, Any] = json.loads(await socket.recv())
            if message["kind"] == kind:
                return message


@contextlib.asynccontextmanager
async def persons(
    services: Services, tokens: dict[str, str], address: str
) -> AsyncIterator[dict[str, Person]]:
    async with httpx.AsyncClient(trust_env=False) as http:
        yield _persons(services, tokens, address, http)


def _persons(
    services: Services, tokens: dict[str, str], address: str, http: httpx.AsyncClient
) -> dict[str, Person]:
    return {
        person: Person(
            id=person,
            token=token,
            address=address,
            csrf=csrf_token(services.keys, f"signin{n}"),
            installation=services.keys.installation_id,
            n=n,
            seal=to_base64url(services.keys.seal.public.spki),
            http=http,
        )
        for n, (person, token) in enumerate(tokens.items(), 1)
    }


@contextlib.asynccontextmanager
async def inhabited(config: Config) -> AsyncIterator[tuple[dict[str, Person], Services]]:
    """Runs the application on a new installation; yields its members and services."""
    tokens = await settle(config)
    services = build_services(config)
    async with application(config) as address, persons(services, tokens, address) as people:
        yield people, services
    services.database.close()


def checkpoint(**changes: Any) -> Checkpoint:
    """Returns the report of a healthy recorder in an empty room, with these fields changed."""
    fields = {
        "session_id": SESSION,
        "seq": 1,
        "head": "0" * 64,
        "tracks": [],
        "gaps": [],
        "segments": 0,
        "bytes": 0,
        "disk_free": 10**10,
        "state": "recording",
        "problem": "",
        "checkpoint_nonce": "",
        "time_ms": 0,
    }
    return Checkpoint.model_validate(fields | changes)


@contextlib.contextmanager
def recorder(services: Services) -> Iterator[asyncio.Task[None]]:
    """Simulates a healthy recorder by reporting a checkpoint every second."""

    async def report_checkpoints() -> None:
        seq = 0
        while True:
            seq += 1
            report = checkpoint(seq=seq)
            await services.session.record_checkpoint(SESSION, report, "key", datetime.now(UTC))
            await asyncio.sleep(1)

    task = asyncio.create_task(report_checkpoints())
    try:
        yield task
    finally:
        task.cancel()


async def begin_first_item(people: list[Person], leaving: AsyncExitStack) -> None:
    chair = people[0]
    for person in people:
        await heard(await leaving.enter_async_context(person.live()), "snapshot")
    await chair.open_session()
    await chair.give("name-secretary", person="p03")
    await chair.give("start-roll-call")
    await chair.give("mark-all-in-room", people=["p01", "p02", "p03", "p04", "p05"])
    await chair.give("finish-roll-call")
    await chair.give("approve-agenda")
    await chair.give("start-item", item="i1")
