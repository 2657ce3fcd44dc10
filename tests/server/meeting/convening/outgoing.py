"""Collects the e-mails and text messages that a cell sends."""

from dataclasses import replace
from datetime import datetime
from typing import Any

import pytest

from server.accounts.messages.failures import failing_channels
from server.accounts.messages.sender import send_due
from server.base.settings.messages import Gateway, MailServer
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import HealthStatus, evaluate_alarms
from tests.support.convening import SESSION, Cell
from tests.support.post_office import PostOffice
from tests.support.sms_gateway import SmsGateway


class Sent:
    """A test cell with fake mail and SMS servers. Members 0 to 2 have e-mail addresses."""

    def __init__(self, cell: Cell, office: PostOffice, gateway: SmsGateway) -> None:
        self.cell, self.office, self.gateway = cell, office, gateway
        self.config = replace(
            cell.desk.services.config,
            mail=MailServer.parse(f"smtp://localhost:{office.port}", "hop@example.vn"),
            sms=Gateway.parse(
                f"http://127.0.0.1:{gateway.port}/send?key=bi-mat",
                "",
                '{"to": "{number84}", "text": "{text}"}',
                '"code":100',
            ),
        )

    async def at(self, now: datetime) -> list[Any]:
        """Sends the e-mails and SMS due at `now`, and returns the new e-mails."""
        services = replace(self.cell.desk.services, config=self.config, clock=lambda: now)
        before = len(self.office.taken)
        await send_due(services, "email")
        await send_due(services, "sms")
        return self.office.taken[before:]

    async def convened(self, **more: Any) -> str:
        await self.cell.authorise()
        draft = await self.cell.draft(**more)
        await self.cell.desk("POST", SESSION + "/convene", session_id=draft.id)
        return str(draft.id)

    async def move(self, session_id: str, to: datetime) -> None:
        body = {"starts_at": to.isoformat(), "place": "Trực tuyến", "reason": "Bão số 12"}
        await self.cell.desk("POST", SESSION + "/reschedule", body, session_id=session_id)

    async def summons(self, session_id: str) -> list[Any]:
        shown = await self.cell.desk("GET", SESSION, session_id=session_id)
        return list(shown.summons)

    async def resend(self, session_id: str) -> None:
        body = {"member_ids": [row.member_id for row in await self.summons(session_id)]}
        await self.cell.desk("POST", SESSION + "/resend", body, session_id=session_id)

    async def alarms(self, now: datetime) -> dict[str, str]:
        failing = await self.cell.desk.services.database.read(failing_channels, now)
        alarms = evaluate_alarms(HealthStatus(failing_channels=failing), now)
        return {alarm.code: describe_alarm(alarm).todo for alarm in alarms}


@pytest.fixture
async def sent(cell: Cell) -> Any:
    for n in range(3):
        await cell.change(n, email=f"nguoi{n}@example.vn")
    with PostOffice().open() as office, SmsGateway().open() as gateway:
        yield Sent(cell, office, gateway)
