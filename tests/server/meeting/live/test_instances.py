"""Two instances of the application on one PostgreSQL: what one writes the other shows at once."""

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
    """The chair at one instance, a member at the other, neither of which looks by itself."""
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


async def test_a_command_given_at_one_is_told_to_sockets_of_the_other(
    pair: tuple[Person, Person, Services],
) -> None:
    chair, member, _ = pair
    async with chair.live() as one, member.live() as other:
        await heard(one, "snapshot")
        headers = (await heard(other, "snapshot"))["headers"]
        await stage_of(chair, "waiting")
        for allowed in (True, False, True):
            ack = await chair.give("allow-chat", allowed=allowed)
            await follow(other, headers, ack["seq"])
    chained(headers)


async def test_nothing_is_missed_when_the_line_to_the_database_breaks(
    pair: tuple[Person, Person, Services],
) -> None:
    chair, member, services = pair

    def listening(conn: Connection) -> int:
        return len(conn.execute(text(f"SELECT pid {LISTENERS}")).all())

    def cut(conn: Connection) -> int:
        found = conn.execute(text(f"SELECT pg_terminate_backend(pid) {LISTENERS}"))
        return len(found.all())

    async with chair.live() as one, member.live() as other:
        await heard(one, "snapshot")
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


async def test_a_sign_in_revoked_at_one_ends_its_socket_at_the_other(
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


async def test_a_pooler_that_forgets_the_wish_to_listen_is_noticed(
    postgres_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Taken for a good line, it would leave the other instance's screens behind."""
    monkeypatch.setattr(notifications, "PING_TIMEOUT", 0.2)
    monkeypatch.setattr(notifications, "_notify", lambda conn, channel, payload: None)
    database = Database(postgres_url)
    with pytest.raises(notifications.ListenFailed):
        await anext(notifications.listen_for_appends(database, asyncio.Event().wait))
    database.close()


async def test_a_line_that_falls_silent_later_is_noticed(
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


async def test_whatever_password_opens_the_database_opens_the_line(postgres_url: str) -> None:
    database = Database(postgres_url.replace("chibo@", "chibo:mat%20khau@"))
    news = notifications.listen_for_appends(
        database, lambda: database.write(notifications.notify_appended, "one", 7)
    )
    assert await anext(news) == ("one", 7)
    await news.aclose()
    database.close()
