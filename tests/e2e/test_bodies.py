"""Browser test of administering a province of 100 communes and 3,000 cells."""

import re
from datetime import UTC, datetime
from pathlib import Path

import pytest
from playwright.async_api import expect

from server.accounts.bodies import cells, editing, rules
from server.base.keys import new_id
from server.store.caller import Actor
from server.store.database import Connection, Database
from tests.e2e.display_modes import in_every_mode
from tests.e2e.first_steps import empty, enter, press, well_made
from tests.e2e.screens import chromium

pytestmark = pytest.mark.slow(slice=10)


def database_in(folder: Path) -> Database:
    return Database(f"sqlite:///{next(folder.rglob('chibo.db'))}")


def add_communes(conn: Connection) -> None:
    actor = Actor(None, datetime.now(UTC), new_id)
    root = rules.locked_tree(conn, actor).tree.root
    for n in range(1, 100):
        commune = editing.create_body(conn, actor, root, "commune", f"Đảng ủy xã Bản {n}")
        managed = rules.locked_tree(conn, actor)
        for m in range(1, 31):
            cells.create_cell(conn, actor, commune, f"Chi bộ thôn {m}", managed=managed)


async def test_administrator_reorganises_province_and_appoints_commune_administrator(
    tmp_path: Path,
) -> None:
    async with empty(tmp_path) as (origin, link), chromium() as browser:
        page = await enter(browser, origin, link, "Cầm Thị Vân", "0900000201")
        places, dialog = page.get_by_role("navigation").get_by_role("link"), page.locator("dialog")
        await page.get_by_role("tab", name="Chi bộ và chức vụ").click()
        await press(page, "Thêm cấp ủy", "Sửa")
        await expect(places).to_have_count(5)
        await page.get_by_label("Tên cấp ủy").fill("Tỉnh ủy Sông Mây")
        await dialog.get_by_label("Cấp", exact=True).select_option(label="Cấp tỉnh")
        await press(page, "Lưu")
        await expect(page.get_by_role("heading", level=1)).to_have_text("Tỉnh ủy Sông Mây")
        await press(page, "Thêm cấp ủy")
        await page.get_by_label("Tên cấp ủy").fill("Đảng ủy xã Mường Tha")
        await well_made(page, "bodies-new")
        await press(page, "Lưu")
        await expect(places).to_have_count(6)
        assert await in_every_mode(page, "cap-uy") == []

        database = database_in(tmp_path)
        await database.write(add_communes)
        database.close()
        await page.reload()
        await expect(page.get_by_role("link", name="Đảng ủy xã Bản 1", exact=True)).to_be_visible()
        await well_made(page, "bodies-province")
        await page.get_by_label("Tìm theo tên").fill("ban 77")
        await press(page, "Đảng ủy xã Bản 77")
        for name in ("Chi bộ thôn 2", "Chi bộ thôn 3"):
            await page.get_by_label(name, exact=True).check()
        await well_made(page, "bodies-commune")
        await press(page, "Chuyển 2 chi bộ")
        await page.get_by_label("Tìm cấp ủy").fill("muong tha")
        await page.get_by_label("Văn bản quyết định").fill("Quyết định 12-QĐ/TU")
        await well_made(page, "bodies-move")
        await press(page, "Ghi thay đổi")
        await expect(page.get_by_label("Chọn cả 28 chi bộ")).to_be_visible()

        await press(page, "Sắp xếp lại")
        await page.get_by_label("Việc cần ghi").select_option("merge")
        await page.get_by_label("Sáp nhập vào", exact=True).select_option("Đảng ủy xã Mường Tha")
        await page.get_by_label("Văn bản quyết định").fill("Quyết định 13-QĐ/TU")
        await press(page, "Ghi thay đổi", "Mở")
        await expect(page.get_by_label("Chọn cả 30 chi bộ")).to_be_visible()
        await well_made(page, "bodies-merged")

        await press(page, "Cán bộ", "Thêm cán bộ")
        await page.get_by_label("Họ và tên").fill("Hà Thị Mến")
        await dialog.get_by_label("Số điện thoại").fill("0900000202")
        await well_made(page, "staff-new")
        await press(page, "Lưu")
        invitation = await page.get_by_text("/mot-lan#").inner_text()
        await press(page, "Xong")
        await well_made(page, "staff")
        assert await in_every_mode(page, "can-bo") == []
        await press(page, "Chi bộ")
        await page.get_by_role("tab", name="Chi bộ và chức vụ").click()
        await expect(page.get_by_role("button", name="Xem thêm (2930)")).to_be_visible()
        await well_made(page, "cells-province")

        own = "#" + invitation.partition("#")[2]
        local = await enter(browser, origin, own, "Hà Thị Mến", "0900000202")
        await expect(local.get_by_role("navigation").get_by_role("link")).to_have_text(
            ["Chi bộ", "Cấp ủy", "Quy định"]
        )
        rosters = local.get_by_role("link", name=re.compile("Danh sách đảng viên"))
        await expect(rosters).to_have_count(30)
        await expect(local.get_by_role("alert")).to_have_count(0)
        await press(local, "Quy định")
        await expect(local.get_by_role("button", name="Xác nhận cả 10 câu")).to_be_visible()

        await press(page, "Cấp ủy")
        await page.get_by_label("Tìm theo tên").fill("muong")
        await press(page, "Đảng ủy xã Mường Tha", "Sắp xếp lại")
        await page.get_by_label("Việc cần ghi").select_option("split")
        await page.get_by_label("Tên cấp ủy").fill("Đảng ủy xã Nà Tấu")
        await dialog.get_by_label("Chi bộ thôn 5", exact=True).check()
        await page.get_by_label("Văn bản quyết định").fill("Quyết định 14-QĐ/TU")
        assert await in_every_mode(page, "sap-xep-lai") == []
        await press(page, "Ghi thay đổi")
        await expect(page.get_by_text("Tách Đảng ủy xã Nà Tấu")).to_be_visible()
        await press(page, "Cán bộ", "Sửa Hà Thị Mến")
        await well_made(page, "staff-one")
        await press(page, "Cho thôi Quản trị cấp ủy, Đảng ủy xã Mường Tha", "Cho thôi")
        await expect(page.get_by_text("Không có kết quả nào.")).to_be_visible()
