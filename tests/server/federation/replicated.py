"""For each kind of peer message: how to create its data, and how to read it on each side."""

import hashlib
import json
from collections.abc import Awaitable, Callable
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime, timedelta

import typst
from sqlalchemy import select

from server.base.times import to_text
from server.federation.protocol.models import ScheduleBody
from server.ops.key_rotation import rotate_key
from server.recordings.queries import transcripts
from server.recordings.transcription import storage
from server.recordings.transcription.models import Transcript, Utterance
from server.secret_ballots.queries import ballots
from server.session.log.events import DocumentLine, VoteVoided
from server.store.accounts import accounts
from server.store.attachment_blobs import file_blob
from server.store.columns import whole_schema
from server.store.federation import outbox
from server.store.meeting import convening
from server.store.tables.meeting import DocumentRow
from tests.server.documents.issuing.office import people_of
from tests.server.federation.secret_vote import MOTION
from tests.server.federation.trustees import secret_vote_between
from tests.server.oversight.monthly_summaries import reports as monthly
from tests.support import retention
from tests.support.delivery import closed
from tests.support.installations import SESSION, Installation, Pair, meeting_of, ok, review
from tests.support.meeting import Meeting
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored

CELLS = [{"peer_id": "installation1", "cell_id": "cell1"}]
OURS, THEIRS = f"/api/sessions/{SESSION}", f"/api/officer/sessions/{SESSION}"
Observe = Callable[[Installation], Awaitable[object]]


@dataclass(frozen=True)
class Case:
    """A restore test case for one kind of peer message.

    `above` (committee) and `below` (cell) read the data that the side must get back.
    """

    create: Callable[[Pair], Awaitable[object]]
    above: Observe | None = None
    below: Observe | None = None
    between_committees: bool = False


def rows(table: str, *columns: str) -> Observe:
    query = select(*whole_schema().tables[table].c[columns])
    return lambda side: side.services.database.read(lambda c: sorted(map(repr, c.execute(query))))


async def report(pair: Pair) -> None:
    await pair[0].hold(closed(pair[0]))
    await settle(pair[0])


async def decision(pair: Pair) -> None:
    await report(pair)
    async with await pair[1].officer() as officer:
        ok(await review(officer, False, "Thiếu phần giao việc"))


async def logged_decisions(cell: Installation) -> object:
    return [(entry.event.state, entry.event.note) for entry in await cell.events("report-reviewed")]


async def access_heads(cell: Installation) -> object:
    query = select(whole_schema().tables["held_access_head"].c.body)
    statements = await cell.services.database.read(lambda conn: conn.scalars(query).all())
    return [json.loads(body)["head"] for body in statements]


async def schedule(pair: Pair) -> None:
    cell, now = pair[0], datetime.now(UTC)
    await cell.hold(meeting_of(cell))
    fields = {"session_id": SESSION, "cell_id": "cell1", "cell_name": "Bản Thử", "title": "Họp"}
    for seq in (1, 2):
        body = ScheduleBody(**fields, starts_at=now + timedelta(seq), stage="convened", seq=seq)
        about = f"m{seq}", pair[1].services.keys.installation_id, "schedule", SESSION, now
        await cell.services.database.write(outbox.queue, *about, body=body.model_dump_json())


async def document(pair: Pair) -> None:
    chair, _, scribe, _ = await people_of(pair[0], closed(pair[0]))
    await settle(pair[0])
    ok(await scribe.issue("notice"))
    ok(await chair.sign("notice"))


async def signed_notices(side: Installation) -> object:
    return [row for row in await rows("issued_document", "name", "sha256")(side) if "notice" in row]


