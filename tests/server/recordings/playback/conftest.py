"""A session that was held, its log in the database, and its recording on disk with real media."""

from typing import Any

import pytest

from recording.app_client import Signer
from recording.disk import SessionDisk
from server.session.log import events as log_events
from server.store.caller import Principal
from server.store.meeting import events, sessions
from server.store.tables import people as people_tables
from server.store.tables.meeting import session
from tests.support.desk import NOW, Desk
from tests.support.meeting import Meeting, meeting
from tests.support.recorded import SESSION, Recorded, StateOf, media

__all__ = ["media"]


@pytest.fixture
def held() -> Meeting:
    """A closed session with a passed vote, a member's disconnection and a recorder outage."""
    held = meeting().gather().open().roll_call().to_items()
    held.give("p04", "ask-floor")
    held.item("i1").give("p01", "give-floor", person="p04")
    held.give("p01", "end-floor")
    held.drop("p05").wait(7).connect("p05")
    held.recorder_stops()
    held.recorder_on = True
    held.append([log_events.RecorderChanged("recording", "")], log_events.RECORDER)
    held.give("p01", "finish-item", item="i1", conclusion="Nhất trí báo cáo.")
    held.item("i2").voted(p01="approve", p02="approve", p04="approve")
    held.give("p02", "reserve-opinion", text="Xin bảo lưu ý kiến.")
    return held.to_close()


@pytest.fixture
async def recorded(desk: Desk, held: Meeting, media: dict[str, bytes]) -> Recorded:
    """The recording of the `held` session on disk, with its log stored in the database."""
    desk.principal = Principal("account", account_id="secretary", stepped_up_at=desk.now)
    config = desk.services.config
    signer = Signer.load(config.recorder_spki_file.with_suffix(".pem"))
    object.__setattr__(desk.services, "session", StateOf(held.state))
    assert held.state.waiting_at is not None
    disk = SessionDisk(config.recording_dir, SESSION, SESSION)
    disk.open()
    recording = Recorded(disk, held.state.waiting_at, media)
    recording.segment("TR_cam1", 0, "p01", "camera", 0)
    recording.segment("TR_mic1", 0, "p01", "microphone", 0.2)
    recording.gap(60, 90, "recorder-restart")
    recording.gap(100, 101, "no-keyframe", "TR_cam1")
    recording.segment("TR_cam1", 1, "p01", "camera", 100)
    recording.segment("TR_room", 0, "room", "camera", 101)
    recording.segment("TR_mic4", 0, "p04", "microphone", 299)
    for began, ended in ((10, 40), (40, 55)):  # the chair, who needs no floor
        recording.speech("p01", began, ended)
    body = b'{"session_id":"s1","state":"recording"}'
    facts = disk.end(True)
    end = {name: facts[name] for name in ("head", "segments", "duration_ms", "bytes")}
    held.append([log_events.RecordingFinished(**end)], log_events.RECORDER)

    def keep(conn: Any) -> None:
        cell = {"id": "cell1", "name": "Chi bộ bản Thử", "created_at": NOW}
        conn.execute(people_tables.cell.insert().values(**cell))
        conn.execute(
            session.insert().values(
                id=SESSION,
                cell_id="cell1",
                starts_at=NOW,
                created_at=NOW,
                mode="hybrid",
                stage="draft",
            )
        )
        events.append(conn, SESSION, held.entries, "closed", NOW, NOW)
        signed = signer.headers(body)
        sessions.add_checkpoint(
            conn,
            {
                "session_id": SESSION,
                "received_at": NOW,
                "seq": 3,
                "head": facts["head"],
                "body": body.decode(),
                "key_id": signed["X-Key-Id"],
                "signature": signed["X-Signature"],
            },
        )

    await desk.services.database.write(keep)
    return recording
