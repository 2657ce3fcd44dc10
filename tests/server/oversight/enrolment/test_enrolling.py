"""Enrolment of members' devices, and the doubts that keep a device from counting."""

import re
from collections.abc import Iterator

import pytest

from server.oversight.enrolment import devices
from server.store.accounts import assignments
from server.store.columns import whole_schema
from tests.server.oversight.enrolment.proofs import OFFER, proves
from tests.support.enrolment import CELL, NAMES, Committee, MemberPhone
from tests.support.phone import Phone
from tests.support.post_office import PostOffice


async def test_enrolment_code_is_single_use_and_not_stored_in_plaintext(above: Committee) -> None:
    code, own, other = await above.invite(0, "officer"), MemberPhone(above), MemberPhone(above)
    for typed in (code, code.upper().replace("-", " ")):  # a scanner, then the member
        assert (await own.browser.ok("POST", OFFER, {"code": typed}))["member_name"] == NAMES[0]
    assert (await other.enrol(1, code)).json()["code"] == "enrolment_key"
    lock = Phone()
    assert (await own.enrol(0, code, lock)).status_code == 200
    assert (await own.enrol(0, code)).status_code == 200  # the first answer was lost
    assert (await other.enrol(0, code)).json()["code"] == "enrolment_used"
    (device,) = (await above.listed(0))["devices"]
    assert (device["way"], device["issued_by"]) == ("officer", "Mùa A Phong")
    for signer in (own.key, lock):
        assert await proves(above, 0, signer)
        assert not await proves(above, 0, signer, "no")
        assert not await proves(above, 1, signer)
    assert not await proves(above, 0, other.key)
    lock.counter = 0  # a copy of the passkey
    assert not await proves(above, 0, lock)
    stored = await above.services.database.read(
        lambda conn: repr(
            [conn.execute(tab.select()).all() for tab in whole_schema().tables.values()]
        )
    )
    assert "enrolment.device" in stored
    assert code not in stored
    assert code.replace("-", "") not in stored


async def test_enrolment_codes_expire_can_be_revoked_and_guessing_is_rate_limited(above: Committee):
    phone, on_screen = MemberPhone(above), await above.invite(0, "officer")
    cards = (await above.officer.ok("POST", f"{CELL}/cards"))["cards"]
    assert {card["member_name"] for card in cards} == set(NAMES[1:])
    assert (await above.officer("POST", f"{CELL}/cards")).json()["code"] == "enrolment_nobody"
    await above.officer.ok("DELETE", f"{CELL}/cards")
    replaced, _ = await above.invite(1), await above.invite(1)
    above.clock.forward(minutes=11)
    for code in (on_screen, cards[0]["code"], replaced):
        assert (await phone.browser("POST", OFFER, {"code": code})).json()[
            "code"
        ] == "enrolment_ended"
    tried = [(await phone.browser("POST", OFFER, {"code": str(n)})).status_code for n in range(62)]
    assert (tried[0], tried[-1]) == (404, 429)


@pytest.mark.logs("enrolment.check_device", "enrolment.enrol")
async def test_phone_shared_by_three_is_not_independent_until_officer_verifies_it(above: Committee):
    shared = MemberPhone(above)
    for n in (0, 1):
        await shared.enrol(n, await above.invite(n, "officer"))
    assert (await above.listed(0))["devices"][0]["shared_with"] == [NAMES[1]]
    assert await above.count_independent() == 2
    await shared.enrol(2, await above.invite(2, "officer"))
    assert await above.count_independent() == 0
    await above.on_device(0, "check")
    assert await above.count_independent() == 1
    above.clock.forward(seconds=1)
    await shared.enrol(3, await above.invite(3, "officer"))  # the check did not cover this
    assert (await above.listed(0))["devices"][0]["doubt"] == "shared"


