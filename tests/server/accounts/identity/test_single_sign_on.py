"""Single sign-on against a real OpenID provider: what it gives, and what it never does."""

from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import httpx
import pytest
from sqlalchemy import update
from structlog.testing import capture_logs

from server.accounts.identity import access_grants
from server.base.keys import new_id
from server.config import Config
from server.ops.setup.single_sign_on import check_single_sign_on
from server.store.accounts import accounts, factors
from server.store.caller import Actor
from server.store.tables.main import account
from tests.oidc.provider import OpenIdProvider, openid_provider
from tests.support.ports import free_port
from tests.support.site import ORIGIN, Browser, Site

pytestmark = pytest.mark.needs("node")
SEN, CHUNG = "0900000104", "0900000101"
SIGN_IN, LINK = "/api/sign-in/sso", "/api/me/sso"


@pytest.fixture(scope="module")
def provider() -> Iterator[OpenIdProvider]:
    with openid_provider(ORIGIN) as running:
        yield running


class Office(Site):
    """Sen is `sen` at the provider, and has linked that on the browser `own`."""

    provider: OpenIdProvider
    own: Browser
    sen = ""

    async def visit(
        self, browser: Browser, path: str, login: str = "sen", otp: bool = False, **body: str
    ) -> dict[str, str]:
        url = (await browser.ok("POST", path, body))["url"]
        return self.provider.authorise(url, login, otp=otp)

    async def through(self, browser: Browser, path: str = SIGN_IN, **how: Any) -> httpx.Response:
        return await browser("POST", f"{path}/callback", await self.visit(browser, path, **how))

    async def entered(self) -> Browser:
        """Signed in by the provider's second factor."""
        browser = self.browser()
        assert (await self.through(browser, otp=True)).json()["step"] is None
        browser.csrf = (await browser.ok("GET", "/api/me"))["csrf"]
        return browser


@asynccontextmanager
async def opened(
    folder: Path, provider: OpenIdProvider, database_url: str = "", **env: str
) -> AsyncIterator[Office]:
    provider.issue_with()
    site = Office(folder, database_url, **provider.settings | env)
    site.provider = provider
    async with site.running():
        site.sen = await site.person(SEN, "Lường Thị Sen")
        site.own = await site.signed_in(SEN)
        assert (await site.through(site.own, LINK)).status_code == 200
        site.clock.forward(seconds=30)  # for a new code
        yield site


@pytest.fixture
async def office(tmp_path: Path, provider: OpenIdProvider) -> AsyncIterator[Office]:
    """The provider's one-time password counts as a second factor."""
    trust = {"CHIBO_OIDC_SECOND_FACTOR": "on", "CHIBO_OIDC_AMR": "otp"}
    async with opened(tmp_path, provider, **trust) as site:
        yield site


def code(response: httpx.Response) -> str:
    return str(response.json().get("code"))


async def test_by_default_it_replaces_only_the_password(
    tmp_path: Path, provider: OpenIdProvider, database_url: str
) -> None:
    async with opened(tmp_path, provider, database_url) as office:
        browser = office.browser()
        provider.issue_with(roles=["administrator"])
        step = (await office.through(browser, otp=True)).json()["step"]
        assert (step["name"], step["enrol"]) == ("Lường Thị Sen", False)
        assert code(await browser("GET", "/api/me")) == "factor_missing"
        assert code(await browser("POST", "/api/sign-in/totp")) == "step_up_needed"
        given = {"kind": "totp", "code": office.code(SEN)}
        me = await browser.ok("POST", "/api/sign-in/factor", given)
        assert (me["account_id"], me["roles"]) == (office.sen, [])


async def test_the_providers_factor_signs_in_and_is_no_step_up(office: Office) -> None:
    assert (await office.through(office.browser())).json()["step"], "only a password was given"
    browser = await office.entered()
    me = await browser.ok("GET", "/api/me")
    assert me["factor_fresh_until"]
    assert me["stepped_up_until"] is None
    for method, path in (
        ("POST", "/api/sign-in/totp"),
        ("POST", "/api/sign-in/new-passkey/question"),
        ("POST", LINK),
        ("DELETE", LINK),
    ):
        assert code(await browser(method, path)) == "step_up_needed", path


async def test_it_cannot_enrol_a_factor_even_for_an_account_without_one(office: Office) -> None:
    await office.services.database.write(factors.revoke, office.sen, office.clock())
    browser = office.browser()
    assert (await office.through(browser)).json()["step"]["enrol"] is False
    assert code(await browser("POST", "/api/sign-in/totp")) == "step_up_needed"


async def test_a_matching_name_or_number_and_a_disabled_account_get_one_refusal(
    office: Office,
) -> None:
    office.provider.issue_with(name="Lường Thị Sen", phone_number=SEN)
    stranger = await office.through(office.browser(), login=SEN, otp=True)
    disable = update(account).values(disabled=True)
    await office.services.database.write(lambda conn: conn.execute(disable).close())
    disabled = await office.through(office.browser(), otp=True)
    assert (stranger.status_code, code(stranger)) == (401, "sso_not_linked")
    assert (disabled.status_code, disabled.json()) == (401, stranger.json())
    assert "set-cookie" not in disabled.headers