async def attachment(pair: Pair) -> None:
    cell, pdf = pair[0], typst.compile("Kế hoạch kéo ống nước".encode())
    meeting = meeting_of(cell)
    file = {"pages": 1, "size": len(pdf), "sha256": hashlib.sha256(pdf).hexdigest()}
    file |= {"late_reason": "Cấp trên mới gửi", "uploaded_at": to_text(meeting.now)}
    line = DocumentLine(id="d1", item_id="i1", name="Kế hoạch", **file)
    meeting = Meeting(replace(meeting.state.convened, documents=(line,)))
    meeting.gather().open().roll_call().to_items().to_vote()
    await cell.hold(meeting.voted(p01="approve", p02="approve", p03="approve").to_close())
    await cell.services.blobs.put(file_blob("d1"), pdf)
    listed = asdict(line) | {"uploaded_at": meeting.now, "uploaded_by": "p01", "stays": False}
    await cell.services.database.write(
        convening.create_document, DocumentRow(session_id=SESSION, **listed)
    )


async def reader_of(side: Installation):
    """Returns an HTTP client that may read the session on that side, and the session's path."""
    if side.config.installation_kind == "committee":
        return await side.officer(), THEIRS
    has_cell = await rows("cell", "id")(side)
    return await (retention.leader(side, "deputy") if has_cell else side.officer()), OURS


async def attached_files(side: Installation) -> object:
    client, base = await reader_of(side)
    async with client:
        listed = (await client.get(f"{THEIRS}/papers")).json().get("papers", [])
        paths = [f"papers/{paper['sha256']}" for paper in listed] or ["documents/d1/file"]
        answers = [await client.get(f"{base}/{path}") for path in paths]
    return [answer.content for answer in answers if answer.is_success]


async def sound(side: Installation) -> object:
    """Returns the audio segments that a player receives. For a committee, stop the cell first."""
    client, base = await reader_of(side)
    async with client:
        tracks = (await client.get(f"{base}/recording")).json().get("tracks", [])
        urls = [segment["url"] for track in tracks for segment in track["segments"]]
        played = {url: (await client.get(url)).raise_for_status().content for url in urls}
    assert all(data.startswith(retention.SAID) for data in played.values())
    return [data for url, data in played.items() if "TR_mic" in url]


async def transcript(pair: Pair) -> None:
    await report(pair)
    await pair[0].services.database.write(
        transcripts.begin, SESSION, "", "cell1", datetime.now(UTC)
    )
    await correct_transcript(pair[0], "Sửa mương")


async def correct_transcript(cell: Installation, words: str) -> None:
    who = {"id": 1, "track": "TR_mic1", "person": "p01", "name": "Đảng viên 01", "item": None}
    spoken = Utterance(from_ms=0, to_ms=900, text="sửa mươn", sure=[], mended=words, **who)
    changed = Transcript(utterances=[spoken]), {"stage": "logged", "revised_at": datetime.now(UTC)}
    await storage.update_transcript(cell.services, SESSION, lambda *_: changed)


async def transcribed(side: Installation) -> object:
    text = await storage.try_load_transcript(side.services, SESSION)
    return [utterance.said for utterance in text.utterances] if text else []


async def secret_vote(pair: Pair) -> None:
    cell, committee = pair
    await cell.stop()
    async with secret_vote_between(cell, committee) as both:
        await both.counted()
        vote = both.vote.log(VoteVoided(MOTION, "Lỗi đường truyền"))
        vote.m.give("p01", "abandon", reason="Mất điện")
        await both.trustee()
        await cell.services.database.write(
            ballots.keep_counted, vote.id, list(vote.texts), "election"
        )
    await cell.start()


async def leaders(pair: Pair) -> None:
    await people_of(pair[0], meeting_of(pair[0]))


async def permit(pair: Pair) -> None:
    await leaders(pair)
    await settle(pair[0])
    until = f"{datetime.now(UTC) + timedelta(days=30):%Y-%m-%d}"
    body = {"kind": "permit", "title": "Đồng ý", "number": "01-CV/ĐU", "until": until}
    async with await pair[1].officer() as officer:
        ok(await officer.post("/api/officer/dispatches", json=body | {"cells": CELLS}))


async def paper_from_province(pair: Pair) -> None:
    cells = [{"peer_id": pair[0].services.keys.installation_id, "cell_id": ""}]
    async with await pair[1].officer() as officer:
        body = {"kind": "reminder", "title": "Nộp báo cáo", "cells": cells}
        ok(await officer.post("/api/officer/dispatches", json=body))


