"""An installation with an administrator, a cell, its secretary and two members."""

from collections.abc import AsyncIterator

import pytest

from tests.support.settling import Settled
from tests.support.site import Site

ADMINISTRATOR, SECRETARY, DEPUTY, MEMBER = "0900000131", "0900000101", "0900000102", "0900000105"
CELL = {"name": "Chi bộ bản Phiêng Lót", "committee": "Đảng ủy xã Mường Tha"}


class Village(Site):
    """An installation with one small cell; `members` maps phone numbers to member ids."""

    cell_id = ""
    members: dict[str, str]

    async def settle(self) -> None:
        await self.person(ADMINISTRATOR, "Đinh Thị Vân", "administrator")
        administrator = await self.signed_in(ADMINISTRATOR)
        self.cell_id = (await administrator.ok("POST", "/api/cells", CELL))["id"]
        self.members = {}
        names = {SECRETARY: "Lò Văn Chung", DEPUTY: "Hà Thị Mến", MEMBER: "Quàng Văn Thịnh"}
        for phone, name in names.items():
            body = {"name": name, "phone": phone, "kind": "official"}
            path = f"/api/cells/{self.cell_id}/members"
            self.members[phone] = (await administrator.ok("POST", path, body))["id"]
        for phone, role in ((SECRETARY, "secretary"), (DEPUTY, "deputy")):
            path = f"/api/members/{self.members[phone]}/roles"
            await administrator.ok("PUT", path, {"roles": [role]})
            await self.person(phone, names[phone])
        self.clock.forward(seconds=90)


@pytest.fixture
async def village(settled: Settled) -> AsyncIterator[Village]:
    async with settled(Village) as site:
        yield site
