"""Staff who lose their device get back in: with recovery codes, or by a command on the host."""

import asyncio
import re
from typing import Any

import pytest

from server import cli
from server.accounts.identity.queries import factors
from server.accounts.identity.sign_in import add_factor
from server.store.tables.accounts import audit
from tests.server.accounts.identity.links import NEW, enrol_app, use
from tests.support.phone import Phone, options_of
from tests.support.site import PASSWORD, Browser
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village

CODES = "/api/me/recovery-codes"
COLLEAGUE = "0900000178"


async def give_password(village: Village, phone: str, password: str = PASSWORD) -> Browser:
    browser = village.browser()
    await browser.ok("POST", "/api/sign-in/password", {"phone": phone, "password": password})
    return browser


async def register_passkey(village: Village, phone: str, password: str = PASSWORD) -> Browser:
    browser = await give_password(village, phone, password)
    question = await browser.ok("POST", "/api/sign-in/new-passkey/question")
    answer = {"credential": Phone().make(options_of(question))}
    browser.csrf = (await browser.ok("POST", "/api/sign-in/new-passkey", answer))["csrf"]
    return browser


async def code_signs_in(village: Village, phone: str, code: str) -> bool:
    browser = await give_password(village, phone)
    answer = await browser("POST", "/api/sign-in/factor", {"kind": "recovery", "code": code})
    return answer.status_code == 200


async def is_asked(browser: Browser) -> bool:
    return (await browser.ok("GET", "/api/me"))["recovery_codes_due"]


async def notices_of(browser: Browser) -> str:
    notices = (await browser.ok("GET", "/api/me/notices"))["notices"]
    return " ".join(notice["text"] for notice in notices)


@pytest.fixture
def run(village: Village, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]):
    """Runs `chibo reset-administrator`, and returns its status and all that it printed."""
    monkeypatch.setenv("CHIBO_DATA", str(village.config.data_dir))
    monkeypatch.setenv("CHIBO_DATABASE_URL", village.config.database_url)

    async def command(*arguments: str) -> tuple[int, str]:
        capsys.readouterr()
        status = await asyncio.to_thread(cli.main, ["reset-administrator", *arguments])
        return status, "".join(capsys.readouterr())

    return command


def link_in(output: str) -> str:
    return re.findall(r"http\S+", output)[0]


@pytest.mark.core
@pytest.mark.logs("identity.create_recovery_codes")
@pytest.mark.parametrize("role", ["administrator", "body_administrator", "officer"])
async def test_staff_whose_passkey_is_lost_sign_in_with_a_code(village: Village, role: str) -> None:
    account_id = await village.person(COLLEAGUE, "Mùa A Phong", role)
    await village.services.database.write(factors.revoke, account_id, village.clock())
    browser = await register_passkey(village, COLLEAGUE)
    assert await is_asked(browser)
    codes = (await browser.ok("POST", CODES))["codes"]
    assert len(set(codes)) == 8
    assert "mã dự phòng mới" not in await notices_of(browser)
    assert not await is_asked(browser)
    assert await code_signs_in(village, COLLEAGUE, codes[0])
    assert not await code_signs_in(village, COLLEAGUE, codes[0])
    await browser.ok("POST", CODES)
    assert "mã dự phòng mới" in await notices_of(browser)


async def factor_of(browser: Browser, kind: str) -> dict[str, Any]:
    held = (await browser.ok("GET", "/api/me/factors"))["factors"]
    return next(factor for factor in held if factor["kind"] == kind)


@pytest.mark.parametrize(
    ("kind", "other_status"), [("passkey", 401), ("totp", 401), ("card", 401), ("recovery", 200)]
)
async def test_removing_a_factor_signs_other_devices_out(
    village: Village, kind: str, other_status: int
) -> None:
    account_id = await village.person(COLLEAGUE, "Mùa A Phong", "administrator")
    services = village.services
    for added in ("passkey", "card"):
        factor = account_id, added, added, "", village.clock()
        await services.database.write(add_factor, services.keys, *factor, confirmed=True)
    other = await village.signed_in(COLLEAGUE)
    village.clock.forward(minutes=1)
    here = await village.signed_in(COLLEAGUE)
    await here.ok("POST", CODES)
    await here.ok("DELETE", f"/api/me/factors/{(await factor_of(here, kind))['id']}")
    assert (await other("GET", "/api/admin/staff")).status_code == other_status
    assert (await here("GET", "/api/admin/staff")).status_code == 200


