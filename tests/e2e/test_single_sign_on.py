"""Single sign-on in a browser, at a real OpenID provider."""

import json
from pathlib import Path

import pytest
from playwright.async_api import Page, expect
from sqlalchemy import update

from server.accounts.identity import codes
from server.accounts.identity.passwords import hash_blocking
from server.accounts.identity.sign_in import add_factor
from server.app import build_services
from server.config import Config
from server.store.accounts import accounts
from server.store.meeting import events
from server.store.tables.accounts import account
from tests.e2e.eyes import barriers
from tests.e2e.screens import PATIENCE, chromium, picture, without_media
from tests.e2e.signing_in import PASSWORD, give_password
from tests.oidc.provider import openid_provider
from tests.support import live_session
from tests.support.ports import free_port
from tests.support.settings import settings
from tests.support.stack import ROOT

PHONE, ACCOUNT = "0900000004", "account4"
BUTTON = "Đăng nhập bằng tài khoản của tỉnh"


async def at_provider(page: Page, *, otp: bool = True) -> None:
    await page.get_by_label("Login").fill("sen")
    await page.get_by_label("OTP").set_checked(otp)
    await page.get_by_role("button", name="Continue").click()


async def sign_on(page: Page, address: str, *, otp: bool = True) -> None:
    await page.context.clear_cookies()
    await page.goto(address)
    await page.get_by_role("button", name=BUTTON).click()
    await at_provider(page, otp=otp)


async def give_code(page: Page, code: str) -> None:
    await page.get_by_label("Mã đăng nhập, 6 số").fill(code)
    await page.get_by_role("button", name="Đăng nhập", exact=True).click()


@pytest.mark.slow(slice=15)
async def test_single_sign_on_works_and_password_still_works_when_provider_is_down(tmp_path: Path):
    port = free_port()
    origin = f"http://localhost:{port}"
    with openid_provider(origin) as provider:
        env = provider.settings | {
            "CHIBO_PORT": str(port),
            "CHIBO_WEB_DIST": str(ROOT / "web/dist"),
            "CHIBO_OIDC_LABEL": "tài khoản của tỉnh",
            "CHIBO_OIDC_SECOND_FACTOR": "on",
            "CHIBO_OIDC_AMR": "otp",
        }
        config = Config.load(settings(tmp_path, **env))
        tokens, services = await live_session.settle(config), build_services(config)
        write, secret = services.database.write, codes.new_secret()
        card = iter(codes.card_codes(secret))
        await write(accounts.set_password, ACCOUNT, hash_blocking(PASSWORD))
        factor = (services.keys, ACCOUNT, "card4", "card", secret, services.clock())
        await write(add_factor, *factor, confirmed=True, counter=0)
        async with (
            live_session.application(config, port) as address,
            live_session.persons(services, tokens, address) as people,
            chromium() as browser,
        ):
            page = await browser.new_page(viewport={"width": 360, "height": 740})
            page.set_default_timeout(PATIENCE)
            await without_media(page.context, live_session.SESSION)
            alert, start = page.get_by_role("alert"), f"{origin}/dang-nhap"

            await sign_on(page, start)
            await expect(alert).to_contain_text("chưa liên kết tài khoản của tỉnh")

            await give_password(page, f"{origin}/tai-khoan", PHONE)
            await give_code(page, next(card))
            await page.get_by_role("button", name="Liên kết").click()
            await at_provider(page)  # asked again, though still signed in there
            await page.get_by_role("heading", name="Đã liên kết").wait_for()
            assert page.url == f"{origin}/dang-nhap/sso"

            await sign_on(page, f"{origin}/tai-khoan", otp=False)
            await give_code(page, next(card))
            await page.get_by_role("button", name="Bỏ liên kết").wait_for()

            provider.rotate_key()
            with live_session.recorder(services):
                async with people["p01"].live(), people["p03"].live():
                    await sign_on(page, f"{origin}/phien/{live_session.SESSION}/phong")
                    await page.get_by_role("group", name="Điều khiển").wait_for()
                    await people["p01"].give("open")
                    await people["p01"].give("name-secretary", person="p03")
                    await people["p01"].give("start-roll-call")
                    await page.get_by_role("button", name="Có mặt", exact=True).click()
                    await page.get_by_text("Đã ghi nhận: đồng chí có mặt").wait_for()
            logged = await services.database.read(events.entries_after, live_session.SESSION, 0)
            ways = [(entry.type, json.loads(entry.body)["data"].get("sso")) for entry in logged]
            way = {"issuer": provider.issuer, "factor": "provider"}
            assert [pair for pair in ways if pair[1]] == [
                ("device-certified", way),
                ("checked-in", way),
            ]

            for claim, reason in (("iss", "issuer"), ("aud", "audience"), ("nonce", "nonce")):
                provider.issue_with(**{claim: "https://other.example"})
                await sign_on(page, start)
                await expect(alert).to_contain_text(f"mã lỗi: {reason}")
                assert (await page.request.get(f"{origin}/api/me")).status == 401
            provider.issue_with()

            def disable(disabled: bool) -> None:
                change = update(account).filter_by(id=ACCOUNT).values(disabled=disabled)
                services.database.write_blocking(lambda conn: conn.execute(change).close())

            disable(True)
            await sign_on(page, start)
            await expect(alert).to_contain_text("không còn được vào hệ thống")
            disable(False)

            provider.stop()
            await page.get_by_role("link", name="Về trang đăng nhập").click()
            await page.get_by_role("button", name=BUTTON).click()
            await expect(alert).to_contain_text("chưa kết nối được với tài khoản của tỉnh")
            assert await barriers(page) == []
            await picture(page, "sso-down")
            await give_password(page, f"{origin}/tai-khoan", PHONE)
            await give_code(page, next(card))
            await page.get_by_role("button", name="Bỏ liên kết").click()
            await page.get_by_text("Đã bỏ liên kết.").wait_for()
        services.database.close()
