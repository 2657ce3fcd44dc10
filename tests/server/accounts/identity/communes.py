"""Two communes on one installation: cell `a` in the first, cells `b` and `c` in the second."""

from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import pytest

from server.base.keys import new_id
from server.store.database import Connection
from server.store.tables.meeting import session
from tests.server.accounts.bodies.province import Province
from tests.server.accounts.identity.links import enrol_app, use
from tests.support.settling import Settled
from tests.support.site import Browser

SEN = {"name": "Lường Thị Sen", "phone": "0900000104", "kind": "official"}
LOST = {"reason": "Mất điện thoại"}


@dataclass
class Cell:
    """A test cell and its leaders' browsers. `entry` is the URL of Sen's roster entry."""

    id: str
    secretary: Browser
    administrator: Browser
    entry: str = ""

    async def add(self, **more: str) -> Any:
        member = await self.secretary.ok("POST", f"/api/cells/{self.id}/members", SEN | more)
        self.entry = f"/api/members/{member['id']}"
        return member

    async def dismiss(self, reason: str = "transferred") -> None:
        left = {"left_at": "2020-01-01", "left_reason": reason}
        await self.secretary.ok("PUT", self.entry, SEN | left)

    async def invitation(self) -> str:
        return str((await self.secretary.ok("POST", f"{self.entry}/invitation"))["link"])

    async def card(self) -> httpx.Response:
        return await self.secretary("POST", f"{self.entry}/card")

    async def reset(self) -> str:
        asked = await self.secretary.ok("POST", f"{self.entry}/reset", LOST)
        done = await self.administrator.ok("POST", f"/api/admin/resets/{asked['id']}/approve")
        return str(done["link"])


class Communes(Province):
    a: Cell
    b: Cell
    c: Cell
    by_name: dict[str, Browser]

    async def settle(self) -> None:
        await super().settle()
        _, first = await self.staff(self.tha, "body_administrator", "Hà Thị Mến", "0900000141")
        _, second = await self.staff(self.nhung, "body_administrator", "Vàng A Lạ", "0900000142")
        self.by_name = {"Mùa A Phong": self.admin, "Hà Thị Mến": first, "Vàng A Lạ": second}
        self.a = await self._cell("Chi bộ A", self.tha, first, "Lò Văn An", "0900000151")
        self.b = await self._cell("Chi bộ B", self.nhung, second, "Lò Văn Bình", "0900000152")
        self.c = await self._cell("Chi bộ C", self.nhung, second, "Lò Văn Chung", "0900000153")

    async def _cell(self, title: str, body: str, above: Browser, name: str, phone: str) -> Cell:
        cell_id = await self.cell(title, body)
        await self.member(cell_id, name, phone)
        await self.person(phone, name, "secretary", cell_id=cell_id)
        self.by_name[name] = await self.signed_in(phone)
        held = {"id": new_id(), "cell_id": cell_id, "mode": "online", "stage": "closed"}
        past = session.insert().values(**held, starts_at=self.clock(), created_at=self.clock())
        await self.services.database.write(Connection.execute, past)
        return Cell(cell_id, self.by_name[name], above)

    async def come_in(self, link: str, phone: str = SEN["phone"]) -> Browser:
        """Redeems a one-time link, adds an authenticator and returns the signed-in browser."""
        assert await use(self, link) == 200
        return (await enrol_app(self, phone))[0]

    async def enrolled_in(self, cell: Cell) -> Browser:
        await cell.add()
        return await self.come_in(await cell.invitation())

    async def opened_by(self, browser: Browser) -> str:
        """Returns the cells whose record of the member Sen the browser can read, such as "ab"."""
        records = (await browser("GET", "/api/me/record")).text
        cells = {"a": self.a, "b": self.b, "c": self.c}
        return "".join(
            key for key, cell in cells.items() if cell.entry and Path(cell.entry).name in records
        )

    def named_in(self, refusal: httpx.Response) -> list[Browser]:
        assert refusal.status_code in (403, 409), refusal.text
        return [who for name, who in self.by_name.items() if name in refusal.json()["message"]]


async def decide(browser: Browser, *, approve: bool = True) -> None:
    """Approves or rejects the only approval request that awaits this user."""
    waiting = (await browser.ok("GET", "/api/me/approvals"))["approvals"]
    (request,) = (request for request in waiting if request["may_decide"])
    await browser.ok("POST", f"/api/me/approvals/{request['id']}", {"approve": approve})


@pytest.fixture
async def communes(settled: Settled) -> AsyncIterator[Communes]:
    async with settled(Communes) as site:
        yield site
