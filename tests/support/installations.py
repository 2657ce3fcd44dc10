"""Real installations on this machine: application over HTTP, database, keys, worker."""

import contextlib
import secrets
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
import uvicorn
from sqlalchemy import select

from server.app import create_app
from server.base.keys import Keyring, new_id
from server.base.times import from_text
from server.config import Config
from server.documents.reports.queries import unreported
from server.federation.cell.app_client import AppClient
from server.federation.outbox import Outbox
from server.federation.protocol.client import PeerClient
from server.federation.protocol.models import CellBoard
from server.federation.tables import key_directory
from server.http.peer_signatures import signed_headers
from server.http.routing import Route, Who
from server.http.services import Services
from server.outbox_kinds import lanes
from server.oversight.portal.live_board import current_board
from server.replicas import REPLICAS
from server.session.log.state import State
from server.store.composition import utc_now
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers as store
from server.store.meeting import events as event_store
from server.store.rows import insert_if_absent
from server.store.tables.accounts import account
from server.store.tables.federation import changed_subject
from server.store.tables.federation import peer as peer_table
from server.store.tables.meeting import session
from server.store.tables.oversight import followed, followed_header
from server.store.tables.people import cell
from server.worker import Worker
from tests.support.databases import with_schema
from tests.support.http_server import HttpServer
from tests.support.meeting import Meeting, convened
from tests.support.people import add_role, add_sign_in
from tests.support.ports import free_port
from tests.support.settings import SECRETS
from tests.support.waiting import until
from voting.signing import to_base64url

SESSION = "s1"  # the id that meetings of the session tests have
AN_HOUR_AGO = datetime.now(UTC) - timedelta(hours=1)  # one for all: two meetings begin alike
ANSWER_SECONDS = 120  # checking a signature starts a process, which is slow on a busy machine


@dataclass
class Installation:
    """One installation. `stop` and `start` keep its data and address."""

    config: Config
    port: int
    services: Services | None = None
    _server: HttpServer | None = None
    tokens: dict[str, str] = field(default_factory=dict)
    env: dict[str, str] = field(default_factory=dict)
    clock: Callable[[], datetime] = utc_now  # a test may replace it at any time

    @classmethod
    def prepare(cls, folder: Path, kind: str, name: str, keep_id: str = "") -> Installation:
        port = free_port()
        env = {
            "CHIBO_DATA": str(folder),
            "CHIBO_KIND": kind,
            "CHIBO_NAME": name,
            "CHIBO_PORT": str(port),
            "CHIBO_PUBLIC_URL": f"http://127.0.0.1:{port}",
            "CHIBO_MEDIA_PORT": str(port + 1),  # nobody's: not an engine that runs on this machine
            **SECRETS,
        }
        config = Config.load(env)
        Keyring.open(config.keys_dir)
        if keep_id:
            (config.keys_dir / "installation.id").write_text(keep_id, "ascii")
        with_schema(config.database_url)
        return cls(config, port, env=env)

    @property
    def url(self) -> str:
        return self.config.public_url

    async def start(self) -> None:
        app = create_app(self.config, lambda: self.clock())
        self.services = app.state.services
        self._server = HttpServer(
            uvicorn.Config(app, host="127.0.0.1", port=self.port, log_config=None, lifespan="on")
        )
        await self._server.start()

    async def stop(self) -> None:
        assert self._server
        await self._server.stop()

    async def officer(self, name: str = "officer") -> httpx.AsyncClient:
        """Returns an HTTP client signed in with the role `name` and a fresh second factor."""
        assert self.services
        token, now = secrets.token_urlsafe(32), datetime.now(UTC)
        ids = {"account": new_id(), "sign_in": new_id()}

        def write(conn: Connection) -> None:
            phone = f"09{secrets.randbelow(10**8):08d}"
            person = {"id": ids["account"], "phone": phone, "name": name, "created_at": now}
            conn.execute(account.insert().values(**person))
            add_role(conn, ids["account"], name, now)
            lasts = timedelta(hours=1)
            add_sign_in(conn, ids["account"], token, now, lasts, id=ids["sign_in"], device="test")

        await self.services.database.write(write)
        csrf = self.services.keys.mac("csrf", ids["sign_in"].encode())
        return httpx.AsyncClient(
            base_url=self.url,
            cookies={"chibo": token},
            headers={"origin": self.url, "x-csrf": csrf},
            timeout=ANSWER_SECONDS,
        )

    async def hold(self, meeting: Meeting) -> None:
        """Stores an in-memory meeting's new log entries in the installation's database."""
        assert self.services
        known = await self.services.database.read(event_store.head, meeting.session_id)
        lines = meeting.entries[known[0] if known else 0 :]
        state: State = meeting.state

        def write(conn: Connection) -> None:
            if known is None:
                when = from_text(state.convened.starts_at)
                cell_row = {"id": state.convened.cell_id, "name": state.convened.cell_name}
                insert_if_absent(conn, cell, {**cell_row, "created_at": when})
                row = {
                    "id": state.session,
                    "cell_id": cell_row["id"],
                    "title": state.convened.title,
                }
                more = {"starts_at": when, "mode": "hybrid", "stage": "convened"}
                conn.execute(session.insert().values(**row, **more, created_at=when))
            stage = state.stage.value
            event_store.append(conn, state.session, lines, stage, state.opened_at, state.ended_at)

        await self.services.database.write(write)

    async def events(self, kind: str) -> list[Any]:
        """Returns the session's logged events of the given type."""
        assert self.services
        lines = await self.services.database.read(event_store.entries_after, SESSION, 0)
        return [line.logged() for line in lines if line.type == kind]

    @contextlib.asynccontextmanager
    async def worker(self) -> AsyncIterator[Worker]:
        assert self.services
        async with Worker(self.services, lambda: 0.0) as worker:
            yield worker


