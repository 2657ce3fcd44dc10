"""A one-time link signs its holder in, with or without a password."""

from datetime import timedelta
from typing import Any

import pytest

from server.accounts.identity.recovery import write_link
from server.base.keys import new_id
from server.store.accounts import people
from server.store.caller import Actor
from tests.server.accounts.identity.links import NEW, token_of
from tests.server.accounts.identity.unlocking import ALONE, allow_alone, answer_alone
from tests.support.phone import Phone, options_of
from tests.support.site import Browser
from tests.support.village import ADMINISTRATOR, MEMBER, SECRETARY, Village

PREVIEW = "/api/one-time-link/preview"
ENTER = "/api/one-time-link/sign-in"


async def invite(village: Village, purpose: str = "invitation") -> tuple[str, list[str]]:
    """Returns the token of a link for a member, and the codes of the card printed with it."""
    secretary = await village.signed_in(SECRETARY)
    member = f"/api/members/{village.members[MEMBER]}"
    token = token_of((await secretary.ok("POST", f"{member}/invitation"))["link"])
    codes = (await secretary.ok("POST", f"{member}/card"))["codes"]
    if purpose != "invitation":
        database = village.services.database
        account = await database.read(people.account_by_phone, MEMBER)
        assert account is not None
        token = village.services.keys.token()
        giver = Actor(None, village.clock(), new_id)
        expires = village.clock() + timedelta(hours=1)
        await database.write(write_link, giver, account.id, purpose, token, expires)
    return token, codes


async def with_passkey(browser: Browser, token: str, phone: Phone) -> dict[str, Any]:
    preview = await browser.ok("POST", PREVIEW, {"token": token})
    return {"token": token, "credential": phone.make(options_of(preview["passkey"]))}


async def me_of(browser: Browser) -> dict[str, Any]:
    me: dict[str, Any] = await browser.ok("GET", "/api/me")
    browser.csrf = me["csrf"]
    return me


async def refusal(browser: Browser, path: str, body: dict[str, Any]) -> str:
    code: str = (await browser("POST", path, body)).json()["code"]
    return code


async def without_password(village: Village) -> tuple[Browser, Phone]:
    await allow_alone(village)
    token, _ = await invite(village)
    browser = village.browser()
    phone = Phone()
    await browser.ok("POST", ENTER, await with_passkey(browser, token, phone))
    await me_of(browser)
    return browser, phone


async def test_opening_spends_nothing_and_a_spent_link_says_so(village: Village) -> None:
    token, codes = await invite(village)
    browser = village.browser()
    for _ in range(12):  # more than the attempts that one network may get wrong
        preview = await browser.ok("POST", PREVIEW, {"token": token})
    assert (preview["name"], preview["secretary_phone"]) == ("Quàng Văn Thịnh", SECRETARY)
    assert (preview["unlock_alone"], preview["card_number"]) == (False, 1)
    body = {"token": token, "new_password": NEW, "card_code": codes[0]}
    await browser.ok("POST", ENTER, body)
    assert await refusal(browser, PREVIEW, {"token": token}) == "link_over"
    assert await refusal(browser, ENTER, body) == "link_unknown"


async def test_expired_link_says_so(village: Village) -> None:
    token, _ = await invite(village)
    village.clock.forward(days=8)
    assert await refusal(village.browser(), PREVIEW, {"token": token}) == "link_over"


@pytest.mark.logs("identity.sign_in_by_link")
@pytest.mark.parametrize("purpose", ["invitation", "recovery"])
@pytest.mark.parametrize("factor", ["passkey", "card", None])
async def test_card_survives_only_if_its_code_is_given(
    village: Village, purpose: str, factor: str | None
) -> None:
    token, codes = await invite(village, purpose)
    browser = village.browser()
    body: dict[str, Any] = {"token": token, "new_password": NEW}
    if factor == "passkey":
        body |= await with_passkey(browser, token, Phone())
    elif factor == "card":
        body["card_code"] = codes[0]
    answer = await browser.ok("POST", ENTER, body)
    assert (answer["step"] is None) == (factor is not None)
    assert (await browser("GET", "/api/me")).status_code == (200 if factor else 401)
    step = await browser.ok("GET", "/api/sign-in/step")
    assert [choice["kind"] for choice in step["factors"]] == ([factor] if factor else [])


async def test_refusal_leaves_link_and_card_usable(village: Village) -> None:
    token, codes = await invite(village)
    browser = village.browser()
    good = {"token": token, "new_password": NEW, "card_code": codes[0]}
    alone = await with_passkey(browser, token, Phone())
    for body, code in (
        (alone, "password_needed"),  # no ruling allows it
        (good | {"new_password": None}, "password_needed"),
        (good | {"new_password": "ngắn"}, "password_short"),
        (good | {"card_code": "12345"}, "wrong_code"),
        (good | {"credential": {"id": "x"}}, "passkey_unusable"),
    ):
        assert await refusal(browser, ENTER, body) == code
        assert (await browser("GET", "/api/sign-in/step")).status_code == 401
    await browser.ok("POST", ENTER, good)


async def test_member_needs_no_password_where_unlocking_suffices(village: Village) -> None:
    browser, phone = await without_password(village)
    me = await me_of(browser)
    assert (me["has_password"], me["unlock_alone"]) == (False, True)
    later = village.browser()
    await later.ok("POST", ALONE, await answer_alone(later, phone))
    for guess in ("", "!"):
        body = {"phone": MEMBER, "password": guess}
        assert await refusal(later, "/api/sign-in/password", body) == "wrong_password"
    village.clock.forward(minutes=1)
    secretary = await village.signed_in(SECRETARY)
    invitation = f"/api/members/{village.members[MEMBER]}/invitation"
    assert await refusal(secretary, invitation, {}) == "has_password"


