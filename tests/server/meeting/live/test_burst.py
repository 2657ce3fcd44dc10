"""Concurrent requests whose queries are batched each get their own result."""

import asyncio
from pathlib import Path

from sqlalchemy import update
from starlette.requests import HTTPConnection

from server.app import build_services
from server.base.errors import Refused
from server.config import Config
from server.http.authenticate import authenticate
from server.http.authorise import participant
from server.meeting.live.context import load_view_contexts
from server.meeting.live.service import session_service
from server.session.log.events import Removed
from server.store.database import Connection
from server.store.meeting.presence import remind
from server.store.tables.accounts import sign_in
from tests.support.live_session import enter, settle
from tests.support.meeting import convened
from tests.support.settings import settings


def sign_out(conn: Connection, sign_in_id: str) -> None:
    conn.execute(update(sign_in).filter_by(id=sign_in_id).values(revoked_at=sign_in.c.created_at))


async def test_concurrent_session_access_checks_each_return_their_callers_result(
    tmp_path: Path, database_url: str
) -> None:
    config = Config.load(settings(tmp_path, database_url))
    first = await settle(config)
    second = {person: f"token-of-{person}" for person in first}
    services = build_services(config)
    database, now, log = services.database, services.clock(), session_service(services).log
    await database.write(enter, second, now, 2, 101)
    await log.begin("session2", convened(), "p01", now)
    await log.append("session1", "p01", None, now, lambda *_: [Removed("p04", "Gây rối")])
    await database.write(sign_out, "signin5")
    await database.write(remind, "session2", "p03", now)

    async def answer(token: str, session_id: str) -> object:
        cookie = b"cookie", f"chibo={token}".encode()
        request = HTTPConnection({"type": "http", "headers": [cookie]})
        try:
            caller = await authenticate(services, request, now)
            caller = await participant(services, {"session_id": session_id}, caller, now)
        except Refused as refused:
            return refused.status
        return caller.member_id, *caller.roles

    expected = {
        (first["p01"], "session1"): ("member1", ("secretary", "cell1")),
        (first["p01"], "session2"): 404,
        (first["p03"], "session1"): ("member3",),
        (first["p03"], "session2"): 404,
        (first["p03"], "no\0such"): 404 if database.sqlite else 400,
        (first["p04"], "session1"): 403,
        (second["p04"], "session2"): ("member104",),
        (first["p05"], "session1"): 401,
        ("unknown", "session1"): 401,
    }
    answers = await asyncio.gather(*(answer(*case) for case in expected))
    contexts = await database.read(load_view_contexts, await log.states(["session1", "session2"]))
    database.close()
    assert answers == list(expected.values())
    assert [list(context.reminded) for context in contexts] == [[], ["p03"]]
    assert not any(context.upper_paired for context in contexts)