Pair = tuple[Installation, Installation]  # a cell and its committee


def meeting_of(cell_side: Installation, **more: Any) -> Meeting:
    """Returns an in-memory meeting with the installation's seal, due to start an hour ago."""
    keys = Keyring.open(cell_side.config.keys_dir)
    return Meeting(convened(seal=keys.seal, starts_at=AN_HOUR_AGO, **more))


async def introduce(first: Installation, second: Installation) -> None:
    """Pairs two installations by writing directly to both databases."""
    for site, peer in ((first, second), (second, first)):
        assert site.services
        key = Keyring.open(peer.config.keys_dir)
        values = {
            "id": key.installation_id,
            "name": peer.config.name,
            "kind": peer.config.installation_kind,
            "url": peer.url,
            "spki": to_base64url(key.seal.public.spki),
            "key_id": key.seal.key_id,
            "enrolled_at": datetime.now(UTC),
            "confirmed_at": datetime.now(UTC),
        }
        await site.services.database.write(store.put_peer, values)


async def enrol(first: Installation, second: Installation) -> None:
    """Pairs two installations through the API, as their administrators would."""
    here, there = await first.officer("administrator"), await second.officer("administrator")
    async with here, there:
        code = ok(await there.post("/api/admin/peers/code"))["code"]
        peer = ok(await here.post("/api/admin/peers", json={"url": second.url, "code": code}))
        listing = ok(await there.get("/api/admin/peers"))
        assert peer["fingerprint"] == listing["ours"]
        assert listing["peers"][0]["fingerprint"] == ok(await here.get("/api/admin/peers"))["ours"]
        ok(await confirm(here, peer))
        ok(await confirm(there, listing["peers"][0]))


async def pair_committees(lower: Installation, upper: Installation, body_id: str = "") -> str:
    """Pairs `lower` under `upper` as the given Party body or a new one; returns its id."""
    here, there = await lower.officer("administrator"), await upper.officer("administrator")
    async with here, there:
        code = ok(await there.post("/api/admin/peers/code", params={"body": body_id}))["code"]
        peer = ok(await here.post("/api/admin/peers", json={"url": upper.url, "code": code}))
        ok(await confirm(here, peer))
        joined = ok(await there.get("/api/admin/peers"))["peers"][-1]
        return str(ok(await confirm(there, joined))["body_id"])


