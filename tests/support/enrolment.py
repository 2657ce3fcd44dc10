"""A committee with a registered cell of five, its officer, and members' phones."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
import pytest

from server.federation.queries import register
from server.oversight.enrolment.devices import independent_devices, signed_statement
from server.store.database import Connection
from tests.support.phone import Phone
from tests.support.site import Browser, Site
from voting.signing import PrivateKey, to_base64url

CELL, OFFICER = "/api/officer/cells/peer1/cell1", "0900000140"
NAMES = ("Lường Thị Sen", "Cà Văn Bình", "Vi Thị Duyên", "Bạc Cầm Minh", "Quàng Văn Thịnh")


def register_cell(conn: Connection, now: datetime) -> None:
    since = now - timedelta(days=1)
    cell = register.RegisteredCell(
        "peer1", "cell1", "body", "Chi bộ bản Nà Lúa", "", 0, since, since
    )
    register.put_cell(conn, cell)
    for n, name in enumerate(NAMES):
        ids = (f"m{n}", "body", "peer1", "cell1", f"person{n}")
        row = register.RegisteredMember(*ids, name, {}, f"cell{n}@example.vn", "", since, None)
        register.put_member(conn, row)


class Committee(Site):
    officer: Browser

    async def settle(self) -> None:
        await self.services.database.write(register_cell, self.clock())
        await self.person(OFFICER, "Mùa A Phong", "officer")
        self.officer = await self.signed_in(OFFICER)

    async def invite(self, n: int, way: str = "card") -> str:
        cards = await self.officer.ok("POST", f"{CELL}/members/m{n}/invitation", {"way": way})
        return str(cards["cards"][0]["code"])

    async def listed(self, n: int) -> dict[str, Any]:
        members = (await self.officer.ok("GET", f"{CELL}/enrolments"))["members"]
        return next(member for member in members if member["member_id"] == f"m{n}")

    async def on_device(self, n: int, act: str, body: Any = None) -> None:
        device = (await self.listed(n))["devices"][-1]
        await self.officer.ok("POST", f"{CELL}/members/m{n}/devices/{device['id']}/{act}", body)

    async def count_independent(self) -> int:
        return len(await self.services.database.read(independent_devices, "peer1", "cell1"))

    async def rename(self, n: int) -> None:
        self.clock.forward(seconds=1)

        def write(conn: Connection) -> None:
            member = register.member(conn, f"m{n}")
            assert member is not None
            register.put_member(
                conn, replace(member, name="Lò Văn Khác", identity_since=self.clock())
            )

        await self.services.database.write(write)
        self.clock.forward(seconds=1)


class MemberPhone:
    """A member's simulated phone: an HTTP client and a device key."""

    def __init__(self, site: Site, address: str = "10.0.0.1") -> None:
        self.browser, self.key = site.browser(address), PrivateKey.generate()

    def request(self, n: int, code: str) -> dict[str, Any]:
        signature = self.key.sign(signed_statement(f"m{n}", "enrol", code))
        return {"code": code, "spki": to_base64url(self.key.public.spki), "signature": signature}

    async def enrol(self, n: int, code: str, lock: Phone | None = None) -> httpx.Response:
        body = self.request(n, code)
        if lock:
            offer = await self.browser.ok("POST", "/api/enrolment/offer", {"code": code})
            body["credential"] = lock.make(offer["passkey_options"])
        return await self.browser("POST", "/api/enrolment", body)


@pytest.fixture
async def above(tmp_path: Path, settings: dict[str, str]) -> AsyncIterator[Committee]:
    site = Committee(
        tmp_path, CHIBO_KIND="committee", CHIBO_NAME="Đảng ủy xã Mường Tha", **settings
    )
    async with site.running():
        await site.settle()
        yield site
