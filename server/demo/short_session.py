"""The short online session of the tours: a report, a vote on a resolution, and a discussion."""

from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from typing import Any

from server.base.keys import new_id
from server.config import Config
from server.demo.chair import id_of
from server.demo.client import acting_as, poll
from server.demo.headless import Account, ServerRefused
from server.demo.people import CHAIR, MINUTE_TAKER, PEOPLE, TOUR_CAST
from server.demo.seed import LEAD, attach_document, authorise, put, put_resolution
from server.session.log.stages import ENDED

TITLE = "Hội nghị bất thường về đường ống nước"
PAPER = "Dự toán đường ống nước"
MOTION = "Thông qua Nghị quyết về đường ống nước"
AGENDA = [
    {"kind": "report", "title": "Báo cáo dự toán đường ống nước", "decision": "ordinary"},
    {"kind": "vote", "title": MOTION, "motion": f"{MOTION}.", "decision": "resolution"},
    {"kind": "discussion", "title": "Ý kiến về cách thực hiện", "decision": "ordinary"},
]
RESOLUTION = """
NGHỊ QUYẾT
Về đường ống nước khu Nà Lúa trên
1. Lắp 400 m ống nước cho khu Nà Lúa trên.
2. Mỗi đảng viên góp 2 ngày công.
"""
TERMS = {"title": TITLE, "place": "Trực tuyến", "mode": "online", "kind": "extraordinary"}
SHORTEST_LEAD = timedelta(seconds=2)
UNATTENDED = "Lượt xem thử đã dừng."


async def convene(config: Config) -> str:
    """Convenes the tour's short session to start now, and returns its id."""
    async with acting_as(config, CHAIR) as chair:
        cell_id = chair.me["roles"][0]["cell_id"]
        await authorise(chair, cell_id)
        session = await chair.post(
            f"/api/cells/{cell_id}/sessions",
            **TERMS,
            starts_at=(datetime.now(UTC) + LEAD).isoformat(),
            items=[{"minutes": 5, "motion": None} | item for item in AGENDA],
        )
        path = f"/api/sessions/{session['id']}"
        await attach_document(chair, path, PAPER, session["items"][0]["id"])
        await put_resolution(chair, path, RESOLUTION)
        await _convene_for_now(chair, path, session["items"])
    return str(session["id"])


async def _convene_for_now(chair: Account, path: str, items: list[dict[str, Any]]) -> None:
    """Moves the draft to a moment from now, so that it does not end before its summoned time.

    Only a future time can be convened, so the lead doubles if the server was slower than that.
    """
    agenda = [{key: value for key, value in item.items() if key != "number"} for item in items]
    lead = SHORTEST_LEAD
    while True:
        starts_at = datetime.now(UTC) + lead
        try:
            await put(chair, path, **TERMS, starts_at=starts_at.isoformat(), items=agenda)
            await chair.post(f"{path}/convene")
            return
        except ServerRefused:
            if datetime.now(UTC) < starts_at:
                raise
        lead *= 2


async def open_for_visitor(config: Config, session_id: str) -> None:
    """Opens the session and names the minute-taker: the chair's tour starts at roll call."""

    def can_open(view: dict[str, Any]) -> bool:
        connected = sum(row["connected"] for row in view["people"])
        return connected >= len(TOUR_CAST) - 1 and not view["next"]["blocked"]

    async with acting_as(config, CHAIR) as chair:
        view = await poll(lambda: chair.get(f"/api/sessions/{session_id}/view"), can_open)
        await _command(chair, session_id, "open")
        await _command(chair, session_id, "name-secretary", person=id_of(MINUTE_TAKER, view))


async def end_unfinished(config: Config) -> AsyncIterator[str]:
    """Abandons each unfinished session of a guided tour, which stops its recording.

    Yields the ids of those that had been opened, because they get a report.
    """
    async with acting_as(config, CHAIR) as chair:
        for session in (await chair.get("/api/sessions"))["sessions"]:
            if session["title"] != TITLE or session["stage"] in ENDED:
                continue
            if session["stage"] == "draft":
                await chair.request("DELETE", f"/api/sessions/{session['id']}")
                continue
            view = await chair.get(f"/api/sessions/{session['id']}/view")
            # The visitor may have handed the chair to somebody else.
            name = next(row["name"] for row in view["people"] if row["id"] == view["chair"])
            person = next((person for person in PEOPLE if person.name == name), CHAIR)
            async with acting_as(config, person) as presiding:
                await _command(presiding, session["id"], "abandon", reason=UNATTENDED)
            if view["opened_at"]:
                yield session["id"]


async def _command(chair: Account, session_id: str, name: str, **body: str) -> None:
    path = f"/api/sessions/{session_id}/commands/{name}"
    command_id = new_id()
    await poll(
        lambda: chair.post(path, command_id=command_id, **body),
        retry_on=("camera_not_recorded", "recorder_silent", "secretary_not_here"),
    )
