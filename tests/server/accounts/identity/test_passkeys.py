"""Passkeys as the second factor, from the first sign-in to a lost phone."""

import asyncio
from typing import Any

import pytest
from webauthn.helpers import bytes_to_base64url

from server.accounts.identity.queries import factors
from server.store.accounts import people
from server.store.tables.accounts import account
from tests.server.accounts.identity.unlocking import ALONE, allow_alone, answer_alone
from tests.support.phone import Phone, options_of
from tests.support.site import PASSWORD, Browser
from tests.support.village import ADMINISTRATOR, MEMBER, SECRETARY, Village

MAKE, UNLOCK = "/api/sign-in/new-passkey", "/api/sign-in/passkey"


async def half_way(village: Village, phone: str) -> tuple[Browser, dict[str, Any]]:
    browser = village.browser()
    credentials = {"phone": phone, "password": PASSWORD}
    return browser, await browser.ok("POST", "/api/sign-in/password", credentials)


async def record(browser: Browser, phone: Phone) -> dict[str, Any]:
    credential = phone.make(options_of(await browser.ok("POST", f"{MAKE}/question")))
    me: dict[str, Any] = await browser.ok("POST", MAKE, {"credential": credential})
    browser.csrf = me["csrf"]
    return me


async def unlock(browser: Browser, phone: Phone, path: str = UNLOCK) -> Any:
    options = options_of(await browser.ok("POST", f"{UNLOCK}/question"))
    return await browser("POST", path, {"credential": phone.unlock(options)})


def name(phone: Phone) -> str:
    return bytes_to_base64url(phone.id)


async def newcomer(village: Village) -> None:
    """Creates a member who has a password but no second factor."""
    account_id = await village.person(MEMBER, "Quàng Văn Thịnh")
    await village.services.database.write(factors.revoke, account_id, village.clock())


async def told(browser: Browser) -> str:
    notices = (await browser.ok("GET", "/api/me/notices"))["notices"]
    return " ".join(notice["text"] for notice in notices)


async def test_passkey_can_be_first_and_only_second_factor(village: Village) -> None:
    await newcomer(village)
    phone = Phone()
    browser, step = await half_way(village, MEMBER)
    assert step["enrol"]
    me = await record(browser, phone)
    assert me["name"] == "Quàng Văn Thịnh"
    assert "vừa được ghi để mở khóa" in await told(browser)

    again, step = await half_way(village, MEMBER)
    assert ([factor["kind"] for factor in step["factors"]], step["enrol"]) == (["passkey"], False)
    answer = await unlock(again, phone)
    assert answer.status_code == 200, answer.text
    # A passkey also serves for step-up.
    village.clock.forward(minutes=61)
    again.csrf = answer.json()["csrf"]
    answer = await unlock(again, phone, "/api/me/passkey")
    assert answer.json()["factor_fresh_until"] > village.clock().isoformat()


async def test_adding_passkey_needs_step_up(village: Village) -> None:
    thief, _ = await half_way(village, SECRETARY)
    assert (await thief("POST", f"{MAKE}/question")).json()["code"] == "step_up_needed"
    secretary = await village.signed_in(SECRETARY)
    options = options_of(await secretary.ok("POST", f"{MAKE}/question"))
    village.clock.forward(hours=2)
    request = {"credential": Phone().make(options)}
    assert (await secretary("POST", MAKE, request)).json()["code"] == "step_up_needed"
    code = {"kind": "totp", "code": village.code(SECRETARY)}
    await secretary.ok("POST", "/api/me/factor", code)
    await record(secretary, Phone())
    _, step = await half_way(village, SECRETARY)
    assert [factor["kind"] for factor in step["factors"]] == ["passkey", "totp"]


