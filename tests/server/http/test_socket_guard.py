"""An open WebSocket closes when its sign-in, account, membership or role ends."""

import asyncio
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from sqlalchemy import insert, update

from server.app import create_app
from server.config import Config
from server.http.services import Services
from server.meeting.live import socket as live_socket
from server.store.database import Connection
from server.store.tables.accounts import account, sign_in
from server.store.tables.people import member, role
from signaling.shared.sockets import CLOSING
from tests.support.live_session import SESSION, Person, heard, inhabited, settle
from tests.support.settings import settings
from tests.support.waiting import until

SOON = 5  # seconds; the guard looks every second, and used to every thirty


@pytest.fixture
async def town(tmp_path: Path) -> AsyncIterator[tuple[dict[str, Person], Services]]:
    async with inhabited(Config.load(settings(tmp_path))) as town:
        yield town


def ended(table: Any, key: str, **values: Any) -> Any:
    """Returns a transaction that updates one row directly, as another process would."""

    def write(conn: Connection) -> None:
        conn.execute(update(table).where(table.c.id == key).values(**values))

    return write


NOW = datetime.now(UTC)


async def looked(services: Services) -> None:
    """Waits until the revocation guard has checked every open socket once."""

    async def seen() -> bool:
        return all(
            socket.seen != ("never",)
            for group in services.revocations.open_sockets()
            for socket in group
        )

    await until(seen, SOON)


@pytest.mark.parametrize(
    ("what", "code"),
    [
        (ended(sign_in, "signin2", revoked_at=NOW), 4401),
        (ended(sign_in, "signin2", expires_at=NOW), 4401),
        (ended(account, "account2", disabled=True), 4401),
        (ended(member, "member2", left_at=NOW.date()), 4404),
    ],
    ids=["revoked", "expired", "disabled", "left"],
)
async def test_revocation_closes_socket_within_seconds(town: Any, what: Any, code: int):
    people, services = town
    async with people["p02"].live() as socket, people["p03"].live() as other:
        await heard(socket, "snapshot")
        await heard(other, "snapshot")
        await looked(services)  # so that what is seen is the change
        await services.database.write(what)
        async with asyncio.timeout(SOON):
            await socket.wait_closed()
        assert socket.close_code == code
        assert other.close_code is None


async def test_socket_of_deputy_not_on_session_roster_closes_when_role_ends(town: Any):
    people, services = town

    def enter(conn: Connection) -> None:
        """Turns p06's account into a deputy who joined the cell after the convening."""
        conn.execute(update(member).where(member.c.id == "member6").values(account_id=None))
        values = {"id": "late", "cell_id": "cell1", "account_id": "account6", "name": "p06"}
        values |= {"phone": "0911111111", "kind": "official", "created_at": NOW}
        conn.execute(insert(member).values(**values))
        values = {"id": "role6", "account_id": "account6", "role": "deputy", "cell_id": "cell1"}
        conn.execute(insert(role).values(**values, granted_at=NOW))

    await services.database.write(enter)
    async with people["p06"].live() as socket:
        await heard(socket, "snapshot")
        await services.database.write(ended(role, "role6", ended_at=NOW))
        async with asyncio.timeout(SOON):
            await socket.wait_closed()
        assert socket.close_code == 4404


async def test_revocation_during_handshake_closes_socket(town: Any):
    """The revocation comes after the permission check, before the socket is monitored."""
    people, services = town
    original = live_socket.LiveConnection.__init__

    def late(self: live_socket.LiveConnection, *args: Any) -> None:
        original(self, *args)
        services.database.write_blocking(ended(sign_in, "signin2", revoked_at=NOW))

    live_socket.LiveConnection.__init__ = late  # type: ignore[method-assign]
    try:
        async with people["p02"].live() as socket, asyncio.timeout(SOON):
            await socket.wait_closed()
    finally:
        live_socket.LiveConnection.__init__ = original  # type: ignore[method-assign]
    assert socket.close_code == 4401


async def test_sign_in_revocation_closes_socket_of_client_that_stopped_reading(tmp_path: Path):
    """Otherwise a client that stops reading could stay present and evade removal."""
    config = Config.load(settings(tmp_path))
    tokens = await settle(config)
    app = create_app(config)
    services: Services = app.state.services
    host = urlsplit(config.public_url).netloc
    headers = {"cookie": f"chibo={tokens['p02']}", "origin": config.public_url, "host": host}
    scope = {
        "type": "websocket",
        "path": f"/api/sessions/{SESSION}/live",
        "query_string": b"",
        "headers": [(name.encode(), value.encode()) for name, value in headers.items()],
        "subprotocols": [],
        "state": {},
    }
    stuck, incoming = asyncio.Event(), [{"type": "websocket.connect"}]

    async def receive() -> Any:
        return incoming.pop() if incoming else await asyncio.Event().wait()

    async def send(message: Any) -> None:
        if message["type"] != "websocket.accept":
            stuck.set()
            await asyncio.Event().wait()

    async with app.router.lifespan_context(app):
        handler = asyncio.create_task(app(scope, receive, send))
        async with asyncio.timeout(SOON):
            await stuck.wait()
        await services.database.write(ended(sign_in, "signin2", revoked_at=NOW))
        async with asyncio.timeout(SOON + CLOSING):
            await handler


async def test_session_list_sets_removed_flag_only_for_member_ejected_by_chair(town: Any):
    people, _ = town
    await people["p01"].give("remove", person="p02", reason="Gây rối trật tự")
    listed = {name: (await people[name].sessions())[0] for name in ("p02", "p03")}
    assert (listed["p02"]["removed"], listed["p03"]["removed"]) == (True, False)


async def test_readmitted_member_connects_again_until_removed_again(town: Any):
    chair, member = town[0]["p01"], town[0]["p02"]
    await chair.give("remove", person="p02", reason="Bấm nhầm")
    await chair.give("readmit", person="p02")
    async with member.live() as socket:
        await heard(socket, "snapshot")
    await chair.give("remove", person="p02", reason="Gây rối trật tự")
    assert (await member.sessions())[0]["removed"]