async def test_refused_removal_signs_no_device_out(village: Village) -> None:
    other = await village.signed_in(ADMINISTRATOR)
    village.clock.forward(minutes=1)
    here = await village.signed_in(ADMINISTRATOR)
    refused = await here("DELETE", f"/api/me/factors/{(await factor_of(here, 'totp'))['id']}")
    assert refused.json()["code"] == "last_way_in"
    assert (await other("GET", "/api/me")).status_code == 200


async def test_list_of_factors_counts_the_unused_recovery_codes(village: Village) -> None:
    browser = await village.signed_in(ADMINISTRATOR)
    codes = (await browser.ok("POST", CODES))["codes"]
    assert await code_signs_in(village, ADMINISTRATOR, codes[0])
    assert (await factor_of(browser, "recovery"))["recovery_codes_left"] == 7
    assert (await factor_of(browser, "totp"))["recovery_codes_left"] is None


@pytest.mark.usefixtures("database_url")
async def test_used_or_wrong_recovery_code_is_told_to_try_another(village: Village) -> None:
    codes = (await (await village.signed_in(ADMINISTRATOR)).ok("POST", CODES))["codes"]
    assert await code_signs_in(village, ADMINISTRATOR, codes[0])
    browser = await give_password(village, ADMINISTRATOR)
    for code in (codes[0], "22222-22222"):
        answer = await browser("POST", "/api/sign-in/factor", {"kind": "recovery", "code": code})
        assert answer.json()["code"] == "wrong_code"
        assert "một mã khác trên giấy" in answer.json()["message"]


async def test_sign_in_step_says_whether_the_person_is_an_officer(village: Village) -> None:
    await village.person(COLLEAGUE, "Mùa A Phong", "officer")
    for phone, is_officer in ((COLLEAGUE, True), (SECRETARY, False)):
        body = {"phone": phone, "password": PASSWORD}
        step = await village.browser().ok("POST", "/api/sign-in/password", body)
        assert step["officer"] is is_officer


async def test_new_codes_end_the_old_ones(village: Village) -> None:
    browser = await village.signed_in(ADMINISTRATOR)
    old = (await browser.ok("POST", CODES))["codes"]
    new = (await browser.ok("POST", CODES))["codes"]
    assert not await code_signs_in(village, ADMINISTRATOR, old[0])
    assert await code_signs_in(village, ADMINISTRATOR, new[0])


async def test_password_alone_gets_no_codes(village: Village) -> None:
    browser = await give_password(village, ADMINISTRATOR)
    assert (await browser("POST", CODES)).status_code == 403


async def test_staff_are_asked_once_and_leaders_never(village: Village) -> None:
    assert not await is_asked(await village.signed_in(SECRETARY))
    browser = await village.signed_in(ADMINISTRATOR)
    assert await is_asked(browser)
    await browser.ok("POST", f"{CODES}/decline")
    village.clock.forward(minutes=1)
    assert not await is_asked(await village.signed_in(ADMINISTRATOR))


async def test_staff_are_asked_again_after_their_last_code(village: Village) -> None:
    browser = await village.signed_in(ADMINISTRATOR)
    await browser.ok("POST", f"{CODES}/decline")
    for code in (await browser.ok("POST", CODES))["codes"]:
        assert not await is_asked(browser)
        assert await code_signs_in(village, ADMINISTRATOR, code)
    assert await is_asked(browser)