async def read_notice(pair: Pair) -> None:
    member, *_ = await people_of(pair[0], meeting_of(pair[0]))
    await settle(pair[0])
    async with await pair[1].officer() as officer:
        ok(await officer.post("/api/officer/notices", json={"title": "Sửa mương", "cells": CELLS}))
    await settle(pair[0])
    (notice,) = ok(await member("GET", "/api/me/notices"))["notices"]
    ok(await member("POST", f"/api/me/notices/{notice['id']}/open"))


async def summary(pair: Pair) -> None:
    await pair[0].services.database.write(monthly.add_cell, "a")
    url = monthly.month_url(pair[0].services.keys.installation_id)
    ok(await monthly.sign(await monthly.officer_of(pair[0]), url))


async def rotation(pair: Pair) -> None:
    await pair[0].stop()
    rotate_key(pair[0].config, datetime.now(UTC))
    await pair[0].start()


async def restore_below(pair: Pair) -> None:
    await restored(pair[0], await backed_up(pair[0]))


async def changed_passwords(pair: Pair) -> None:
    for side in pair:
        await side.services.database.write(accounts.change_password, "a", "new", datetime.now(UTC))


async def revocations(side: Installation) -> object:
    own, held = rows("revocation", "id", "kind", "subject", "at"), rows("held_revocation", "id")
    return await own(side), await held(side)


REVOCATIONS = Case(changed_passwords, revocations, revocations)
REPORTS = Case(
    report, rows("inbox", "sha256", "receipt"), rows("outbox", "kind", "sha256", "receipt")
)
RECORDINGS = Case(retention.reported, sound)
SCHEDULES = Case(schedule, rows("followed", "title", "starts_at"))
DISPATCHES = rows("dispatch", "id", "body", "body_id")

CASES = {
    "report": REPORTS,
    "lost_report": REPORTS,
    "restore": REPORTS,
    "restore_statement": Case(restore_below, rows("restore_statement", "restored")),
    "schedule": SCHEDULES,
    "lost_schedule": SCHEDULES,
    "review": Case(decision, below=logged_decisions),
    "lost_review": Case(decision, rows("inbox", "state", "review_note")),
    "access_heads": Case(decision, below=access_heads),
    "document": Case(document, signed_notices, signed_notices),
    "attachment": Case(attachment, attached_files),
    "lost_attachment": Case(attachment, below=attached_files),
    "session_key": RECORDINGS,
    "recording_offer": RECORDINGS,
    "recording": RECORDINGS,
    "lost_recording": Case(retention.reported, below=sound),
    "transcript": Case(transcript, transcribed),
    "lost_ballots": Case(secret_vote, rows("box_ballot", "hash", "text")),
    "dispatch": Case(permit, DISPATCHES),
    "higher_dispatch": Case(
        paper_from_province, DISPATCHES, rows("dispatch", "id"), between_committees=True
    ),
    "notice_readers": Case(read_notice, rows("notice_report", "recipients")),
    "summary": Case(summary, rows("monthly_summary", "id"), between_committees=True),
    "cell_names": Case(leaders, rows("told_cell", "name")),
    "roster": Case(leaders, rows("registered_member", "name")),
    "offices": Case(leaders, rows("registered_offices", "cell_id")),
    "access_revocation": REVOCATIONS,
    "access_check": REVOCATIONS,
    "key_rotation": Case(rotation, rows("peer", "key_id")),
}
# Kinds with restore tests of their own, by file.
TESTED_ELSEWHERE = {
    "damaged_files": "test_damaged_backup.py",
    "destruction": "test_destructions.py",
    "ballot_destruction": "test_destructions.py",
    "tree": "test_tree.py",
    "recoveries": "test_restored_access.py",
}
# Kinds that only ask, or whose next message replaces the last.
COPY_NOTHING_DURABLE = {
    "comparison", "changes", "formats", "health", "audit_key", "secret_ballots", "roster_list",
    "office_list", "recording_requests", "security_log", "address",
}  # fmt: skip
