"""Single sign-on, tested against a real OpenID provider."""

from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import httpx
import pytest
from sqlalchemy import update
from structlog.testing import capture_logs

from server.accounts.identity import access_grants
from server.accounts.identity.queries import factors
from server.base.keys import new_id
from server.config import Config
from server.ops.setup.single_sign_on import check_single_sign_on
from server.store.accounts import accounts
from server.store.caller import Actor
from server.store.tables.accounts import account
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
    """A test site with single sign-on. The browser `own` has linked Sen to the login `sen`."""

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
        """Returns a browser signed in with the OpenID provider's second factor."""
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
    """A site that accepts the OpenID provider's one-time password as a second factor."""
    trust = {"CHIBO_OIDC_SECOND_FACTOR": "on", "CHIBO_OIDC_AMR": "otp"}
    async with opened(tmp_path, provider, **trust) as site:
        yield site


def code(response: httpx.Response) -> str:
    return str(response.json().get("code"))


async def test_sso_sign_in_still_needs_local_second_factor_by_default(
    tmp_path: Path, provider: OpenIdProvider, database_url: str
) -> None:
    async with opened(tmp_path, provider, database_url) as office:
        browser = office.browser()
        provider.issue_with(roles=["administrator"])
        step = (await office.through(browser, otp=True)).json()["step"]
        assert (step["name"], step["enrol"]) == ("Lường Thị Sen", False)
        assert code(await browser("GET", "/api/me")) == "factor_missing"
        assert code(await browser("POST", "/api/sign-in/totp")) == "step_up_needed"
        factor = {"kind": "totp", "code": office.code(SEN)}
        me = await browser.ok("POST", "/api/sign-in/factor", factor)
        assert (me["account_id"], me["roles"]) == (office.sen, [])


async def test_sso_second_factor_signs_in_but_is_not_step_up(office: Office) -> None:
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


async def test_sso_sign_in_cannot_add_first_second_factor(office: Office) -> None:
    await office.services.database.write(factors.revoke, office.sen, office.clock())
    browser = office.browser()
    assert (await office.through(browser)).json()["step"]["enrol"] is False
    assert code(await browser("POST", "/api/sign-in/totp")) == "step_up_needed"


async def test_sso_refuses_unlinked_and_disabled_accounts_identically(office: Office):
    office.provider.issue_with(name="Lường Thị Sen", phone_number=SEN)
    stranger = await office.through(office.browser(), login=SEN, otp=True)
    disable = update(account).values(disabled=True)
    await office.services.database.write(lambda conn: conn.execute(disable).close())
    disabled = await office.through(office.browser(), otp=True)
    assert (stranger.status_code, code(stranger)) == (401, "sso_not_linked")
    assert (disabled.status_code, disabled.json()) == (401, stranger.json())
    assert "set-cookie" not in disabled.headers


async def test_sso_callback_is_single_use_expiring_and_browser_bound(office: Office) -> None:
    mine, other, finish = office.browser(), office.browser(), f"{SIGN_IN}/callback"
    answer = await office.visit(mine, SIGN_IN)
    cookies = httpx.Cookies(mine.http.cookies)
    assert code(await other("POST", finish, answer)) == "sso_late"
    others_state = (await office.visit(other, SIGN_IN))["state"]
    assert code(await other("POST", finish, answer)) == "sso_late"
    assert code(await other("POST", finish, answer | {"state": others_state})) == "sso_late"  # PKCE
    assert code(await mine("POST", finish, answer | {"state": others_state})) == "sso_late"
    assert code(await mine("POST", finish, answer | {"iss": "other"})) == "sso_refused"
    await mine.ok("POST", finish, answer)
    mine.http.cookies = cookies
    assert code(await mine("POST", finish, answer)) == "sso_late"
    answer = await office.visit(mine, SIGN_IN)
    office.clock.forward(minutes=11)
    assert code(await mine("POST", finish, answer)) == "sso_late"


async def test_second_server_with_explicit_oidc_urls_completes_sso_begun_on_first(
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


async def test_sso_redirects_only_to_local_paths(office: Office) -> None:
    for path in ("/phien/a?b=c", "//example.vn", "/\\example.vn", "/\t/example.vn", "https://a"):
        answer = await office.through(office.browser(), return_to=path)
        assert answer.json()["return_to"] == (path if path.startswith("/phien") else "/")


async def test_sso_linking_requests_fresh_login_with_nonzero_max_age(office: Office) -> None:
    params = httpx.URL((await office.own.ok("POST", LINK))["url"]).params
    assert params["prompt"] == "login"
    assert 0 < int(params["max_age"]) <= 60


async def test_sso_linking_needs_fresh_login_and_is_one_to_one(office: Office) -> None:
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


@pytest.mark.logs("identity.finish_link", "identity.finish_sign_in", "identity.remove_link")
async def test_sso_unlinking_revokes_sso_sign_ins(office: Office) -> None:
    elsewhere = await office.entered()
    assert (await office.own.ok("GET", LINK))["linked_at"]
    await office.own.ok("DELETE", LINK)
    assert code(await elsewhere("GET", "/api/me")) == "not_signed_in"
    assert code(await office.through(elsewhere, otp=True)) == "sso_not_linked"
    await office.own.ok("GET", "/api/me")


@pytest.mark.parametrize("by", ["reset", "lost keys"])
async def test_password_reset_removes_sso_link(office: Office, by: str) -> None:
    write, now = office.services.database.write, office.clock()
    if by == "reset":
        giver = Actor(await office.person(CHUNG, "Lò Văn Chung", "administrator"), now, new_id, now)
        await write(access_grants.prepare_grant, access_grants.RESET, giver, office.sen, asker="")
    else:
        await write(accounts.forget_secrets, now)
    assert code(await office.through(office.browser(), otp=True)) == "sso_not_linked"


async def test_provider_keys_are_refetched_on_rotation_with_rate_limit(office: Office) -> None:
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


async def test_sso_failure_log_has_reason_but_no_secrets(office: Office) -> None:
    office.provider.issue_with(aud="other")
    browser = office.browser()
    answer = await office.visit(browser, SIGN_IN)
    with capture_logs() as logged:
        await browser("POST", f"{SIGN_IN}/callback", answer)
    assert [entry["reason"] for entry in logged if entry["event"] == "sso_failed"] == ["audience"]
    assert not any(secret in str(logged) for secret in (answer["code"], answer["state"], "eyJ"))


def test_sso_configuration_check_names_wrong_setting(provider: OpenIdProvider) -> None:
    def checked(**changed: str) -> str:
        env = provider.settings | {f"CHIBO_OIDC_{name}": text for name, text in changed.items()}
        return "\n".join(map(str, check_single_sign_on(Config.load(env, at_work=False))))

    assert checked().startswith("✓")
    assert checked().endswith(f"{ORIGIN}/dang-nhap/sso")
    assert "CHIBO_OIDC_CLIENT_SECRET" in checked(CLIENT_SECRET="wrong")
    assert "CHIBO_OIDC_ISSUER" in checked(ISSUER=f"{provider.issuer}/")
    assert "không trả lời" in checked(ISSUER=f"http://127.0.0.1:{free_port()}")
    assert "CHIBO_OIDC_AMR" in checked(SECOND_FACTOR="on")
