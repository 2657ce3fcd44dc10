"""Browser steps for replacing the committee's lost key, and members' devices' reactions."""

import re

from playwright.async_api import Browser, Route, expect

from tests.e2e.screens import DESKTOP, Screen
from tests.support.stack import Stack, fetch
from voting.signing import PrivateKey

CELLS, COMMITTEES = "Đinh Thị Vân", "Mùa A Phong"  # administrators
TAKEN = re.compile(rf"Cấp trên đã đổi mã đối chiếu ngày [\d/]{{10}} \({CELLS} xác nhận\)\.")
FORGED = "Máy này chưa xác nhận được đúng là cấp trên"
COMPARED = "Đã so, trùng khớp"


async def lost_and_replaced(stack: Stack, browser: Browser) -> str:
    """Replaces the committee's key and pairs the cell again. Returns the new fingerprint."""
    van = await Screen.open(stack, browser, CELLS, DESKTOP, "/quan-tri")
    phong = await Screen.open(stack, browser, COMMITTEES, DESKTOP, "/quan-tri")
    await van.sign_in()
    await phong.sign_in()
    old = await read_out(phong)
    lose_the_key(stack)
    await phong.page.reload()
    new = await read_out(phong)
    assert new != old
    await phong.press("Tạo mã ghép")
    code = await phong.page.locator("p.code").inner_text()
    await van.go_to("Kết nối")
    await van.page.get_by_label("Địa chỉ máy chủ bên kia").fill(stack.committee_url)
    await van.page.get_by_label("Mã ghép bên kia đọc cho").fill(code)
    await van.press("Ghép")
    await taken_by_its_fingerprint(van, old, new)
    for screen in (van, phong):
        assert not screen.troubles + screen.complaints
        await screen.context.close()
    return new


async def read_out(administrator: Screen) -> str:
    """Returns the key fingerprint of the administrator's own installation."""
    await administrator.go_to("Kết nối")
    return await administrator.page.locator("p.print").first.inner_text()


def lose_the_key(stack: Stack) -> None:
    """Replaces the committee's signing key with an unrelated one, as after losing its disk."""
    seal = PrivateKey.generate()
    (stack.data / "committee/keys/seal.pem").write_bytes(seal.to_pem())
    for role in ("worker", "app"):
        stack.kill(role, "committee")

    def signs_anew() -> bool:
        try:
            installation = fetch(f"{stack.committee_url}/api/installation")
        except OSError:
            return False
        return bool(installation["seal"]["key_id"] == seal.key_id)

    stack.wait(signs_anew, 60)


async def taken_by_its_fingerprint(van: Screen, old: str, new: str) -> None:
    """Accepts the new key by typing its fingerprint, after a partly wrong one is refused."""
    dialog = van.page.get_by_role("dialog")
    await expect(dialog).to_contain_text(old)
    await expect(dialog).to_contain_text(new)
    heard = dialog.get_by_label("Mã đối chiếu nghe đọc")
    await heard.fill(f"{new[:-4]}{old[-4:]}")
    await dialog.get_by_role("button", name="Nhận khóa mới").click()
    await expect(dialog.get_by_role("alert")).to_contain_text("không phải của khóa mới")
    await van.look("43-new-key")
    await heard.fill(new.lower())
    await dialog.get_by_role("button", name="Nhận khóa mới").click()
    await expect(dialog).to_have_count(0)
    peers = van.page.get_by_role("tabpanel", name="Máy chủ khác")
    known = peers.get_by_role("listitem").filter(has_text="Đảng ủy xã Mường Tha")
    await expect(known).to_contain_text(new)


async def asked(member: Screen, new: str, name: str) -> None:
    """Checks that the member sees the new key's fingerprint, then confirms the notice."""
    notice = member.page.get_by_role("status").filter(has_text=TAKEN)
    await expect(notice).to_contain_text(new)
    await expect(member.page.get_by_role("alert")).to_have_count(0)
    steers = await member.step_bar().count()
    last = member.step() if steers else member.page.locator("main").get_by_role("button").last
    await expect(last).to_be_in_viewport()
    await member.look(name)
    await notice.get_by_role("button", name=COMPARED).click()
    await expect(notice).to_have_count(0)


async def left_for_later(member: Screen, new: str) -> None:
    """Checks that the member is told to compare the new fingerprint after the meeting."""
    await member.sees("Sau buổi họp, thư ký giúp đồng chí so mã mới.")
    await expect(member.page.get_by_text(new)).to_have_count(0)
    await expect(member.button(COMPARED)).to_have_count(0)


async def the_room_goes_on(member: Screen) -> None:
    """Checks that the room still works and shows no key notice or alert."""
    await member.press_control("Danh sách")
    await member.sees("Mã của máy này")
    await member.press("Đóng")
    await nothing_is_asked(member)


async def nothing_is_asked(member: Screen) -> None:
    await expect(member.page.get_by_text(TAKEN)).to_have_count(0)
    await expect(member.page.get_by_role("alert")).to_have_count(0)


async def lied_to(member: Screen) -> None:
    """Alters the server's response so that the key acceptance names the wrong person."""

    async def lie(route: Route) -> None:
        installation = fetch(f"{member.stack.url}/api/installation")
        for acceptance in installation["witness"]["acceptances"]:
            acceptance["by"] = "Lò Văn Chung"
        await route.fulfill(json=installation)

    await member.page.route("**/api/installation*", lie)


async def alarmed(member: Screen, name: str) -> None:
    """Checks that the member sees a forgery alert that cannot be confirmed away."""
    alarm = member.page.get_by_role("alert").filter(has_text=FORGED)
    await expect(alarm).to_contain_text("gọi ngay chủ trì")
    await member.look(name)
    await expect(member.button(COMPARED)).to_have_count(0)
    await member.page.reload()
    await expect(alarm).to_be_visible()
    await expect(member.button(COMPARED)).to_have_count(0)
