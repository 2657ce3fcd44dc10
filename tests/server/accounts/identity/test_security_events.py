"""What signing in, failing to, and changing one's factors write to the security log."""

import asyncio
from typing import Any

import pytest
from structlog.testing import capture_logs

from server.http import security_events
from server.store.tables.accounts import audit
from tests.server.accounts.identity.links import NEW, token_of
from tests.support.site import PASSWORD
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village

HOME, AWAY, OFFICE = "192.0.2.1", "198.51.100.2", "203.0.113.3"
SIGN_IN, UNKNOWN, WRONG = "/api/sign-in/password", "0987654321", "marker of a wrong password"


async def entries(site: Village, address: str) -> list[Any]:
    query = audit.select().filter_by(address=address).order_by(audit.c.n)
    return list(await site.services.database.read(lambda conn: conn.execute(query).all()))


@pytest.mark.logs("identity.change_password", "identity.prove_factor", "identity.sign_out")
async def test_reset_and_later_use_are_logged_without_any_secret(village: Village) -> None:
    member = await village.person(MEMBER, "Quàng Văn Thịnh")
    path = f"/api/members/{village.members[MEMBER]}"
    with capture_logs() as printed:  # before masking
        secretary = await village.signed_in(SECRETARY, OFFICE)
        administrator = await village.signed_in(ADMINISTRATOR, OFFICE)
        reset = await secretary.ok("POST", f"{path}/reset", {"reason": "marker of a reason"})
        reset = await administrator.ok("POST", f"/api/admin/resets/{reset['id']}/approve")
        codes = (await secretary.ok("POST", f"{path}/card"))["codes"]
        phone, link = village.browser(HOME), {"token": token_of(reset["link"]), "new_password": NEW}
        for _ in range(2):
            await phone("POST", "/api/one-time-link/sign-in", link)
        for number, password in ((UNKNOWN, WRONG), (WRONG, WRONG), (MEMBER, WRONG), (MEMBER, NEW)):
            await phone("POST", SIGN_IN, {"phone": number, "password": password})
        for code in ("marker", codes[0]):
            me = await phone("POST", "/api/sign-in/factor", {"kind": "card", "code": code})
        phone.csrf, cookie = me.json()["csrf"], phone.http.cookies["chibo"]
        await phone.ok("POST", "/api/me/factor", {"kind": "card", "code": codes[1]})
        await phone("GET", "/api/sessions/marker/view")
        await phone.ok("POST", "/api/me/password", {"old_password": NEW, "new_password": WRONG})
        await phone.ok("POST", "/api/sign-out")
    own, others = await entries(village, HOME), await entries(village, OFFICE)
    about = [row.action for row in others if row.about_id == member]
    assert about == ["reset.request", "reset.approve", "factor.card"]
    assert [(row.action, row.account_id or row.about_id) for row in own] == [
        ("link.reset", member),
        ("sign_in.password", member),
        ("failed.link", None),
        *[("failed.password", None)] * 2,
        ("failed.password", member),
        ("sign_in.password", member),
        ("failed.factor", member),
        ("sign_in.card", member),
        ("sign_in.step_up", member),
        ("failed.forbidden", member),
        ("password.change", member),
        ("sign_in.end", member),
    ]
    logs = str([printed, [(row.subject, row.counter) for row in own + others]])
    assert SIGN_IN in logs
    for secret in ("marker", UNKNOWN, PASSWORD, NEW, link["token"], cookie, phone.csrf, *codes):
        assert secret not in logs


async def test_unknown_account_gets_the_same_answers_and_entries(village: Village) -> None:
    answers = []
    for phone, address in ((SECRETARY, HOME), (UNKNOWN, AWAY)):
        browser, body = village.browser(address), {"phone": phone, "password": WRONG}
        answers.append([(await browser("POST", SIGN_IN, body)).text for _ in range(20)])
        actions = [row.action for row in await entries(village, address)]
        assert actions == ["failed.password"] * 6 + ["failed.locked"] * 10
    assert answers[0] == answers[1]


async def test_refusals_are_bounded_and_those_of_ballots_are_not_logged(village: Village) -> None:
    deputy = await village.signed_in(DEPUTY, HOME)
    with capture_logs() as printed:
        for ballot in ("boxes/1/ballots", "commands/cast-ballot"):
            await deputy("POST", f"/api/sessions/1/{ballot}", {"choice": "marker"})
    assert "marker" not in str(printed)
    for _ in range(15):
        await deputy("GET", "/api/admin/peers")
    logged = [row.subject for row in await entries(village, HOME)]
    assert logged == ["", "", *["GET /api/admin/peers"] * 10]


async def test_member_sees_only_attempts_on_their_own_account(village: Village) -> None:
    for phone, password in ((DEPUTY, WRONG), (SECRETARY, WRONG), (DEPUTY, PASSWORD)):
        await village.browser(AWAY)("POST", SIGN_IN, {"phone": phone, "password": password})
    secretary = await village.signed_in(SECRETARY, OFFICE)
    await secretary.ok("POST", f"/api/members/{village.members[DEPUTY]}/card")
    deputy = await village.signed_in(DEPUTY, HOME)
    history = (await deputy.ok("GET", "/api/me/sign-ins"))["history"]
    shown = [(row["outcome"], row["address"]) for row in history]
    assert shown == [("signed_in", HOME), ("unfinished", AWAY), ("wrong_password", AWAY)]


@pytest.mark.usefixtures("database_url")
async def test_refusal_is_answered_while_the_log_is_locked_or_broken(
    village: Village, monkeypatch: pytest.MonkeyPatch
) -> None:
    database, browser = village.services.database, village.browser()
    request = "POST", "/api/confirmations/open", {"token": "a" * 26}
    async with asyncio.timeout(25):
        with database.engine.begin() as other, monkeypatch.context() as patch:
            patch.setattr(security_events, "WRITE_WAIT", 0.1)
            other.exec_driver_sql("DELETE FROM audit" if database.sqlite else "LOCK audit")
            assert (await browser(*request)).status_code == 404
        while "failed.link" not in str(await entries(village, "")):  # noqa: ASYNC110
            await asyncio.sleep(0.02)
    monkeypatch.setattr(security_events, "write_failure", None)
    assert (await browser(*request)).status_code == 404