@pytest.mark.core
async def test_only_administrator_gets_back_in_from_the_host(village: Village, run) -> None:
    lost_device = await village.signed_in(ADMINISTRATOR)
    await lost_device.ok("POST", f"{CODES}/decline")
    status, output = await run()
    assert status == 0
    assert "Đinh Thị Vân" in output
    assert (await lost_device("GET", "/api/me")).status_code == 401
    old_password = {"phone": ADMINISTRATOR, "password": PASSWORD}
    refused = await village.browser()("POST", "/api/sign-in/password", old_password)
    assert refused.status_code == 401

    village.clock.forward(minutes=1)
    assert await use(village, link_in(output)) == 200
    assert await use(village, link_in(output)) == 400
    new_device = await register_passkey(village, ADMINISTRATOR, NEW)
    assert await is_asked(new_device)
    assert await new_device.ok("GET", "/api/admin/resets") == {"resets": []}


@pytest.mark.parametrize("lost", ["password", "factor"])
async def test_attempts_before_a_reset_cause_no_wait_after_it(village: Village, run, lost) -> None:
    browser = await give_password(village, ADMINISTRATOR)
    guesses = {
        "password": {"phone": ADMINISTRATOR, "password": "not the password"},
        "factor": {"kind": "recovery", "code": "22222-22222"},
    }
    for _ in range(7):
        answer = await browser("POST", f"/api/sign-in/{lost}", guesses[lost])
    assert answer.status_code == 429
    _, output = await run()
    assert await use(village, link_in(output)) == 200
    owner, _ = await enrol_app(village, ADMINISTRATOR)
    assert (await owner.ok("GET", "/api/me"))["name"] == "Đinh Thị Vân"


async def test_reset_from_the_host_is_logged_and_told(village: Village, run) -> None:
    await village.person(COLLEAGUE, "Mùa A Phong", "officer")
    await village.person(MEMBER, "Quàng Văn Thịnh")
    _, output = await run()
    for phone in (COLLEAGUE, SECRETARY, DEPUTY):
        told = await notices_of(await village.signed_in(phone))
        assert "người quản trị Đinh Thị Vân đã được đặt lại bằng lệnh" in told
    assert "bằng lệnh" not in await notices_of(await village.signed_in(MEMBER))
    await use(village, link_in(output))
    owner, _ = await enrol_app(village, ADMINISTRATOR)
    assert "của đồng chí đã được đặt lại bằng lệnh" in await notices_of(owner)

    entries = await village.services.database.read(lambda conn: conn.execute(audit.select()).all())
    (reset,) = (entry for entry in entries if entry.action == "reset.host")
    assert (reset.subject, reset.origin, reset.account_id) == ("Đinh Thị Vân", "command", None)
    assert not [entry for entry in entries if link_in(output).partition("#")[2] in entry.subject]


@pytest.mark.usefixtures("database_url")
async def test_second_link_ends_the_first_and_each_lasts_a_day(village: Village, run) -> None:
    _, first = await run()
    _, second = await run()
    assert await use(village, link_in(first)) == 400
    village.clock.forward(hours=25)
    assert await use(village, link_in(second)) == 400


@pytest.mark.parametrize("arguments", [(), (SECRETARY,), ("0900000177",), ("0999",), ("",)])
async def test_command_resets_only_an_administrator_whom_it_is_sure_of(
    village: Village, run, arguments: tuple[str, ...]
) -> None:
    await village.person(COLLEAGUE, "Mùa A Phong", "administrator")
    await village.person("0900000177", "Vàng A Lạ", "officer")
    status, output = await run(*arguments)
    assert status == 1
    assert f"{ADMINISTRATOR} (Đinh Thị Vân), {COLLEAGUE} (Mùa A Phong)" in output
    for phone in (ADMINISTRATOR, COLLEAGUE, SECRETARY, "0900000177"):
        await village.signed_in(phone)


async def test_colleague_cannot_invite_an_account_that_the_host_has_reset(
    village: Village, run
) -> None:
    account_id = await village.person(COLLEAGUE, "Mùa A Phong", "administrator")
    status, output = await run("+84 900 000 178")
    assert status == 0
    other = await village.signed_in(ADMINISTRATOR)
    assert (await other("POST", f"/api/admin/staff/{account_id}/invitation")).status_code == 409
    assert await use(village, link_in(output)) == 200
