"""Creates a cell and a draft session through the routes."""

from datetime import timedelta

import httpx

from tests.support.site import ORIGIN, Browser, Site

NAMES = ("Lò Văn An", "Vi Thị Bình", "Hà Văn Cường", "Tòng Thị Dung", "Quàng Văn Giang")


async def a_cell(site: Site, administrator: Browser) -> tuple[str, Browser, Browser]:
    """Creates a cell of five; returns its id and browsers of its secretary and a member."""
    body = {"name": "Chi bộ bản Phiêng Lót", "committee": "Đảng ủy xã Mường Tha"}
    cell = await administrator.ok("POST", "/api/cells", body)
    path = f"/api/cells/{cell['id']}/members"
    for n, name in enumerate(NAMES):
        member = {"name": name, "phone": f"091200000{n}", "kind": "official"}
        await administrator.ok("POST", path, member | {"circumstance": "work_far_from_home"})
    members = (await administrator.ok("GET", path))["members"]
    ids = {member["name"]: member["id"] for member in members}
    roles = f"/api/members/{ids['Lò Văn An']}/roles"
    await administrator.ok("PUT", roles, {"roles": ["secretary"]})
    for n in (0, 1):
        await site.person(f"091200000{n}", NAMES[n])
    secretary = await site.signed_in("0912000000")
    return cell["id"], secretary, await site.signed_in("0912000001")


async def a_draft(site: Site, secretary: Browser, cell_id: str) -> str:
    now = site.clock()
    authorisation = {
        "issuer": "Đảng ủy xã Mường Tha",
        "number": "12-CV/ĐU",
        "date": (now - timedelta(days=30)).date().isoformat(),
        "valid_until": (now + timedelta(days=30)).date().isoformat(),
    }
    await secretary.ok("POST", f"/api/cells/{cell_id}/authorisations", authorisation)
    body = {
        "title": "Sinh hoạt thường kỳ",
        "starts_at": (now + timedelta(days=3)).isoformat(),
        "place": "Trực tuyến",
        "mode": "online",
        "items": [{"kind": "report", "title": "Báo cáo tháng", "minutes": 15}],
    }
    draft = await secretary.ok("POST", f"/api/cells/{cell_id}/sessions", body)
    return str(draft["id"])


async def send(browser: Browser, session_id: str, data: bytes, **fields: str) -> httpx.Response:
    return await browser.http.post(
        f"/api/sessions/{session_id}/documents",
        files={"file": ("Báo cáo.pdf", data, "application/pdf")},
        data=fields,
        headers={"Origin": ORIGIN, "X-CSRF": browser.csrf},
    )
