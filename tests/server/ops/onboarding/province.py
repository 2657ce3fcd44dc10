"""An installation whose administrator imports lists through its routes."""

from typing import Any

from sqlalchemy import select

from server.base.keys import new_id
from server.ops.onboarding.stored_lists import handle_list
from server.store.database import Connection
from server.store.tables.accounts import account
from server.store.tables.meeting import session
from server.store.tables.people import cell, member, role
from tests.support.site import Browser, Site

ADMINISTRATOR = "0900000131"
AN, BINH, CUC, DUNG, EM, GIANG = (f"091200000{n}" for n in range(1, 7))
NAMES = {
    AN: "Lò Văn An",
    BINH: "Hà Thị Bình",
    CUC: "Vàng Thị Cúc",
    DUNG: "Cà Văn Dũng",
    EM: "Tòng Thị Em",
    GIANG: "Lý A Giang",
}
HEAD = "Xã;Chi bộ;Họ và tên;Số điện thoại;E-mail;Chức vụ;Loại"
LIST = f"""{HEAD}
Xã Mường Tha;Chi bộ 1;Lò Văn An;{AN};an@example.org;Bí thư;CT
Xã Mường Tha;Chi bộ 1;Hà Thị Bình;{BINH};binh@example.org;Phó bí thư;CT
Xã Mường Tha;Chi bộ 1;Vàng Thị Cúc;{CUC};cuc@example.org;;CT
Xã Mường Tha;Chi bộ 1;Cà Văn Dũng;{DUNG};;;DB
Xã Nà Tấu;Chi bộ 1;Tòng Thị Em;{EM};;Bí thư;CT
Xã Nà Tấu;Chi bộ 1;Lý A Giang;{GIANG};;;CT
Xã Nà Tấu;Chi bộ 1;Lý Thị Hoa;{GIANG};;;CT
Xã Nà Tấu;Chi bộ 1;Lý A Khoa;;;;CT
Xã Nà Tấu;Chi bộ 1;Lý A Khoa;;;;DB"""


class Province(Site):
    administrator: Browser

    async def settle(self) -> None:
        self.services.rate_limiter.enforced = False
        self.clock.now = self.clock.now.replace(hour=3)  # by day, when messages are sent
        await self.person(ADMINISTRATOR, "Đinh Thị Vân", "administrator")
        self.administrator = await self.signed_in(ADMINISTRATOR)

    async def check(self, text: str, browser: Browser | None = None, **form: str) -> Any:
        browser = browser or self.administrator
        files = {"file": ("danh sách.csv", text.encode())}
        return await self.work(
            await browser.ok("POST", "/api/admin/list", files=files, data=form), browser
        )

    async def work(self, answer: Any, browser: Browser) -> Any:
        """Processes the uploaded member list as the worker would, and returns its status."""
        self.clock.forward(seconds=1)
        services = self.services
        handle_list(services.database, services.keys, answer["latest"]["id"], self.clock())
        return (await browser.ok("GET", "/api/admin/list"))["latest"]

    async def confirm(self, checked: Any, browser: Browser | None = None) -> Any:
        browser = browser or self.administrator
        answer = await browser.ok("POST", "/api/admin/list/import", {"id": checked["id"]})
        return await self.work(answer, browser)

    async def imported(self, text: str, browser: Browser | None = None) -> dict[str, int]:
        """Checks and imports a member list; returns the non-zero counts of changes."""
        checked = await self.check(text, browser)
        assert not checked["summary"]["errors"], checked
        done = await self.confirm(checked, browser)
        assert done["state"] == "imported", done
        counts = done["summary"]["counts"]
        return {name: n for name, n in counts.items() if n and name != "unchanged"}

    async def roster(self) -> set[tuple[str, str, str, str | None]]:
        """Returns the commune, name, phone number and role of every current member."""
        held = (role.c.account_id == member.c.account_id) & role.c.ended_at.is_(None)
        query = (
            select(cell.c.committee, member.c.name, account.c.phone, role.c.role)
            .select_from(member.join(cell).join(account))
            .outerjoin(role, held & (role.c.cell_id == cell.c.id))
            .where(member.c.left_at.is_(None))
        )
        rows = await self.services.database.read(lambda conn: conn.execute(query).all())
        return {(body.removeprefix("Đảng ủy xã "), *rest) for body, *rest in rows}

    async def body_id(self, name: str = "") -> str:
        tree = await self.administrator.ok("GET", "/api/admin/bodies")
        matching = (body["id"] for body in tree["bodies"] if body["name"].endswith(name))
        return str(next(matching) if name else tree["root"])

    async def hold_session(self, secretary: str, stage: str = "closed") -> None:
        """Stores a session for this secretary's cell, and gives the secretary a password."""

        def write(conn: Connection) -> None:
            cell_id = conn.scalar(select(member.c.cell_id).filter_by(phone=secretary))
            times = {"starts_at": self.clock(), "created_at": self.clock()}
            values = {"id": new_id(), "cell_id": cell_id, "mode": "online", "stage": stage}
            conn.execute(session.insert().values(**values, **times))

        await self.services.database.write(write)
        await self.person(secretary, NAMES[secretary])

    async def decide(self, phone: str, *, approve: bool = True) -> list[str]:
        """Approves or rejects all of a user's pending requests, and returns their subjects."""
        self.clock.forward(seconds=31)
        browser = await self.signed_in(phone)
        waiting = (await browser.ok("GET", "/api/me/approvals"))["approvals"]
        for request in waiting:
            await browser.ok("POST", f"/api/me/approvals/{request['id']}", {"approve": approve})
        return sorted(request["subject"] for request in waiting)
