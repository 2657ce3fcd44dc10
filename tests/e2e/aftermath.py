"""Browser steps after a session: checking its log, returning and correcting its report."""

import io
import json
import re
import zipfile
from typing import Any

from tests.e2e.meeting import CHAIR, Meeting
from tests.e2e.screens import DESKTOP, Screen
from tests.support.stack import OFFICER


async def the_report_is_returned(meeting: Meeting) -> Screen:
    """Has an officer open the report and return it with a reason. Returns their screen."""
    await meeting.until(lambda view: view["delivery"]["state"] == "acknowledged")
    officer = await meeting.sit(OFFICER, DESKTOP)
    await officer.sign_in()
    await officer.sees("Số 01-BC/CB")
    await officer.press("Mở hồ sơ")
    await officer.press("Trả lại để bổ sung")
    dialog = officer.page.get_by_role("dialog")
    await dialog.get_by_label("Điều cần bổ sung").fill("Ghi rõ vì sao chủ trì vắng")
    await officer.look("111-returning")
    await dialog.get_by_role("button", name="Trả lại để bổ sung").click()
    await officer.sees("Ghi rõ vì sao chủ trì vắng")
    return officer


async def the_report_is_corrected(meeting: Meeting, chair: Screen, officer: Screen) -> None:
    """Has the chair send an addendum as version 2, and checks that version 1 is kept."""
    address = f"/phien/{meeting.watcher.session_id}/sau-hop"
    await chair.page.goto(chair.person.url.rstrip("/") + address)
    await chair.sees("Cấp trên trả lại báo cáo")
    await chair.sees(re.compile("Ghi rõ vì sao chủ trì vắng"))
    await chair.page.get_by_label("Nội dung bổ sung").fill("Mất điện, máy của chủ trì tắt.")
    await chair.look("112-returned")
    await chair.press("Niêm phong và gửi bản số 2")
    await chair.sees("BN 0002")
    await chair.sees("Bản số 2")
    await chair.look("113-corrected")
    await officer.page.reload()
    await officer.page.get_by_role("tab", name="Văn bản").click()
    await officer.sees("Các bản đã trả lại")
    await officer.sees("Mất điện, máy của chủ trì tắt.")
    await officer.look("114-versions")


async def log_of(meeting: Meeting) -> list[dict[str, Any]]:
    account = await meeting.stack.account(CHAIR)
    path = f"/api/sessions/{meeting.watcher.session_id}/export"
    answered = await account.http.get(path)
    await account.close()
    with zipfile.ZipFile(io.BytesIO(answered.content)) as archive:
        return [json.loads(line) for line in archive.read("log.jsonl").splitlines()]


def the_log_tells_it(log: list[dict[str, Any]]) -> None:
    types = [line["type"] for line in log]
    order = ["opened", "secretary-named", "roll-call-started", "vouched", "chat-allowed", "muted"]
    order += ["left", "device-key-revoked", "removed", "motion-proposed", "hand-entered"]
    order += ["objection-raised", "vote-voided", "vote-announced", "recess-begun", "resumed"]
    order += ["chair-handed", "chair-taken"]
    places = [types.index(event_type) for event_type in [*order, "adjourned"]]
    assert places == sorted(places), types
    checked_in = [json.loads(line["body"])["data"] for line in log if line["type"] == "checked-in"]
    ways = sorted(check_in["how"] for check_in in checked_in if check_in["place"] == "in_room")
    assert ways == ["code", "secretary"]
