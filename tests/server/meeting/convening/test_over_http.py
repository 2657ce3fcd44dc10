"""Rosters and convening over HTTP, with the real application's permissions and limits."""

from collections.abc import AsyncIterator, Callable
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
import pytest

from tests.server.meeting.convening.over_http import NAMES, a_cell, a_draft, send
from tests.support.member_lists import upload
from tests.support.site import ORIGIN, Browser, Site


@pytest.fixture
async def site(tmp_path: Path, site_url: str) -> AsyncIterator[Site]:
    async with Site(tmp_path, site_url).running() as site:
        yield site


@pytest.fixture
async def administrator(site: Site) -> Browser:
    await site.person("0911000000", "Quản trị", "administrator")
    return await site.signed_in("0911000000")


@pytest.mark.usefixtures("database_url")
async def test_session_is_drafted_convened_rescheduled_and_cancelled_over_http(
    site: Site, administrator: Browser, pdf: Callable[..., bytes]
) -> None:
    cell_id, secretary, member = await a_cell(site, administrator)
    session_id = await a_draft(site, secretary, cell_id)
    path = f"/api/sessions/{session_id}"
    assert (await member("GET", path)).status_code == 404
    assert (await secretary("GET", path)).json()["obstacles"] == []
    sent = await send(secretary, session_id, pdf(2))
    assert sent.status_code == 200, sent.text
    document = f"{path}/documents/{sent.json()['id']}"
    assert (await member("GET", f"{document}/file")).status_code == 404
    assert (await member("POST", f"{path}/convene")).status_code == 404
    shown = await secretary.ok("POST", f"{path}/convene")
    assert (shown["stage"], len(shown["summons"])) == ("convened", 5)
    page = await member("GET", f"{document}/pages/2")
    assert (page.headers["content-type"], page.content[8:12]) == ("image/webp", b"WEBP")
    await member.ok("POST", f"{document}/read", {"page": 2})
    await member.ok("POST", f"{path}/reply", {"coming": True})
    [listed] = (await member.ok("GET", "/api/sessions"))["sessions"]
    assert (listed["documents"], listed["documents_read"]) == (1, 1)
    assert (await member("POST", f"{path}/convene")).status_code == 403
    assert (await send(member, session_id, pdf(1))).status_code == 403
    view = await member.ok("GET", f"{path}/view")
    assert (view["stage"], len(view["people"]), view["me"]) == ("convened", 5, "p02")
    withdraw = {"reason": "Nhầm bản"}
    assert (await member("POST", f"{document}/withdraw", withdraw)).status_code == 403
    shown = await secretary.ok("POST", f"{document}/withdraw", withdraw)
    assert (shown["documents"], len(shown["withdrawn"])) == ([], 1)
    later = (site.clock() + timedelta(days=10)).isoformat()
    move = {"starts_at": later, "place": "Trực tuyến", "reason": "Bão"}
    assert (await member("POST", f"{path}/reschedule", move)).status_code == 403
    await secretary.ok("POST", f"{path}/reschedule", move)
    [listed] = (await member.ok("GET", "/api/sessions"))["sessions"]
    assert datetime.fromisoformat(listed["starts_at"]) == datetime.fromisoformat(later)
    assert (await member.ok("GET", f"{path}/view"))["documents"] == []
    assert (await member("POST", f"{path}/cancel", {"reason": "Bão"})).status_code == 403
    assert (await secretary.ok("POST", f"{path}/cancel", {"reason": "Bão"}))["cancelled"]
    notices = (await member.ok("GET", "/api/me/notices"))["notices"]
    texts = [notice["text"] for notice in notices]
    assert len(texts) == 2
    assert "thu hồi" in texts[0]
    assert "không họp nữa" in texts[1]  # and not also an hour at which it is not held


