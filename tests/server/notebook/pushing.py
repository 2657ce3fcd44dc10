"""Subscribes members to a push service on loopback."""

from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from datetime import datetime

import pytest

from server.accounts.messages.sender import send_due
from server.base.keys import new_id
from server.base.settings.messages import PushSettings
from server.store.accounts import sign_ins
from tests.support.convening import Cell
from tests.support.push_service import PushService, Subscriber


async def sign_in(cell: Cell, n: int) -> str:
    """Signs member n in anew for the following calls, and returns the sign-in's id."""
    desk, principal, sign_in_id = cell.desk, cell.become(n), new_id()
    values = {"id": sign_in_id, "token_hash": sign_in_id, "account_id": principal.account_id}
    await desk.services.database.write(sign_ins.create, values, desk.now)
    await desk.services.database.write(sign_ins.complete, sign_in_id, sign_in_id, desk.now)
    desk.principal = replace(principal, sign_in_id=sign_in_id, complete=True)
    return sign_in_id


@dataclass
class Pushes:
    cell: Cell
    service: PushService

    async def subscribe(self, n: int) -> Subscriber:
        await sign_in(self.cell, n)
        phone = Subscriber(self.service)
        await self.cell.desk("POST", "/api/me/app", phone.choice())
        return phone

    async def at(self, now: datetime) -> None:
        await send_due(replace(self.cell.desk.services, clock=lambda: now), "push")


@pytest.fixture
async def pushes(cell: Cell) -> AsyncIterator[Pushes]:
    async with PushService().open() as service:
        config = replace(cell.desk.services.config, push=PushSettings((service.origin,)))
        cell.desk.services = replace(cell.desk.services, config=config)
        yield Pushes(cell, service)
