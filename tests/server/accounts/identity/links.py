"""Uses an invitation or recovery link, and enrols an authenticator app."""

from tests.support.site import Browser
from tests.support.village import Village

NEW = "mười cây số đường đèo"


def token_of(link: str) -> str:
    address, _, token = link.partition("#")
    assert address.endswith(("/mot-lan", "/mot-lan?dau-tien"))
    return token


async def use(village: Village, link: str, **more: str) -> int:
    body = {"token": token_of(link), "new_password": NEW, **more}
    return (await village.browser()("POST", "/api/one-time-link", body)).status_code


async def enrol_app(village: Village, phone: str, password: str = NEW) -> tuple[Browser, list[str]]:
    """Signs in and adds an authenticator app; returns the browser and the recovery codes."""
    browser = village.browser()
    body = {"phone": phone, "password": password}
    step = await browser.ok("POST", "/api/sign-in/password", body)
    assert step["enrol"]
    totp = await browser.ok("POST", "/api/sign-in/totp")
    assert totp["qr_svg"].startswith("<svg")
    village.secrets[phone] = totp["secret"]
    code = {"kind": "totp", "code": village.code(phone)}
    codes = (await browser.ok("POST", "/api/sign-in/totp/confirm", code))["codes"]
    browser.csrf = (await browser.ok("GET", "/api/me"))["csrf"]
    return browser, codes
