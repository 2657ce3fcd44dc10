"""Waits for a recovery, uses an invitation or recovery link, and enrols an authenticator app."""

from dataclasses import dataclass
from typing import Any

import httpx

from tests.support.site import Browser
from tests.support.village import Village

NEW = "mười cây số đường đèo"


def token_of(link: str) -> str:
    address, _, token = link.partition("#")
    assert address.endswith(("/mot-lan", "/mot-lan?dau-tien"))
    return token


async def use(village: Village, link: str, **more: str) -> int:
    body = {"token": token_of(link), "new_password": NEW, **more}
    return (await village.browser()("POST", "/api/one-time-link/sign-in", body)).status_code


async def enrol_app(village: Village, phone: str, password: str = NEW) -> tuple[Browser, list[str]]:
    """Signs in and adds an authenticator app; returns the browser and the recovery codes."""
    browser = village.browser()
    body = {"phone": phone, "password": password}
    step = await browser.ok("POST", "/api/sign-in/password", body)
    assert step["enrol"]
    totp = await browser.ok("POST", "/api/sign-in/totp")
    assert totp["qr_svg"].startswith("<svg")
    village.secrets[phone] = totp["secret"]
    code = {"kind": "totp", "code": village.code(phone)}
    codes = (await browser.ok("POST", "/api/sign-in/totp/confirm", code))["codes"]
    browser.csrf = (await browser.ok("GET", "/api/me"))["csrf"]
    return browser, codes


@dataclass
class Waiting:
    """A browser that shows a code for a recovery. `entry` is the URL of a roster entry."""

    browser: Browser
    secret: str
    code: str

    async def progress(self) -> Any:
        return await self.browser.ok("POST", "/api/recovery/progress", {"secret": self.secret})

    async def type_as(self, leader: Browser, entry: str) -> httpx.Response:
        return await leader("POST", f"{entry}/recovery", {"code": self.code, "verified_by": "call"})

    async def typed_by(self, leader: Browser, entry: str) -> str:
        """Returns the URL at which the second person decides."""
        answer = await self.type_as(leader, entry)
        assert answer.status_code == 200, answer.text
        return f"/api/me/recoveries/{answer.json()['id']}"


async def waiting(village: Village) -> Waiting:
    browser = village.browser()
    asked = await browser.ok("POST", "/api/recovery")
    return Waiting(browser, asked["secret"], asked["code"])
