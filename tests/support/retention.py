"""A sealed recording with the recorder's statements, reported to the committee."""

import hashlib
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import fields
from datetime import datetime
from pathlib import Path

import httpx

from recording.app_client import Signer
from recording.disk import SessionDisk
from recording.encryption import encryptor
from server.base.times import to_text
from server.federation.protocol.client import PeerClient
from server.recordings.keys import session_keys
from server.recordings.queries import status as status_store
from server.session.log import events
from server.store.database import Connection
from server.store.federation import handovers
from server.store.meeting import sessions
from server.store.tables import people as people_tables
from server.store.tables.people import role
from server.verify.command import verify
from server.verify.findings import Findings
from tests.support.countersigning import say, told
from tests.support.installations import SESSION, Installation, Pair, as_it_ran, meeting_of, ok
from tests.support.meeting import Meeting
from tests.support.recorded import Recorded
from tests.support.waiting import until

LEADER = f"/api/sessions/{SESSION}"
SAID = b"what was said "


class Taping:
    """A session that is being recorded. `TR_cam5` is a picture that the rules leave at the cell."""

    def __init__(self, cell: Installation, meeting: Meeting, recipient: str) -> None:
        self.cell = cell
        self.signer = Signer.load(cell.config.recorder_spki_file.with_suffix(".pem"))
        self.meeting = meeting.gather().open().roll_call().to_items().item("i1")
        self.disk = SessionDisk(cell.config.recording_dir, SESSION, SESSION, recipient)
        self.disk.open()
        self.made = Recorded(self.disk, self.meeting.state.waiting_at, {}, encryptor(recipient))

    @classmethod
    async def begun(cls, cell: Installation) -> Taping:
        # Its log follows at the end: the application would add to that of a running session.
        await cell.hold(meeting := meeting_of(cell))
        taping = cls(cell, meeting, await session_keys.recipient_for(cell.services, SESSION))
        taping.segment("TR_cam1", 0)
        taping.segment("TR_mic1", 0)
        taping.segment("TR_cam5", 0)
        await taping.checkpoint()
        return taping

    def segment(self, track: str, index: int) -> None:
        self.made.media = dict.fromkeys(("audio", "video"), SAID + f"{track}-{index}".encode())
        source = "camera" if "cam" in track else "microphone"
        self.made.segment(track, index, f"p0{track[-1]}", source, 20 * index)

    async def checkpoint(self) -> None:
        disk, now = self.disk, self.cell.services.clock()
        position = {"session_id": SESSION, "seq": disk.seq, "head": disk.head}
        body = json.dumps(position | {"state": "recording", "tracks": [], "disk_free": 2**40})
        digest, key_id = hashlib.sha256(body.encode()).hexdigest(), self.signer.key_id
        at = {"manifest_seq": disk.seq, "manifest_head": disk.head, "segments": disk.segments}
        point = events.Checkpointed(
            hash=digest, key_id=key_id, nonce="", tracks=3, bytes=disk.size, **at
        )
        self.meeting.append([point], events.RECORDER)
        signed = {"key_id": key_id, "signature": self.signer.headers(body.encode())["X-Signature"]}
        write = self.cell.services.database.write
        await write(sessions.add_checkpoint, position | signed | {"body": body, "received_at": now})
        await write(status_store.begin, SESSION, now)

    async def end(self) -> None:
        """Closes the session, then writes one more segment and reports the recording finished.

        No report's log names that last file.
        """
        m = self.meeting.give("p01", "finish-item", item="i1", conclusion="Nhất trí.")
        m.item("i2").voted(p01="approve", p02="approve", p03="approve")
        m.to_close()
        self.segment("TR_mic1", 1)
        facts = self.disk.end(True)
        totals = {name: value for name, value in facts.items() if name != "session_id"}
        m.append([events.RecordingFinished(**totals)], events.RECORDER)
        await self.cell.hold(m)
        ok(await self.report_end(facts))

    async def report_end(self, facts: dict) -> httpx.Response:
        body = json.dumps(facts).encode()
        bearer = f"Bearer {self.cell.config.recorder_service_key.value}"
        headers = {"authorization": bearer, "content-type": "application/json"}
        async with httpx.AsyncClient(headers=headers | self.signer.headers(body)) as http:
            return await http.post(f"{self.cell.url}/api/recorder/finished", content=body)


async def reported(pair: Pair, taping: Taping | None = None) -> None:
    """Ends a recorded session and runs the worker until report, key and files are delivered."""
    cell = pair[0]
    taping = taping or await Taping.begun(cell)
    signed = ok(await say(*pair, told(taping.meeting, 0)))
    witnessed = {field.name: signed[field.name] for field in fields(events.HeadWitnessed)}
    witnessed["received_at"] = to_text(datetime.fromisoformat(witnessed["received_at"]))
    taping.meeting.append([events.HeadWitnessed(**witnessed)], events.UPPER)
    await taping.end()
    ok(await say(*pair, told(taping.meeting, 0)))
    await as_it_ran(pair[1], taping.meeting)

    async def done() -> bool:
        row = await cell.services.database.read(handovers.get_handover, SESSION)
        return row.state == "done" and bool(await cell.events("report-received"))

    async with cell.worker():
        await until(done, 90)


@asynccontextmanager
async def peer_client(side: Installation) -> AsyncIterator[PeerClient]:
    async with PeerClient(side.services.keys, side.services.clock) as client:
        yield client


async def leader(cell: Installation, name: str = "secretary") -> httpx.AsyncClient:
    client = await cell.officer(name)

    def seat(conn: Connection) -> None:
        cell_id = conn.execute(people_tables.cell.select()).one().id
        new = (role.c.role == name) & role.c.cell_id.is_(None)
        account = conn.execute(role.select().where(new)).one().account_id
        conn.execute(role.update().where(new).values(cell_id=cell_id))
        values = {"id": account, "account_id": account, "name": name, "phone": account}
        conn.execute(
            people_tables.member.insert().values(
                **values, cell_id=cell_id, created_at=cell.services.clock(), kind="official"
            )
        )

    await cell.services.database.write(seat)
    return client


async def checked_export(client: httpx.AsyncClient, base: str, folder: Path) -> Findings:
    response = await client.get(f"{base}/export?recording=1")
    assert response.is_success, response.text
    (folder / "export.zip").write_bytes(response.content)
    return verify(folder / "export.zip")


def sentences_at_level(findings: Findings, level: str) -> str:
    return " ".join(finding.sentence for finding in findings.found if finding.level == level)


def holding(side: Installation, data: bytes) -> list[str]:
    """Lists the installation's files that contain the bytes, except its database."""
    files = (path for path in side.config.data_dir.rglob("*") if path.is_file())
    return [
        path.name
        for path in files
        if not path.name.startswith("chibo.db") and data in path.read_bytes()
    ]
