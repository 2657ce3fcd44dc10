"""A cell installation's services on a database of its own, and calls as the router makes them."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from starlette.requests import Request

from server.app import build_services
from server.config import Config
from server.http.call import Call
from server.http.services import Services
from server.routes import ROUTES
from server.store.accounts import people
from server.store.caller import Principal
from server.store.database import Connection
from tests.databases import with_schema

NOW = datetime(2026, 11, 2, 1, 30, tzinfo=UTC)


@dataclass
class Desk:
    """Calls a handler by method and path pattern, as somebody, at a time."""

    services: Services
    now: datetime = NOW
    query: bytes = b""
    principal: Principal = field(default_factory=lambda: Principal("account", stepped_up_at=NOW))

    async def __call__(self, method: str, pattern: str, body: Any = None, **path: str) -> Any:
        route = next(r for r in ROUTES if (r.method, r.path) == (method, pattern))
        if route.body is not None:
            body = route.body.model_validate(body)
        scope = {"type": "http", "method": method, "headers": [], "client": None}
        request = Request({**scope, "query_string": self.query})
        call = Call(self.services, route, self.principal, path, body, self.now, request)
        answer = await route.handler(call)
        if route.answer is not None:
            assert isinstance(answer, route.answer)
            route.answer.model_validate_json(answer.model_dump_json())
        return answer

    async def administer(self) -> None:
        """From now on as an administrator, whom the database knows."""
        role = {"id": "role", "account_id": "boss", "role": "administrator", "cell_id": None}

        def enter(conn: Connection) -> None:
            people.create_account(conn, "boss", "0900000999", "Đinh Thị Vân", self.now)
            people.grant_role(conn, {**role, "granted_at": self.now})

        await self.services.database.write(enter)
        self.principal = Principal("account", account_id="boss", stepped_up_at=self.now)


@pytest.fixture
def desk_url() -> str:
    """The desk's database; empty: SQLite in its data folder."""
    return ""


@pytest.fixture
def desk(tmp_path: Path, desk_url: str) -> Iterator[Desk]:
    env = {
        "CHIBO_DATABASE_URL": desk_url,
        "CHIBO_DATA": str(tmp_path),
        "LIVEKIT_API_KEY": "key",
        "LIVEKIT_API_SECRET": "s" * 40,
        "CHIBO_SERVICE_KEY": "r" * 40,
    }
    config = Config.load(env)
    with_schema(config.database_url)
    services = build_services(config, clock=lambda: NOW)
    yield Desk(services)
    services.database.close()


@pytest.fixture
async def cell_id(desk: Desk) -> str:
    body = {"name": "Chi bộ bản Phiêng Lót", "committee": "Đảng ủy xã Mường Tha"}
    return (await desk("POST", "/api/cells", body)).id


@pytest.fixture
def member() -> Callable[..., dict[str, Any]]:
    """Bodies of fictional members, each with a phone of their own."""

    def make(n: int, **more: Any) -> dict[str, Any]:
        letter = "ABCDEGHIKLMNOPQRSTUVXY"[n % 22]
        body = {"name": f"Lò Văn {letter}", "phone": f"09120000{n:02d}", "kind": "official"}
        return body | more

    return make
