"""Members enrol in one hall: held phones show a number, and the officer checks them at once."""

from typing import Any

import pytest

from server.http.rate_limits import ANONYMOUS_RATE
from server.oversight.enrolment.devices import signed_statement
from tests.support.enrolment import CELL, Committee, MemberPhone
from voting.signing import to_base64url

OWN = "/api/enrolment/own"


def proof(phone: MemberPhone) -> dict[str, str]:
    spki = to_base64url(phone.key.public.spki)
    return {"spki": spki, "signature": phone.key.sign(signed_statement("", "enrolments", spki))}


async def shown(phone: MemberPhone) -> dict[str, Any]:
    (own,) = (await phone.browser.ok("POST", OWN, proof(phone)))["members"]
    return dict(own)


async def enrolled(above: Committee, n: int) -> MemberPhone:
    phone = MemberPhone(above)
    assert (await phone.enrol(n, await above.invite(n))).status_code == 200
    return phone


@pytest.mark.logs("enrolment.check_devices")
async def test_phone_shows_what_the_officer_sees_until_it_is_checked(above: Committee) -> None:
    first = await enrolled(above, 0)
    assert (await shown(first))["state"] == "enrolled"
    phones = [first, await enrolled(above, 1), await enrolled(above, 2)]
    devices = [(await above.listed(n))["devices"][0] for n in range(3)]
    for phone, device in zip(phones, devices, strict=True):
        own = await shown(phone)
        assert (own["state"], own["number"]) == ("held", device["number"])

    await above.officer.ok("POST", f"{CELL}/checks", {"device_ids": [devices[0]["id"]]})
    await above.on_device(1, "revoke", {"disowned": True})
    assert [(await shown(phone))["state"] for phone in phones] == ["enrolled", "revoked", "held"]

    await above.rename(0)
    own = await shown(first)
    assert (own["state"], own["member_name"]) == ("held", "Lường Thị Sen")


async def test_list_with_revoked_or_unknown_phone_checks_none(above: Committee) -> None:
    for n in range(3):
        await enrolled(above, n)
    ids = [(await above.listed(n))["devices"][0]["id"] for n in range(3)]
    await above.on_device(2, "revoke", {})
    for device_ids, status in ((ids, 409), ([ids[0], "other"], 404)):
        answer = await above.officer("POST", f"{CELL}/checks", {"device_ids": device_ids})
        assert answer.status_code == status
        assert await above.count_independent() == 0
    await above.officer.ok("POST", f"{CELL}/checks", {"device_ids": ids[:2]})
    assert await above.count_independent() == 2


async def test_only_the_holder_of_a_key_learns_its_number(above: Committee) -> None:
    phone, stranger = await enrolled(above, 0), MemberPhone(above)
    assert await stranger.browser.ok("POST", OWN, proof(stranger)) == {"members": []}
    forged = proof(stranger) | {"spki": proof(phone)["spki"]}
    assert (await stranger.browser("POST", OWN, forged)).json()["code"] == "enrolment_key"


async def test_waiting_phones_do_not_keep_the_hall_from_enrolling(above: Committee) -> None:
    waiting = MemberPhone(above)
    for _ in range(ANONYMOUS_RATE.burst + 30):
        await waiting.browser("POST", OWN, {"spki": "", "signature": ""})
    await enrolled(above, 0)
