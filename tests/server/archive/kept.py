"""Holds and reports a session with an attachment and a recording, on real servers."""

import hashlib
import json
from dataclasses import asdict, replace

import typst

from recording.app_client import Signer
from recording.disk import SessionDisk
from server.base.times import to_text
from server.recordings.queries import status as status_store
from server.recordings.retention.destruction import RecordingDestroyer
from server.session.law.drafts import circulate
from server.session.log import events
from server.session.log.resolution import ResolutionText
from server.store.attachment_blobs import file_blob
from server.store.federation import handovers, peers
from server.store.meeting import convening, sessions
from server.store.tables.meeting import DocumentRow
from tests.server.documents.issuing.office import Person, people_of
from tests.server.documents.issuing.voted import due_soon
from tests.server.recordings.retention.destruction import seconded, without_term
from tests.support.installations import SESSION, Installation, Pair, meeting_of, ok, send_once
from tests.support.meeting import Meeting
from tests.support.recorded import Recorded
from tests.support.retention import peer_client
from tests.support.waiting import until

PAPER: bytes = typst.compile("Kế hoạch kéo ống nước".encode())


def recorder_of(cell: Installation) -> Signer:
    return Signer.load(cell.config.recorder_spki_file.with_suffix(".pem"))


async def acknowledged(cell: Installation, reports: int) -> bool:
    """Returns whether the log has `reports` receipts and the report is marked acknowledged."""
    if len(await cell.events("report-received")) < reports:
        return False
    message = await cell.services.database.read(peers.report_message, SESSION)
    return message.state == "acknowledged"


async def forwarded(cell: Installation) -> None:
    await send_once(cell.services, "attachment")


async def held(
    cell: Installation, draft: ResolutionText | None = None
) -> tuple[Meeting, list[Person]]:
    m, services = meeting_of(cell), cell.services
    file = {"pages": 1, "size": len(PAPER), "sha256": hashlib.sha256(PAPER).hexdigest()}
    file["late_reason"] = "Cấp trên mới gửi"
    paper = events.DocumentLine(
        id="d1", item_id="i1", name="Kế hoạch", uploaded_at=to_text(m.now), **file
    )
    m = Meeting(replace(m.state.convened, documents=(paper,), title="=Sinh hoạt\ntháng 12"))
    await services.blobs.put(file_blob("d1"), PAPER)
    if draft:
        m.append(circulate(m.state, "p01", "i2", due_soon(m, draft)), "p01")
    m.gather().open().roll_call().to_items()
    disk = SessionDisk(cell.config.recording_dir, SESSION, SESSION)
    disk.open()
    for n in (1, 4):
        recorded = Recorded(disk, m.now, {"audio": b"voice %d" % n})
        recorded.segment(f"TR_mic{n}", 0, f"p0{n}", "microphone", 0)
    statement = {"session_id": SESSION, "seq": disk.seq, "head": disk.head}
    body = json.dumps(statement)
    signed = recorder_of(cell).headers(body.encode())
    by = {"key_id": signed["X-Key-Id"]}
    point = {"manifest_seq": disk.seq, "manifest_head": disk.head, "nonce": "", "tracks": 2}
    point |= {"hash": hashlib.sha256(body.encode()).hexdigest(), "segments": 2, "bytes": disk.size}
    m.append([events.Checkpointed(**point, **by)], events.RECORDER)
    m.to_vote()
    if draft:
        m.give("p01", "put-draft", item="i2", version=1, open=False)
    m.voted(p01="approve", p02="approve", p03="approve", p04="disapprove").to_close()
    facts = disk.end(True)
    end = {name: facts[name] for name in ("head", "segments", "duration_ms", "bytes")}
    m.append([events.RecordingFinished(**end)], events.RECORDER)
    people = await people_of(cell, m)
    listed = asdict(paper) | {"session_id": SESSION, "uploaded_at": m.now, "uploaded_by": "p01"}
    await services.database.write(convening.create_document, DocumentRow(**listed, stays=False))
    posted = {"received_at": m.now, "body": body, "signature": signed["X-Signature"]}
    await services.database.write(sessions.add_checkpoint, statement | by | posted)
    await services.database.write(status_store.finish, SESSION, end, m.now)

    async def handed_over() -> bool:
        row = await services.database.read(handovers.get_handover, SESSION)
        return row.state == "done" and bool(await cell.events("head-witnessed"))

    async with cell.worker():
        await until(lambda: acknowledged(cell, 1))
        await until(handed_over)
    await forwarded(cell)
    return m, people


async def held_between(pair: Pair) -> tuple[Meeting, list[Person]]:
    return await held(pair[0])


async def destroy_recording(cell: Installation, committee: Installation, chair: Person) -> None:
    """Lawfully destroys the cell's copy of the recording after the report is accepted."""
    for side in (cell, committee):
        await without_term(side)
    async with peer_client(cell) as client:
        await send_once(cell.services, "review")
        request = {"act": "ask", "reason": "Theo 12-QĐ/ĐU"}
        ok(await chair("POST", f"/api/sessions/{SESSION}/keeping", json=request))
        await seconded(cell)
        await RecordingDestroyer(cell.services, client).step()
