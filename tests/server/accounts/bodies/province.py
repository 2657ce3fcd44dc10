"""A province with two communes, set up over the API."""

from datetime import timedelta
from typing import Any

from server.base.texts import say
from server.base.times import vietnam_day
from server.store.accounts import accounts
from tests.support.site import Browser, Site

BODIES = "/api/admin/bodies"
THA, NHUNG = "Đảng ủy xã Mường Tha", "Đảng ủy xã Pú Nhung"


class Province(Site):
    admin: Browser
    admin_id: str
    root: str
    tha: str
    nhung: str

    async def settle(self) -> None:
        self.services.rate_limiter.enforced = False
        self.admin_id = await self.person("0900000100", "Mùa A Phong", "administrator")
        self.admin = await self.signed_in("0900000100")
        self.root = (await self.admin.ok("GET", BODIES))["root"]
        top = {"level": "province", "name": "Tỉnh ủy Sông Mây"}
        await self.admin.ok("PUT", f"{BODIES}/{self.root}", top)
        self.tha, self.nhung = await self.body(THA), await self.body(NHUNG)

    async def body(self, name: str, parent: str = "") -> str:
        """Creates a commune, or a base committee under `parent`, and returns its id."""
        new = {"name": name, "level": "base" if parent else "commune"}
        return str(
            (await self.admin.ok("POST", f"{BODIES}/{parent or self.root}/bodies", new))["id"]
        )

    async def cell(self, name: str, body: str) -> str:
        return str(
            (await self.admin.ok("POST", "/api/cells", {"name": name, "body_id": body}))["id"]
        )

    async def member(self, cell: str, name: str, phone: str) -> Any:
        new = {"name": name, "phone": phone, "kind": "official"}
        return await self.admin.ok("POST", f"/api/cells/{cell}/members", new)

    async def staff(self, body: str, role: str, name: str, phone: str) -> tuple[str, Browser]:
        """Adds a staff member with a self-chosen password; returns account id and browser."""
        new = {"role": role, "name": name, "phone": phone}
        await self.admin.ok("POST", f"{BODIES}/{body}/staff", new)
        return await self.person(phone, name), await self.signed_in(phone)

    def decided(self, days_ago: int = 0, **more: Any) -> dict[str, Any]:
        day = vietnam_day(self.clock()) - timedelta(days=days_ago)
        return {"day": day.isoformat(), "document": "Quyết định 12-QĐ/TU", **more}

    async def told(self, account_id: str) -> str:
        notices = await self.services.database.read(accounts.unseen_notices, account_id)
        return "\n".join(say(f"notice.{notice.code}", **notice.params) for notice in notices)


async def refusal(browser: Browser, method: str, path: str, body: Any = None) -> str:
    answer = await browser(method, path, body)
    assert 400 <= answer.status_code < 500, answer.text
    return str(answer.json()["code"])
