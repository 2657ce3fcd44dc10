"""Allows signing in with a passkey alone, and answers its question."""

from typing import Any

from tests.support.phone import Phone, options_of
from tests.support.site import Browser
from tests.support.village import ADMINISTRATOR, Village

ALONE = "/api/sign-in/passkey-alone"


async def allow_alone(village: Village, value: str = "true") -> None:
    day = f"{village.clock():%Y-%m-%d}"
    ruling = {"settings": [{"key": "factor.passkey_alone", "value": value}], "effective_from": day}
    document = {"issuer": "Đảng ủy xã Thử", "number": "12-QĐ/ĐU", "date": day}
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    await administrator.ok("POST", "/api/admin/rulings", ruling | document)


async def answer_alone(browser: Browser, phone: Phone) -> dict[str, Any]:
    question = await browser.ok("POST", f"{ALONE}/question")
    return {"credential": phone.unlock(options_of(question)), "challenge": question["challenge"]}