async def test_invalid_upload_gets_error_message_and_changes_nothing(
    site: Site, administrator: Browser
) -> None:
    cell_id, secretary, _ = await a_cell(site, administrator)
    session_id = await a_draft(site, secretary, cell_id)

    async def refusal(answer: httpx.Response) -> tuple[int, str]:
        problem: dict[str, Any] = answer.json()
        assert problem["message"].endswith(".")
        return answer.status_code, problem["code"]

    path = f"/api/sessions/{session_id}/documents"
    assert await refusal(await send(secretary, session_id, b"no pdf")) == (400, "pdf_not")
    half = await send(secretary, session_id, b"%PDF-1.7\n1 0 obj")
    assert await refusal(half) == (400, "pdf_broken")
    assert await refusal(await secretary("POST", path, {})) == (400, "file_missing")
    huge = await secretary.http.post(
        path,
        content=bytes(65 * 1024 * 1024),
        headers={"Origin": ORIGIN, "X-CSRF": secretary.csrf, "Content-Type": "multipart/form-data"},
    )
    assert await refusal(huge) == (413, "too_large")
    without = await secretary.http.post(path, files={"file": ("a.pdf", b"%PDF-")})
    assert without.status_code == 403
    assert (await secretary.ok("GET", f"/api/sessions/{session_id}"))["documents"] == []


async def test_suspended_member_cannot_access_session(site: Site, administrator: Browser) -> None:
    cell_id, secretary, member = await a_cell(site, administrator)
    members = (await secretary.ok("GET", f"/api/cells/{cell_id}/members"))["members"]
    row = next(m for m in members if m["name"] == NAMES[1])
    fields = {k: row[k] for k in ("name", "phone", "kind", "circumstance")}
    await secretary.ok("PUT", f"/api/members/{row['id']}", {**fields, "suspended": True})
    session_id = await a_draft(site, secretary, cell_id)
    await secretary.ok("POST", f"/api/sessions/{session_id}/convene")
    for suffix in ("", "/view"):
        assert (await member("GET", f"/api/sessions/{session_id}{suffix}")).status_code == 404
    assert (await member.ok("GET", "/api/sessions"))["sessions"] == []


async def test_member_gets_403_on_roster_and_secretary_gets_403_on_admin_actions(
    site: Site, administrator: Browser
) -> None:
    cell_id, secretary, member = await a_cell(site, administrator)
    path = f"/api/cells/{cell_id}"
    text = "họ tên;điện thoại;loại\nCà Văn Hặc;0913000000;ct"
    assert (await member("POST", f"{path}/list", files={"file": text.encode()})).status_code == 403
    assert (await member("GET", f"{path}/members")).status_code == 403
    assert (await secretary("PUT", path, {"name": "Khác", "committee": "Khác"})).status_code == 403
    roles = {"roles": ["administrator"]}
    row = (await secretary.ok("GET", f"{path}/members"))["members"][0]
    assert (await secretary("PUT", f"/api/members/{row['id']}/roles", roles)).status_code == 403
    assert await upload(site, secretary, cell_id, text) == {"members": 1}
    assert (await secretary("POST", "/api/admin/security-log/search", {})).status_code == 403
    lines = (await administrator.ok("POST", "/api/admin/security-log/search", {}))["lines"]
    assert [line["actor"]["name"] for line in lines if line["action"] == "list.import"] == [
        NAMES[0]
    ]


async def test_access_to_recording_needs_recently_entered_second_factor(
    site: Site, administrator: Browser
) -> None:
    """Someone who finds the secretary's signed-in phone must not get the recording."""
    cell_id, secretary, _ = await a_cell(site, administrator)
    path = f"/api/sessions/{await a_draft(site, secretary, cell_id)}"
    opening, playing = (
        [f"{path}/recording", f"{path}/export?recording=1"],
        f"{path}/recording/a.webm",
    )

    async def codes(*paths: str) -> list[str]:
        return [(await secretary("GET", path)).json()["code"] for path in paths]

    site.clock.forward(minutes=11)
    assert await codes(*opening) == ["step_up_needed"] * 2
    code = {"kind": "totp", "code": site.code("0912000000")}
    await secretary.ok("POST", "/api/me/factor", code)
    assert await codes(*opening, playing) == ["no_recording", "not_found", "no_recording"]  # yet
    site.clock.forward(minutes=200)  # what was opened plays on to its end
    assert await codes(*opening, playing) == [*["step_up_needed"] * 2, "no_recording"]
    site.clock.forward(minutes=41)
    assert await codes(playing) == ["step_up_needed"]
