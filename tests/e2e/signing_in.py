"""Signs in through a browser with a password or a virtual passkey."""

from playwright.async_api import Page

PHONE, NAME, PASSWORD = "0900000104", "Lường Thị Sen", "hoa ban trắng 1954"
UNLOCK = "Mở khóa bằng vân tay, khuôn mặt hoặc mã khóa máy"
LOCK = {
    "protocol": "ctap2",
    "transport": "internal",
    "hasResidentKey": True,
    "hasUserVerification": True,
    "isUserVerified": True,
    "automaticPresenceSimulation": True,
}


async def give_password(page: Page, address: str, phone: str = PHONE) -> None:
    await page.goto(address)
    await page.get_by_label("Số điện thoại").fill(phone)
    await page.get_by_label("Mật khẩu", exact=True).fill(PASSWORD)
    await page.get_by_role("button", name="Đăng nhập", exact=True).click()


async def add_lock(page: Page) -> None:
    device = await page.context.new_cdp_session(page)
    await device.send("WebAuthn.enable")
    await device.send("WebAuthn.addVirtualAuthenticator", {"options": LOCK})
