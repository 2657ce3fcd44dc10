"""A cell of four with a real mail server, and a stranger from another cell."""

from collections.abc import AsyncIterator, Iterator
from dataclasses import replace
from datetime import timedelta
from email.message import EmailMessage
from pathlib import Path

import pytest

from server.accounts.messages.sender import send_due
from server.base.times import VIETNAM
from server.store.database import Connection
from server.store.tables import people as people_tables
from tests.support.post_office import PostOffice
from tests.support.site import Browser, Site

MARKUP = '<img src=x onerror=alert(1)> =HYPERLINK("x") {link}'
PEOPLE = {"secretary": "a", "sen": "a", "minh": "a", "thinh": "a", "stranger": "b"}


def mail_settings(office: PostOffice) -> dict[str, str]:
    return {"CHIBO_SMTP_URL": f"smtp://localhost:{office.port}", "CHIBO_MAIL_FROM": "a@example.vn"}


async def new_mail(site: Site, office: PostOffice) -> list[EmailMessage]:
    """Sends the e-mails that are due by noon tomorrow, and returns all but notices of codes."""
    noon = (site.clock().astimezone(VIETNAM) + timedelta(days=1)).replace(hour=12)
    before = len(office.taken)
    await send_due(replace(site.services, clock=lambda: noon), "email")
    return [mail for mail in office.taken[before:] if "Đã cấp mã" not in mail["Subject"]]


class Village(Site):
    who: dict[str, Browser]

    async def settle(self) -> None:
        def cells(conn: Connection) -> None:
            for cell in "ab":
                values = {"id": cell, "name": f"Chi bộ {cell}", "created_at": self.clock()}
                conn.execute(people_tables.cell.insert().values(**values))

        await self.services.database.write(cells)
        self.who = {}
        for n, (name, cell) in enumerate(PEOPLE.items()):
            phone, roles = f"090000010{n}", ["secretary"] * (name in ("secretary", "stranger"))
            account = await self.person(phone, name, *roles, cell_id=cell)
            row = {"id": name, "cell_id": cell, "account_id": account, "name": name, "phone": phone}
            more = {"kind": "official", "email": f"{name}@example.vn", "created_at": self.clock()}
            await self.services.database.write(
                Connection.execute, people_tables.member.insert().values(row | more)
            )
            self.who[name] = await self.signed_in(phone)

    async def leaves(self, name: str) -> None:
        change = (
            people_tables.member.update().filter_by(id=name).values(left_at=self.clock().date())
        )
        await self.services.database.write(Connection.execute, change)


@pytest.fixture
def office() -> Iterator[PostOffice]:
    with PostOffice().open() as opened:
        yield opened


@pytest.fixture
async def village(tmp_path: Path, office: PostOffice) -> AsyncIterator[Village]:
    site = Village(tmp_path, **mail_settings(office))
    async with site.running():
        await site.settle()
        yield site
