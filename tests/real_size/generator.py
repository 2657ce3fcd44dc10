"""Writes the data of a cell and of its committee as they are just after an honest session.

The committee has countersigned the log while it grew. The report, the recording's key and its
files are still at the cell, whose worker sends them once it runs.
"""

import json
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import patch

from server.app import create_app
from server.demo.seed import seed_accounts
from server.recordings.keys.session_keys import recipient_for
from server.recordings.queries import status, transcripts
from server.recordings.transcription.models import Transcript
from server.recordings.transcription.protocol import START, Recognised, TrackText
from server.recordings.transcription.storage import update_transcript
from server.recordings.transcription.transcript import append_utterances
from server.session.log import events
from server.session.log.state import State
from server.store.archive import retention
from server.store.database import Connection
from server.store.federation.routing import bind_session
from server.store.meeting import sessions
from server.store.tables.meeting import session, summons
from server.store.tables.people import cell as cell_table
from server.store.tables.people import member
from tests.honest.world import Session, World
from tests.real_size.recorder import Recorder
from tests.real_size.script import NAMES, Fault, Script, Size, agenda
from tests.support.installations import SESSION, Installation, introduce
from tests.support.live_session import enter
from tests.support.meeting import convened
from tests.support.reported import issue_cited_permit

NOTICE = timedelta(days=4)
MARGIN = timedelta(minutes=5)  # so that a session which overruns still ends in the past
PHRASES = (
    "kính thưa các đồng chí tôi nhất trí với dự thảo",
    "đề nghị làm xong đường vào bản trước mùa mưa",
    "nhà văn hóa cần sửa lại mái và đường điện",
    "tháng qua bản ta có thêm hai hộ thoát nghèo",
    "tổ bảo vệ rừng cần đi tuần mỗi tuần hai lần",
    "việc thu quỹ phải công khai cho bà con biết",
)


class TimelySession(Session):
    """A session that was convened some days before it starts."""

    def _first(self, first: events.Convened) -> State:
        self.now -= NOTICE
        state = super()._first(first)
        self.now += NOTICE
        return state


def installations(folder: Path) -> tuple[Installation, Installation]:
    """Creates or upgrades the data of the cell and the committee in `folder`."""
    return (
        Installation.prepare(folder / "cell", "cell", "Chi bộ bản Thử", "installation1"),
        Installation.prepare(folder / "committee", "committee", "Đảng ủy xã Thử"),
    )


async def generate(
    folder: Path, size: Size, seed: int = 1, fault: Fault | None = None
) -> dict[str, Any]:
    """Writes `cell` and `committee` in `folder`; returns the totals of the recording."""
    cell, committee = installations(folder)
    for site in (cell, committee):
        site.services = create_app(site.config).state.services
        seed_accounts(site.config)
    with closing(cell.services.database), closing(committee.services.database):
        await introduce(cell, committee)
        world = World(cell, committee, Random(seed), await _convene(cell, committee, size))
        recipient = await recipient_for(cell.services, SESSION)
        recorder = world.recorder = Recorder(cell.config, world.m, recipient, world.chance)
        # Six waits for the disk for each segment would take most of the time.
        with patch("os.fsync", lambda _file: None), patch("os.fdatasync", lambda _file: None):
            await Script(world, size, fault).hold()
        totals = recorder.finish()
        checkpoints = list(recorder.checkpoints)
        await world.passes(15)  # the committee learns of the end
        await cell.hold(world.m)
        await cell.services.database.write(_store_recording, recorder, checkpoints, totals)
        await _transcribe(cell, recorder)
    return totals


async def _convene(cell: Installation, committee: Installation, size: Size) -> Session:
    now = datetime.now(UTC).replace(second=0, microsecond=0)
    first = convened(
        official=size.members,
        probationary=0,
        mode="hybrid" if size.site_members else "online",
        items=agenda(size),
        seal=cell.services.keys.seal,
        starts_at=now - timedelta(minutes=size.minutes) - MARGIN,
        names=NAMES,
    )
    web_bundle = committee.services.web_bundle or first.web_bundle
    m = TimelySession(replace(first, title="Sinh hoạt thường kỳ", web_bundle=web_bundle))
    await issue_cited_permit(committee, m)
    people = {person: person for person in m.state.members}
    await cell.services.database.write(enter, people, now, 1, 1, 0)
    await cell.hold(m)
    await cell.services.database.write(_match_log, m.state)
    return m


def _match_log(conn: Connection, state: State) -> None:
    """Gives the rows of `enter` the session and the names that the log has."""
    first = state.convened
    conn.execute(summons.update().values(session_id=SESSION))
    conn.execute(session.delete().where(session.c.id != SESSION))
    conn.execute(session.update().values(mode=first.mode))
    conn.execute(cell_table.update().values(name=first.cell_name, committee=first.committee))
    for line in first.roster:
        conn.execute(member.update().where(member.c.id == line.member_id).values(name=line.name))
    bind_session(conn, SESSION, state.starts_at.date())


def _store_recording(
    conn: Connection, recorder: Recorder, checkpoints: list[dict[str, Any]], totals: dict[str, Any]
) -> None:
    """Stores what the application keeps of the recorder's requests."""
    state = recorder.m.state
    for checkpoint in checkpoints:
        sessions.add_checkpoint(conn, checkpoint)
    status.begin(conn, SESSION, state.waiting_at)
    statement = recorder.signed(json.dumps({"session_id": SESSION, **totals}))
    retention.change(conn, SESSION, {"end_statement": json.dumps(statement)})
    status.finish(conn, SESSION, totals, state.ended_at)


async def _transcribe(cell: Installation, recorder: Recorder) -> None:
    state, text, places = recorder.m.state, Transcript(), {}
    for track, begin, end in recorder.speech:
        words = " ".join(recorder.chance.sample(PHRASES, 1 + (end - begin) // 5000))
        places[track.id] = (track.index, 0)
        batch = TrackText(
            track=track.id,
            participant=track.participant,
            recogniser="viet-asr",
            after=START,
            until=places[track.id],
            utterances=[Recognised(from_ms=begin, to_ms=end, text=words, sure=[])],
        )
        text = append_utterances(text, batch, state)
    services, made = cell.services, {"stage": "made", "places": places}
    await services.database.write(transcripts.begin, SESSION, "", "cell1", state.opened_at)
    await update_transcript(services, SESSION, lambda _row, _empty: (text, made))
