"""The server log of a whole session contains no speech, names or votes."""

import asyncio
import io
import json
import re
from pathlib import Path
from typing import Any

import pydantic
import pytest
import structlog

from server.config import Config
from server.meeting.live import hub
from tests.server.meeting.live.messages import stage_of
from tests.server.ops.log_lines import lines
from tests.support.live_session import Person, heard, inhabited, recorder
from tests.support.settings import SERVICE_KEY, settings

__all__ = ["lines"]  # the captured log
SAID = "Đồng chí Cà Thị Hặc đề nghị hoãn thu quỹ"
NOTED = "Giao đồng chí Bạc Cầm Minh làm trước ngày 20"
CONCLUSION = "Nhất trí với ý kiến của đồng chí Quàng Văn Thịnh"


async def test_server_log_of_whole_session_contains_nothing_private(
    tmp_path: Path, lines: io.StringIO, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with inhabited(Config.load(settings(tmp_path))) as (people, services):
        with recorder(services):
            await hold(people)
            monkeypatch.setattr(hub.SessionHub, "gather_now", broken)
            failed = await people["p02"].post("device-keys", {"spki": "x" * 90, "label": SAID})
            assert failed.status_code in (400, 409)
            await people["p02"].post("commands/say", {"command_id": "x", "text": SAID})
    log = lines.getvalue()
    entries = [json.loads(line) for line in log.splitlines()]
    routes = {entry.get("route") for entry in entries}
    assert "/api/sessions/{session_id}/commands/cast-ballot" in routes, "the log was not captured"
    assert "/api/sessions/{session_id}/live" in routes
    for private in (SAID, NOTED, CONCLUSION, "Cà Thị Hặc", "Bạc Cầm", "Quàng Văn", "Đảng viên 0"):
        assert private not in log
    tokens = [person.token for person in people.values()]
    for secret in (*tokens, SERVICE_KEY, "s" * 40, people["p01"].csrf):
        assert secret not in log
    assert not re.search(r"approve(?!-agenda)|abstain|tán thành", log)
    assert not re.search(r"\bp0[1-6]\b", log), "who did what is for the session's own log"
    assert not re.search(r"09\d{8}", log)
    private = {"name", "text", "body", "phone", "token", "code", "member_name"}
    assert all(entry.get(key, "***") == "***" for entry in entries for key in private)


async def broken(*_: Any) -> None:
    raise RuntimeError("on purpose")


async def hold(people: dict[str, Person]) -> None:
    chair, others = people["p01"], [people[p] for p in ("p02", "p03", "p04")]
    async with chair.live() as first, others[0].live(), others[1].live(), others[2].live():
        await heard(first, "snapshot")
        await stage_of(chair, "waiting")
        await chair.give("open")
        await chair.give("name-secretary", person="p03")
        await chair.give("start-roll-call")
        for person in (chair, *others):
            await person.attend()
        await chair.give("finish-roll-call")
        await chair.give("approve-agenda")
        await chair.give("allow-chat", allowed=True)
        await others[0].give("say", text=SAID)
        await chair.give("start-item", item="i1")
        await others[1].give("note", item="i1", person="p02", text=NOTED, kind="task")
        await chair.give("finish-item", item="i1", conclusion=CONCLUSION)
        await chair.give("start-item", item="i2")
        await chair.give("open-vote", motion="m1")
        for person, choice in ((chair, "approve"), (others[0], "disapprove")):
            motion = (await person.view())["motion"]
            await person.give("cast-ballot", **person.ballot(motion, choice))
        refused = await others[0].post(
            "commands/close-vote", {"command_id": "a" * 8, "motion": "m1"}
        )
        assert refused.status_code == 403
        await chair.give("void-vote", motion="m1", reason=SAID)
        await chair.give("remove", person="p04", reason=SAID)
        await chair.give("abandon", reason=CONCLUSION)
        await asyncio.sleep(0)
    assert (await chair.view())["stage"] == "abandoned"


def test_logged_validation_error_omits_request_content(lines: io.StringIO) -> None:
    """Pydantic's error messages quote their input."""

    class Body(pydantic.BaseModel):
        text: int

    try:
        Body.model_validate({"text": SAID, "more": [NOTED]})
    except pydantic.ValidationError as error:
        structlog.get_logger().error("unexpected", exc_info=error)
    log = lines.getvalue()
    assert "ValidationError" in log
    assert "Cà Thị Hặc" not in log
