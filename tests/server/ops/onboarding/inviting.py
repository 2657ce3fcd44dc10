"""Invites the people of an imported list through a real mail server."""

import re
from collections.abc import Iterator
from typing import Any

import pytest

from server.accounts.messages.sender import send_due
from tests.server.ops.onboarding.province import Province
from tests.support.post_office import PostOffice

NEW = "mot mat khau moi 7"


@pytest.fixture
def office() -> Iterator[PostOffice]:
    with PostOffice().open() as running:
        yield running


@pytest.fixture
def settings(office: PostOffice) -> dict[str, str]:
    return {
        "CHIBO_SMTP_URL": f"smtp://127.0.0.1:{office.port}",
        "CHIBO_MAIL_FROM": "chibo@example.org",
    }


async def progress(province: Province) -> Any:
    path = f"/api/admin/bodies/{await province.body_id()}/invitations"
    return await province.administrator.ok("GET", path)


async def stages(province: Province) -> dict[str, int]:
    return {row["stage"]: row["n"] for row in (await progress(province))["stages"]}


async def invite(province: Province, way: str, **more: object) -> Any:
    province.clock.forward(seconds=1)
    body = {"way": way, "as_of": province.clock().isoformat(), **more}
    path = f"/api/admin/bodies/{await province.body_id()}/invitations"
    return await province.administrator.ok("POST", path, body)


async def send_all(province: Province) -> None:
    while (due := await send_due(province.services, "email")) and due <= province.clock():
        pass


def token_for(office: PostOffice, name: str) -> str:
    letter = [mail for mail in office.taken if mail["To"] == f"{name}@example.org"][-1]
    return re.findall(r"/mot-lan#(\w+)", letter.get_content())[0]


async def use(province: Province, token: str) -> str:
    body = {"token": token, "new_password": NEW}
    answer = await province.browser()("POST", "/api/one-time-link/sign-in", body)
    return str(answer.json().get("code", "ok"))
