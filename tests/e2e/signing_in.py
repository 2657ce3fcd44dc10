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


async def submit_password(page: Page, phone: str, password: str) -> None:
    """Gives number and password, whoever the device remembers."""
    number = page.get_by_label("Số điện thoại")
    somebody_else = page.get_by_role("button", name="Người khác đăng nhập")
    await number.or_(somebody_else).wait_for()
    if await somebody_else.is_visible():
        await somebody_else.click()
    await number.fill(phone)
    await page.get_by_label("Mật khẩu", exact=True).fill(password)
    await page.get_by_role("button", name="Đăng nhập", exact=True).click()


async def give_password(page: Page, address: str, phone: str = PHONE) -> None:
    await page.goto(address)
    await submit_password(page, phone, PASSWORD)


async def choose_password(page: Page, password: str = PASSWORD) -> None:
    """Fills in and sends the page of a one-time link. A device with a lock registers a passkey."""
    await page.get_by_role("textbox", name="Đặt mật khẩu").fill(password)
    await page.get_by_role("button", name="Lưu và").click()


async def add_lock(page: Page) -> None:
    device = await page.context.new_cdp_session(page)
    await device.send("WebAuthn.enable")
    await device.send("WebAuthn.addVirtualAuthenticator", {"options": LOCK})
