"""A cell that may convene, its people, and generated documents."""

import shutil
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache, partial
from typing import Any

import pytest
import typst
from starlette.requests import Request

from server.app import build_services
from server.http.call import Call
from server.routes import ROUTES
from server.store.caller import Principal
from tests.support.desk import NOW, Desk
from tests.support.saved_states import save_state, saved_state

SESSION = "/api/sessions/{session_id}"
STARTS = NOW + timedelta(days=3)


@dataclass
class Cell:
    """A cell with a secretary, a deputy and members, of whom most are away."""

    desk: Desk
    id: str
    members: list[Any] = field(default_factory=list)

    def become(self, n: int) -> Principal:
        """Makes later calls come from member n: 0 is the secretary and 1 the deputy."""
        m = self.members[n]
        roles = frozenset((r, self.id) for r in m.roles)
        principal = Principal(
            "account", account_id=m.account_id, member_id=m.id, cell_id=self.id, roles=roles
        )
        self.desk.principal = principal
        return principal

    async def change(self, n: int, **more: Any) -> None:
        m = self.members[n]
        names = ("name", "phone", "kind", "circumstance", "suspended", "exempt", "detained")
        body = {name: getattr(m, name) for name in names} | more
        await self.desk("PUT", "/api/members/{member_id}", body, member_id=m.id)

    async def authorise(self, **more: Any) -> None:
        body = {
            "issuer": "Đảng ủy xã Mường Tha",
            "number": "12-CV/ĐU",
            "date": "2026-01-05",
            "valid_until": "2026-12-31",
        }
        path = "/api/cells/{cell_id}/authorisations"
        await self.desk("POST", path, body | more, cell_id=self.id)

    async def draft(self, **more: Any) -> Any:
        path = "/api/cells/{cell_id}/sessions"
        return await self.desk("POST", path, draft_body(**more), cell_id=self.id)

    async def upload(
        self, session_id: str, content: bytes | None, /, to: str = "documents", **fields: str
    ) -> Any:
        name = fields.pop("filename", "Dự thảo nghị quyết.pdf")
        boundary = "-a-boundary-of-our-own-"
        parts = [
            f'--{boundary}\r\nContent-Disposition: form-data; name="{key}"\r\n\r\n{value}\r\n'
            for key, value in fields.items()
        ]
        file = (
            f'--{boundary}\r\nContent-Disposition: form-data; name="file"; filename="{name}"\r\n'
            "Content-Type: application/pdf\r\n\r\n"
        )
        body = "".join(parts).encode()
        body += b"" if content is None else file.encode() + content + b"\r\n"
        body += f"--{boundary}--\r\n".encode()
        kind = f"multipart/form-data; boundary={boundary}"
        return await self.post_form(session_id, kind, body, to)

    async def post_form(
        self, session_id: str, content_type: str, body: bytes, to: str = "documents"
    ) -> Any:
        path = f"{SESSION}/{to}"
        route = next(r for r in ROUTES if (r.method, r.path) == ("POST", path))

        async def receive() -> dict[str, Any]:
            return {"type": "http.request", "body": body, "more_body": False}

        headers = [(b"content-type", content_type.encode())]
        request = Request({"type": "http", "method": "POST", "headers": headers}, receive)
        desk = self.desk
        where = {"session_id": session_id}
        call = Call(desk.services, route, desk.principal, where, None, desk.now, request)
        return await route.handler(call)


def draft_body(**more: Any) -> dict[str, Any]:
    body: dict[str, Any] = {
        "title": "Sinh hoạt chi bộ thường kỳ tháng 11",
        "starts_at": STARTS.isoformat(),
        "place": "Nhà văn hóa bản và trực tuyến",
        "mode": "hybrid",
        "items": [
            {"kind": "report", "title": "Báo cáo tháng 10", "minutes": 15},
            {
                "kind": "vote",
                "title": "Nghị quyết tháng 11",
                "minutes": 10,
                "motion": "Thông qua nghị quyết tháng 11.",
                "decision": "resolution",
            },
        ],
    }
    return body | more


async def _enter_cell(desk: Desk, member: Callable[..., dict[str, Any]]) -> Cell:
    about = {"name": "Chi bộ bản Phiêng Lót", "committee": "Đảng ủy xã Mường Tha"}
    new_cell = Cell(desk, (await desk("POST", "/api/cells", about)).id)
    for n in range(7):
        away = "work_far_from_home" if n >= 3 else "none"
        kind = "probationary" if n == 6 else "official"
        body = member(n, circumstance=away, kind=kind)
        new_cell.members.append(
            await desk("POST", "/api/cells/{cell_id}/members", body, cell_id=new_cell.id)
        )
    for n, role in enumerate(("secretary", "deputy")):
        new_cell.members[n] = await desk(
            "PUT",
            "/api/members/{member_id}/roles",
            {"roles": [role]},
            member_id=new_cell.members[n].id,
        )
    new_cell.become(0)
    return new_cell


@asynccontextmanager
async def copied_cell[C: Cell](
    desk: Desk, name: str, enter: Callable[[Desk], Awaitable[C]]
) -> AsyncIterator[C]:
    """Has the effect of `enter` on an unused desk. On SQLite, it runs once for each `name`."""
    if not desk.services.database.sqlite:
        yield await enter(desk)
        return
    config = desk.services.config
    state = saved_state((Cell, name))
    entered = None if state else await enter(desk)
    desk.services.database.close()
    state = state or save_state((Cell, name), [config.data_dir], entered, [desk])
    shutil.rmtree(config.data_dir)
    state.copy_folders([config.data_dir])
    desk.services = build_services(config, clock=desk.services.clock)
    copy = state.copy_result([desk])
    copy.become(0)
    with closing(desk.services.database):
        yield copy


@pytest.fixture
async def cell(desk: Desk, member: Callable[..., dict[str, Any]]) -> AsyncIterator[Cell]:
    async with copied_cell(desk, "seven", partial(_enter_cell, member=member)) as copy:
        yield copy


@cache
def small_pdf(pages: int = 3, words: int = 8) -> bytes:
    """Generates a real PDF, whose pages are only as high as their words."""
    page = f"= Dự thảo nghị quyết chi bộ\n#lorem({words}) #pagebreak(weak: true)"
    source = f"#set page(height: auto)\n#for n in range({pages}) [{page}]"
    content: bytes = typst.compile(source.encode(), ignore_system_fonts=True)
    return content


@pytest.fixture(scope="session")
def pdf() -> Callable[..., bytes]:
    return small_pdf
