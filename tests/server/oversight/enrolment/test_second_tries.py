"""Device enrolment survives a repeated request and an unsent message."""

from tests.server.oversight.enrolment.proofs import OFFER, proves
from tests.support.enrolment import CELL, Committee, MemberPhone
from tests.support.phone import Phone


async def test_enrolment_retry_stores_the_newer_passkey(above: Committee):
    """A phone overwrites its passkey when it makes another for the same user id."""
    code, phone, newer = await above.invite(0), MemberPhone(above), Phone()
    options = (await phone.browser.ok("POST", OFFER, {"code": code}))["passkey_options"]

    async def press(lock: Phone) -> None:
        body = phone.request(0, code) | {"credential": lock.make(options)}
        await phone.browser.ok("POST", "/api/enrolment", body)

    await press(Phone())
    await press(newer)
    above.clock.forward(hours=1)
    await press(Phone())  # no longer a second press
    assert await proves(above, 0, newer)
    assert len((await above.listed(0))["devices"]) == 1


async def test_failure_to_send_enrolment_link_leaves_printed_card_valid(above: Committee) -> None:
    card = await above.invite(0)
    above.clock.forward(seconds=1)
    await above.officer.ok("POST", f"{CELL}/members/m0/contact", {"contact": "0912345678"})
    refused = await above.officer("POST", f"{CELL}/members/m0/link")
    assert refused.json()["code"] == "enrolment_not_sent"
    assert (await MemberPhone(above).enrol(0, card)).status_code == 200
