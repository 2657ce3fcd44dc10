"""The member opens the reminder's link and answers each screen at once, until they hear."""

import asyncio
import time
from contextlib import suppress

from tests.bench.thin.cell import MEMBER
from tests.bench.thin.phone import PAGE_ERRORS, POLL_SECONDS
from tests.bench.thin.scene import AUDIBLE, Figures, Scene, load, note

LIMIT_SECONDS = 330
LEASE_SECONDS = 60  # a guard: the chair sees a closed browser leave much sooner


async def visit(scene: Scene, listen_only: bool = False) -> Figures:
    """Returns the seconds and kilobytes until each screen, until present and until hearing."""
    begun, before = time.monotonic(), scene.link.traffic()
    reached: Figures = {}

    def reach(step: str) -> None:
        traffic = scene.link.traffic()
        reached[step] = {
            "seconds": round(time.monotonic() - begun, 1),
            "kB_down": round((traffic.carried_down - before.carried_down) / 1000),
            "kB_up": round((traffic.carried_up - before.carried_up) / 1000),
        }
        note(step, reached[step])

    await scene.phone.open(scene.cell.page("vao"))
    async with asyncio.timeout(LIMIT_SECONDS):
        while not {"present", "hearing"} <= reached.keys():
            await asyncio.sleep(POLL_SECONDS)
            row = scene.cell.row
            if "present" not in reached and row["checked_in"] and row["connected"]:
                reach("present")
            with suppress(*PAGE_ERRORS):  # no page has arrived yet
                step = await scene.phone.call("due")
                if step and step not in reached:
                    reach(step)
                    await _answer(scene, step, listen_only)
                counters = await scene.phone.call("counters")
                if "hearing" not in reached and counters["energy"] > AUDIBLE:
                    reach("hearing")
    return reached | {"load": load()}


async def _answer(scene: Scene, step: str, listen_only: bool) -> None:
    match step:
        case "password":
            fields = {"Số điện thoại": MEMBER.phone, "Mật khẩu": MEMBER.password}
            await scene.phone.call("signIn", fields)
        case "code":
            code = await scene.cell.code(MEMBER.name)
            await scene.phone.call("signIn", {"Mã đăng nhập, 6": code})
        case "entrance":
            await scene.phone.call("press", "^Chỉ nghe" if listen_only else "^Tôi đã sẵn sàng")
        case "check_in":
            await scene.phone.call("press", "^Có mặt$")


async def first(scene: Scene) -> Figures:
    return await visit(scene, scene.plan.listen_only)  # the page remembers the choice


async def later(scene: Scene) -> Figures:
    """Restarts the browser, which is still signed in, and visits again."""
    await scene.browser.aclose()
    await scene.cell.chair.until(lambda _: not scene.cell.row["connected"], LEASE_SECONDS)
    await scene.start_browser()
    return await visit(scene)
