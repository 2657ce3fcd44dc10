"""Two application instances on one PostgreSQL see each other's writes at once."""

import asyncio
from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import text

from server.app import build_services
from server.config import Config
from server.http.services import Services
from server.meeting.live import hub
from server.store import notifications
from server.store.database import Connection, Database
from tests.server.meeting.live.messages import chained, stage_of
from tests.support.live_session import Person, application, heard, persons, recorder, settle
from tests.support.settings import settings

LISTENERS = "FROM pg_stat_activity WHERE datname = current_database() AND query LIKE 'LISTEN%'"


@pytest.fixture
async def pair(
    tmp_path: Path, postgres_url: str, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[tuple[Person, Person, Services]]:
    """The chair on one instance and a member on another, with database polling disabled."""
    for looking in ("POLL_HEADS_EVERY_TICKS", "LEASES_EVERY_TICKS"):
        monkeypatch.setattr(hub, looking, 10**9)
    config = Config.load(settings(tmp_path, postgres_url))
    tokens = await settle(config)
    services = build_services(config)
    async with (
        application(config) as first,
        application(Config.load(settings(tmp_path, postgres_url))) as second,
        persons(services, tokens, first) as people,
    ):
        member = replace(people["p02"], address=second)
        with recorder(services):
            yield people["p01"], member, services
    services.database.close()


async def follow(socket: Any, headers: list[dict[str, Any]], until: int) -> None:
    while headers[-1]["seq"] < until:
        headers += (await heard(socket, "update"))["headers"]


async def test_command_on_one_instance_reaches_sockets_on_another(
    pair: tuple[Person, Person, Services],
) -> None:
    chair, member, _ = pair
    async with chair.live() as chair_socket, member.live() as other:
        await heard(chair_socket, "snapshot")
        headers = (await heard(other, "snapshot"))["headers"]
        await stage_of(chair, "waiting")
        for allowed in (True, False, True):
            ack = await chair.give("allow-chat", allowed=allowed)
            await follow(other, headers, ack["seq"])
    chained(headers)


async def test_no_update_is_lost_when_postgres_listener_disconnects(
    pair: tuple[Person, Person, Services],
) -> None:
    chair, member, services = pair

    def listening(conn: Connection) -> int:
        return len(conn.execute(text(f"SELECT pid {LISTENERS}")).all())

    def cut(conn: Connection) -> int:
        killed = conn.execute(text(f"SELECT pg_terminate_backend(pid) {LISTENERS}"))
        return len(killed.all())

    async with chair.live() as chair_socket, member.live() as other:
        await heard(chair_socket, "snapshot")
        headers = (await heard(other, "snapshot"))["headers"]
        await stage_of(chair, "waiting")
        async with asyncio.timeout(40):
            while await services.database.read(listening) < 2:  # noqa: ASYNC110
                await asyncio.sleep(0.05)
        assert await services.database.write(cut) == 2
        for allowed in (True, False, True):
            ack = await chair.give("allow-chat", allowed=allowed)
            await follow(other, headers, ack["seq"])
    chained(headers)
    assert (await member.view())["chat_allowed"]


async def test_revocation_on_one_instance_closes_socket_on_another(
    pair: tuple[Person, Person, Services],
) -> None:
    chair, member, _ = pair
    async with member.live() as socket:
        await heard(socket, "snapshot")
        headers = {**member.headers, "Origin": f"http://{chair.address}"}
        answer = await chair.http.delete(
            f"http://{chair.address}/api/me/sign-ins/signin2", headers=headers
        )
        assert answer.status_code == 200, answer.text
        async with asyncio.timeout(5):
            await socket.wait_closed()
    assert socket.close_code == 4401


async def test_postgres_listener_raises_if_startup_ping_never_arrives(
    postgres_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise the clients of other instances would silently miss updates."""
    monkeypatch.setattr(notifications, "PING_TIMEOUT", 0.2)
    monkeypatch.setattr(notifications, "_notify", lambda conn, channel, payload: None)
    database = Database(postgres_url)
    with pytest.raises(notifications.ListenFailed):
        await anext(notifications.listen_for_appends(database, asyncio.Event().wait))
    database.close()


async def test_postgres_listener_raises_if_its_pings_stop_arriving(
    postgres_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def falls_silent() -> None:
        monkeypatch.setattr(notifications, "PING_TIMEOUT", 0.2)
        monkeypatch.setattr(notifications, "_notify", lambda conn, channel, payload: None)

    monkeypatch.setattr(notifications, "PING_INTERVAL", 0.1)
    database = Database(postgres_url)
    with pytest.raises(notifications.ListenFailed):
        await asyncio.wait_for(anext(notifications.listen_for_appends(database, falls_silent)), 10)
    database.close()


async def test_postgres_listener_accepts_url_encoded_password(postgres_url: str) -> None:
    database = Database(postgres_url.replace("chibo@", "chibo:mat%20khau@"))
    news = notifications.listen_for_appends(
        database, lambda: database.write(notifications.notify_appended, "one", 7)
    )
    assert await anext(news) == ("one", 7)
    await news.aclose()
    database.close()