async def test_three_enrolment_cards_used_at_once_from_one_ip_are_marked_doubtful(above: Committee):
    codes = [await above.invite(n) for n in range(5)]
    for n, address in enumerate(("10.0.0.1", "10.0.0.1", "10.0.0.1", "10.0.0.2")):
        await MemberPhone(above, address).enrol(n, codes[n])
    above.clock.forward(hours=1)
    await MemberPhone(above, "10.0.0.1").enrol(4, codes[4])
    doubts = [(await above.listed(n))["devices"][0]["doubt"] for n in range(5)]
    assert doubts == ["together"] * 3 + [None] * 2
    assert await above.count_independent() == 2


@pytest.mark.logs("enrolment.revoke_device")
async def test_revoked_device_cannot_sign_but_counts_as_independent_unless_disowned(
    above: Committee,
) -> None:
    lost, new = MemberPhone(above), MemberPhone(above)
    await lost.enrol(0, await above.invite(0))
    await above.on_device(0, "revoke", {})
    above.clock.forward(seconds=1)
    await new.enrol(0, await above.invite(0))
    assert [await proves(above, 0, phone.key) for phone in (lost, new)] == [False, True]
    assert await above.count_independent() == 2
    await above.on_device(0, "revoke", {"disowned": True})
    assert await above.count_independent() == 1


async def test_renaming_member_disables_device_verified_contact_and_enrolment_card(
    above: Committee,
) -> None:
    phone = MemberPhone(above)
    await phone.enrol(0, await above.invite(0))
    await above.officer.ok("POST", f"{CELL}/members/m0/contact", {"contact": "0912 345 678"})
    card = await above.invite(0)
    await above.rename(0)
    assert not await proves(above, 0, phone.key)
    assert await above.services.database.read(devices.verified_contact, "m0") is None
    assert (await MemberPhone(above).enrol(0, card)).json()["code"] == "enrolment_ended"
    (device,) = (await above.listed(0))["devices"]
    assert (device["doubt"], device["enrolled_as"]) == ("renamed", NAMES[0])
    await above.on_device(0, "check")
    assert await proves(above, 0, phone.key)


async def test_only_assigned_officer_issues_enrolment_invitations(above: Committee) -> None:
    elsewhere = "/api/officer/cells/peer1/cell2/members/m0/invitation"
    assert (await above.officer("POST", elsewhere, {"way": "card"})).status_code == 404
    other = await above.person("0900000141", "Lò Thị Khác", "officer")
    await above.services.database.write(
        assignments.assign, ("peer1", "cell1"), [other], above.clock()
    )
    assert (await above.officer("POST", f"{CELL}/cards")).json()["code"] == "cell_of_others"


class TestWithMail:
    @pytest.fixture
    def office(self) -> Iterator[PostOffice]:
        with PostOffice().open() as office:
            yield office

    @pytest.fixture
    def settings(self, office: PostOffice) -> dict[str, str]:
        return {
            "CHIBO_SMTP_URL": f"smtp://localhost:{office.port}",
            "CHIBO_MAIL_FROM": "du@example.vn",
        }

    async def test_enrolment_link_goes_only_to_officer_verified_contact(
        self, above: Committee, office: PostOffice
    ) -> None:
        async def refusal(n: int, act: str, contact: str | None = None) -> str | None:
            body = None if contact is None else {"contact": contact}
            answer = await above.officer("POST", f"{CELL}/members/m{n}/{act}", body)
            return answer.json().get("code")

        assert await refusal(0, "link") == "enrolment_no_contact"  # although the cell gave one
        assert await refusal(0, "contact", "123456") == "enrolment_contact"
        taken = [await refusal(n, "contact", "sen@example.vn") for n in range(3)]
        assert taken == [None, None, "enrolment_contact_taken"]
        assert await refusal(0, "link") is None
        (mail,) = office.taken
        assert mail["To"] == "sen@example.vn"
        (code,) = re.findall(r"/dang-ky#(\S+)", mail.get_content())
        assert (await MemberPhone(above).enrol(0, code)).status_code == 200
        await refusal(3, "contact", "0912345678")
        assert await refusal(3, "link") == "enrolment_not_sent"  # no SMS gateway
        assert (await above.listed(3))["invitations"] == []
