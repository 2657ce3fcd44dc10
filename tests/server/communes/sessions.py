"""Holds a recorded session with an attachment.

The secretary convenes it through the API. The session law then plays it in virtual time.
"""

import hashlib
import json
from dataclasses import dataclass
from datetime import timedelta
from types import SimpleNamespace
from unittest.mock import patch

import typst

from recording.app_client import Signer
from recording.disk import SessionDisk
from recording.encryption import encryptor
from server.recordings.keys import session_keys
from server.recordings.queries import status
from server.session.log import events as log_events
from server.session.log.fold import fold
from server.store.meeting import events, sessions
from tests.server.communes.browser import Official
from tests.server.communes.servers import Server
from tests.support.convening import draft_body
from tests.support.installations import ok
from tests.support.meeting import Meeting
from tests.support.recorded import Recorded


@dataclass(frozen=True)
class HeldSession:
    id: str
    attachment_id: str
    attachment: bytes
    sound: bytes
    encrypted_sound: bytes

    @property
    def files(self) -> dict[str, bytes]:
        return {"recording": self.encrypted_sound, "attachment": self.attachment}


def hold_session(secretary: Official, cell_id: str, title: str) -> HeldSession:
    server = secretary.server
    starts_at = (server.clock() + timedelta(minutes=15)).replace(second=0, microsecond=0)
    items = [{"kind": "report", "title": "Báo cáo tháng", "minutes": 15}]
    draft = draft_body(title=title, starts_at=starts_at.isoformat(), items=items)
    session_id = secretary.post(f"/cells/{cell_id}/sessions", draft)["id"]
    path = f"/sessions/{session_id}"
    files = {"file": ("Kế hoạch.pdf", typst.compile(title.encode(), ignore_system_fonts=True))}
    reason = {"late_reason": "Cấp trên mới gửi"}
    attachment_id = secretary.post(f"{path}/documents", files=files, data=reason)["id"]
    secretary.post(f"{path}/convene")
    attachment = secretary.send("GET", f"{path}/documents/{attachment_id}/file").content

    meeting = _open(server, session_id)
    sound = f"what was said in {title}".encode()
    recorders_time = SimpleNamespace(time_ns=lambda: int(meeting.now.timestamp()) * 10**9)
    with patch("recording.disk.time", recorders_time):
        disk = _record(server, meeting, sound)
        _close(server, meeting, disk)
    [segment] = (disk.directory / "segments").iterdir()
    return HeldSession(session_id, attachment_id, attachment, sound, segment.read_bytes())


def _open(server: Server, session_id: str) -> Meeting:
    entries = server.run(server.services.database.read(events.entries_after, session_id, 0))
    state = fold(session_id, (entry.logged() for entry in entries))
    meeting = Meeting(state.convened, session_id)
    meeting.entries, meeting.state = list(entries), state
    return meeting.gather().open().roll_call().to_items()


def _signer(server: Server) -> Signer:
    return Signer.load(server.config.recorder_spki_file.with_suffix(".pem"))


def _record(server: Server, meeting: Meeting, sound: bytes) -> SessionDisk:
    """Writes one encrypted segment and its checkpoint, as the recorder does."""
    session_id, signer, write = meeting.session_id, _signer(server), server.services.database.write
    recipient = server.run(session_keys.recipient_for(server.services, session_id))
    disk = SessionDisk(server.config.recording_dir, session_id, session_id, recipient)
    disk.open()
    recorded = Recorded(disk, meeting.now, {"audio": sound}, encryptor(recipient))
    recorded.segment("TR_mic1", 0, "p01", "microphone", 0)
    head = {"session_id": session_id, "seq": disk.seq, "head": disk.head}
    body = json.dumps(head | {"state": "recording", "tracks": [], "disk_free": 2**40})
    checkpoint = log_events.Checkpointed(
        hash=hashlib.sha256(body.encode()).hexdigest(),
        key_id=signer.key_id,
        manifest_seq=disk.seq,
        manifest_head=disk.head,
        nonce="",
        tracks=1,
        segments=disk.segments,
        bytes=disk.size,
    )
    meeting.append([checkpoint], log_events.RECORDER)
    signed = {"key_id": signer.key_id, "signature": signer.headers(body.encode())["X-Signature"]}
    row = head | signed | {"body": body, "received_at": meeting.now}
    server.run(write(sessions.add_checkpoint, row))
    server.run(write(status.begin, session_id, meeting.now))
    return disk


def _close(server: Server, meeting: Meeting, disk: SessionDisk) -> None:
    [item] = meeting.state.convened.items
    meeting.item(item.id).give("p01", "finish-item", item=item.id, conclusion="Nhất trí.")
    meeting.give("p01", "conclude", text="Thực hiện kế hoạch.").give("p01", "read-minutes")
    meeting.give("p01", "agree-minutes", minutes_hash=meeting.state.minutes_hash)
    server.clock.now = meeting.give("p01", "close").now
    server.run(server.site.hold(meeting))
    body = json.dumps(disk.end(True)).encode()
    headers = _signer(server).headers(body) | {"content-type": "application/json"}
    headers["authorization"] = f"Bearer {server.config.recorder_service_key.value}"
    ok(server.request("POST", "/api/recorder/finished", content=body, headers=headers))