async def test_an_answer_counts_once_in_time_and_in_the_browser_that_asked(office: Office) -> None:
    mine, other, finish = office.browser(), office.browser(), f"{SIGN_IN}/callback"
    answer = await office.visit(mine, SIGN_IN)
    kept = httpx.Cookies(mine.http.cookies)
    assert code(await other("POST", finish, answer)) == "sso_late"
    others_state = (await office.visit(other, SIGN_IN))["state"]
    assert code(await other("POST", finish, answer)) == "sso_late"
    assert code(await other("POST", finish, answer | {"state": others_state})) == "sso_late"  # PKCE
    assert code(await mine("POST", finish, answer | {"state": others_state})) == "sso_late"
    assert code(await mine("POST", finish, answer | {"iss": "other"})) == "sso_refused"
    await mine.ok("POST", finish, answer)
    mine.http.cookies = kept
    assert code(await mine("POST", finish, answer)) == "sso_late"
    answer = await office.visit(mine, SIGN_IN)
    office.clock.forward(minutes=11)
    assert code(await mine("POST", finish, answer)) == "sso_late"


async def test_another_process_finishes_it_without_discovery(
    tmp_path: Path, office: Office
) -> None:
    issuer, first = office.provider.issuer, office.browser()
    answer = await office.visit(first, SIGN_IN)
    paths = {"AUTHORIZATION": "auth", "TOKEN": "token", "JWKS": "jwks"}
    urls = {f"CHIBO_OIDC_{name}_URL": f"{issuer}/{path}" for name, path in paths.items()}
    second = Site(tmp_path, **office.provider.settings, **urls, CHIBO_OIDC_CLIENT_AUTH="post")
    browser = second.browser()
    browser.http.cookies = first.http.cookies
    try:
        assert (await browser.ok("POST", f"{SIGN_IN}/callback", answer))["step"]
        assert (await office.through(browser)).status_code == 200
    finally:
        second.services.database.close()


async def test_it_returns_only_to_a_path_of_this_site(office: Office) -> None:
    for asked in ("/phien/a?b=c", "//example.vn", "/\\example.vn", "/\t/example.vn", "https://a"):
        answer = await office.through(office.browser(), return_to=asked)
        assert answer.json()["return_to"] == (asked if asked.startswith("/phien") else "/")


async def test_linking_asks_for_a_sign_in_of_an_age_that_can_be_met(office: Office) -> None:
    asked = httpx.URL((await office.own.ok("POST", LINK))["url"]).params
    assert asked["prompt"] == "login"
    assert 0 < int(asked["max_age"]) <= 60


async def test_linking_is_deliberate_and_one_to_one(office: Office) -> None:
    await office.person(CHUNG, "Lò Văn Chung")
    chung = await office.signed_in(CHUNG)
    assert code(await office.through(chung, LINK)) == "sso_taken"
    assert code(await office.through(office.own, LINK, login="other")) == "sso_has_link"
    for begun, finished in ((SIGN_IN, LINK), (LINK, SIGN_IN)):
        answer = await office.visit(chung, begun, "chung")
        assert code(await chung("POST", f"{finished}/callback", answer)) == "sso_late"
    office.provider.issue_with(auth_time=int(office.clock().timestamp()) - 3600)
    assert code(await office.through(chung, LINK, login="chung")) == "sso_silent"
    assert await chung.ok("GET", LINK) == {"linked_at": None}
    office.clock.forward(minutes=11)
    assert code(await chung("POST", LINK)) == "step_up_needed"


async def test_unlinking_ends_the_sign_ins_that_it_gave(office: Office) -> None:
    elsewhere = await office.entered()
    assert (await office.own.ok("GET", LINK))["linked_at"]
    await office.own.ok("DELETE", LINK)
    assert code(await elsewhere("GET", "/api/me")) == "not_signed_in"
    assert code(await office.through(elsewhere, otp=True)) == "sso_not_linked"
    await office.own.ok("GET", "/api/me")


@pytest.mark.parametrize("by", ["reset", "lost keys"])
async def test_the_link_goes_with_the_password(office: Office, by: str) -> None:
    write, now = office.services.database.write, office.clock()
    if by == "reset":
        giver = Actor(await office.person(CHUNG, "Lò Văn Chung", "administrator"), now, new_id, now)
        await write(access_grants.prepare_grant, access_grants.RESET, giver, office.sen, asker="")
    else:
        await write(accounts.forget_secrets, now)
    assert code(await office.through(office.browser(), otp=True)) == "sso_not_linked"


async def test_keys_are_fetched_again_for_a_new_one_but_not_for_every_token(office: Office) -> None:
    provider = office.provider
    before = provider.key_requests
    await office.entered()
    provider.rotate_key()
    await office.entered()
    provider.rotate_key()
    for _ in range(2):
        assert code(await office.through(office.browser())) == "sso_refused"
    assert provider.key_requests == before + 1
    office.clock.forward(seconds=11)
    await office.entered()


async def test_the_log_has_the_cause_and_no_code(office: Office) -> None:
    office.provider.issue_with(aud="other")
    browser = office.browser()
    answer = await office.visit(browser, SIGN_IN)
    with capture_logs() as logged:
        await browser("POST", f"{SIGN_IN}/callback", answer)
    assert [one["reason"] for one in logged if one["event"] == "sso_failed"] == ["audience"]
    assert not any(secret in str(logged) for secret in (answer["code"], answer["state"], "eyJ"))


def test_the_check_names_the_setting_that_is_wrong(provider: OpenIdProvider) -> None:
    def checked(**changed: str) -> str:
        env = provider.settings | {f"CHIBO_OIDC_{name}": one for name, one in changed.items()}
        return "\n".join(map(str, check_single_sign_on(Config.load(env, at_work=False))))

    assert checked().startswith("✓")
    assert checked().endswith(f"{ORIGIN}/dang-nhap/sso")
    assert "CHIBO_OIDC_CLIENT_SECRET" in checked(CLIENT_SECRET="wrong")
    assert "CHIBO_OIDC_ISSUER" in checked(ISSUER=f"{provider.issuer}/")
    assert "không trả lời" in checked(ISSUER=f"http://127.0.0.1:{free_port()}")
    assert "CHIBO_OIDC_AMR" in checked(SECOND_FACTOR="on")