def pair_for(conn: Connection, route: Route) -> None:
    """Sets every peer's kind to one that may call the route."""
    kinds = {Who.LOWER_COMMITTEE: "lower_committee", Who.OWN_COMMITTEE: "committee"}
    conn.execute(peer_table.update().values(kind=kinds.get(route.who, "cell")))


async def confirm(administrator: httpx.AsyncClient, peer: Any) -> httpx.Response:
    """Confirms a peer's fingerprint as an administrator."""
    path = f"/api/admin/peers/{peer['id']}/confirm"
    return await administrator.post(path, json={"fingerprint": peer["fingerprint"]})


async def review(officer: httpx.AsyncClient, accept: bool, note: str = "") -> httpx.Response:
    """Accepts or returns the session's current report as an officer."""
    path = f"/api/officer/sessions/{SESSION}"
    body = {"sha256": ok(await officer.get(path))["sha256"], "accept": accept, "note": note}
    return await officer.post(f"{path}/review", json=body)


async def as_it_ran(committee: Installation, m: Meeting) -> None:
    """Backdates the committee's receipt times to the times of the meeting's log entries."""

    def write(conn: Connection) -> None:
        for entry in m.entries:
            for table in (followed_header, key_directory):
                same = table.c.seq == entry.seq
                conn.execute(table.update().where(same).values(told_at=from_text(entry.time)))
            if entry.type == "recording-finished":
                status = conn.execute(select(followed.c.status)).scalar_one_or_none() or {}
                status |= {"recorded": {**status.get("recorded", {}), "at": entry.time}}
                if "head" in status["recorded"]:
                    conn.execute(followed.update().values(status=status))

    await committee.services.database.write(write)


def ok(answer: httpx.Response) -> Any:
    assert answer.is_success, answer.text
    return answer.json()


async def signed_post(
    sender: Installation, receiver: Installation, path: str, body: bytes, **change: str
) -> httpx.Response:
    """Posts a request signed as the sender's worker would; `change` overrides headers."""
    keys = Keyring.open(sender.config.keys_dir)
    to = Keyring.open(receiver.config.keys_dir).installation_id
    headers = signed_headers(keys, to, "POST", path, body, datetime.now(UTC)) | change
    async with httpx.AsyncClient(timeout=ANSWER_SECONDS) as http:
        return await http.post(receiver.url + path, content=body, headers=headers)


@asynccontextmanager
async def outbox_of(services: CoreServices, *names: str) -> AsyncIterator[Outbox]:
    """Yields a new outbox for the named message kinds, or for all if none is named."""
    app = AppClient(services.config, services.keys)
    async with PeerClient(services.keys, lambda: datetime.now(UTC)) as client:
        kinds = {kind.name: kind for lane in lanes(services, client, app).values() for kind in lane}
        yield Outbox(services, client, lambda: 0.0, [kinds[name] for name in names or kinds])
    await app.close()


async def send_once(services: CoreServices, *names: str) -> None:
    """Runs one sending pass of the outbox for the named message kinds.

    Replicas are compared first, and again for what the pass has changed, such as receipts.
    """
    if compares := bool({replica.name for replica in REPLICAS}.intersection(names)):
        names = ("comparison", "changes", *names)
    async with outbox_of(services, *names) as outbox:
        await outbox.send_due()
        if compares and await services.database.read(lambda c: c.scalar(select(changed_subject))):
            await outbox.send_due()


async def report_delivered(cell_side: Installation) -> None:
    """Runs a worker until every report is acknowledged."""

    async def acknowledged() -> bool:
        return not await cell_side.services.database.read(unreported)

    if not await acknowledged():
        async with cell_side.worker():
            await until(acknowledged)


async def officers_board(services: Services) -> CellBoard:
    """Returns the overview of cells as a newly created officer of this installation sees it."""
    account_id, now = new_id(), datetime.now(UTC)

    def write(conn: Connection) -> None:
        conn.execute(account.insert().values(id=account_id, phone=account_id[:15], created_at=now))
        add_role(conn, account_id, "officer", now)

    await services.database.write(write)
    return await current_board(services, account_id)
