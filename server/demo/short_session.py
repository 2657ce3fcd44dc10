"""Convenes, opens and ends the short online session of the sample and the tours."""

import asyncio
from collections.abc import AsyncIterator
from datetime import datetime
from typing import Any

from server.base.keys import new_id
from server.config import Config
from server.demo import queries, script
from server.demo.client import acting_as, poll
from server.demo.cues import row_of
from server.demo.headless import Account
from server.demo.people import CHAIR, MINUTE_TAKER, OFFICER, PEOPLE, TOUR_CAST
from server.demo.script import TITLE
from server.demo.seed import CELL, LEAD, attach_document, authorise, put_resolution
from server.demo.simulation import NOTICE, SimulatedSession
from server.http.web_bundle import Bundle
from server.meeting.convening.first_entry import convened_event
from server.meeting.convening.notifications import notify_committee
from server.meeting.convening.preparation import Preparation, load_preparation, with_open_work
from server.meeting.convening.queries import summonses
from server.meeting.convening.resolution.circulation import drop_circulated_rows, first_versions
from server.session.law.convened import require_convenable
from server.session.log.stages import ENDED
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import convening

ITEM = {
    "kind": "vote",
    "title": script.ITEM,
    "motion": script.MOTION,
    "decision": "resolution",
    "minutes": 5,
}
RESOLUTION = f"{script.RESOLUTION_TITLE}\n1. {script.PIPE_POINT}\n2. {script.MONEY_POINT}"
TERMS = {"title": TITLE, "place": "Trực tuyến", "mode": "online", "kind": "extraordinary"}
UNATTENDED = "Lượt xem thử đã dừng."


async def convene(cell: CoreServices) -> str:
    """Convenes the short session to start now, with the clock set back, and returns its id."""
    async with acting_as(cell.config, CHAIR) as chair:
        cell_id = chair.me["roles"][0]["cell_id"]
        await authorise(chair, cell_id)
        starts_at = (cell.clock() + LEAD).isoformat()
        session = await chair.post(
            f"/api/cells/{cell_id}/sessions", **TERMS, starts_at=starts_at, items=[ITEM]
        )
        path = f"/api/sessions/{session['id']}"
        await attach_document(chair, path, script.PAPER, session["items"][0]["id"])
        await put_resolution(chair, path, RESOLUTION)
    bundle = await asyncio.to_thread(Bundle.load, cell.config.web_dist)
    await cell.database.write(_convene_days_ago, cell, session["id"], bundle.hash)
    return str(session["id"])


def _convene_days_ago(conn: Connection, cell: CoreServices, session_id: str, pages: str) -> None:
    """Stores a draft as convened with proper notice. `pages` is the web bundle's hash."""
    now = cell.clock()
    convened_at = now - NOTICE
    times = {"starts_at": now, "created_at": convened_at, "convened_at": convened_at}
    convening.change_session(conn, session_id, times)
    queries.backdate_papers(conn, session_id, convened_at)
    session = convening.session_by_id(conn, session_id)
    assert session is not None
    prepared = with_open_work(conn, load_preparation(conn, session))
    first = convened_event(prepared, cell.keys, pages)
    require_convenable(first, convened_at)
    simulated = SimulatedSession(first, now, session_id)
    for event in first_versions(prepared, first.chair, simulated.state):
        simulated.append(first.chair, event)
    drop_circulated_rows(conn, prepared)
    simulated.store_log(conn)
    _summon(conn, prepared, convened_at)
    notify_committee(conn, Actor(None, now, cell.new_id), simulated.state)


def _summon(conn: Connection, prepared: Preparation, sent_at: datetime) -> None:
    """Stores the summonses and their replies. Those outside the cast are excused."""
    session_id = prepared.session.id
    rows = [
        {"member_id": member.id, "person": prepared.pseudonyms[member.id], "sent_at": sent_at}
        for member in prepared.summoned
    ]
    convening.put_summonses(conn, session_id, rows)
    excuses = {person.name: excuse for person, excuse in script.EXCUSES.items()}
    for member in prepared.summoned:
        convening.mark_summons_seen(conn, session_id, member.id, sent_at)
        if excuse := excuses.get(member.name):
            summonses.reply(conn, session_id, member.id, "absent", excuse)
            summonses.answer(conn, session_id, [member.id], "accepted")
        else:
            summonses.reply(conn, session_id, member.id, "coming", "")


async def open_for_visitor(config: Config, session_id: str) -> None:
    """Opens the session and names the minute-taker: the chair's tour starts in the roll call."""

    def can_open(view: dict[str, Any]) -> bool:
        connected = sum(row["connected"] for row in view["people"])
        return connected >= len(TOUR_CAST) - 1 and not view["next"]["blocked"]

    async with acting_as(config, CHAIR) as chair:
        view = await poll(lambda: chair.get(f"/api/sessions/{session_id}/view"), can_open)
        await _command(chair, session_id, "open")
        await _command(chair, session_id, "name-secretary", person=row_of(MINUTE_TAKER, view)["id"])
        await _command(chair, session_id, "start-roll-call")


async def invite_officer(config: Config, session_id: str) -> str:
    """Invites the committee's officer as a guest, and returns a new link for them."""
    path = f"/api/sessions/{session_id}/guests"
    async with acting_as(config, CHAIR) as chair:
        guests = (await chair.get(path))["guests"]
        if officer := next((guest for guest in guests if guest["name"] == OFFICER.name), None):
            invitation = await chair.post(f"{path}/{officer['id']}/link")
        else:
            invitation = await chair.post(
                path,
                name=OFFICER.name,
                organisation=CELL["committee"],
                kind="officer",
                place="remote",
            )
    return str(invitation["link"])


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
