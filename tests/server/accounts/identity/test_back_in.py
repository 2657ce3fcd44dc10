"""Every pair of ways back into an account: one is asked for, and another one succeeds."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime

import httpx
import pytest
from sqlalchemy import select

from server.accounts.identity import recovery_codes
from server.accounts.identity.host_reset import reset_administrator
from server.base.keys import new_id
from server.store.caller import Actor
from server.store.tables.accounts import account
from server.store.tables.messages import notice
from tests.server.accounts.identity.links import enrol_app, use, waiting
from tests.support.site import PASSWORD, Browser
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village, village

__all__ = ["village"]
type Approve = Callable[[], Awaitable[httpx.Response]]
OFFICER, COLLEAGUE = "0900000141", "0900000142"
LOST = {"reason": "Mất điện thoại"}


@dataclass
class Case:
    """Somebody who is locked out, and the people who can help."""

    village: Village
    phone: str
    account_id: str
    secretary: Browser
    deputy: Browser
    administrator: Browser
    colleague: Browser

    @property
    def entry(self) -> str:
        return f"/api/members/{self.village.members[self.phone]}"

    async def ask_reset(self) -> Approve:
        if self.phone == OFFICER:
            await (await self.ask_colleague())()
            request = (await self.administrator.ok("GET", "/api/admin/resets"))["resets"][0]
        else:
            request = await self.secretary.ok("POST", f"{self.entry}/reset", LOST)
        return lambda: self.administrator("POST", f"/api/admin/resets/{request['id']}/approve")

    async def ask_colleague(self) -> Approve:
        await self.administrator.ok("POST", f"/api/admin/staff/{self.account_id}/reset", LOST)
        (request,) = (await self.colleague.ok("GET", "/api/me/approvals"))["approvals"]
        path = f"/api/me/approvals/{request['id']}"
        return lambda: self.colleague("POST", path, {"approve": True})

    async def ask_recovery(self) -> Approve:
        request = await (await waiting(self.village)).typed_by(self.secretary, self.entry)
        return lambda: self.deputy("POST", request, {"approve": True})

    async def later_sign_ins(self) -> list[str | None]:
        """Returns the sign-in that the approver is shown with each waiting request."""
        resets = (await self.administrator.ok("GET", "/api/admin/resets"))["resets"]
        recoveries = (await self.deputy.ok("GET", "/api/me/recoveries"))["recoveries"]
        waiting_recoveries = [one for one in recoveries if one["state"] == "verified"]
        return [one["signed_in_at"] for one in resets + waiting_recoveries]

    async def reset_link(self) -> str:
        return str((await (await self.ask_reset())()).json()["link"])

    async def recovery_link(self) -> str:
        browser = await waiting(self.village)
        request = await browser.typed_by(self.secretary, self.entry)
        await self.deputy.ok("POST", request, {"approve": True})
        return str((await browser.progress())["link"])

    async def by_link(self, link: str) -> Browser:
        assert await use(self.village, link) == 200
        return (await enrol_app(self.village, self.phone))[0]

    async def by_reset(self) -> Browser:
        return await self.by_link(await self.reset_link())

    async def by_recovery(self) -> Browser:
        return await self.by_link(await self.recovery_link())

    async def by_host(self) -> Browser:
        services = self.village.services
        host = Actor(None, self.village.clock(), new_id, command=True)
        issued = await services.database.write(
            reset_administrator, services.config, services.keys, host, self.phone
        )
        return await self.by_link(issued.url)

    async def by_sign_in(self) -> Browser:
        self.village.clock.forward(seconds=30)  # an app's code works once
        return await self.village.signed_in(self.phone)

    async def by_recovery_code(self) -> Browser:
        services = self.village.services
        codes = await services.database.write(
            recovery_codes.replace, services.keys, self.account_id, self.village.clock()
        )
        browser = self.village.browser()
        password = {"phone": self.phone, "password": PASSWORD}
        await browser.ok("POST", "/api/sign-in/password", password)
        await browser.ok("POST", "/api/sign-in/factor", {"kind": "recovery", "code": codes[0]})
        return browser


async def locked_out(village: Village, phone: str) -> Case:
    roles = ["administrator"] if phone == OFFICER else []
    account_id = await village.person(phone, "Quàng Văn Thịnh", *roles)
    await village.person(COLLEAGUE, "Mùa A Phong", "officer")
    helpers = [
        await village.signed_in(one) for one in (SECRETARY, DEPUTY, ADMINISTRATOR, COLLEAGUE)
    ]
    return Case(village, phone, account_id, *helpers)


async def unread(village: Village, phone: str | None = None) -> set[str]:
    """Returns the codes of the unread notices of one person, or of everybody."""
    query = select(notice.c.code).filter_by(seen_at=None).join(account)
    if phone:
        query = query.where(account.c.phone == phone)
    return await village.services.database.read(lambda conn: set(conn.scalars(query)))


UNAIDED = (Case.by_sign_in, Case.by_recovery_code)
PAIRS = [
    *(
        (MEMBER, ask, way)
        for ask in (Case.ask_reset, Case.ask_recovery)
        for way in (Case.by_reset, Case.by_recovery, *UNAIDED)
    ),
    *(
        (OFFICER, ask, way)
        for ask in (Case.ask_colleague, Case.ask_reset)
        for way in (Case.by_reset, Case.by_host, *UNAIDED)
    ),
]


@pytest.mark.parametrize(("phone", "ask", "come_in"), PAIRS)
async def test_earlier_request_cannot_lock_out_who_is_back_in(
    village: Village,
    phone: str,
    ask: Callable[[Case], Awaitable[Approve]],
    come_in: Callable[[Case], Awaitable[Browser]],
) -> None:
    case = await locked_out(village, phone)
    approve = await ask(case)
    village.clock.forward(seconds=1)
    owner = await come_in(case)

    assert not await unread(village) & {"reset_waits", "recovery_waits", "approval_asked"}
    listed = (await case.administrator.ok("GET", "/api/admin/resets"))["resets"]
    assert all(row["approved_by_administrator"] for row in listed)
    assert (await approve()).status_code in (404, 409)
    await owner.ok("GET", "/api/me")


@pytest.mark.parametrize("ask", [Case.ask_reset, Case.ask_recovery])
async def test_thief_cannot_keep_an_account_by_signing_in(
    village: Village, ask: Callable[[Case], Awaitable[Approve]]
) -> None:
    case = await locked_out(village, MEMBER)
    await ask(case)
    await case.by_sign_in()
    assert "reset_closed" in await unread(village, SECRETARY)
    approve = await ask(case)
    assert await case.later_sign_ins() == [None]

    thief = await case.by_sign_in()
    (shown,) = await case.later_sign_ins()
    assert datetime.fromisoformat(shown) == village.clock()
    assert (await approve()).status_code == 200
    assert (await thief("GET", "/api/me")).status_code == 401


async def test_earlier_reset_cannot_end_the_link_of_a_recovery(village: Village) -> None:
    case = await locked_out(village, MEMBER)
    approve = await case.ask_reset()
    link = await case.recovery_link()
    assert (await approve()).json()["code"] == "reset_closed"
    assert await use(village, link) == 200


async def test_new_number_leaves_the_link_of_a_recovery(village: Village) -> None:
    case = await locked_out(village, MEMBER)
    link = await case.recovery_link()
    entry = {"name": "Quàng Văn Thịnh", "phone": "0900000778", "kind": "official"}
    await case.secretary.ok("PUT", case.entry, entry)
    assert await use(village, link) == 200
    await enrol_app(village, "0900000778")
    assert "given_number" in await unread(village, "0900000778")


async def test_change_that_ends_a_link_back_in_tells_its_issuer(village: Village) -> None:
    case = await locked_out(village, MEMBER)
    link = await case.reset_link()
    entry = {"name": "Quàng Văn Thịnh", "phone": "0900000778", "kind": "official"}
    await case.secretary.ok("PUT", case.entry, entry)
    assert await use(village, link) == 400
    assert "link_ended" in await unread(village, ADMINISTRATOR)