@pytest.mark.usefixtures("database_url")
async def test_passkey_challenge_is_per_sign_in_single_use_and_expires(village: Village) -> None:
    phone = Phone()
    await record(await village.signed_in(SECRETARY), phone)
    here, _ = await half_way(village, SECRETARY)
    there, _ = await half_way(village, SECRETARY)
    asked = [options_of(await b.ok("POST", f"{UNLOCK}/question")) for b in (here, there)]
    elsewhere = await there("POST", UNLOCK, {"credential": phone.unlock(asked[0])})
    assert (elsewhere.status_code, elsewhere.json()["code"]) == (401, "passkey_wrong")

    answer = {"credential": phone.unlock(asked[0])}
    both = await asyncio.gather(*(here("POST", UNLOCK, answer) for _ in range(2)))
    assert sorted(response.status_code for response in both) == [200, 409]

    late, _ = await half_way(village, SECRETARY)
    asked_late = options_of(await late.ok("POST", f"{UNLOCK}/question"))
    village.clock.forward(minutes=6)
    answer = {"credential": phone.unlock(asked_late)}
    assert (await late("POST", UNLOCK, answer)).json()["code"] == "passkey_late"


async def test_passkey_needs_right_key_origin_and_user_verification(village: Village) -> None:
    phone = Phone()
    await record(await village.signed_in(SECRETARY), phone)
    browser, _ = await half_way(village, SECRETARY)
    phone.unlocked = False
    assert (await unlock(browser, phone)).json()["code"] == "passkey_wrong"
    phone.unlocked, phone.origin = True, "https://hop-chibo.example"
    assert (await unlock(browser, phone)).json()["code"] == "passkey_wrong"
    stranger = Phone()
    stranger.id = phone.id
    assert (await unlock(browser, stranger)).json()["code"] == "passkey_wrong"
    known = stranger.unlock(
        {"rpId": "", "challenge": "", "allowCredentials": [{"id": name(phone)}]}
    )
    broken = known | {"response": dict.fromkeys(known["response"], "W1tb")}
    for hostile in ({}, {"id": 5}, broken, known | {"rawId": "é"}):
        await browser.ok("POST", f"{UNLOCK}/question")
        answer = await browser("POST", UNLOCK, {"credential": hostile})
        assert answer.status_code in (400, 401, 429)
    # And guessing is slowed as it is with codes.
    assert answer.status_code == 429


async def test_passkey_with_repeated_counter_is_refused_and_owner_is_notified(village: Village):
    phone = Phone()
    secretary = await village.signed_in(SECRETARY)
    await record(secretary, phone)
    copied = phone.counter
    browser, _ = await half_way(village, SECRETARY)
    assert (await unlock(browser, phone)).status_code == 200
    phone.counter = copied  # the copy has not seen that sign-in
    browser, _ = await half_way(village, SECRETARY)
    assert (await unlock(browser, phone)).json()["code"] == "passkey_copied"
    assert "có thể đã bị sao chép" in await told(secretary)


@pytest.mark.usefixtures("database_url")
async def test_passkey_without_signature_counter_works_repeatedly(village: Village) -> None:
    phone = Phone()
    phone.counts = False
    await record(await village.signed_in(SECRETARY), phone)
    for _ in range(2):
        browser, _ = await half_way(village, SECRETARY)
        assert (await unlock(browser, phone)).status_code == 200


@pytest.mark.logs(
    "identity.prove",
    "identity.register_passkey",
    "identity.remove_factor",
    "identity.sign_in",
    "people.change_roles",
)
async def test_user_can_list_rename_and_remove_factors_except_last(village: Village):
    secretary, phone = await village.signed_in(SECRETARY), Phone()
    await record(secretary, phone)
    listed = (await secretary.ok("GET", "/api/me/factors"))["factors"]
    assert [factor["kind"] for factor in listed] == ["totp", "passkey"]
    app, passkey = (f"/api/me/factors/{factor['id']}" for factor in listed)
    await secretary.ok("PUT", passkey, {"label": " Điện thoại  của tôi "})
    assert (await secretary("PUT", passkey, {"label": " "})).json()["code"] == "label_length"
    listed = (await secretary.ok("GET", "/api/me/factors"))["factors"]
    assert listed[1]["label"] == "Điện thoại của tôi"

    await village.person(MEMBER, "Quàng Văn Thịnh")
    member = await village.signed_in(MEMBER)
    assert (await member("DELETE", passkey)).status_code == 404
    assert (await member("PUT", passkey, {"label": "của tôi"})).status_code == 404

    village.clock.forward(hours=2)
    assert (await secretary("DELETE", app)).json()["code"] == "step_up_needed"
    await unlock(secretary, phone, "/api/me/passkey")
    await secretary.ok("DELETE", app)
    assert (await secretary("DELETE", passkey)).json()["code"] == "last_way_in"
    assert "Ứng dụng tạo mã không còn dùng được" in await told(secretary)
    browser, _ = await half_way(village, SECRETARY)
    assert (await unlock(browser, phone)).status_code == 200