@pytest.mark.parametrize("purpose", ["invitation", "recovery"])
async def test_card_alone_never_replaces_the_password(village: Village, purpose: str) -> None:
    await allow_alone(village)
    token, codes = await invite(village, purpose)
    body = {"token": token, "card_code": codes[0]}
    assert await refusal(village.browser(), ENTER, body) == "password_needed"


async def test_withdrawn_ruling_makes_the_member_choose_a_password(village: Village) -> None:
    _, phone = await without_password(village)
    await allow_alone(village, "false")
    browser = village.browser()
    assert await refusal(browser, ALONE, await answer_alone(browser, phone)) == "password_to_choose"
    assert (await browser("GET", "/api/me")).status_code == 401

    await browser.ok("POST", ALONE, await answer_alone(browser, phone) | {"new_password": NEW})
    assert (await me_of(browser))["has_password"]
    await browser.ok("POST", "/api/sign-in/password", {"phone": MEMBER, "password": NEW})
    for more in ({}, {"new_password": "một mật khẩu của người khác"}):
        answer = await answer_alone(browser, phone) | more
        assert await refusal(browser, ALONE, answer) == "passkey_needs_password"


@pytest.mark.usefixtures("database_url")
async def test_staff_role_ends_the_sign_in_and_needs_a_password(village: Village) -> None:
    browser, phone = await without_password(village)
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    roles = f"/api/members/{village.members[MEMBER]}/roles"
    await administrator.ok("PUT", roles, {"roles": ["administrator"]})
    assert (await browser("GET", "/api/me")).status_code == 401
    assert await refusal(browser, ALONE, await answer_alone(browser, phone)) == "password_to_choose"


async def test_first_password_needs_a_recent_factor(village: Village) -> None:
    browser, phone = await without_password(village)
    village.clock.forward(hours=1)
    body = {"old_password": "", "new_password": NEW}
    assert await refusal(browser, "/api/me/password", body) == "step_up_needed"
    await browser.ok("POST", ALONE, await answer_alone(browser, phone))
    await me_of(browser)
    await browser.ok("POST", "/api/me/password", body)
    assert await refusal(browser, "/api/me/password", body) == "wrong_old_password"


async def test_last_passkey_stays_while_there_is_no_password(village: Village) -> None:
    browser, _ = await without_password(village)
    village.clock.forward(minutes=1)
    secretary = await village.signed_in(SECRETARY)
    await secretary.ok("POST", f"/api/members/{village.members[MEMBER]}/card")
    held = (await browser.ok("GET", "/api/me/factors"))["factors"]
    passkey = next(factor for factor in held if factor["kind"] == "passkey")
    answer = await browser("DELETE", f"/api/me/factors/{passkey['id']}")
    assert answer.json()["code"] == "last_way_in"


async def test_link_never_lets_a_device_overwrite_its_passkey(village: Village) -> None:
    browser, phone = await without_password(village)
    held = (await answer_alone(browser, phone))["credential"]["id"]
    token = village.services.keys.token()
    expires = village.clock() + timedelta(hours=1)
    link = ((await me_of(browser))["account_id"], "invitation", token, expires)
    await village.services.database.write(write_link, Actor(None, village.clock(), new_id), *link)
    preview = await browser.ok("POST", PREVIEW, {"token": token})
    assert [one["id"] for one in preview["passkey"]["options"]["excludeCredentials"]] == [held]


async def test_passkey_signs_in_only_the_person_whom_the_page_names(village: Village) -> None:
    owner, phone = await without_password(village)
    village.clock.forward(minutes=1)
    secretary = await village.signed_in(SECRETARY)
    browser = village.browser()
    other = {"account_id": (await me_of(secretary))["account_id"]}
    answer = await answer_alone(browser, phone)
    assert await refusal(browser, ALONE, answer | other) == "passkey_of_other"
    assert (await browser("GET", "/api/me")).status_code == 401
    own = {"account_id": (await me_of(owner))["account_id"]}
    await browser.ok("POST", ALONE, await answer_alone(browser, phone) | own)


@pytest.mark.parametrize("card_is_used", [True, False])
async def test_notice_of_a_card_ends_with_the_card(village: Village, card_is_used: bool) -> None:
    token, codes = await invite(village)
    browser = village.browser()
    factor = (
        {"card_code": codes[0]} if card_is_used else await with_passkey(browser, token, Phone())
    )
    await browser.ok("POST", ENTER, {"token": token, "new_password": NEW} | factor)
    unread = (await browser.ok("GET", "/api/me/notices"))["notices"]
    assert any("thẻ mã" in notice["text"].lower() for notice in unread) == card_is_used


async def test_device_learns_whether_its_member_may_now_unlock_alone(village: Village) -> None:
    token, _ = await invite(village)
    browser = village.browser()
    member = {"account_id": (await browser.ok("POST", PREVIEW, {"token": token}))["account_id"]}
    assert await browser.ok("POST", f"{ALONE}/rule", member) == {"allowed": False}
    await allow_alone(village)
    assert await browser.ok("POST", f"{ALONE}/rule", member) == {"allowed": True}
    assert await browser.ok("POST", f"{ALONE}/rule", {"account_id": "x"}) == {"allowed": False}
