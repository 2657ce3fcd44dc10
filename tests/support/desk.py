"""Calls one handler as the router would, without HTTP."""

from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from starlette.requests import Request

from server.http.call import Call
from server.http.services import Services
from server.routes import ROUTES
from server.store.accounts import people
from server.store.caller import Principal
from server.store.database import Connection

NOW = datetime(2026, 11, 2, 1, 30, tzinfo=UTC)


@dataclass
class Desk:
    """Calls route handlers directly, with a chosen principal and time."""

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
        """Creates an administrator's account and makes later calls come from it."""
        role = {"id": "role", "account_id": "boss", "role": "administrator", "cell_id": None}

        def enter(conn: Connection) -> None:
            people.create_account(conn, "boss", "0900000999", "Đinh Thị Vân", self.now)
            people.grant_role(conn, {**role, "granted_at": self.now})

        await self.services.database.write(enter)
        self.principal = Principal("account", account_id="boss", stepped_up_at=self.now)