async def test_account_reset_revokes_passkeys(village: Village) -> None:
    await newcomer(village)
    phone = Phone()
    browser, _ = await half_way(village, MEMBER)
    await record(browser, phone)
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}/reset"
    reset = await secretary.ok("POST", path, {"reason": "mất điện thoại"})
    administrator = await village.signed_in(ADMINISTRATOR)
    await administrator.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
    account = await village.services.database.read(people.account_by_phone, MEMBER)
    assert account is not None
    assert await village.services.database.read(factors.passkeys, account.id) == []


async def test_passkey_is_refused_on_other_origin(village: Village) -> None:
    """The demo serves each person from a separate origin, each with its own passkeys."""
    phone = Phone()
    await record(await village.signed_in(SECRETARY), phone)
    browser, _ = await half_way(village, SECRETARY)
    other = {"Origin": "http://127.0.0.1:8000", "Host": "127.0.0.1:8000"}
    answer = await browser("POST", f"{UNLOCK}/question", headers=other)
    assert answer.json()["code"] == "passkey_elsewhere"


async def refusal_alone(village: Village, answer: dict[str, Any]) -> str:
    browser = village.browser()
    code: str = (await browser("POST", ALONE, answer)).json()["code"]
    assert (await browser("GET", "/api/me")).status_code == 401
    return code


@pytest.mark.logs("identity.enter", "people.rule_on")
async def test_passkey_signs_in_alone_only_while_a_ruling_allows_it(village: Village) -> None:
    phone, browser = Phone(), village.browser()
    await record(await village.signed_in(SECRETARY), phone)
    assert not (await browser.ok("GET", "/api/installation"))["passkey_alone"]
    answer = await answer_alone(browser, phone)
    assert await refusal_alone(village, answer) == "passkey_needs_password"

    await allow_alone(village)
    assert (await browser.ok("GET", "/api/installation"))["passkey_alone"]
    await browser.ok("POST", ALONE, await answer_alone(browser, phone))
    assert (await browser.ok("GET", "/api/me"))["name"] == "Lò Văn Chung"

    await allow_alone(village, "false")
    answer = await answer_alone(browser, phone)
    assert await refusal_alone(village, answer) == "passkey_needs_password"


async def test_passkey_alone_needs_a_verified_user_and_a_fresh_challenge(village: Village) -> None:
    phone, browser = Phone(), village.browser()
    phone.counts = False  # like a synced passkey, whose counter would not reveal a repetition
    await record(await village.signed_in(SECRETARY), phone)
    await allow_alone(village)
    used, late = await answer_alone(browser, phone), await answer_alone(browser, phone)
    await browser.ok("POST", ALONE, used)
    assert await refusal_alone(village, used) == "passkey_late"
    assert await refusal_alone(village, used | {"challenge": late["challenge"]}) == "passkey_wrong"
    assert await refusal_alone(village, used | {"challenge": "a.99999999999.đ"}) == "passkey_late"
    village.clock.forward(minutes=6)
    assert await refusal_alone(village, late) == "passkey_late"
    assert await refusal_alone(village, await answer_alone(browser, Phone())) == "passkey_wrong"
    phone.unlocked = False
    assert await refusal_alone(village, await answer_alone(browser, phone)) == "passkey_wrong"


@pytest.mark.parametrize("change", [{"disabled": True}, {"password_hash": None}, None])
async def test_passkey_alone_is_refused_once_access_is_withdrawn(
    village: Village, change: dict[str, Any] | None
) -> None:
    phone, database = Phone(), village.services.database
    account_id = (await record(await village.signed_in(SECRETARY), phone))["account_id"]
    await allow_alone(village)
    if change:
        update = account.update().filter_by(id=account_id).values(**change)
        await database.write(lambda conn: conn.execute(update))
    else:
        await database.write(factors.revoke, account_id, village.clock())
    answer = await answer_alone(village.browser(), phone)
    assert await refusal_alone(village, answer) == "passkey_wrong"
